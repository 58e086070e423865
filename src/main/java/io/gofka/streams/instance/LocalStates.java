package io.gofka.streams.instance;

import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.state.Store;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;

/** The store of an instance: knows how far each state is, and deletes those that nobody uses. */
final class LocalStates {
  private static final Logger LOG = Loggers.of(LocalStates.class);
  private static final long KEPT_MS = 600_000;

  private final Store store;

  /** Written by workers, so that the loop needn't ask the store, which may block. */
  private final Map<TopicPartition, Checkpoint> checkpoints = new ConcurrentSkipListMap<>();

  private final Map<TopicPartition, Long> unusedSinceMs = new HashMap<>();

  /** On a worker. */
  LocalStates(Store store) {
    this.store = store;
    checkpoints.putAll(store.checkpoints());
  }

  Store store() {
    return store;
  }

  Optional<Checkpoint> checkpoint(TopicPartition state) {
    return Optional.ofNullable(checkpoints.get(state));
  }

  /** On a worker. */
  void write(List<StateWrite> writes) {
    store.write(writes);
    writes.forEach(write -> checkpoints.put(write.changelog(), write.checkpoint()));
  }

  /** On a worker, after a task has written them itself. */
  void onWritten(Set<TopicPartition> states) {
    for (TopicPartition state : states) {
      store.state(state).checkpoint().ifPresent(checkpoint -> checkpoints.put(state, checkpoint));
    }
  }

  /** On a worker. */
  void drop(TopicPartition state, String why) {
    if (checkpoints.remove(state) != null) {
      LOG.info("The local state of {} is deleted: {}", state, why);
      store.drop(state);
    }
  }

  /**
   * Call it now and then.
   *
   * @param laneOf in which a state is written
   */
  void dropUnused(
      Predicate<TopicPartition> isUsed,
      Function<TopicPartition, Workers.Lane> laneOf,
      Scope scope) {
    long nowMs = scope.now().nowMs();
    unusedSinceMs.keySet().removeIf(state -> isUsed.test(state) || !checkpoints.containsKey(state));
    for (TopicPartition state : checkpoints.keySet()) {
      if (!isUsed.test(state)
          && nowMs - unusedSinceMs.computeIfAbsent(state, any -> nowMs) >= KEPT_MS) {
        Runnable drop = () -> drop(state, "it has not been used for ten minutes");
        scope.when(laneOf.apply(state).run(Executors.callable(drop)), done -> {});
      }
    }
  }

  /** Its ten minutes begin anew when it is next found unused. */
  void onUsed(Set<TopicPartition> states) {
    states.forEach(unusedSinceMs::remove);
  }
}
