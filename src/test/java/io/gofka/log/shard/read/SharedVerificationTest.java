package io.gofka.log.shard.read;

import static io.gofka.log.shard.read.CachedShard.BATCH_BYTES;
import static io.gofka.log.shard.read.CachedShard.MIB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.ReadResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A first consumer has read all records, and then the disk has damaged a batch. */
class SharedVerificationTest {
  private static final int BATCHES = 60;
  private static final int DAMAGED = 40;

  @TempDir Path directory;
  private CachedShard shard;
  private TopicIdPartition partition;

  @BeforeEach
  void readAndDamage() throws IOException {
    shard = new CachedShard(directory);
    partition = shard.fill("topic", BATCHES);
    shard.evictLater();
    shard.consume(partition, 0, BATCHES);
    damage(partition);
  }

  private void damage(TopicIdPartition damaged) {
    Path segment = directory.resolve(LogFiles.segment(damaged.toString(), 0));
    try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(new byte[] {1}), (long) DAMAGED * BATCH_BYTES + BATCH_BYTES / 2);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @AfterEach
  void stop() {
    assertTrue(shard.fixture.stop());
  }

  private List<ReadResult> beginFetchOfDamage() {
    return shard.beginFetch(List.of(CachedShard.read(partition, DAMAGED)), MIB);
  }

  private void assertRefused(List<ReadResult> answer) {
    shard.host.runAll();
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answer.get(0).error());
  }

  @Test
  void verificationEndsAfterFiveSeconds() {
    shard.host.elapse(5_000);
    assertRefused(beginFetchOfDamage());
  }

  @Test
  void recordsThatHaveLeftThePageCacheAreVerifiedAgain() {
    shard.evict();
    assertRefused(beginFetchOfDamage());
  }

  @Test
  void recordsThatTheKernelLoadsAheadOfEvictedRecordsAreVerifiedAgain() {
    shard.evict();
    shard.fetch(partition, 0);
    shard.reload(partition, 10 * BATCH_BYTES);
    assertRefused(beginFetchOfDamage());
  }

  @Test
  void recordsThatTheKernelLoadsAheadOfUnverifiedRecordsAreVerifiedAgain() {
    TopicIdPartition other = shard.fill("other", BATCHES);
    shard.evictLater();
    shard.consume(other, 20, BATCHES);
    damage(other);
    shard.evict();
    shard.fetch(other, 0);
    shard.reload(other, 10 * BATCH_BYTES);
    assertRefused(shard.beginFetch(List.of(CachedShard.read(other, DAMAGED)), MIB));
  }

  @Test
  void recordsAreVerifiedAgainAfterASlowReadOfAnotherPartition() {
    TopicIdPartition first = shard.fill("first", BATCHES);
    List<ReadResult> answer = beginFetchWithSlowPartition(first, () -> shard.host.elapse(5_000));
    assertRefused(answer);
  }

  @Test
  void runningVerificationIsNotSharedAfterTheKernelHasReadItsRecordsAgain() {
    TopicIdPartition first = shard.fill("first", BATCHES);
    beginFetchWithSlowPartition(
        first,
        () -> {
          shard.evict();
          shard.beginFetch(List.of(CachedShard.read(first, DAMAGED - 20)), MIB);
          shard.reload(first, (DAMAGED - 10) * BATCH_BYTES);
        });
    shard.host.runAll();
    assertRefused(shard.beginFetch(List.of(CachedShard.read(first, DAMAGED)), MIB));
  }

  @Test
  void overtakenVerificationIsNotSharedAlthoughAnotherOfItsRecordsHasBegun() {
    TopicIdPartition first = shard.fill("first", BATCHES);
    var ofDamage = List.of(CachedShard.read(first, DAMAGED));
    beginFetchWithSlowPartition(
        first,
        () -> {
          shard.evict();
          shard.beginFetch(List.of(CachedShard.read(first, DAMAGED - 20)), MIB);
          shard.reload(first, (DAMAGED - 10) * BATCH_BYTES);
          shard.beginFetch(ofDamage, MIB);
        });
    shard.host.runBeside();
    assertRefused(shard.beginFetch(ofDamage, MIB));
  }

  @Test
  void recordsAreVerifiedAgainAfterASlowReadInALaterPreparation() throws IOException {
    TopicIdPartition first = shard.fill("first", BATCHES);
    TopicIdPartition slow = withoutIndexInMemory("slow");
    shard.fetch(first, 0);
    shard.host.runAll();
    List<ReadResult> answer = beginFetchOfBoth(first, slow);
    shard.host.runBeside();
    shard.beforeRead(
        slow,
        () -> {
          damage(first);
          shard.host.elapse(5_000);
        });
    assertRefused(answer);
  }

  @Test
  void recordsWhoseVerificationExpiresInTheLastPreparationAreLeftOut() {
    TopicIdPartition first = shard.fill("first", BATCHES);
    TopicIdPartition second = shard.fill("second", 1);
    shard.evictLater();
    List<ReadResult> answer = beginFetchOfBoth(first, second);
    for (TopicIdPartition slow : List.of(second, first, second)) {
      assertEquals(List.of(), answer);
      shard.beforeRead(slow, () -> shard.host.elapse(5_000));
      shard.host.runBeside();
    }
    assertEquals(0, answer.get(0).records().size());
    assertEquals(BATCH_BYTES, answer.get(1).records().size());
  }

  @Test
  void partitionThatFailsSlowlyLeavesTheOthersTheirRecords() throws IOException {
    TopicIdPartition first = shard.fill("first", BATCHES);
    TopicIdPartition failing = withoutIndexInMemory("failing");
    Files.delete(directory.resolve(LogFiles.index(failing.toString(), 0)));
    shard.fetch(first, 0);
    shard.host.runAll();
    shard.failReads(failing);
    shard.beforeRead(failing, () -> shard.host.elapse(5_000));
    List<ReadResult> answer = beginFetchOfBoth(first, failing);
    shard.host.runAll();
    assertEquals(MIB / BATCH_BYTES * BATCH_BYTES, answer.get(0).records().size());
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answer.get(1).error());
  }

  /** Restarts the shard. */
  private TopicIdPartition withoutIndexInMemory(String topic) throws IOException {
    TopicIdPartition created = shard.fixture.create(topic, Map.of("segment.bytes", "" + MIB));
    shard.fill(created, 15);
    assertTrue(shard.fixture.stop());
    shard.fixture.start();
    shard.evictLater();
    return created;
  }

  /** The first partition is damaged after its verification, while the worker reads the second. */
  private List<ReadResult> beginFetchWithSlowPartition(TopicIdPartition first, Runnable meanwhile) {
    TopicIdPartition slow = shard.fill("slow", 1);
    shard.evictLater();
    shard.beforeRead(
        slow,
        () -> {
          damage(first);
          meanwhile.run();
        });
    return beginFetchOfBoth(first, slow);
  }

  private List<ReadResult> beginFetchOfBoth(TopicIdPartition first, TopicIdPartition second) {
    return shard.beginFetch(
        List.of(CachedShard.read(first, DAMAGED), CachedShard.read(second, 0)), 4 * MIB);
  }

  @Test
  void recordsThatAWorkerHasLoadedAreNotServedBeforeItsResult() {
    shard.evict();
    List<ReadResult> first = beginFetchOfDamage();
    shard.reload(partition, 0);
    assertRefused(beginFetchOfDamage());
    assertRefused(first);
  }
}
