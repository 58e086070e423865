package io.gofka.broker.network;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.common.Principal;
import io.gofka.platform.quota.RequestCost;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.SaslAuthenticateRequest;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;

/** One request from its arrival to its response: it waits, is handled, and is answered. */
final class PendingRequest {
  final ApiKey key;
  final int correlationId;
  final ApiMessage request;
  final short apiVersion;
  ApiHandler<ApiMessage> handler;

  /** Whether request and response are bare SASL messages, without headers. */
  boolean bare;

  private final String clientId;
  final int frameBytes;
  private ByteBuf frame;
  private Principal principal;
  private long processorNanos;

  private final long arrivedNanos = System.nanoTime();

  private Reply reply;

  /**
   * @param clientId as the client calls itself, empty when it doesn't
   * @param frame the reference to it is taken over
   */
  PendingRequest(
      ApiKey key,
      short apiVersion,
      int correlationId,
      String clientId,
      ApiMessage request,
      ApiHandler<ApiMessage> handler,
      ByteBuf frame,
      int frameBytes) {
    this.key = key;
    this.apiVersion = apiVersion;
    this.correlationId = correlationId;
    this.clientId = clientId;
    this.request = request;
    this.handler = handler;
    this.frame = frame;
    this.frameBytes = frameBytes;
  }

  /**
   * A frame that is a SASL message, after a SaslHandshake of version 0.
   *
   * @param frame the reference to it is taken over
   */
  static PendingRequest ofBareMessage(ByteBuf frame, ApiHandler<ApiMessage> login) {
    ApiMessage request = new SaslAuthenticateRequest().authBytes(frame);
    PendingRequest pending =
        new PendingRequest(
            ApiKey.SASL_AUTHENTICATE,
            (short) 0,
            0,
            "",
            request,
            login,
            frame,
            frame.readableBytes());
    pending.bare = true;
    return pending;
  }

  /** Replaces the handler of the registry. */
  PendingRequest handledBy(ApiHandler<ApiMessage> other) {
    handler = other;
    return this;
  }

  /**
   * Passes the request to its handler.
   *
   * @param principal as whom the connection is authenticated now
   * @param byToken whether by a delegation token
   */
  Future<Reply> start(Connection connection, Principal principal, boolean byToken) {
    this.principal = principal;
    long beginNanos = System.nanoTime();
    try {
      return handler.handle(
          request, new RequestContext(apiVersion, clientId, connection, principal, byToken));
    } finally {
      processorNanos = System.nanoTime() - beginNanos;
    }
  }

  /** Time since its arrival. */
  long ageNanos() {
    return System.nanoTime() - arrivedNanos;
  }

  String clientId() {
    return clientId;
  }

  /**
   * What the request has cost; to be called once it is answered.
   *
   * @param responseBytes 0 without a response
   */
  RequestCost cost(int responseBytes) {
    return new RequestCost(principal, clientId, key, frameBytes, responseBytes, processorNanos);
  }

  /** Gives the frame back; returns how many bytes of request memory that frees. */
  int releaseFrame() {
    if (frame == null) {
      return 0;
    }
    frame.release();
    frame = null;
    return frameBytes;
  }

  void answer(Reply reply) {
    this.reply = reply;
  }

  boolean answered() {
    return reply != null;
  }

  Reply reply() {
    return reply;
  }

  /**
   * Whether this request may begin while {@code running}, the last of those before it, is not
   * answered.
   */
  boolean mayOverlap(PendingRequest running) {
    return key == running.key && handler.pipelined();
  }

  @Override
  public String toString() {
    return key + " v" + apiVersion + " #" + correlationId;
  }
}
