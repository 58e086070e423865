package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.HeapShare;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendRecords.Transaction;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadResult;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The logs of a shard with a heap that is too small for them. */
class ShardMemoryTest {
  private static final long NOW = ManualShardHost.NOW;
  private static final int PRODUCERS = 50;

  /** Has room for {@link #PRODUCERS}. */
  private static final long SMALL_HEAP_BYTES = PRODUCERS * 336 * 8;

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private final ManualShardHost host = fixture.host();

  private List<TopicIdPartition> start(long heapBytes, Map<String, String> settings)
      throws IOException {
    host.heapBytes = heapBytes;
    fixture.start();
    return IntStream.range(0, 4).mapToObj(i -> fixture.create("topic" + i, settings)).toList();
  }

  private long produce(TopicIdPartition partition, long producer) {
    List<AppendResult> answer =
        fixture.append(partition, Batches.produced(producer, 0, 0, NOW, "v"), Origin.CLIENT, 1);
    host.runAll();
    return answer.get(0).baseOffset();
  }

  private int producersOf(List<TopicIdPartition> partitions) {
    return partitions.stream().mapToInt(one -> fixture.log(one).producers().size()).sum();
  }

  @Test
  void allLogsShareOneLimitAndADeletedOneGivesItsPartBack() throws IOException {
    List<TopicIdPartition> partitions = start(SMALL_HEAP_BYTES, Map.of());
    IntStream.range(0, 100).forEach(id -> partitions.forEach(one -> produce(one, id)));
    assertTrue(producersOf(partitions) <= PRODUCERS);
    partitions.forEach(one -> assertEquals(99, produce(one, 99)));

    fixture.delete(partitions.get(0));
    assertEquals(
        producersOf(partitions.subList(1, 4)), fixture.shard().limits().producers().producers());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void logsOfALargerHeapAreOpenedWithinTheLimit(boolean fromSnapshots) throws IOException {
    List<TopicIdPartition> partitions = start(100 * SMALL_HEAP_BYTES, Map.of());
    IntStream.range(0, 100).forEach(id -> partitions.forEach(one -> produce(one, id)));
    assertEquals(400, producersOf(partitions));
    if (fromSnapshots) {
      assertTrue(fixture.stop());
    }

    host.heapBytes = SMALL_HEAP_BYTES;
    fixture.start();
    assertTrue(producersOf(partitions) <= PRODUCERS);
    for (TopicIdPartition partition : partitions) {
      assertEquals(99, produce(partition, 99));
      assertEquals(100, fixture.records(partition).size());
    }
  }

  private void assertIndexesShrinkToTheirShare() {
    long limitBytes = HeapShare.INDEXES.of(SMALL_HEAP_BYTES);
    assertTrue(fixture.shard().memory().indexBytes() > limitBytes);
    for (int check = 0; check < 2; check++) {
      host.advance(ShardMemory.CHECK_INTERVAL_MS + 1);
      fixture.shard().memory().check();
      host.runAll();
    }
    assertTrue(fixture.shard().memory().indexBytes() <= limitBytes);
  }

  @Test
  void onlyTheSegmentWithTheLargestIndexIsRolledEarly() throws IOException {
    List<TopicIdPartition> partitions =
        start(SMALL_HEAP_BYTES, Map.of("index.interval.bytes", "1"));
    IntStream.range(0, 2_000).forEach(i -> fixture.append(partitions.get(0), "v"));
    fixture.append(partitions.get(1), "v");
    host.runAll();
    assertIndexesShrinkToTheirShare();
    assertEquals(1, fixture.log(partitions.get(1)).segmentCount());
    assertEquals(2_000, fixture.records(partitions.get(0)).size());
  }

  @Test
  void abortedTransactionsLeaveTheMemoryAndAreStillToldToReaders() throws IOException {
    TopicIdPartition partition = start(SMALL_HEAP_BYTES, Map.of()).get(0);
    for (int id = 0; id < 700; id++) {
      ByteBuf records = Batches.transactional(id, 0, 0, NOW, "v");
      var transaction = Optional.of(new Transaction("billing", Optional.empty()));
      var appends = List.of(new PartitionAppend(partition, records));
      fixture
          .shard()
          .appends()
          .append(
              new AppendRecords(appends, Origin.CLIENT, (short) 1, 1_000, "", transaction),
              answer -> records.release());
      fixture.append(
          partition, Batches.marker(EndTxnMarker.Type.ABORT, id, 0, 0, NOW), Origin.MARKER, 1);
      host.runAll();
    }
    assertIndexesShrinkToTheirShare();
    List<ReadResult> answer = fixture.read(partition, 0, 1, 0, IsolationLevel.READ_COMMITTED);
    host.runAll();
    assertEquals(700, answer.get(0).abortedTransactions().size());
    answer.get(0).records().release();
  }
}
