package io.gofka.node;

import io.gofka.chaos.fault.Fault;
import io.gofka.common.Clock;
import io.gofka.common.MovableClock;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.DamageBatch;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileDisks;
import io.gofka.platform.disk.FileReserve;
import io.gofka.platform.disk.KillableDisks;
import io.gofka.platform.disk.memory.MemoryDisks;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a node stands on: its clock, and where its files are. {@link #real} is the computer on which
 * this process runs. The others are for clusters inside a test: a node on them can be killed while
 * the process goes on, and started again on the same machine.
 *
 * <p>The clock counts for everything whose effect users wait for: retention, compaction, and the
 * timeouts of groups. Elections, heartbeats between nodes and requests always use the system's
 * clock.
 */
public final class Machine implements AutoCloseable {
  private static final Machine REAL =
      new Machine(
          Optional.empty(),
          MemoryLimit.OF_PROCESS.processors(Runtime.getRuntime().availableProcessors()),
          FileDisks.LOCAL,
          Optional.empty());

  private final Optional<MovableClock> clock;
  private final int processors;
  private final Disks disks;
  private final Optional<MemoryDisks> memory;
  private Optional<GofkaNode> running = Optional.empty();

  Machine(Optional<MovableClock> clock, int processors, Disks disks, Optional<MemoryDisks> memory) {
    this.clock = clock;
    this.processors = processors;
    this.disks = disks;
    this.memory = memory;
  }

  /** The computer on which this process runs. */
  public static Machine real() {
    return REAL;
  }

  /**
   * A machine with the folders of the local file system.
   *
   * @param clock may be shared by several machines
   * @param processors for which the node is made: it has a log shard for each, and an event loop
   *     for two of them
   */
  public static Machine inFolders(MovableClock clock, int processors) {
    return new Machine(Optional.of(clock), processors, FileDisks.LOCAL, Optional.empty());
  }

  /**
   * A machine whose folders exist only in the heap, and only as long as this object.
   *
   * @param clock may be shared by several machines
   * @param processors as for {@link #inFolders}
   * @param maxBytes that all files together may have; beyond that, the node finds its disk full
   */
  public static Machine inMemory(MovableClock clock, int processors, long maxBytes) {
    MemoryDisks memory = new MemoryDisks(maxBytes, clock);
    return new Machine(Optional.of(clock), processors, memory, Optional.of(memory));
  }

  MachineRun begin() {
    return clock.isPresent()
        ? new MachineRun.Killable(
            clock.get(), processors, new KillableDisks(disks), new Connections())
        : new MachineRun.Whole(Clock.SYSTEM, processors, disks);
  }

  synchronized void onStarting(GofkaNode node) {
    if (this != REAL) {
      running = Optional.of(node);
    }
  }

  /**
   * Kills the node that was started last, as {@code kill -9} does with a process, even if its start
   * isn't complete. Its files remain as they are. Another node can be started on this machine as
   * soon as the returned future completes.
   */
  public synchronized Future<Void> kill() {
    return running.map(GofkaNode::kill).orElse(Future.succeededFuture());
  }

  /**
   * Loses what was written but not synced, as in a power failure. Only for a machine in memory on
   * which no node runs: kill it first.
   */
  public void losePower() {
    memory
        .orElseThrow(() -> new IllegalStateException("only files in memory can lose their power"))
        .losePower();
  }

  /**
   * Flips a bit of the batch with this offset. Completes with false if the running broker has no
   * such batch, or the batch is damaged already.
   */
  public synchronized Future<Boolean> damageRecord(TopicPartition partition, long offset) {
    requireMachineOfTest("damage-record");
    return running.orElseThrow().damage(new DamageBatch.Target(partition, offset));
  }

  /** Deletes all files of the node, which must have ended. */
  public void loseDisk(Path dataDir) throws IOException {
    requireMachineOfTest("lose-disk");
    memory.ifPresent(MemoryDisks::clear);
    Disk data = disks.disk(dataDir.toAbsolutePath().toString(), FileReserve.none());
    for (String name : data.list(Disk.ROOT)) {
      data.delete(name);
    }
  }

  private void requireMachineOfTest(String fault) {
    if (this == REAL) {
      throw new IllegalStateException(Fault.refusalOutsideDemo(fault));
    }
  }

  /** Frees the memory of the files. The node must have ended. */
  @Override
  public void close() {
    memory.ifPresent(MemoryDisks::clear);
  }
}
