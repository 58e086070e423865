package io.gofka.simulation;

import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.metadata.raft.storage.DurableState;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The disk under a node's Raft shell in one life, and the worker thread that waits for it. Writes
 * enter the {@link SimulatedStorage} when the core asks for them, so a crash may keep any write;
 * only the shell's syncs make them durable.
 */
final class RaftDisk implements DurableState, SimulatedLoop.Workers {
  static final String FAILURE = "the simulated disk has failed";

  private final Cluster cluster;
  private final SimulatedNode node;
  private final int life;
  private final Deque<Persist> expected = new ArrayDeque<>();

  /** Opening and dropping a prefix take no time. */
  private int instantTasks = 1;

  private boolean hasFailed;

  RaftDisk(Cluster cluster, SimulatedNode node) {
    this.cluster = cluster;
    this.node = node;
    this.life = node.incarnation();
  }

  void expect(Persist write) {
    expected.add(write);
  }

  void expectDrop() {
    instantTasks++;
  }

  /** A sync also ends while the process is paused. */
  @Override
  public Future<Object> run(String pool, Callable<Object> work) {
    Promise<Object> done = Promise.promise();
    if (instantTasks > 0) {
      instantTasks--;
      SimulatedLoop.run(work, done);
    } else {
      node.world()
          .after(
              cluster.syncMicros(node),
              () -> {
                if (node.isUp() && node.incarnation() == life) {
                  SimulatedLoop.run(work, done);
                }
              });
    }
    return done.future();
  }

  @Override
  public RaftStorage.Recovered recovered() {
    return node.disk().recovered();
  }

  @Override
  public void persist(List<Persist> group) throws IOException {
    hasFailed = hasFailed || cluster.syncFails(node);
    if (hasFailed) {
      node.trace("can't write to its disk");
      throw new IOException(FAILURE);
    }
    for (Persist write : group) {
      if (write.sequence() != expected.remove().sequence()) {
        throw new Violation("writes in order", node.name() + " syncs " + write);
      }
      node.disk().sync(write.sequence());
    }
  }

  @Override
  public void dropPrefix(long beforeIndex) {
    node.disk().dropPrefix(beforeIndex, node.world());
  }

  @Override
  public void close() {
    throw new UnsupportedOperationException("nodes are killed");
  }
}
