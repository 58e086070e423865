package io.gofka.metadata.node;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.vertx.core.Future;

/** Creates a topic that the broker itself needs, without a request of a client. */
public final class InternalTopicShell {
  private static final int TIMEOUT_MS = 5_000;

  private InternalTopicShell() {}

  /** Completes when the topic exists, and fails with the controller's reason otherwise. */
  public static Future<Void> create(
      Bus bus, String topic, BrokerConfig config, ClusterImage image) {
    return create(bus, InternalTopics.newTopic(topic, config, image));
  }

  /** The same for any topic. */
  public static Future<Void> create(Bus bus, CreateTopicsRequest.CreatableTopic topic) {
    return ask(bus, topic, false).compose(InternalTopicShell::outcome);
  }

  /** Whether the active controller has this topic; nothing is created. */
  public static Future<Boolean> exists(Bus bus, CreateTopicsRequest.CreatableTopic topic) {
    return ask(bus, topic, true)
        .map(result -> result.errorCode() == ErrorCode.TOPIC_ALREADY_EXISTS.code());
  }

  private static Future<CreateTopicsResponse.CreatableTopicResult> ask(
      Bus bus, CreateTopicsRequest.CreatableTopic topic, boolean validateOnly) {
    CreateTopicsRequest create =
        new CreateTopicsRequest().timeoutMs(TIMEOUT_MS).validateOnly(validateOnly);
    create.topics().add(topic);
    return ForwardingVerticle.ask(
            bus,
            new CommandRequest<>(Commands.CREATE_TOPICS, create, Principal.ANONYMOUS, TIMEOUT_MS))
        .map(response -> response.topics().get(0));
  }

  private static Future<Void> outcome(CreateTopicsResponse.CreatableTopicResult result) {
    ErrorCode error = ErrorCode.of(result.errorCode());
    return error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS
        ? Future.succeededFuture()
        : Future.failedFuture(
            new ApiException(error, result.name() + " can't be created: " + result.errorMessage()));
  }
}
