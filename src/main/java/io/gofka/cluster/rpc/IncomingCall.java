package io.gofka.cluster.rpc;

import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;

/**
 * A call from another node, until it is answered or cancelled. A later answer is dropped.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public final class IncomingCall<Q, R> {
  private final NodeServer server;
  private final GrpcServerRequest<Q, R> stream;
  private final Runnable onOver;
  private final Runnable onClosed = this::over;
  private Future<Void> written = Future.succeededFuture();
  private boolean over;

  /**
   * @param onOver called once when nothing more can be sent, for any reason; possibly before the
   *     constructor returns
   */
  public IncomingCall(NodeServer server, GrpcServerRequest<Q, R> stream, Runnable onOver) {
    this.server = server;
    this.stream = stream;
    this.onOver = onOver;
    stream.exceptionHandler(broken -> over());
    stream.errorHandler(reset -> over());
    stream.response().exceptionHandler(broken -> over());
    server.onClosed(stream, onClosed);
  }

  public IncomingCall(NodeServer server, GrpcServerRequest<Q, R> stream) {
    this(server, stream, () -> {});
  }

  public boolean isOver() {
    return over;
  }

  public boolean isFull() {
    return stream.response().writeQueueFull();
  }

  public void write(R message) {
    if (!over) {
      stream.response().write(message);
    }
  }

  /** Sends the last message. */
  public void end(R message) {
    last(() -> written = stream.response().end(message));
  }

  public void end() {
    last(() -> stream.response().end());
  }

  public void fail(Throwable cause) {
    last(() -> stream.response().fail(cause));
  }

  /** Completes when the socket has taken the last message; at once if no such message was sent. */
  Future<Void> written() {
    return written;
  }

  private void last(Runnable sending) {
    if (!over) {
      try {
        sending.run();
      } finally {
        over();
      }
    }
  }

  private void over() {
    if (!over) {
      over = true;
      server.forget(stream, onClosed);
      onOver.run();
    }
  }
}
