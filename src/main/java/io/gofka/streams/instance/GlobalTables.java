package io.gofka.streams.instance;

import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.task.GlobalRows;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/** Loads the global tables of an instance, and keeps them up to date. */
final class GlobalTables {
  private static final Logger LOG = Loggers.of(GlobalTables.class);
  private static final long AFTER_GAP_MS = 1_000;

  private final Scope scope;
  private final ClusterAccess access;
  private final Topics topics;
  private final LocalStates states;
  private final Workers workers;
  private final Readers readers;
  private final List<Table> tables = new ArrayList<>();

  GlobalTables(
      Scope scope, ClusterAccess access, Topics topics, LocalStates states, Workers workers) {
    this.scope = scope;
    this.access = access;
    this.topics = topics;
    this.states = states;
    this.workers = workers;
    this.readers = new Readers(scope, access);
    topics.layout().topology().globalTables().forEach(topic -> tables.add(new Table(topic)));
  }

  /** Completes when the store has all that was committed before. */
  Future<?> load() {
    tables.forEach(Table::follow);
    return Future.all(tables.stream().map(table -> table.loaded.future()).toList());
  }

  /** Also follows partitions that have been added. */
  void onTopicsChanged() {
    tables.stream()
        .filter(table -> !table.partitions.equals(topics.partitionsOf(List.of(table.topic.name()))))
        .forEach(Table::follow);
  }

  boolean uses(TopicPartition state) {
    return tables.stream()
        .anyMatch(table -> GlobalRows.rowsOf(table.topic.name()).topic().equals(state.topic()));
  }

  /** The states in which their rows are. */
  Set<TopicPartition> rows() {
    return tables.stream()
        .map(table -> GlobalRows.rowsOf(table.topic.name()))
        .collect(Collectors.toSet());
  }

  private final class Table {
    final TypedTopic<?, ?> topic;
    final Promise<Void> loaded = Promise.promise();
    private final Workers.Lane lane = workers.newLane();
    private final Map<TopicPartition, Follower> followers = new LinkedHashMap<>();

    /** Their logs may have the offset of their checkpoints again, with other records before it. */
    private final Set<TopicPartition> withGap = ConcurrentHashMap.newKeySet();

    List<TopicPartition> partitions = List.of();
    private Scope following = scope.inner();

    /** Used only in the lane. */
    private boolean hasWarnedOfMissingKey;

    Table(TypedTopic<?, ?> topic) {
      this.topic = topic;
    }

    void follow() {
      following.end();
      following = scope.inner();
      followers.clear();
      partitions = topics.partitionsOf(List.of(topic.name()));
      following.ask(() -> access.ends(partitions), this::follow);
    }

    private void follow(Map<TopicPartition, LogEnds> logs) {
      long timestampMs = scope.now().timestampMs();
      boolean isInUse = loaded.future().isComplete();
      following.when(
          lane.run(() -> checkpoints(new TreeMap<>(logs), isInUse, timestampMs)),
          checkpoints -> {
            checkpoints.forEach(
                (partition, from) -> {
                  Follower follower =
                      new Follower(partition, following, readers, lane, target(partition, logs));
                  followers.put(partition, follower);
                  follower.start(from, logs.get(partition));
                });
            onProgress(logs);
          });
    }

    /** The rows of all partitions lie together, so they can only be thrown away together. */
    private Map<TopicPartition, Checkpoint> checkpoints(
        Map<TopicPartition, LogEnds> logs, boolean isInUse, long timestampMs) {
      TopicPartition rows = GlobalRows.rowsOf(topic.name());
      Map<TopicPartition, Checkpoint> all = new TreeMap<>();
      logs.forEach(
          (partition, log) -> {
            Optional<Checkpoint> stored = states.checkpoint(GlobalRows.checkpointOf(partition));
            Optional<String> useless =
                stored
                    .flatMap(checkpoint -> Checkpoints.whyUseless(checkpoint, log, timestampMs))
                    .or(
                        () ->
                            Optional.of("its topic can't be followed")
                                .filter(why -> withGap.contains(partition)));
            if (useless.isPresent() && isInUse) {
              LOG.warn(
                  "The global table of {} is read again from its beginning, and may keep deleted rows until its local state is deleted: {}",
                  partition,
                  useless.get());
            } else {
              useless.ifPresent(why -> states.drop(rows, why));
            }
            stored.filter(any -> useless.isEmpty()).ifPresent(from -> all.put(partition, from));
          });
      if (states.checkpoint(rows).isEmpty()) {
        all.clear();
        logs.keySet().forEach(each -> states.drop(GlobalRows.checkpointOf(each), "it has no rows"));
      }
      logs.forEach((each, log) -> all.putIfAbsent(each, Checkpoints.atBeginning(log, timestampMs)));
      return all;
    }

    private Follower.Target target(TopicPartition partition, Map<TopicPartition, LogEnds> logs) {
      return new Follower.Target() {
        @Override
        public void write(List<StoredRecord> records, Checkpoint checkpoint) {
          states.write(GlobalRows.writes(topic, partition.partition(), records, checkpoint));
          if (!hasWarnedOfMissingKey) {
            Optional<String> warning = GlobalRows.missingKeyWarning(records);
            warning.ifPresent(text -> LOG.warn("{}", text));
            hasWarnedOfMissingKey = warning.isPresent();
          }
        }

        @Override
        public void onProgress() {
          withGap.remove(partition);
          Table.this.onProgress(logs);
        }

        @Override
        public void onGap() {
          following.end();
          withGap.add(partition);
          scope.later(AFTER_GAP_MS, Table.this::follow);
        }
      };
    }

    private void onProgress(Map<TopicPartition, LogEnds> logs) {
      if (!loaded.future().isComplete()
          && partitions.stream()
              .allMatch(
                  each -> followers.get(each).offset() >= logs.get(each).lastStableOffset())) {
        loaded.complete();
      }
    }
  }
}
