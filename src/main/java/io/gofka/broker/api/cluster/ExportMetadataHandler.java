package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ExportMetadataRequest;
import io.gofka.protocol.message.ExportMetadataResponse;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * ExportMetadata, Gofka's own key 20010, version 0. It needs Alter on the cluster, because the
 * metadata contains credentials. Without an authorizer, only a client at a loopback address gets
 * metadata with secrets. The broker answers from its own image, so it also does without a quorum.
 */
public final class ExportMetadataHandler implements ApiHandler<ExportMetadataRequest> {
  private final BrokerContext broker;

  public ExportMetadataHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ExportMetadataRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    ClusterImage image = broker.image().get();
    if (!broker.authorizer().isEnabled() && !context.connection().isDirectLoopback()) {
      requireNoSecrets(image);
    }
    var export = new MetadataExport(image, Clock.SYSTEM.timestampMs());
    return broker
        .vertx()
        .executeBlocking(() -> RecoveryFiles.encode(export))
        .map(file -> Reply.of(new ExportMetadataResponse().content(Unpooled.wrappedBuffer(file))));
  }

  private static void requireNoSecrets(ClusterImage image) {
    List<String> secrets = new ArrayList<>();
    if (!ScramCredentialImage.users(image).isEmpty()) {
      secrets.add("SCRAM credentials");
    }
    if (image.mirrors().byName().values().stream()
        .anyMatch(mirror -> !mirror.clientProperties().isEmpty())) {
      secrets.add("a mirror's client properties");
    }
    if (!secrets.isEmpty()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          ("The export is refused: the metadata contains %s, and the cluster has no authorizer."
                  + " Run `gofka metadata export` on a broker's machine, with a loopback address"
                  + " such as 127.0.0.1 in --bootstrap. Or set authorizer.class.name, and export as"
                  + " a user with Alter on the cluster.")
              .formatted(String.join(" and ", secrets)));
    }
  }

  @Override
  public ApiMessage errorResponse(ExportMetadataRequest request, ApiException error) {
    return new ExportMetadataResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }
}
