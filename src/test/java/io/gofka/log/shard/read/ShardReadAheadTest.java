package io.gofka.log.shard.read;

import static io.gofka.log.shard.read.CachedShard.BATCH_BYTES;
import static io.gofka.log.shard.read.CachedShard.MIB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.ReadResult;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.PartitionImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fetch returns ten batches here. */
class ShardReadAheadTest {
  private static final int BATCHES = 120;

  @TempDir Path directory;
  private CachedShard shard;
  private TopicIdPartition partition;

  @BeforeEach
  void writeRecordsThatLeaveThePageCache() throws IOException {
    shard = new CachedShard(directory);
    partition = shard.fill("topic", BATCHES);
    shard.evictLater();
  }

  @AfterEach
  void stop() {
    assertTrue(shard.fixture.stop());
  }

  /** Returns when the worker's next task is to load what follows offset 20. */
  private void fetchTwice(TopicIdPartition from) {
    assertEquals(20, shard.fetch(from, shard.fetch(from, 0)));
  }

  @Test
  void singleReadsLoadNothingAhead() {
    for (long offset : List.of(50L, 0L, 90L)) {
      shard.fetch(partition, offset);
      assertFalse(shard.host.hasWorkBeside());
    }
  }

  @Test
  void consumersAtDifferentOffsetsOfAPartitionAreBothReadAhead() {
    shard.fill(partition, 200); // The kernel's read-ahead doesn't reach the second consumer.
    shard.evictLater();
    shard.consume(partition, 0, 20);
    shard.consume(partition, 270, 290);
    shard.resetCounts();
    shard.consume(partition, 20, 50);
    shard.consume(partition, 290, 320);
    assertEquals(0, shard.counts.fetchesThatWaited);
  }

  @Test
  void recordsThatAreBeingLoadedAreLoadedOnce() {
    for (long offset = 0; offset < BATCHES; ) {
      offset = shard.fetch(partition, offset);
    }
    long read = shard.counts.bytesReadByWorkers;
    assertTrue(read < (BATCHES + 3L) * BATCH_BYTES, read + " bytes are read");
  }

  @Test
  void damagedRecordsThatWereLoadedAheadAreNotServed() throws IOException {
    Path segment = directory.resolve(LogFiles.segment(partition.toString(), 0));
    try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(new byte[] {1}), 29L * BATCH_BYTES + BATCH_BYTES / 2);
    }
    fetchTwice(partition);
    shard.host.runAll();
    assertEquals(29, shard.fetch(partition, 20));
    assertEquals(40, shard.fetch(partition, 30));
    ReadResult result = shard.fetch(List.of(CachedShard.read(partition, 29)), MIB).get(0);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, result.error());
  }

  @Test
  void readAheadEndsWhenItsRecordsLeaveThePageCacheUnread() {
    shard.consume(partition, 0, 20);
    shard.evict();
    for (long offset = 20; offset < 60; ) {
      offset = shard.fetch(partition, offset);
      assertFalse(shard.host.hasWorkBeside());
    }
  }

  @Test
  void readAheadEndsAtRecordsThatWereJustWritten() {
    shard.fill(partition, 60);
    shard.consume(partition, 0, BATCHES + 60);
    long read = shard.counts.bytesReadByWorkers;
    assertTrue(read < (BATCHES + 45L) * BATCH_BYTES, read + " bytes are read");
  }

  @Test
  void waitingLoadIsDroppedWhenItsLogIsTruncated() {
    TopicIdPartition other = shard.fill("other", 60);
    shard.evictLater();
    List<List<ReadResult>> answers = new ArrayList<>();
    shard.fetch(other, 0);
    shard.fetch(partition, 0);
    answers.add(shard.beginFetch(List.of(CachedShard.read(other, 10)), MIB));
    answers.add(shard.beginFetch(List.of(CachedShard.read(partition, 10)), MIB));
    while (answers.stream().anyMatch(List::isEmpty)) {
      shard.host.runBeside();
    }
    List<Integer> replicas = List.of(ShardFixture.BROKER, 2);
    shard.fixture.change(partition, new PartitionImage(replicas, List.of(2), 2, 1, 1));
    shard
        .fixture
        .shard()
        .truncations()
        .truncateTo(shard.fixture.partition(partition), () -> true, 25, isTruncated -> {});
    while (!shard.fixture.partition(partition).isHeld()) {
      shard.host.runOrdered();
    }
    shard.host.runBeside();
    assertFalse(shard.host.hasWorkBeside(), "a load would follow the truncation");
    shard.host.runAll();
    assertEquals(25, shard.fixture.log(partition).logEndOffset());
    assertEquals(LogState.SERVING, shard.fixture.state(partition));
  }

  @Test
  void unreadBytesOfManyConsumersAreBounded() {
    List<TopicIdPartition> partitions = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      partitions.add(shard.fill("topic" + i, 45));
    }
    shard.evictLater();
    partitions.forEach(each -> shard.consume(each, 0, 20));
    long asked = partitions.size() * 22L * BATCH_BYTES;
    long ahead = shard.counts.bytesFromDisk - asked;
    assertTrue(ahead > ShardReadAhead.MAX_UNREAD_BYTES / 2, ahead + " bytes ahead");
    assertTrue(ahead <= ShardReadAhead.MAX_UNREAD_BYTES, ahead + " bytes ahead");
  }
}
