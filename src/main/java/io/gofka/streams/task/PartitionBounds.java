package io.gofka.streams.task;

import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.TimeSettings;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The bounds on the time of one input partition, at its current offset. Time doesn't pass the
 * applications that write the topic, and is at least the time up to which the input is complete.
 */
final class PartitionBounds {
  private final TopicPartition partition;
  private final TimeSettings settings;

  /** By writer. */
  private final Map<String, OutputTime> times = new TreeMap<>();

  /** The last header of each writer that the instance hasn't been told yet. */
  private final Map<String, TaskEffect.HeaderRead> untold = new TreeMap<>();

  private final Map<String, InputBounds.Writer> known = new HashMap<>();

  /** {@code null} when a header may have added a writer that the instance doesn't accept. */
  private InputBounds latest = InputBounds.NONE;

  /** Kept until it counts, since a reader that is behind never reaches the latest check. */
  private InputBounds.Check pending;

  private long pendingEndOffset = Long.MAX_VALUE;
  private InputBounds.Check latestCheck;
  private TimeHeader lastHeader;
  private long lastHeaderOffset = Long.MAX_VALUE;
  private long floorMs = Long.MAX_VALUE;
  private long trailedFloorMs = Long.MAX_VALUE;
  private long completeMs = Times.NONE;

  PartitionBounds(TopicPartition partition, TimeSettings settings) {
    this.partition = partition;
    this.settings = settings;
  }

  /** The bounds must reflect all headers that have been {@linkplain #tell told}. */
  void onBounds(InputBounds bounds) {
    if (bounds.equals(latest)) {
      return;
    }
    latest = bounds;
    known.clear();
    for (var writer : bounds.writers().getOrDefault(partition.topic(), List.of())) {
      known.put(writer.application(), writer);
      times.putIfAbsent(writer.application(), OutputTime.NONE);
    }
    times.keySet().retainAll(known.keySet());
    latestCheck = bounds.check();
    if (pending == null) {
      await(latestCheck);
    }
    sumUp();
  }

  private void await(InputBounds.Check check) {
    pending = check != null && check.endOffsets().containsKey(partition) ? check : null;
    pendingEndOffset = pending == null ? Long.MAX_VALUE : pending.endOffsets().get(partition);
  }

  /** All records below this offset have been processed. */
  void onPosition(long offset) {
    if (offset > lastHeaderOffset) {
      lastHeaderOffset = Long.MAX_VALUE;
      OutputTime floor = OutputTime.at(lastHeader.floorMs());
      times.computeIfPresent(lastHeader.application(), (any, old) -> old.max(floor));
      sumUp();
    }
    while (offset >= pendingEndOffset) {
      pending
          .times()
          .getOrDefault(partition.topic(), Map.of())
          .forEach((writer, time) -> times.computeIfPresent(writer, (any, old) -> old.max(time)));
      completeMs = Math.max(completeMs, pending.completeMs().getOrDefault(topic(), Times.NONE));
      await(pending.equals(latestCheck) ? null : latestCheck);
      sumUp();
    }
  }

  /** Of the next record. The writer holds time back at once, and its floor counts behind it. */
  void onHeader(TimeHeader header, long offset) {
    if (!settings.ignoredWriters().contains(header.application())) {
      times.putIfAbsent(header.application(), OutputTime.NONE);
      untold.put(header.application(), new TaskEffect.HeaderRead(topic(), header));
      lastHeader = header;
      lastHeaderOffset = offset;
      known.computeIfPresent(
          header.application(), (name, old) -> new InputBounds.Writer(name, false, old.outlook()));
      latest = null;
      sumUp();
    }
  }

  private void sumUp() {
    floorMs = Long.MAX_VALUE;
    trailedFloorMs = Long.MAX_VALUE;
    long leastCompleteMs = times.isEmpty() ? Times.NONE : Long.MAX_VALUE;
    for (Map.Entry<String, OutputTime> each : times.entrySet()) {
      InputBounds.Writer writer = known.get(each.getKey());
      if (writer != null && writer.isTrailed()) {
        trailedFloorMs = Math.min(trailedFloorMs, each.getValue().timeMs());
      } else {
        floorMs = Math.min(floorMs, each.getValue().timeMs());
      }
      leastCompleteMs = Math.min(leastCompleteMs, each.getValue().completeMs());
    }
    completeMs = Math.max(completeMs, leastCompleteMs);
  }

  void tell(List<TaskEffect> effects) {
    if (!untold.isEmpty()) {
      effects.addAll(untold.values());
      untold.clear();
    }
  }

  private String topic() {
    return partition.topic();
  }

  /** As much of a time as the writers allow. */
  long cap(long timeMs) {
    long trailingMs = Times.minus(timeMs, settings.writerWaitMs() + TopicTimes.QUIET_MS);
    return Math.min(Math.min(timeMs, floorMs), Math.max(trailedFloorMs, trailingMs));
  }

  long completeMs() {
    return completeMs;
  }

  /** Names the writer that allows the least of a time. */
  Optional<TimeWait> explain(long timeMs) {
    return known.values().stream()
        .filter(writer -> timeOf(writer) < timeMs)
        .min(
            Comparator.<InputBounds.Writer, Boolean>comparing(
                    writer -> timeOf(writer) > cap(timeMs))
                .thenComparing(InputBounds.Writer::isTrailed)
                .thenComparingLong(this::timeOf)
                .thenComparing(InputBounds.Writer::application))
        .map(writer -> TimeWait.forWriter(partition, writer, timeOf(writer)));
  }

  private long timeOf(InputBounds.Writer writer) {
    return times.get(writer.application()).timeMs();
  }
}
