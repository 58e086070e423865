package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.operator.Times;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.Task;
import io.gofka.streams.task.TopicTimes;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.Topology;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What follows from committed offsets: whether the application has had records, the times of its
 * input topics, and how much of the repartition topics can be deleted.
 */
final class CommittedInputs {
  private static final long ASK_EVERY_MS = 1_000;

  /** Where only the readers of an output need the times. A longer gap would count as an outage. */
  private static final long ASK_UNTIMED_EVERY_MS = 4_000;

  /** Once in so many times. */
  private static final int ASK_FOR_ENDS_EVERY = 10;

  private static final long DELETE_EVERY_MS = 30_000;

  private final Scope scope;
  private final ClusterAccess access;
  private final Topics topics;
  private final Warnings warnings;
  private final Set<String> timed;
  private final Set<String> withTime;
  private final long askEveryMs;
  private final Set<String> repartitions;
  private final Map<TopicPartition, Long> deletable = new TreeMap<>();
  private final boolean followsTopics;
  private final TopicTimes times = new TopicTimes();
  private TopicTimes.Snapshot snapshot = TopicTimes.Snapshot.NONE;
  private long endsDueAtMs = Long.MIN_VALUE;
  private boolean hasRecords;
  private final Map<TopicPartition, Long> timedOffsets = new HashMap<>();
  private long lastRecordMs = Times.NONE;

  CommittedInputs(Scope scope, ClusterAccess access, Topics topics, Warnings warnings) {
    this.scope = scope;
    this.access = access;
    this.topics = topics;
    this.warnings = warnings;
    Topology topology = topics.layout().topology();
    this.timed = new TreeSet<>(topology.timedInputs());
    this.withTime = new TreeSet<>(topology.inputsWithTime());
    this.askEveryMs = timed.isEmpty() ? ASK_UNTIMED_EVERY_MS : ASK_EVERY_MS;
    this.followsTopics = topology.time().idleAfterMs().isEmpty();
    this.repartitions =
        topology.sources().stream()
            .filter(Source::isInternal)
            .map(Source::topicName)
            .collect(Collectors.toSet());
  }

  void start() {
    askForOffsets();
    scope.every(DELETE_EVERY_MS, this::deleteRecords);
  }

  /** See {@link Task#onApplicationHasRecords}. */
  boolean hasRecords() {
    return hasRecords;
  }

  /** See {@link Task#onLastRecord}. */
  long lastRecordMs() {
    return timedOffsets.isEmpty() ? Times.FOREVER_MS : lastRecordMs;
  }

  TopicTimes.Snapshot topicTimes() {
    return snapshot;
  }

  void onCommitted(Map<TopicPartition, InputOffset> offsets) {
    offsets.forEach(
        (partition, at) -> {
          if (at.hasTime() && withTime.contains(partition.topic())) {
            hasRecords |= timed.contains(partition.topic());
            boolean hasMoved =
                !Objects.equals(timedOffsets.put(partition, at.offset()), at.offset());
            if (hasMoved) {
              lastRecordMs = Math.max(lastRecordMs, at.timeMs());
            }
          }
          if (repartitions.contains(partition.topic())) {
            deletable.put(partition, at.offset());
          }
        });
  }

  private void askForOffsets() {
    boolean awaitsRecords = timed.isEmpty() ? timedOffsets.isEmpty() : !hasRecords;
    if (!withTime.isEmpty() && (followsTopics || awaitsRecords || !repartitions.isEmpty())) {
      scope.ask(() -> access.recentOffsets(topics.partitionsOf(withTime)), this::onOffsets);
    }
  }

  /**
   * While the coordinator or the leader of an input is away, no answer comes and the times stand,
   * since producers may be cut off, too. The ends are asked for only to reach the leaders.
   */
  private void onOffsets(Map<TopicPartition, InputOffset> offsets) {
    onCommitted(offsets);
    snapshot = times.onOffsets(offsets, scope.now());
    if (followsTopics && scope.now().nowMs() >= endsDueAtMs) {
      scope.ask(() -> access.ends(topics.partitionsOf(withTime)), _ -> onLeadersAnswered());
    } else {
      scope.later(askEveryMs, this::askForOffsets);
    }
  }

  private void onLeadersAnswered() {
    endsDueAtMs = scope.now().nowMs() + askEveryMs * ASK_FOR_ENDS_EVERY;
    scope.later(askEveryMs, this::askForOffsets);
  }

  private void deleteRecords() {
    Map<TopicPartition, Long> offsets = new TreeMap<>(deletable);
    deletable.clear();
    if (!offsets.isEmpty()) {
      scope.when(
          access.deleteRecordsBefore(offsets),
          done -> {},
          cause -> {
            offsets.forEach(deletable::putIfAbsent);
            warnings.warn(
                CommittedInputs.class,
                "The processed records of repartition topics can't be deleted, and take up space until they can: "
                    + cause.getMessage(),
                Optional.empty());
          });
    }
  }
}
