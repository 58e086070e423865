package io.gofka.streams.task;

import io.gofka.streams.Origin;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.Deadlines;
import io.gofka.streams.topology.Node;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * Decides which partitions of a repartition topic learn the time of one task with its next batch. A
 * time that comes from no record is sent promptly when it can make a result due, and seldom
 * otherwise. A time that only the readers of an output need goes to all partitions at once, and
 * less often.
 */
final class Marks {
  private static final long TO_ALL_MS = 1_000;
  private static final long UNTIMED_TO_ALL_MS = 5_000;

  /** A reader that has been opened again knows only the least time of all senders. */
  static final long REPEAT_MS = 30_000;

  private static final long LONGEST_PAUSE_MS = 600_000;

  private final TaskContext task;
  private final Deadlines deadlines;
  private final String topic;
  private final int sender;
  private final int senders;
  private final boolean isTimed;
  private final long toAllMs;
  private final long[] sentMs;
  private final BitSet written = new BitSet();
  private long sentToAllMs = Times.NONE;
  private long sentToAllAtMs;

  /** When {@link #sentToAllMs} was first sent. */
  private long risenAtMs;

  private boolean sentByClock;
  private long sentCompleteMs = Times.NONE;

  Marks(Node writer, TaskContext task) {
    this.task = task;
    this.deadlines = Deadlines.behind(writer, task.layout().topology());
    this.topic = writer.writesTo().orElseThrow();
    this.sender = task.id.partition();
    this.senders = task.layout().tasksWith(writer);
    this.isTimed = task.layout().topology().needsTime(writer);
    this.toAllMs = !task.setup.hasPauses() ? 0 : isTimed ? TO_ALL_MS : UNTIMED_TO_ALL_MS;
    this.sentMs = new long[task.layout().partitions(topic)];
    Arrays.fill(sentMs, Times.NONE);
  }

  void onWritten(int partition) {
    written.set(partition, isTimed);
  }

  /** When this time is to be sent to all partitions; {@link Long#MAX_VALUE} for never. */
  long dueAtMs(long timeMs, boolean byClock, long completeMs) {
    if (timeMs == Times.NONE) {
      return Long.MAX_VALUE;
    }
    return sentToAllMs == Times.NONE || completeMs > sentCompleteMs
        ? Long.MIN_VALUE
        : sentToAllAtMs + pauseMs(timeMs, byClock);
  }

  private long pauseMs(long timeMs, boolean byClock) {
    if (!isTimed && timeMs <= sentToAllMs) {
      return Math.clamp(sentToAllAtMs - risenAtMs, REPEAT_MS, LONGEST_PAUSE_MS);
    }
    // Readers learn promptly that the time follows a clock, to say when their windows close.
    if (!byClock || !sentByClock || !task.setup.hasPauses()) {
      return timeMs > sentToAllMs ? toAllMs : REPEAT_MS;
    }
    long allClosedForMs = sentToAllMs - task.lastRecordMs - deadlines.reachMs();
    if (allClosedForMs > 0) {
      return deadlines.hasTimers()
          ? REPEAT_MS
          : Math.max(REPEAT_MS, Math.min(allClosedForMs, LONGEST_PAUSE_MS));
    }
    boolean passesDeadline =
        isTimed
            && Math.floorDiv(timeMs, deadlines.stepMs())
                > Math.floorDiv(sentToAllMs, deadlines.stepMs());
    return passesDeadline ? toAllMs : REPEAT_MS;
  }

  Optional<SealedBatch.Mark> seal(
      long timeMs, boolean byClock, long completeMs, Origin raisedBy, long nowMs) {
    boolean toAll = nowMs >= dueAtMs(timeMs, byClock, completeMs);
    BitSet partitions = new BitSet();
    for (int partition = 0; partition < sentMs.length; partition++) {
      if (toAll || (written.get(partition) && timeMs > sentMs[partition])) {
        partitions.set(partition);
        sentMs[partition] = timeMs;
      }
    }
    written.clear();
    if (toAll) {
      risenAtMs = timeMs > sentToAllMs ? nowMs : risenAtMs;
      sentToAllMs = timeMs;
      sentToAllAtMs = nowMs;
      sentByClock = byClock;
      sentCompleteMs = completeMs;
    }
    return partitions.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SealedBatch.Mark(
                topic,
                partitions,
                senders,
                new Envelope.SenderTime(
                    sender, timeMs, byClock, byClock ? null : raisedBy, completeMs)));
  }
}
