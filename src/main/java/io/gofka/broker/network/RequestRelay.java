package io.gofka.broker.network;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.ReadableRegion;
import io.gofka.platform.quota.RequestQuota;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.ThrottledResponse;
import io.gofka.protocol.Wire;
import io.gofka.protocol.message.ResponseHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Answers {@link RelayedRequest}s with the handlers of a broker, which authorize them as they do
 * the requests of a connection. A user's requests count against the user's quotas. Confined to the
 * data loop of these handlers.
 */
public final class RequestRelay {
  private final RequestReader requests;
  private final RequestQuota quota;

  public RequestRelay(ApiRegistry apis, RequestQuota quota) {
    this.requests = new RequestReader(apis);
    this.quota = quota;
  }

  /** Completes with the response's header and body; empty for a request that has no response. */
  public Future<Buffer> answer(Buffer bytes) {
    RelayedRequest relayed = RelayedRequest.of(bytes);
    PendingRequest pending;
    try {
      pending = requests.read(Unpooled.wrappedBuffer(relayed.frame().getBytes()));
    } catch (RequestReader.RefusedException refused) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, refused.getMessage());
    }
    Connection connection =
        new Connection(
            Connection.RELAYED_ID,
            relayed.listener(),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new InetSocketAddress(relayed.host(), 0));
    return Future.succeededFuture()
        .compose(now -> pending.start(connection, relayed.principal(), false))
        .recover(
            cause ->
                cause instanceof ApiException error
                    ? Future.succeededFuture(
                        Reply.of(pending.handler.errorResponse(pending.request, error)))
                    : Future.failedFuture(cause))
        .map(reply -> relayed.principal().isPartOfNode() ? reply : charged(pending, reply))
        .map(reply -> response(pending, reply))
        .andThen(done -> pending.releaseFrame());
  }

  /** There is no connection to mute, but the dashboard's client keeps to the throttle time. */
  private Reply charged(PendingRequest request, Reply reply) {
    ApiMessage message = reply instanceof Reply.Response response ? response.message() : null;
    int bytes = message == null ? 0 : Integer.BYTES + message.size(request.apiVersion);
    int throttleMs = quota.muteMs(request.cost(bytes), Clock.SYSTEM.nowMs());
    if (message instanceof ThrottledResponse throttled && throttleMs > throttled.throttleTimeMs()) {
      throttled.throttleTimeMs(throttleMs);
    }
    return reply;
  }

  private static Buffer response(PendingRequest request, Reply reply) {
    if (reply instanceof Reply.Close close) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, close.reason());
    }
    return reply instanceof Reply.Response response
        ? copy(request, response.message())
        : Buffer.buffer();
  }

  private static Buffer copy(PendingRequest request, ApiMessage response) {
    List<Object> parts =
        Wire.frame(
            UnpooledByteBufAllocator.DEFAULT,
            new ResponseHeader().correlationId(request.correlationId),
            request.key.responseHeaderVersion(request.apiVersion),
            response,
            request.apiVersion);
    try {
      Buffer frame = Buffer.buffer();
      for (Object part : parts) {
        frame.appendBytes(
            part instanceof ReadableRegion region
                ? read(region)
                : ByteBufUtil.getBytes((ByteBuf) part));
      }
      return frame.slice(Integer.BYTES, frame.length());
    } finally {
      parts.forEach(ReferenceCountUtil::release);
    }
  }

  /** The shard has loaded these records into the page cache. */
  private static byte[] read(ReadableRegion region) {
    byte[] bytes = new byte[Math.toIntExact(region.count())];
    try {
      region.read(ByteBuffer.wrap(bytes), 0);
    } catch (IOException unreadable) {
      throw new ApiException(ErrorCode.KAFKA_STORAGE_ERROR, "records can't be read: " + unreadable);
    }
    return bytes;
  }
}
