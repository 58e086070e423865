package io.gofka.coordinator.schema;

import io.gofka.common.ApiException;
import io.gofka.common.Principal;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.HighestSchemaId;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.RaiseSchemaIdCommand;
import io.vertx.core.Future;
import java.util.UUID;

/** Raises the {@link HighestSchemaId} in the metadata. Confined to the loop of the registry. */
final class HighestIdShell {
  private final Bus bus;
  private Future<Void> catchingUp = Future.succeededFuture();

  HighestIdShell(Bus bus) {
    this.bus = bus;
  }

  /** Before an id is written. */
  Future<Void> raise(ClusterImage image, UUID topicId, int id) {
    if (id <= HighestSchemaId.in(image).id()) {
      return Future.succeededFuture();
    }
    var command = new RaiseSchemaIdCommand().topicId(topicId).highestId(id);
    return ForwardingVerticle.ask(
            bus,
            new CommandRequest<>(
                Commands.RAISE_SCHEMA_ID,
                command,
                Principal.ANONYMOUS,
                RegistryVerticle.MAX_EXCHANGE_MS))
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof ApiException refused
                        ? new ApiException(
                            refused.errorCode(),
                            "the controller hasn't recorded the new id: " + refused.getMessage())
                        : cause));
  }

  /**
   * For the ids of a mirror, another registry or an earlier release. After a failure, the next call
   * tries again.
   */
  void catchUp(ClusterImage image, int id) {
    if (catchingUp.isComplete()) {
      image.topic(TopicImage.SCHEMAS).ifPresent(topic -> catchingUp = raise(image, topic.id(), id));
    }
  }
}
