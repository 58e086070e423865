package io.gofka.tools.lag;

import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.GroupSample.Offsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Follows the offsets of one group. Confined to one thread, without I/O or clock. */
public final class LagWatch {
  /** Three times the default of {@code auto.commit.interval.ms}. */
  public static final long MIN_WATCH_MS = 15_000;

  /** A commit is overdue after so many of the pauses that were seen between commits. */
  private static final int OVERDUE_PAUSES = 3;

  /** Otherwise, a long standstill would hide the next standstill for hours. */
  private static final long MAX_OVERDUE_MS = 900_000;

  /** A longer time between two samples wasn't watched. */
  private static final long MAX_STEP_MS = 5_000;

  private final Map<TopicPartition, PartitionProgress> partitions = new TreeMap<>();
  private GroupSample latest = new GroupSample(false, Map.of(), 0);
  private long latestMs;
  private long watchedMs;

  public void onSample(GroupSample sample, long nowMs) {
    if (latest.hasMembers() && sample.hasMembers()) {
      watchedMs += Math.max(0, Math.min(nowMs - latestMs, MAX_STEP_MS));
    }
    partitions.keySet().retainAll(sample.partitions().keySet());
    boolean committed = false;
    for (Map.Entry<TopicPartition, Offsets> entry : sample.partitions().entrySet()) {
      PartitionProgress known = partitions.get(entry.getKey());
      if (known == null || isReset(known.committed(), entry.getValue().committed())) {
        partitions.put(
            entry.getKey(),
            new PartitionProgress(entry.getKey(), entry.getValue(), nowMs, watchedMs));
      } else {
        committed |= known.onSample(entry.getValue(), nowMs, watchedMs);
      }
    }
    if (committed) {
      partitions.values().forEach(PartitionProgress::onCommitOfGroup);
    }
    latest = sample;
    latestMs = nowMs;
  }

  /** A reset tells nothing about how the consumers read and commit. */
  private boolean isReset(long before, long now) {
    return now < before || (now != before && !latest.hasMembers());
  }

  /** How long the group was watched while it had members. */
  public long watchedMs() {
    return watchedMs;
  }

  /** The offsets that stand still although the log goes on; without members, all with lag. */
  public Map<TopicPartition, Long> standingOffsets() {
    return standing().stream()
        .collect(Collectors.toMap(PartitionProgress::partition, PartitionProgress::nextOffset));
  }

  /**
   * @param next what the logs have at the {@link #standingOffsets}
   */
  public LagCause cause(Map<TopicPartition, NextRecord> next) {
    return new LagRule(this, next).cause();
  }

  GroupSample latest() {
    return latest;
  }

  Collection<PartitionProgress> partitions() {
    return partitions.values();
  }

  /** The pause before the group's latest commit; 0 if no commit was seen. */
  long commitIntervalMs() {
    return partitions().stream()
        .max(
            Comparator.comparingLong(PartitionProgress::committedMs)
                .thenComparingLong(PartitionProgress::lastPauseMs))
        .map(PartitionProgress::lastPauseMs)
        .orElse(0L);
  }

  /** The partition that has stood still longest is first. */
  List<PartitionProgress> standing() {
    long intervalMs = commitIntervalMs();
    return partitions().stream()
        .filter(it -> it.lag() > 0 && (!latest.hasMembers() || isOverdue(it, intervalMs)))
        .sorted(
            Comparator.comparingLong(PartitionProgress::standsMs)
                .thenComparingLong(PartitionProgress::lag)
                .reversed())
        .toList();
  }

  private static boolean isOverdue(PartitionProgress partition, long intervalMs) {
    long pauseMs = Math.max(intervalMs, partition.lastPauseMs());
    return partition.standsMs()
        >= Math.max(MIN_WATCH_MS, Math.min(OVERDUE_PAUSES * pauseMs, MAX_OVERDUE_MS));
  }
}
