package io.gofka.broker.api.streams;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.quota.Mutations;
import io.gofka.broker.api.topic.CreateTopicsHandler;
import io.gofka.broker.api.topic.MetadataHandler;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.story.FailedCreation;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Creates repartition and changelog topics in the name of a member, with its permissions and its
 * quota. Belongs to one data loop.
 */
final class InternalTopicCreation {
  /**
   * Of one request to the controller, which refuses more than 10,000 partitions. The next
   * heartbeats create the rest.
   */
  private static final int MAX_PARTITIONS = 5_000;

  private final BrokerContext broker;
  private final Clock clock;
  private final CreationAttempts attempts = new CreationAttempts();

  InternalTopicCreation(BrokerContext broker, Clock clock) {
    this.broker = broker;
    this.clock = clock;
  }

  /**
   * Begins to create those of these topics for which an attempt is due.
   *
   * @return why some of them can't be created, as far as that is known yet
   */
  List<FailedCreation> create(List<InternalTopic> missing, RequestContext client) {
    List<FailedCreation> failures = new ArrayList<>();
    List<CreatableTopic> due = new ArrayList<>();
    long partitions = 0;
    for (InternalTopic topic : missing) {
      String name = topic.name();
      if (!CreateTopicsHandler.mayCreate(broker, client, name)) {
        failures.add(new FailedCreation(name, client.principal() + " may not create it"));
        continue;
      }
      attempts.failure(name).ifPresent(why -> failures.add(new FailedCreation(name, why)));
      if (attempts.isDue(name, clock.nowMs())
          && (due.isEmpty() || partitions + topic.partitions() <= MAX_PARTITIONS)) {
        partitions += topic.partitions();
        due.add(creatable(topic));
      }
    }
    if (!due.isEmpty()) {
      askController(due, client);
    }
    return failures;
  }

  private CreatableTopic creatable(InternalTopic topic) {
    return new CreatableTopic()
        .name(topic.name())
        .numPartitions(topic.partitions())
        .replicationFactor(
            topic.replicationFactor() == 0
                ? InternalTopics.replicationFactor(broker.config().get())
                : topic.replicationFactor())
        .configs(
            topic.configs().entrySet().stream()
                .map(
                    config ->
                        new CreatableTopicConfig().name(config.getKey()).value(config.getValue()))
                .toList());
  }

  private void askController(List<CreatableTopic> topics, RequestContext client) {
    Mutations mutations = new Mutations(broker, client, /* refuses= */ true);
    mutations
        .removeRefused(topics, CreatableTopic::name, CreatableTopic::numPartitions)
        .forEach(topic -> ended(topic.name(), Optional.of(Mutations.EXCEEDED)));
    if (topics.isEmpty()) {
      return;
    }
    List<String> names = topics.stream().map(CreatableTopic::name).toList();
    names.forEach(attempts::onBegun);
    CreateTopicsRequest request =
        new CreateTopicsRequest().topics(topics).timeoutMs(MetadataHandler.CREATION_TIMEOUT_MS);
    broker
        .askController(Commands.CREATE_TOPICS, request, request.timeoutMs(), client)
        .onSuccess(
            response -> {
              for (CreatableTopicResult topic : response.topics()) {
                mutations.answered(topic.name(), topic.errorCode());
                ended(topic.name(), failure(topic));
              }
              broker.audit().autoCreated(client, request, response);
            })
        .onFailure(
            cause -> {
              mutations.failed(cause);
              names.forEach(name -> ended(name, Optional.of(String.valueOf(cause.getMessage()))));
            });
  }

  private static Optional<String> failure(CreatableTopicResult topic) {
    ErrorCode error = ErrorCode.of(topic.errorCode());
    return error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS
        ? Optional.empty()
        : Optional.of(Objects.requireNonNullElse(topic.errorMessage(), error.name()));
  }

  private void ended(String topic, Optional<String> failure) {
    attempts.onEnded(topic, failure, clock.nowMs());
  }
}
