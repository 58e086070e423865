package io.gofka.broker.api;

import io.gofka.broker.api.topic.MetadataHandler;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.vertx.core.Future;

/** Creates the internal topic of a coordinator when the first client needs it. */
public final class CoordinatorTopics {
  private CoordinatorTopics() {}

  /** Completes when the topic exists or could not be created. */
  public static Future<Void> create(BrokerContext broker, String topic, RequestContext client) {
    ClusterImage image = broker.image().get();
    if (image.topic(topic).isPresent()) {
      return Future.succeededFuture();
    }
    CreateTopicsRequest create =
        new CreateTopicsRequest().timeoutMs(MetadataHandler.CREATION_TIMEOUT_MS);
    create.topics().add(InternalTopics.newTopic(topic, broker.config().get(), image));
    return broker
        .askController(Commands.CREATE_TOPICS, create, create.timeoutMs(), client)
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }
}
