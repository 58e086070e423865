package io.gofka.log.shard.append;

import io.gofka.common.ErrorCode;
import io.gofka.common.HeapShare;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.log.shard.table.Answers;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Appends transaction markers to the shard's partitions. */
public final class ShardMarkers {
  private static final short ACKS_ALL = -1;

  /**
   * The timeout of all appends by the broker itself; the sender repeats markers until they are
   * written.
   */
  private static final int TIMEOUT_MS = 30_000;

  /** Of one producer's latest attempt in memory. */
  private static final int ATTEMPT_BYTES = 160;

  /** Attempts that are remembered, however large the heap is. */
  private static final int MAX_REMEMBERED = 50_000;

  private record Key(TopicIdPartition partition, long producerId) {}

  private record Attempt(int coordinatorEpoch, long number) {}

  private final Map<Key, Attempt> latestAttempts = new LinkedHashMap<>(0, 0.75f, true);
  private final ShardAppends appends;
  private final Loop loop;
  // Above this number, the producer with the oldest marker is forgotten.
  private final int maxRemembered;

  public ShardMarkers(ShardAppends appends, Loop loop, long heapBytes) {
    this.maxRemembered =
        Math.min(MAX_REMEMBERED, HeapShare.MARKER_ATTEMPTS.count(heapBytes, ATTEMPT_BYTES));
    this.appends = appends;
    this.loop = loop;
  }

  public void write(WriteTransactionMarkers request, Consumer<List<Written>> reply) {
    Answers<Written> answers = new Answers<>(request.markers().size(), reply);
    for (int i = 0; i < request.markers().size(); i++) {
      int index = i;
      write(request.markers().get(i), written -> answers.set(index, written));
    }
  }

  private void write(PartitionMarker marker, Consumer<Written> reply) {
    if (!isLatestAttempt(marker)) {
      reply.accept(new Written(marker.partition(), ErrorCode.CONCURRENT_TRANSACTIONS, -1));
      return;
    }
    appends.verifications().onMarker(marker);
    ByteBuf batch =
        new EndTxnMarker(marker.type(), marker.coordinatorEpoch())
            .batch(
                PooledByteBufAllocator.DEFAULT,
                marker.producerId(),
                marker.producerEpoch(),
                loop.timestampMs());
    Origin origin =
        marker.markerEpoch() == MarkerEpoch.NEXT ? Origin.MARKER_OF_NEXT_EPOCH : Origin.MARKER;
    try {
      appends.append(
          new AppendRecords(
              List.of(new PartitionAppend(marker.partition(), batch, marker.leaderEpoch())),
              origin,
              ACKS_ALL,
              TIMEOUT_MS),
          results -> {
            AppendResult result = results.get(0);
            reply.accept(new Written(marker.partition(), result.error(), result.baseOffset()));
          });
    } finally {
      batch.release(); // The append retains it for as long as needed.
    }
  }

  /**
   * Remembers the marker unless a later one has arrived. Memory is enough for that, because a
   * marker is valid in one leader epoch only. The producer state refuses the other late markers:
   * those of earlier coordinators, and those of producers whose epoch grows with each transaction.
   */
  private boolean isLatestAttempt(PartitionMarker marker) {
    if (marker.attempt() == PartitionMarker.NOT_NUMBERED
        || marker.markerEpoch() == MarkerEpoch.NEXT) {
      return true;
    }
    Key key = new Key(marker.partition(), marker.producerId());
    Attempt latest = latestAttempts.get(key);
    if (latest != null && latest.coordinatorEpoch > marker.coordinatorEpoch()) {
      return false;
    }
    if (latest != null
        && latest.coordinatorEpoch == marker.coordinatorEpoch()
        && latest.number >= marker.attempt()) {
      return false;
    }
    latestAttempts.put(key, new Attempt(marker.coordinatorEpoch(), marker.attempt()));
    if (latestAttempts.size() > maxRemembered) {
      latestAttempts.remove(latestAttempts.keySet().iterator().next());
    }
    return true;
  }
}
