package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.HeapShare;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A tiered log that keeps its old start after a crash in a full truncation may go on from there. So
 * it must still know the producers whose batches are only in the bucket.
 */
@ExtendWith(QuietRecovery.class)
class InterruptedFullTruncationTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final TopicIdPartition PARTITION =
      new TopicIdPartition(new UUID(1, 2), "topic", 0);
  private static final String FOLDER = "topic-0";
  private static final LogConfig CONFIG = ShardFixture.config(Map.of());
  private static final Optional<TierPointer> POINTER =
      Optional.of(new TierPointer(1, "manifest", 0, 2, 0));
  private static final long OLD_START = 2;
  private static final long INSIDE_SEGMENT = 3;
  private static final long PRODUCER_IN_BUCKET = 0;
  private static final long ADOPTED_PRODUCER = 9;

  private final MemoryDisk disk = new MemoryDisk();

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "10, false", "10, true"})
  void oldStartKeepsItsProducers(long newStart, boolean adopts) throws IOException {
    crashAtEveryStep(tieredLog(OLD_START), OLD_START, newStart, adopts);
  }

  /** A full disk deletes segments before it has room for that snapshot. */
  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "10, false", "10, true"})
  void oldStartKeepsItsProducersThoughItHadNoSnapshot(long newStart, boolean adopts)
      throws IOException {
    Map<String, byte[]> image = tieredLog(OLD_START);
    assertTrue(image.keySet().remove(LogFiles.producers(FOLDER, OLD_START)));
    crashAtEveryStep(image, OLD_START, newStart, adopts);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "2, false", "2, true", "10, false", "10, true"})
  void oldStartInsideASegmentKeepsItsProducers(long newStart, boolean adopts) throws IOException {
    crashAtEveryStep(tieredLog(INSIDE_SEGMENT), INSIDE_SEGMENT, newStart, adopts);
  }

  private void crashAtEveryStep(
      Map<String, byte[]> image, long oldStart, long newStart, boolean adopts) throws IOException {
    Optional<byte[]> state = adopts ? Optional.of(adoptedState()) : Optional.empty();
    boolean hasDied = true;
    for (int step = 1; hasDied; step++) {
      for (int seed = 0; seed < 10; seed++) {
        disk.restore(image);
        hasDied = diesInTruncation(open(), newStart, state, step);
        if (seed == 0) {
          disk.kill();
        } else {
          disk.losePower(new Random(31L * step + seed));
        }

        PartitionLog log = open();
        String where = "step " + step + ", seed " + seed;
        if (hasDied && log.logStartOffset() == oldStart) {
          for (long producerId = 0; producerId < oldStart; producerId++) {
            assertTrue(log.producers().isKnown(producerId), where);
          }
        } else {
          assertEquals(newStart, log.logStartOffset(), where);
          assertEquals(newStart, log.logEndOffset(), where);
          assertFalse(log.producers().isKnown(PRODUCER_IN_BUCKET), where);
          assertEquals(adopts, log.producers().isKnown(ADOPTED_PRODUCER), where);
        }
      }
    }
  }

  private boolean diesInTruncation(
      PartitionLog log, long newStart, Optional<byte[]> state, int step) {
    disk.dieAfter(step);
    try {
      log.prepareFullTruncation();
      runDiskTasks(log);
      log.truncateFullyAndStartAt(newStart, state, NOW);
      return false;
    } catch (IOException | UncheckedIOException died) {
      assertTrue(disk.hasDied(), died::toString);
      return true;
    } finally {
      disk.dieAfter(0);
    }
  }

  /**
   * The files of a log that ends at 5. Each offset has its own producer; 2 and 3 share a segment.
   */
  private Map<String, byte[]> tieredLog(long start) throws IOException {
    PartitionLog log = PartitionLog.create(disk, FOLDER, PARTITION, CONFIG, NOW, 0);
    log.tier().update(POINTER);
    log.becomeLeader(0);
    for (long producerId = 0; producerId < 5; producerId++) {
      append(log, producerId);
      if (producerId + 1 != INSIDE_SEGMENT) {
        log.rollEarly(NOW);
      }
      runDiskTasks(log);
    }
    log.onCommitted(5);
    log.deleteBefore(start);
    runDiskTasks(log);
    return disk.image();
  }

  private static byte[] adoptedState() {
    var state = new ProducerState(ProducerMemory.ofHeap(HeapShare.HEAP_BYTES));
    ByteBuf bytes = batchOf(ADOPTED_PRODUCER);
    state.appended(new RecordBatch(bytes, 0), NOW);
    bytes.release();
    return state.encode();
  }

  private static ByteBuf batchOf(long producerId) {
    return new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
        .producer(producerId, (short) 0, 0)
        .add(NOW, Optional.empty(), Optional.of(Batches.utf8("a")))
        .build();
  }

  private static void append(PartitionLog log, long producerId) throws IOException {
    ByteBuf bytes = batchOf(producerId);
    LogAppend append = log.begin(Batches.view(bytes), bytes.readableBytes(), 0, NOW);
    append.write();
    log.commit(append, NOW, 0);
    bytes.release();
  }

  private static void runDiskTasks(PartitionLog log) throws IOException {
    for (List<DiskTask> due = log.takeDiskTasks(); !due.isEmpty(); due = log.takeDiskTasks()) {
      for (DiskTask task : due) {
        task.run();
        task.done();
      }
    }
  }

  private PartitionLog open() throws IOException {
    PartitionLog log = LogRecovery.open(disk, FOLDER, PARTITION, CONFIG, NOW, 0);
    log.tier().update(POINTER);
    return log;
  }
}
