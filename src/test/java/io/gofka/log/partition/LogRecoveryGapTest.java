package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.OsDurability;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.disk.MemoryDisk;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Gaps that a log has when it is opened, as when the disk wrote a later segment back first. */
@ExtendWith(QuietRecovery.class)
class LogRecoveryGapTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final TopicIdPartition PARTITION =
      new TopicIdPartition(new UUID(1, 2), "topic", 0);
  private static final String FOLDER = "topic-0";

  private final MemoryDisk disk = new MemoryDisk();
  private final List<DiskTask> tasks = new ArrayList<>();

  /** Two batches to a segment, one record each. */
  private LogConfig config() {
    ByteBuf batch = Batches.plain(NOW, "a");
    int bytes = 2 * batch.readableBytes();
    batch.release();
    return OsDurability.log(Map.of("internal.segment.bytes", Integer.toString(bytes)));
  }

  private void append(PartitionLog log) throws IOException {
    ByteBuf bytes = Batches.plain(NOW, "a");
    LogAppend append = log.begin(Batches.view(bytes), bytes.readableBytes(), 0, NOW);
    append.write();
    log.commit(append, NOW, 0);
    bytes.release();
    tasks.addAll(log.takeDiskTasks());
  }

  private PartitionLog logOfFive() throws IOException {
    PartitionLog log = PartitionLog.create(disk, FOLDER, PARTITION, config(), NOW, 0);
    log.becomeLeader(0);
    for (int i = 0; i < 5; i++) {
      append(log);
    }
    return log;
  }

  private void cutToOneBatch(long baseOffset) {
    String file = LogFiles.segment(FOLDER, baseOffset);
    byte[] content = disk.content(file);
    disk.put(file, Arrays.copyOf(content, content.length / 2));
  }

  private PartitionLog recover() throws IOException {
    return LogRecovery.open(disk, FOLDER, PARTITION, config(), NOW, 0);
  }

  @Test
  void nothingBehindALostEndOfASegmentIsPartOfTheLog() throws IOException {
    logOfFive();
    disk.kill();
    cutToOneBatch(0); // Between two batches, so that nothing in the file tells.
    assertEquals(1, recover().logEndOffset());
    assertEquals(2, disk.files(LogFiles.DAMAGED).size());
    assertEquals(1, recover().logEndOffset(), "it stays so");
  }

  @Test
  void segmentThatWasEmptiedEndsTheLogToo() throws IOException {
    PartitionLog log = logOfFive();
    for (DiskTask task : tasks.subList(0, 1)) {
      task.run(); // The first roll is made durable, the second isn't.
      task.done();
    }
    log.closeFiles();
    disk.kill();
    disk.put(LogFiles.segment(FOLDER, 2), new byte[0]);
    assertEquals(2, recover().logEndOffset());
  }

  /** Runs the tasks that are due, and returns those that would follow later. */
  private List<DiskTask> runDue(PartitionLog log) throws IOException {
    List<DiskTask> delayed = new ArrayList<>();
    for (tasks.addAll(log.takeDiskTasks()); !tasks.isEmpty(); tasks.addAll(log.takeDiskTasks())) {
      DiskTask task = tasks.remove(0);
      if (task.delayMs() > 0) {
        delayed.add(task);
      } else {
        task.run();
        task.done();
      }
    }
    return delayed;
  }

  /** On a disk that has nothing else; it begins at 2. */
  private PartitionLog logWithTheFileOfADeletedSegment() throws IOException {
    disk.restore(Map.of());
    tasks.clear();
    PartitionLog log = logOfFive();
    log.onCommitted(5);
    log.deleteBefore(2);
    runDue(log);
    return log;
  }

  /** A file of a deleted segment says that the records before the first segment are deleted. */
  @Test
  void emptiedLogKeepsItsStartThoughAPowerFailureBringsBackADeletedSegment() throws IOException {
    for (int seed = 0; seed < 600; seed++) {
      PartitionLog old = logWithTheFileOfADeletedSegment();
      disk.dieAfter(seed % 2 == 0 ? 0 : 1 + seed / 2 % 30);
      PartitionLog log = emptiedAt(old, 10);
      for (int i = 0; i < 3; i++) {
        append(log);
      }
      disk.losePower(new Random(seed));

      assertEquals(10, recover().logStartOffset(), "seed " + seed);
    }
  }

  @Test
  void powerFailureWhileALogIsEmptiedLeavesTheOldStartOrTheNewOne() throws IOException {
    for (int seed = 0; seed < 600; seed++) {
      PartitionLog old = logWithTheFileOfADeletedSegment();
      disk.dieAfter(1 + seed % 15);
      try {
        old.truncateFullyAndStartAt(10, NOW);
      } catch (IOException | UncheckedIOException died) {
        assertTrue(disk.hasDied());
      }
      disk.losePower(new Random(seed));

      long start = recover().logStartOffset();
      assertTrue(start == 2 || start == 10, "seed " + seed + " begins at " + start);
    }
  }

  /** If the process dies meanwhile, the next one finishes it. */
  private PartitionLog emptiedAt(PartitionLog old, long offset) throws IOException {
    try {
      return old.truncateFullyAndStartAt(offset, NOW);
    } catch (IOException | UncheckedIOException died) {
      disk.kill();
      PartitionLog log = recover();
      return log.logStartOffset() == offset ? log : log.truncateFullyAndStartAt(offset, NOW);
    } finally {
      disk.dieAfter(0);
    }
  }

  @Test
  void lateRemovalOfSegmentsDoesNotStoreTheStartOfALogThatWasEmptiedMeanwhile() throws IOException {
    PartitionLog old = logOfFive();
    old.onCommitted(5);
    runDue(old);
    old.tier().update(Optional.of(new TierPointer(1, "manifest", 0, 2, 0)));
    old.makeRoom(NOW);
    List<DiskTask> removals = runDue(old);
    assertEquals(1, removals.size());

    old.truncateTo(3, NOW).truncateFullyAndStartAt(10, NOW);
    removals.get(0).run();

    assertEquals(10, LogStartFile.read(disk, FOLDER, PARTITION));
    assertEquals(10, recover().logStartOffset());
  }

  @Test
  void folderThatACrashLeftWithoutItsOwnerIsGivenItBack() throws IOException {
    logOfFive();
    disk.kill();
    String file = LogFiles.in(FOLDER, LogFiles.PARTITION_METADATA);
    disk.put(file, new byte[0]);
    recover();
    assertEquals(
        Optional.of(PARTITION.topicId()), PartitionMetadata.decode(disk.content(file), FOLDER));
  }
}
