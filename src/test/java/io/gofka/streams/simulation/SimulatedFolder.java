package io.gofka.streams.simulation;

import static io.gofka.simulation.World.SECONDS;

import io.gofka.common.TopicPartition;
import io.gofka.simulation.Violation;
import io.gofka.simulation.World;
import io.gofka.streams.instance.StoreOpener;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.state.Store;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.state.StoredState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The state folder of a machine, which outlives its processes. A crash loses any number of the last
 * writes. Each write is checked against the changelog.
 */
final class SimulatedFolder {
  /** Copies that nobody needs are kept so long. */
  private static final long KEPT_MICROS = 600 * SECONDS;

  private final SimulatedCluster cluster;
  private final Changelogs changelogs;
  private final List<Consumer<Store>> changes = new ArrayList<>();
  private final Map<TopicPartition, Long> writtenMicros = new HashMap<>();
  private int flushedChanges;
  private UUID application;
  private UUID id;

  SimulatedFolder(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.changelogs = cluster.changelogs();
  }

  /**
   * @param hasId false for state on the heap, whose folder is used once
   */
  StoreOpener openerFor(SimulatedProcess process, boolean hasId) {
    return identity -> {
      if (application != null && !application.equals(identity)) {
        throw new Violation("only a reset changes the identity", application + ", " + identity);
      }
      application = identity;
      id = id == null ? process.randomId() : id;
      return new StoreOpener.Opened(new Open(process), Optional.of(id).filter(any -> hasId));
    };
  }

  void loseLastWrites() {
    World world = cluster.world();
    int kept =
        (int)
            (world.chance(0.5)
                ? world.between(flushedChanges, changes.size())
                : Math.max(flushedChanges, changes.size() - world.between(0, 3)));
    changes.subList(kept, changes.size()).clear();
    flushedChanges = kept;
  }

  /** Compares all of it with the changelogs. */
  void check() {
    Store store = replayed();
    store.checkpoints().keySet().forEach(each -> changelogs.checkWhole(each, store.state(each)));
  }

  private Store replayed() {
    Store store = new HeapStore();
    changes.forEach(change -> change.accept(store));
    return store;
  }

  private final class Open implements Store {
    private final SimulatedProcess process;
    private final Store memory = replayed();
    private boolean isClosed;

    Open(SimulatedProcess process) {
      this.process = process;
    }

    @Override
    public StoredState state(TopicPartition changelog) {
      return open().state(changelog);
    }

    @Override
    public Map<TopicPartition, Checkpoint> checkpoints() {
      return open().checkpoints();
    }

    @Override
    public void write(List<StateWrite> writes) {
      boolean hasEntries = false;
      for (StateWrite write : writes) {
        StoredState state = state(write.changelog());
        long offsetBefore = state.checkpoint().map(Checkpoint::offset).orElse(0L);
        memory.write(List.of(write));
        if (process.isAlive()) {
          changelogs.checkWrite(process, write, offsetBefore, state);
          writtenMicros.put(write.changelog(), cluster.world().nowMicros());
        }
        hasEntries |= !write.entries().isEmpty();
      }
      List<StateWrite> kept = List.copyOf(writes);
      keep(store -> store.write(kept));
      if (hasEntries) {
        process.onEffect("writes its store");
      }
    }

    @Override
    public void drop(TopicPartition changelog) {
      long oldestMs =
          process.now().timestampMs() - SimulatedCluster.DEFAULT_DELETE_RETENTION_MS / 2;
      if (state(changelog).checkpoint().filter(at -> at.timestampMs() >= oldestMs).isPresent()
          && cluster.world().nowMicros() < writtenMicros.get(changelog) + KEPT_MICROS) {
        throw new Violation("intact state is kept", process + " drops " + changelog);
      }
      memory.drop(changelog);
      keep(store -> store.drop(changelog));
      process.onEffect("drops " + changelog);
    }

    @Override
    public void close() {
      isClosed = true;
      flushedChanges = process.isAlive() ? changes.size() : flushedChanges;
    }

    private Store open() {
      if (isClosed) {
        throw new StoreException("the store of " + process + " is closed", null);
      }
      return memory;
    }

    private void keep(Consumer<Store> change) {
      if (process.isAlive()) {
        changes.add(change);
      }
    }
  }
}
