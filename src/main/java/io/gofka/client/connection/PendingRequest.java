package io.gofka.client.connection;

import io.gofka.common.ErrorCode;
import io.gofka.common.LargeBuffers;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.Wire;
import io.gofka.protocol.WireException;
import io.gofka.protocol.message.RequestHeader;
import io.gofka.protocol.message.ResponseHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Promise;
import java.util.Arrays;
import java.util.Locale;

/** A request without an answer yet. */
final class PendingRequest {
  static final long NO_TIMER = -1;

  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  final ApiKey key;
  final int timeoutMs;
  final Promise<ApiMessage> answer = Promise.promise();

  long sentMs;

  /** Ends the wait for the answer, or for being sent. */
  long timer = NO_TIMER;

  private final short version;
  private final int correlationId;
  private final ApiMessage request;

  PendingRequest(ApiKey key, short version, int correlationId, ApiMessage request, int timeoutMs) {
    this.key = key;
    this.version = version;
    this.correlationId = correlationId;
    this.request = request;
    this.timeoutMs = timeoutMs;
  }

  /**
   * The bytes to be sent, in one buffer that refers to the payloads of the request.
   *
   * @throws WireException when this version can't represent the request
   */
  ByteBuf frame(String clientId) {
    RequestHeader header =
        new RequestHeader()
            .requestApiKey(key.id())
            .requestApiVersion(version)
            .correlationId(correlationId)
            .clientId(clientId);
    ByteBuf[] parts =
        Wire.frame(HEAP, header, key.requestHeaderVersion(version), request, version).stream()
            .map(ByteBuf.class::cast) // Clients send nothing from files.
            .toArray(ByteBuf[]::new);
    if (Arrays.stream(parts).anyMatch(ByteBuf::isDirect)) {
      // The socket would copy the whole frame if one part were on the heap.
      Arrays.setAll(parts, i -> parts[i].isDirect() ? parts[i] : movedOffHeap(parts[i]));
    }
    return Unpooled.wrappedBuffer(parts);
  }

  private static ByteBuf movedOffHeap(ByteBuf part) {
    try {
      ByteBuf direct = LargeBuffers.direct(part.readableBytes()).writeBytes(part);
      part.release();
      return direct;
    } catch (OutOfMemoryError full) {
      return part; // If the socket lacks direct memory too, it fails the request.
    }
  }

  /**
   * @throws WireException when it is no response to this request
   */
  ApiMessage read(ByteBuf response) {
    ResponseHeader header = ResponseHeader.read(response, key.responseHeaderVersion(version));
    if (header.correlationId() != correlationId) {
      throw new WireException(
          String.format(
              Locale.ROOT, "answer %d came for request %d", header.correlationId(), correlationId));
    }
    // A node that doesn't know the version of ApiVersions answers in version 0.
    short inVersion =
        key == ApiKey.API_VERSIONS
                && response.getShort(response.readerIndex()) == ErrorCode.UNSUPPORTED_VERSION.code()
            ? 0
            : version;
    ApiMessage message = key.readResponse(response, inVersion);
    Wire.requireNoneLeft(response, message, inVersion);
    return message;
  }
}
