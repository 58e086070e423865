package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.MemoryDisk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;

/**
 * A process with one log, on a disk in memory, and what it has still to do. It may be stopped, die,
 * or lose power, and starts again from what the disk has.
 */
final class LogProcess {
  static final TopicIdPartition PARTITION = new TopicIdPartition(new UUID(1, 2), "topic", 0);

  final MemoryDisk disk = new MemoryDisk();
  final Deque<DiskTask> pending = new ArrayDeque<>();
  LogConfig config;
  PartitionLog log;
  private OptionalLong syncedAtPowerFailure = OptionalLong.empty();

  LogProcess(LogConfig config, long timestampMs) {
    this.config = config;
    log = PartitionLog.create(disk, "topic-0", PARTITION, config, timestampMs, 0);
  }

  void updateConfig(LogConfig changed) {
    config = changed;
    log.updateConfig(config);
  }

  // ---- what it has still to do

  void takeDiskTasks() {
    pending.addAll(log.takeDiskTasks());
  }

  void runDiskTasks(int count) throws IOException {
    for (int i = 0; i < count && !pending.isEmpty(); i++) {
      DiskTask task = pending.poll();
      task.run();
      task.done();
      takeDiskTasks();
    }
  }

  void runAllDiskTasks() throws IOException {
    takeDiskTasks();
    while (!pending.isEmpty()) {
      runDiskTasks(pending.size());
    }
  }

  /** Does the tasks first that an append has to wait for; whether there was one. */
  @CanIgnoreReturnValue
  boolean awaitDurability(LogAppend append) throws IOException {
    boolean mustWait = log.mustWaitForDurability(append);
    if (mustWait) {
      runAllDiskTasks();
    }
    return mustWait;
  }

  // ---- stop and start

  /** Stops in order, as one of few or of many logs. */
  void stop(Random random) throws IOException {
    takeDiskTasks();
    if (random.nextBoolean() && log.needsClose()) {
      closeAmongMany(random.nextBoolean());
    } else {
      log.close().ifPresent(pending::add);
    }
    runAllDiskTasks();
    log.closeFiles();
  }

  private void closeAmongMany(boolean syncsTogether) throws IOException {
    LogClosing closing = log.closeAmongMany();
    pending.addAll(closing.prepare());
    runAllDiskTasks();
    if (syncsTogether && disk.syncTogether(List.of(log.folder()))) {
      closing.onFolderSynced();
    }
    closing.finish().ifPresent(pending::add);
  }

  void kill() {
    pending.clear();
    disk.kill();
  }

  void losePower(Random random) {
    pending.clear();
    disk.losePower(random);
    syncedAtPowerFailure = OptionalLong.of(log.flushedOffset());
  }

  void open(long timestampMs) throws IOException {
    disk.createFolder("topic-0"); // Only existing folders are opened.
    log = LogRecovery.open(disk, "topic-0", PARTITION, config, timestampMs, 0);
    if (syncedAtPowerFailure.isPresent() && !log.damage().isEmpty()) {
      cutTornBatch(timestampMs);
    }
    syncedAtPowerFailure = OptionalLong.empty();
    log.onCommitted(log.logEndOffset()); // As if there were no other replica.
    takeDiskTasks();
  }

  /**
   * A torn write may differ from its batch in a single bit. The log then keeps the batch until
   * another replica repairs it. These tests have no repairs, so they count the batch as lost.
   */
  private void cutTornBatch(long timestampMs) throws IOException {
    long offset = log.damage().ranges().get(0).startOffset();
    assertTrue(offset >= syncedAtPowerFailure.orElseThrow(), "a synced batch is damaged");
    runAllDiskTasks();
    PartitionLog damaged = log;
    log = damaged.truncateTo(offset, timestampMs);
    damaged.closeFiles();
  }

  /**
   * Indexes and snapshots can be made again from the log itself.
   *
   * @param odds each is deleted with a probability of one in so many, and the same for each other
   *     damage
   */
  void damageSideFiles(Random random, int odds) {
    for (String suffix : List.of(LogFiles.INDEX, LogFiles.PRODUCERS)) {
      for (String file : disk.files(suffix)) {
        int how = random.nextInt(odds);
        if (how == 0 || disk.content(file).length == 0) {
          disk.delete(file);
        } else if (how == 1) {
          byte[] damaged = disk.content(file).clone();
          damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
          disk.put(file, damaged);
        } else if (how == 2) {
          byte[] content = disk.content(file);
          disk.put(file, Arrays.copyOf(content, random.nextInt(content.length)));
        }
      }
    }
  }

  // ---- reading

  void loadIndex(long offset) throws IOException {
    Segment segment = log.reader().segmentFor(offset);
    if (!segment.isIndexed()) {
      log.reader()
          .install(
              segment, segment.loadIndex(PARTITION, segment.file(), config.indexIntervalBytes()));
    }
  }

  /** What a reader of that offset gets, with at least one batch. */
  byte[] read(long offset, int maxBytes, long endOffset, long nowMs) throws IOException {
    loadIndex(offset);
    ByteBuf bytes = log.reader().find(offset, maxBytes, true, endOffset, nowMs).buffer();
    byte[] copy = ByteBufUtil.getBytes(bytes);
    bytes.release();
    return copy;
  }
}
