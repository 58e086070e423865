package io.gofka.log.shard.read;

import static io.gofka.log.shard.read.CachedShard.BATCH_BYTES;
import static io.gofka.log.shard.read.CachedShard.MIB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a fetch may cost in reads, worker tasks, questions to the kernel and allocated bytes. */
class ShardReadsBudgetTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int BATCHES = 400;
  private static final long BYTES = (long) BATCHES * BATCH_BYTES;

  @TempDir Path directory;
  private CachedShard shard;

  @BeforeEach
  void start() throws IOException {
    shard = new CachedShard(directory);
  }

  @AfterEach
  void stop() {
    assertTrue(shard.fixture.stop());
  }

  private static void assertAtMost(long limit, long count, String what) {
    assertTrue(count <= limit, count + " " + what + ", allowed are " + limit);
  }

  @Test
  void laggingConsumerWaitsForTheDiskOnlyAtFirst() {
    TopicIdPartition partition = shard.fill("topic", BATCHES);
    shard.evictLater();
    int tasksBefore = shard.host.workerTasks();
    int fetches = shard.consume(partition, 0, BATCHES);
    assertEquals(0, shard.counts.pagesAwaitedByLoop);
    assertAtMost(2, shard.counts.fetchesThatWaited, "fetches have waited");
    assertAtMost(fetches / 2, shard.host.workerTasks() - tasksBefore, "worker tasks");
    assertAtMost(BYTES + BYTES / 100, shard.counts.bytesReadByWorkers, "bytes read");
    assertAtMost(fetches + fetches / 2, shard.counts.residenceChecks, "checks of the page cache");
    assertAtMost(2L * fetches, shard.counts.readsOnLoop, "reads of headers");
  }

  @Test
  void consumerThatHasPausedIsSoonReadAheadAgain() {
    TopicIdPartition partition = shard.fill("topic", 500);
    shard.evictLater();
    shard.consume(partition, 0, 50);
    shard.host.elapse(5_000);
    shard.consume(partition, 50, 450);
    shard.resetCounts();
    shard.consume(partition, 450, 500);
    assertEquals(0, shard.counts.fetchesThatWaited);
  }

  @Test
  void recordsThatWereJustWrittenNeedNoWorker() {
    TopicIdPartition partition = shard.fill("topic", 80);
    int tasksBefore = shard.host.workerTasks();
    int fetches = shard.consume(partition, 0, 80);
    assertEquals(tasksBefore, shard.host.workerTasks());
    assertEquals(0, shard.counts.residenceChecks);
    assertAtMost(2L * fetches, shard.counts.readsOnLoop, "reads of headers");
  }

  @Test
  void olderRecordsInThePageCacheAreVerifiedAgainAfterFiveSeconds() {
    TopicIdPartition partition = shard.fill("topic", BATCHES);
    shard.host.elapse(60_000);
    for (int consumer = 0; consumer < 2; consumer++) {
      shard.host.elapse(5_000);
      shard.resetCounts();
      shard.consume(partition, 0, BATCHES);
      assertTrue(shard.counts.bytesReadByWorkers >= BYTES);
      assertAtMost(BYTES + BYTES / 100, shard.counts.bytesReadByWorkers, "bytes read");
      assertAtMost(2, shard.counts.fetchesThatWaited, "fetches have waited");
    }
  }

  @Test
  void consumerThatFollowsAnotherNeedsNoWorker() {
    TopicIdPartition partition = shard.fill("topic", BATCHES);
    shard.evictLater();
    shard.consume(partition, 0, BATCHES);
    shard.host.elapse(4_999);
    int tasksBefore = shard.host.workerTasks();
    shard.consume(partition, 0, BATCHES);
    assertEquals(tasksBefore, shard.host.workerTasks());
  }

  @Test
  void eightConsumersThatFetchAtOnceShareEachVerification() {
    TopicIdPartition partition = shard.fill("topic", BATCHES);
    shard.evictLater();
    for (long offset = 0; offset < BATCHES; offset += 10) {
      List<List<ReadResult>> answers = new ArrayList<>();
      for (int consumer = 0; consumer < 8; consumer++) {
        answers.add(shard.beginFetch(List.of(CachedShard.read(partition, offset)), MIB));
      }
      shard.host.runAll();
      answers.forEach(answer -> assertEquals(10L * BATCH_BYTES, answer.get(0).records().size()));
    }
    assertEquals(0, shard.counts.pagesAwaitedByLoop);
    assertAtMost(BYTES + BYTES / 100, shard.counts.bytesReadByWorkers, "bytes read");
  }

  @Test
  void consumerThatKeepsUpCostsNoSystemCallButTheSending() {
    TopicIdPartition partition = shard.fill("topic", 1);
    long offset = shard.fetch(partition, 0);
    shard.resetCounts();
    long leastBytes = Long.MAX_VALUE;
    for (int i = 0; i < 20; i++) {
      shard.fixture.errorOfAppend(partition, CachedShard.VALUE);
      long before = THREADS.getCurrentThreadAllocatedBytes();
      offset = shard.fetch(partition, offset);
      leastBytes = Math.min(leastBytes, THREADS.getCurrentThreadAllocatedBytes() - before);
    }
    assertEquals(21, offset);
    assertEquals(0, shard.counts.residenceChecks);
    assertEquals(0, shard.counts.readsOnLoop);
    assertEquals(0, shard.counts.fetchesThatWaited);
    assertAtMost(2_000, leastBytes, "bytes allocated");
  }

  @Test
  void loopDoesNotWaitForRecordsThatAFastProducerHasPushedOutOfThePageCache() {
    TopicIdPartition partition = shard.fill("topic", BATCHES);
    shard.evict();
    shard.consume(partition, 0, BATCHES / 2);
    assertEquals(0, shard.counts.pagesAwaitedByLoop);
  }

  @Test
  void fetchOfManyPartitionsLoadsLittleMoreThanItReturns() {
    List<PartitionRead> reads = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      reads.add(CachedShard.read(shard.fill("topic" + i, 12), 0));
    }
    shard.evictLater();
    List<ReadResult> results = shard.fetch(reads, 10 * MIB);
    shard.host.runAll();
    long returned = results.stream().mapToLong(result -> result.records().size()).sum();
    assertEquals(100L * BATCH_BYTES, returned);
    assertEquals(0, shard.counts.pagesAwaitedByLoop);
    assertAtMost(12 * MIB, shard.counts.bytesReadByWorkers, "bytes read");
    assertAtMost(10, shard.counts.residenceChecks, "checks of the page cache");
  }

  @Test
  void unreadablePartitionLeavesItsShareOfTheResponseToTheOthers() {
    TopicIdPartition unreadable = shard.fill("unreadable", 100);
    TopicIdPartition healthy = shard.fill("healthy", 5);
    shard.evictLater();
    shard.failReads(unreadable);
    var large = new PartitionRead(unreadable, 0, 8 * MIB, -1, -1);
    List<ReadResult> results = shard.fetch(List.of(large, CachedShard.read(healthy, 0)), 8 * MIB);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, results.get(0).error());
    assertEquals(5L * BATCH_BYTES, results.get(1).records().size());
    assertEquals(0, shard.counts.pagesAwaitedByLoop);
  }

  @Test
  void recordsAreLoadedAboutOnceThoughNobodyCanTellWhatIsInThePageCache() {
    TopicIdPartition partition = shard.fill("topic", BATCHES);
    shard.evictLater();
    shard.hideResidence();
    shard.consume(partition, 0, BATCHES);
    assertAtMost(BYTES + BYTES / 3, shard.counts.bytesReadByWorkers, "bytes read");
  }
}
