package io.gofka.cluster.rpc.replica;

import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.streams.WriteStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes to one stream without a copy. Vert.x doesn't retain the buffers it writes, so they are
 * retained here until they are sent.
 *
 * <p>After a failed write, a part of the buffer may still be in the socket's queue. Released memory
 * could then be reused and sent, so it is released only when the connection is closed, which must
 * follow.
 */
final class ReplicaOutput {
  private final WriteStream<Buffer> out;
  private final List<ByteBuf> stranded = new ArrayList<>();
  private long unsentBytes;
  private long sentBytes;
  private boolean connectionClosed;

  ReplicaOutput(WriteStream<Buffer> out) {
    this.out = out;
  }

  /** Sends {@code frames} and releases them; completes when they are sent. */
  Future<Void> write(ByteBuf frames) {
    int bytes = frames.readableBytes();
    unsentBytes += bytes;
    Future<Void> written;
    try {
      written = out.write(BufferInternal.buffer(frames));
    } catch (IllegalStateException ended) {
      written = Future.failedFuture(ended);
    }
    Promise<Void> done = Promise.promise();
    written.onComplete(
        left -> {
          unsentBytes -= bytes;
          sentBytes += bytes;
          frames.release();
          done.complete();
        },
        broken -> {
          unsentBytes -= bytes;
          if (connectionClosed) {
            frames.release();
          } else {
            stranded.add(frames);
          }
          done.fail(broken);
        });
    return done.future();
  }

  /** Bytes that are not sent yet. */
  long unsentBytes() {
    return unsentBytes;
  }

  long sentBytes() {
    return sentBytes;
  }

  /** Releases everything: nothing more is sent. */
  void onConnectionClosed() {
    connectionClosed = true;
    stranded.forEach(ByteBuf::release);
    stranded.clear();
  }
}
