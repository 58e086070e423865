package io.gofka.coordinator.share.deadletter;

import static io.gofka.platform.config.ModernGroupKeys.ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.deadletter.DeadLetterVerticle.TopicCreator;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.DeadLetterNames;
import io.gofka.platform.config.TopicConfig;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;

/** Chooses the topic for dead letters, and has it created. Confined to its verticle. */
final class TopicChoiceShell {
  /**
   * @param isNew whether it has just been created, so that its leader may not be ready
   */
  record Choice(String topic, boolean isNew) {}

  private final TopicCreator creator;
  private final Map<String, Future<Void>> creations = new HashMap<>();

  TopicChoiceShell(TopicCreator creator) {
    this.creator = creator;
  }

  Future<Choice> choose(WriteDeadLetters request, ClusterImage image, BrokerConfig config) {
    if (request.topic().isPresent()) {
      return named(request.topic().get(), image, config);
    }
    // Waiting for a topic that is refused for good would stop a queue whose owner asked for
    // nothing.
    return automatic(DeadLetterNames.ofGroup(request.groupId(), config), request, image, config)
        .recover(
            cause ->
                cause instanceof ApiException refused && !refused.errorCode().retriable()
                    ? automatic(DeadLetterNames.shared(config), request, image, config)
                    : Future.failedFuture(cause));
  }

  private Future<Choice> named(String topic, ClusterImage image, BrokerConfig config) {
    if (image.topic(topic).isPresent()
        || !config.get(ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE)) {
      return Future.succeededFuture(new Choice(topic, false));
    }
    DeadLetterTopics.checkName(topic, config);
    return create(InternalTopics.deadLetterTopic(topic, config));
  }

  private Future<Choice> automatic(
      String topic, WriteDeadLetters request, ClusterImage image, BrokerConfig config) {
    if (image.topic(topic).isEmpty()) {
      TopicConfig jobs = DeadLetterTopics.config(request.source().topic(), image, config);
      return create(InternalTopics.automaticDeadLetterTopic(topic, jobs, config, image));
    }
    try {
      DeadLetterTopics.usable(topic, image, config);
    } catch (ApiException refused) {
      return Future.failedFuture(refused);
    }
    return DeadLetterTopics.config(topic, image, config).compacts()
        ? Future.failedFuture(
            new ApiException(
                ErrorCode.POLICY_VIOLATION,
                "topic %s is compacted; set its cleanup.policy to delete".formatted(topic)))
        : Future.succeededFuture(new Choice(topic, false));
  }

  private Future<Choice> create(CreatableTopic topic) {
    creations.values().removeIf(Future::isComplete);
    return creations
        .computeIfAbsent(topic.name(), missing -> creator.create(topic))
        .map(new Choice(topic.name(), true));
  }
}
