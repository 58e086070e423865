package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.proto.Nothing;
import io.gofka.cluster.rpc.proto.RaftEnvelope;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.core.RaftMessage;
import io.vertx.grpc.client.GrpcClientRequest;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends Raft messages to one peer, in order. Messages are dropped when the queue is full or the
 * connection breaks: Raft repeats them.
 */
final class RaftStream {
  private final Deque<io.gofka.metadata.raft.core.RaftEnvelope> queue = new ArrayDeque<>();
  private long queuedBytes;
  private GrpcClientRequest<RaftEnvelope, Nothing> stream;
  private NodeConnection connection;

  /** Queues a message; returns false when it is dropped. */
  boolean send(io.gofka.metadata.raft.core.RaftEnvelope envelope) {
    long bytes = bytes(envelope.message());
    if (queue.size() >= Limits.MAX_QUEUED_MESSAGES
        || (!queue.isEmpty() && queuedBytes + bytes > Limits.MAX_QUEUED_BYTES)) {
      return false;
    }
    queue.add(envelope);
    queuedBytes += bytes;
    pump();
    return true;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  void onConnected(NodeConnection newConnection) {
    connection = newConnection;
    newConnection.stream(NodeMethods.RAFT)
        .onComplete(
            opened -> {
              if (connection != newConnection) {
                opened.cancel();
                return;
              }
              stream = opened;
              opened.exceptionHandler(broken -> newConnection.close());
              NodeConnection.replies(opened)
                  .compose(response -> response.end())
                  .onComplete(ended -> newConnection.close());
              pump();
              // Not earlier: vertx-grpc calls it during the first write, and later messages would
              // overtake the first one.
              opened.drainHandler(drained -> pump());
            },
            failed -> newConnection.close());
  }

  void onBroken() {
    stream = null;
    connection = null;
    queue.clear();
    queuedBytes = 0;
  }

  private void pump() {
    while (stream != null && !queue.isEmpty() && !stream.writeQueueFull()) {
      io.gofka.metadata.raft.core.RaftEnvelope envelope = queue.remove();
      queuedBytes -= bytes(envelope.message());
      stream.write(RaftForms.encode(envelope));
    }
  }

  private static long bytes(RaftMessage message) {
    if (message instanceof RaftMessage.AppendRequest append) {
      long bytes = 0;
      for (LogEntry entry : append.entries()) {
        bytes += entry.payload().readableBytes();
      }
      return bytes;
    }
    return message instanceof RaftMessage.SnapshotChunk chunk ? chunk.bytes().readableBytes() : 0;
  }
}
