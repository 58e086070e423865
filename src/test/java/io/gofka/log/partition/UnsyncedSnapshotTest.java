package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A log doesn't sync its producer snapshots until it is tiered. A full disk then deletes the
 * segments before such a snapshot, and has no room to write the snapshot again.
 */
@ExtendWith(QuietRecovery.class)
class UnsyncedSnapshotTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final TopicIdPartition PARTITION =
      new TopicIdPartition(new UUID(1, 2), "topic", 0);
  private static final String FOLDER = "topic-0";
  private static final LogConfig CONFIG = ShardFixture.config(Map.of());
  private static final long PRODUCER = 7;
  private static final long MARKER_OFFSET = 2;
  private static final int SEEDS = 30;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void snapshotAtTheNewStartKeepsTheOpenTransaction(boolean wasKilled) throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      MemoryDisk disk = new MemoryDisk();
      PartitionLog log = untieredLog(disk, wasKilled);
      makeRoomAndLosePower(disk, log, MARKER_OFFSET, seed);

      PartitionLog truncated = open(disk).truncateTo(MARKER_OFFSET, NOW);
      assertEquals(MARKER_OFFSET, truncated.logStartOffset(), "seed " + seed);
      assertEquals(OptionalLong.of(0), truncated.producers().firstUnstableOffset(), "seed " + seed);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void newestSnapshotKeepsTheProducersIfTheNewStartHasNoSnapshot(boolean wasKilled)
      throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      MemoryDisk disk = new MemoryDisk();
      PartitionLog log = untieredLog(disk, wasKilled);
      append(log, Batches.plain(NOW, "plain"));
      roll(log);
      append(log, Batches.plain(NOW, "plain"));
      roll(log);
      long newStart = MARKER_OFFSET + 1;
      assertTrue(disk.read(LogFiles.producers(FOLDER, newStart), 1 << 20).isEmpty());
      makeRoomAndLosePower(disk, log, newStart, seed);

      PartitionLog recovered = open(disk);
      assertEquals(newStart, recovered.logStartOffset(), "seed " + seed);
      assertTrue(recovered.producers().isKnown(PRODUCER), "seed " + seed);
    }
  }

  @Test
  void snapshotIsWrittenAgainAfterItsSyncHasFailed() throws IOException {
    boolean hasFailed = true;
    for (int step = 1; hasFailed; step++) {
      var disk = new FaultyDisk(new MemoryDisk(), "faulty");
      PartitionLog log = untieredLog(disk);
      disk.fail(FaultyDisk.Fault.EIO, step, false);
      try {
        makeRoom(log, MARKER_OFFSET);
      } catch (IOException failure) {
        assertTrue(disk.hasMetFault(), failure::toString);
      }
      hasFailed = disk.hasMetFault();
      disk.heal();
      makeRoom(log, MARKER_OFFSET);
      disk.losePower(new Random(step));

      PartitionLog truncated = open(disk).truncateTo(MARKER_OFFSET, NOW);
      assertEquals(OptionalLong.of(0), truncated.producers().firstUnstableOffset(), "step " + step);
    }
  }

  private static PartitionLog untieredLog(MemoryDisk disk, boolean wasKilled) throws IOException {
    PartitionLog log = untieredLog(disk);
    if (!wasKilled) {
      return log;
    }
    disk.kill();
    return open(disk);
  }

  /** Each batch has a segment, and only the last two rolls have left snapshots. */
  private static PartitionLog untieredLog(Disk disk) throws IOException {
    PartitionLog log = PartitionLog.create(disk, FOLDER, PARTITION, CONFIG, NOW, 0);
    log.becomeLeader(0);
    append(log, Batches.transactional(PRODUCER, 0, 0, NOW, "aborted"));
    roll(log);
    append(log, Batches.plain(NOW, "plain"));
    roll(log);
    append(log, Batches.marker(EndTxnMarker.Type.ABORT, PRODUCER, 0, 1, NOW));
    roll(log);
    return log;
  }

  private static void makeRoomAndLosePower(
      MemoryDisk disk, PartitionLog log, long uploadedEndOffset, int seed) throws IOException {
    makeRoom(log, uploadedEndOffset);
    disk.losePower(new Random(seed));
  }

  /** The tasks that follow the deletion need room, so they don't run. */
  private static void makeRoom(PartitionLog log, long uploadedEndOffset) throws IOException {
    log.onCommitted(log.logEndOffset());
    var pointer = new TierPointer(1, "folder/manifest", 0, uploadedEndOffset, 0);
    long openOffset = uploadedEndOffset > MARKER_OFFSET ? Long.MAX_VALUE : 0;
    log.tier().update(Optional.of(pointer));
    log.tier().setNeedsConfirmations(true);
    log.tier().confirm(pointer, uploadedEndOffset, openOffset);
    log.makeRoom(NOW);
    for (DiskTask task : log.takeDiskTasks()) {
      task.run();
    }
  }

  private static void append(PartitionLog log, ByteBuf bytes) throws IOException {
    LogAppend append = log.begin(Batches.view(bytes), bytes.readableBytes(), 0, NOW);
    append.write();
    log.commit(append, NOW, 0);
    bytes.release();
  }

  private static void roll(PartitionLog log) throws IOException {
    log.rollEarly(NOW);
    for (List<DiskTask> due = log.takeDiskTasks(); !due.isEmpty(); due = log.takeDiskTasks()) {
      for (DiskTask task : due) {
        task.run();
        task.done();
      }
    }
  }

  private static PartitionLog open(Disk disk) throws IOException {
    return LogRecovery.open(disk, FOLDER, PARTITION, CONFIG, NOW, 0);
  }
}
