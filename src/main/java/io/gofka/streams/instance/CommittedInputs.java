package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.Task;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.Topology;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What follows from committed offsets: whether the application has had records, and how much of the
 * repartition topics can be deleted.
 */
final class CommittedInputs {
  private static final long ASK_EVERY_MS = 1_000;
  private static final long DELETE_EVERY_MS = 30_000;

  private final Scope scope;
  private final ClusterAccess access;
  private final Topics topics;
  private final Warnings warnings;
  private final Set<String> timed;
  private final Set<String> repartitions;
  private final Map<TopicPartition, Long> deletable = new TreeMap<>();
  private boolean hasRecords;

  CommittedInputs(Scope scope, ClusterAccess access, Topics topics, Warnings warnings) {
    this.scope = scope;
    this.access = access;
    this.topics = topics;
    this.warnings = warnings;
    Topology topology = topics.layout().topology();
    this.timed = new TreeSet<>(topology.timedInputs());
    this.repartitions =
        topology.sources().stream()
            .filter(Source::isInternal)
            .map(Source::topicName)
            .collect(Collectors.toSet());
  }

  void start() {
    askForRecords();
    scope.every(DELETE_EVERY_MS, this::deleteRecords);
  }

  /** See {@link Task#onApplicationHasRecords}. */
  boolean hasRecords() {
    return hasRecords;
  }

  void onCommitted(Map<TopicPartition, InputOffset> offsets) {
    offsets.forEach(
        (partition, at) -> {
          hasRecords |= at.hasTime() && timed.contains(partition.topic());
          if (repartitions.contains(partition.topic())) {
            deletable.put(partition, at.offset());
          }
        });
  }

  private void askForRecords() {
    if (!hasRecords && !timed.isEmpty()) {
      scope.ask(
          () -> access.recentOffsets(topics.partitionsOf(timed)),
          offsets -> {
            onCommitted(offsets);
            scope.later(ASK_EVERY_MS, this::askForRecords);
          });
    }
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
