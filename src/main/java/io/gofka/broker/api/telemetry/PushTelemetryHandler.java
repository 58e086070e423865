package io.gofka.broker.api.telemetry;

import static io.gofka.platform.config.BrokerNetworkKeys.TELEMETRY_MAX_BYTES;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.ClientSoftware;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.telemetry.MetricsPush;
import io.gofka.broker.telemetry.TelemetryAddresses;
import io.gofka.protocol.message.PushTelemetryRequest;
import io.gofka.protocol.message.PushTelemetryResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.vertx.core.Future;
import java.nio.ByteBuffer;

/** PushTelemetry, key 72, version 0: a client's metrics (KIP-714). It needs no permission. */
public final class PushTelemetryHandler implements ApiHandler<PushTelemetryRequest> {
  private final BrokerContext broker;
  private final ClientSoftware software;

  public PushTelemetryHandler(BrokerContext broker, ClientSoftware software) {
    this.broker = broker;
    this.software = software;
  }

  @Override
  public Future<Reply> handle(PushTelemetryRequest request, RequestContext context) {
    MetricsPush push =
        new MetricsPush(
            software.traits(request.clientInstanceId(), context),
            request.subscriptionId(),
            request.terminating(),
            request.compressionType(),
            copy(request.metrics()));
    return broker
        .bus()
        .request(TelemetryAddresses.TELEMETRY_PUSH, push)
        .map(accepted -> Reply.of(new PushTelemetryResponse()));
  }

  /**
   * A worker may still read the metrics when the request has timed out and its buffer is released.
   * One byte above the limit is enough to refuse them.
   */
  private ByteBuffer copy(ByteBuf metrics) {
    long mostBytes = broker.config().get().get(TELEMETRY_MAX_BYTES) + 1L;
    int bytes = (int) Math.min(metrics.readableBytes(), mostBytes);
    return ByteBuffer.wrap(ByteBufUtil.getBytes(metrics, metrics.readerIndex(), bytes));
  }
}
