package io.gofka.client.send;

import io.gofka.client.connection.ClientLoop;
import io.vertx.core.Future;

/**
 * Writes large requests with compression on a worker thread: a megabyte of gzip or zstd would keep
 * the event loop, and with it heartbeats and other answers, waiting for up to a second. Requests
 * leave in their order. Confined to the client's event loop.
 */
final class BatchWriter {
  /** What is smaller is compressed faster than it gets to another thread and back. */
  private static final int MIN_BYTES = 32 * 1024;

  private final ClientLoop loop;
  private Future<Void> last = Future.succeededFuture();

  BatchWriter(ClientLoop loop) {
    this.loop = loop;
  }

  /** Completes when the request can be sent. */
  Future<Void> prepare(ProduceCall call) {
    if (!call.isCompressed() || (last.isComplete() && call.sizeInBytes() < MIN_BYTES)) {
      return Future.succeededFuture(); // The connection writes it.
    }
    last =
        loop.offload(
            () -> {
              call.write();
              return null;
            });
    return last;
  }
}
