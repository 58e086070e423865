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
  private final long[] toldMs;
  private final BitSet written = new BitSet();
  private long toldAllMs = Times.NONE;
  private long toldAllAtMs;

  Marks(String topic, int partitions, int sender, int senders, boolean isPatient) {
    this.topic = topic;
    this.sender = sender;
    this.senders = senders;
    this.toAllMs = isPatient ? TO_ALL_MS : 0;
    this.toldMs = new long[partitions];
    Arrays.fill(toldMs, Times.NONE);
  }

  void onWritten(int partition) {
    written.set(partition);
  }

  /** When all partitions are to be told this time; {@link Long#MAX_VALUE} for never. */
  long dueAtMs(long timeMs) {
    if (timeMs == Times.NONE) {
      return Long.MAX_VALUE;
    }
    return toldAllMs == Times.NONE
        ? Long.MIN_VALUE
        : toldAllAtMs + (timeMs > toldAllMs ? toAllMs : REPEAT_MS);
  }

  Optional<SealedBatch.Mark> seal(long timeMs, boolean byClock, long nowMs) {
    boolean toAll = nowMs >= dueAtMs(timeMs);
    BitSet partitions = new BitSet();
    for (int partition = 0; partition < toldMs.length; partition++) {
      if (toAll || (written.get(partition) && timeMs > toldMs[partition])) {
        partitions.set(partition);
        toldMs[partition] = timeMs;
      }
    }
    written.clear();
    if (toAll) {
      toldAllMs = timeMs;
      toldAllAtMs = nowMs;
    }
    return partitions.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SealedBatch.Mark(
                topic, partitions, senders, new Envelope.SenderTime(sender, timeMs, byClock)));
  }
}
