package io.gofka.streams.task;

import io.gofka.streams.operator.Envelope;
import io.gofka.streams.operator.Times;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * Decides which partitions of a repartition topic learn the time of one task with its next batch.
 */
final class Marks {
  private static final long TO_ALL_MS = 1_000;

  /** A reader that has been opened again knows only the least time of all senders. */
  private static final long REPEAT_MS = 30_000;

  private final String topic;
  private final int sender;
  private final int senders;
  private final long toAllMs;
  private final long[] sentMs;
  private final BitSet written = new BitSet();
  private long sentToAllMs = Times.NONE;
  private long sentToAllAtMs;

  Marks(String topic, int partitions, int sender, int senders, boolean hasPauses) {
    this.topic = topic;
    this.sender = sender;
    this.senders = senders;
    this.toAllMs = hasPauses ? TO_ALL_MS : 0;
    this.sentMs = new long[partitions];
    Arrays.fill(sentMs, Times.NONE);
  }

  void onWritten(int partition) {
    written.set(partition);
  }

  /** When this time is to be sent to all partitions; {@link Long#MAX_VALUE} for never. */
  long dueAtMs(long timeMs) {
    if (timeMs == Times.NONE) {
      return Long.MAX_VALUE;
    }
    return sentToAllMs == Times.NONE
        ? Long.MIN_VALUE
        : sentToAllAtMs + (timeMs > sentToAllMs ? toAllMs : REPEAT_MS);
  }

  Optional<SealedBatch.Mark> seal(long timeMs, boolean byClock, long nowMs) {
    boolean toAll = nowMs >= dueAtMs(timeMs);
    BitSet partitions = new BitSet();
    for (int partition = 0; partition < sentMs.length; partition++) {
      if (toAll || (written.get(partition) && timeMs > sentMs[partition])) {
        partitions.set(partition);
        sentMs[partition] = timeMs;
      }
    }
    written.clear();
    if (toAll) {
      sentToAllMs = timeMs;
      sentToAllAtMs = nowMs;
    }
    return partitions.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SealedBatch.Mark(
                topic, partitions, senders, new Envelope.SenderTime(sender, timeMs, byClock)));
  }
}
