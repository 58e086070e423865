package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ExportMetadataRequest;
import io.gofka.protocol.message.ExportMetadataResponse;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;

/**
 * ExportMetadata, Gofka's own key 20010, version 0. It needs Alter on the cluster, because the
 * metadata contains credentials. The broker answers from its own image, so it also does without a
 * quorum.
 */
public final class ExportMetadataHandler implements ApiHandler<ExportMetadataRequest> {
  private final BrokerContext broker;

  public ExportMetadataHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ExportMetadataRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    var export = new MetadataExport(broker.image().get(), Clock.SYSTEM.timestampMs());
    return broker
        .vertx()
        .executeBlocking(() -> RecoveryFiles.encode(export))
        .map(file -> Reply.of(new ExportMetadataResponse().content(Unpooled.wrappedBuffer(file))));
  }

  @Override
  public ApiMessage errorResponse(ExportMetadataRequest request, ApiException error) {
    return new ExportMetadataResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }
}
