package io.gofka.broker.api;

import io.gofka.broker.api.topic.MetadataHandler;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;

/**
 * Creates the internal topic of a coordinator when the first client needs it. Belongs to one data
 * loop.
 */
public final class CoordinatorTopics {
  static final long WARNING_INTERVAL_MS = 60_000;

  private static final Logger LOG = Loggers.of(CoordinatorTopics.class);

  private final BrokerContext broker;
  private final Clock clock;
  private final Map<String, WarningInterval> warningsByTopic = new HashMap<>();

  public CoordinatorTopics(BrokerContext broker, Clock clock) {
    this.broker = broker;
    this.clock = clock;
  }

  /** Completes when the topic exists or could not be created. */
  public Future<Void> create(String topic, RequestContext client) {
    ClusterImage image = broker.image().get();
    if (image.topic(topic).isPresent()) {
      return Future.succeededFuture();
    }
    CreateTopicsRequest create =
        new CreateTopicsRequest().timeoutMs(MetadataHandler.CREATION_TIMEOUT_MS);
    create.topics().add(InternalTopics.newTopic(topic, broker.config().get(), image));
    return broker
        .askController(Commands.CREATE_TOPICS, create, create.timeoutMs(), client)
        .onSuccess(response -> response.topics().forEach(this::maybeWarn))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  /** Clients learn only that their coordinator is not available, and keep asking. */
  private void maybeWarn(CreatableTopicResult topic) {
    ErrorCode error = ErrorCode.of(topic.errorCode());
    if (error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS || error.retriable()) {
      return;
    }
    WarningInterval warnings =
        warningsByTopic.computeIfAbsent(
            topic.name(), first -> new WarningInterval(WARNING_INTERVAL_MS));
    if (warnings.tryBegin(clock.nowMs())) {
      LOG.warn(
          "Clients wait for their coordinator, because {} can't be created: {}",
          topic.name(),
          Objects.requireNonNullElse(topic.errorMessage(), error.name()));
    }
  }
}
