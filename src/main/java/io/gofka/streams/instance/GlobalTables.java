package io.gofka.streams.instance;

import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.query.QueryRouter;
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
import java.util.concurrent.Executors;
import org.slf4j.Logger;

/**
 * Loads the global tables of an instance, and keeps them up to date. A table that may have missed
 * deletions is thrown away and loaded again; tasks and queries wait meanwhile.
 */
final class GlobalTables {
  private static final Logger LOG = Loggers.of(GlobalTables.class);
  private static final long AFTER_GAP_MS = 1_000;

  private final Scope scope;
  private final ClusterAccess access;
  private final Topics topics;
  private final LocalStates states;
  private final Workers workers;
  private final Readers readers;
  private final QueryRouter queries;
  private final List<Table> tables = new ArrayList<>();
  private Runnable beforeReload = () -> {};

  GlobalTables(
      Scope scope,
      ClusterAccess access,
      Topics topics,
      LocalStates states,
      Workers workers,
      QueryRouter queries) {
    this.scope = scope;
    this.access = access;
    this.topics = topics;
    this.states = states;
    this.workers = workers;
    this.queries = queries;
    this.readers = new Readers(scope, access);
    topics.layout().topology().globalTables().forEach(topic -> tables.add(new Table(topic)));
  }

  /** Completes when the store has all that was committed before. */
  Future<?> load() {
    tables.forEach(Table::follow);
    return loaded();
  }

  /** Completes when no table is being loaded. */
  Future<?> loaded() {
    return Future.all(tables.stream().map(table -> table.loaded.future()).toList());
  }

  /**
   * @param closeTasks after it, no task may commit what it looks up until the tables are {@link
   *     #loaded}
   */
  void beforeReload(Runnable closeTasks) {
    beforeReload = closeTasks;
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

  private final class Table {
    final TypedTopic<?, ?> topic;
    Promise<Void> loaded = Promise.promise();
    private final Workers.Lane lane = workers.newLane();
    private final Map<TopicPartition, Follower> followers = new LinkedHashMap<>();

    List<TopicPartition> partitions = List.of();
    private Scope following = scope.inner();

    /** Lasts while queries may read the rows. */
    private Scope readable = scope.inner();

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
      following.when(
          lane.run(() -> whyUseless(new TreeMap<>(logs), timestampMs)),
          useless -> {
            if (useless.isPresent()) {
              discard(useless.get());
            }
            following.when(
                lane.run(() -> checkpoints(logs, timestampMs)),
                checkpoints -> follow(checkpoints, logs));
          });
    }

    private void follow(
        Map<TopicPartition, Checkpoint> checkpoints, Map<TopicPartition, LogEnds> logs) {
      checkpoints.forEach(
          (partition, from) -> {
            Follower follower =
                new Follower(partition, following, readers, lane, target(partition, logs));
            followers.put(partition, follower);
            follower.start(from, logs.get(partition), tombstonesKeptMs());
          });
      onProgress(logs);
    }

    private TopicPartition rows() {
      return GlobalRows.rowsOf(topic.name());
    }

    private long tombstonesKeptMs() {
      return Checkpoints.tombstonesKeptMs(topics.shape(topic.name()).orElseThrow());
    }

    /** The rows of all partitions lie together, so they can only be thrown away together. */
    private Optional<String> whyUseless(Map<TopicPartition, LogEnds> logs, long timestampMs) {
      if (states.checkpoint(rows()).isEmpty()) {
        return Optional.empty();
      }
      return logs.keySet().stream()
          .flatMap(
              partition ->
                  states
                      .checkpoint(GlobalRows.checkpointOf(partition))
                      .flatMap(
                          stored ->
                              Checkpoints.whyUseless(
                                  stored, logs.get(partition), tombstonesKeptMs(), timestampMs))
                      .stream())
          .findFirst();
    }

    private Map<TopicPartition, Checkpoint> checkpoints(
        Map<TopicPartition, LogEnds> logs, long timestampMs) {
      Map<TopicPartition, Checkpoint> all = new TreeMap<>();
      logs.forEach(
          (partition, log) -> {
            TopicPartition stored = GlobalRows.checkpointOf(partition);
            if (states.checkpoint(rows()).isEmpty()) {
              states.drop(stored, "it has no rows");
            }
            all.put(
                partition,
                states.checkpoint(stored).orElse(Checkpoints.atBeginning(log, timestampMs)));
          });
      return all;
    }

    private void reload(String why) {
      following.end();
      following = scope.inner();
      discard(why);
      following.later(AFTER_GAP_MS, this::follow);
    }

    private void discard(String why) {
      if (loaded.future().isComplete()) {
        LOG.warn(
            "The global table {} is loaded again, and tasks wait for it: {}", topic.name(), why);
        loaded = Promise.promise();
        readable.end();
        beforeReload.run();
      }
      scope.when(lane.run(Executors.callable(() -> states.drop(rows(), why))), dropped -> {});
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
          Table.this.onProgress(logs);
        }

        @Override
        public void onGap() {
          // Also if the log has that offset again by now: it may have other records there.
          reload(partition + " can't be followed from the last offset that was read");
        }
      };
    }

    private void onProgress(Map<TopicPartition, LogEnds> logs) {
      if (!loaded.future().isComplete()
          && partitions.stream()
              .allMatch(
                  each -> followers.get(each).offset() >= logs.get(each).lastStableOffset())) {
        readable = scope.inner();
        readable.atEnd(
            queries.onReadable(Set.of(rows()), asked -> Future.succeededFuture(states.store())));
        loaded.complete();
      }
    }
  }
}
