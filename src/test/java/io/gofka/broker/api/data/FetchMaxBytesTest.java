package io.gofka.broker.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.message.ReadResult;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.support.TestLoop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of KIP-74 for a fetch whose partitions lie in four log shards. */
class FetchMaxBytesTest {
  private static final int SHARDS = 4;
  private static final int PARTITION_MAX_BYTES = 1_000;

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final List<ByteBuf> buffers = new ArrayList<>();
  private int shardReads;

  @ParameterizedTest
  @CsvSource({
    "1000, 1x900 1x900 1x900 1x900 1x900, 900 0 0 0 0",
    "1, 0x1 1x900 1x900 1x900 1x900, 0 900 0 0 0",
    "0, 2x100 2x100, 100 0",
    "1000, 0x1 0x1 20x100 0x1, 0 0 1000 0",
    "1000, 1x150 20x100 20x100, 150 800 0",
    "1000, 1x500 1x900 1x200, 500 0 200",
    "2500, 20x100 20x100 20x100 20x100 20x100, 1000 1000 500 0 0",
    "9000, 1x2000 1x2000 1x100, 2000 0 100"
  })
  void partitionsShareTheMaximumInTheOrderOfTheRequest(int maxBytes, String logs, String sizes)
      throws Exception {
    assertEquals(sizes, fetch(maxBytes, logs));
    buffers.forEach(buffer -> assertEquals(0, buffer.refCnt()));
  }

  @Test
  void fetchWithinItsMaximumReadsEachShardOnce() throws Exception {
    assertEquals("900 100 0 100", fetch(1_100, "9x100 1x100 0x1 1x100"));
    assertEquals(SHARDS, shardReads);
  }

  /**
   * @param logs for each partition, the number and the size of its batches
   * @return the bytes of each partition in the response
   */
  private String fetch(int maxBytes, String logs) throws Exception {
    List<String> partitions = List.of(logs.split(" ", -1));
    for (int shard = 0; shard < SHARDS; shard++) {
      var address = LogAddresses.LOG_READ.at(shard);
      loop.run(() -> bus.serve(address, read -> Future.succeededFuture(read(read, partitions))));
    }
    List<PartitionRead> reads = new ArrayList<>();
    for (int i = 0; i < partitions.size(); i++) {
      var partition = new TopicIdPartition(new UUID(1, 1), "t", i);
      reads.add(new PartitionRead(partition, 0, PARTITION_MAX_BYTES, -1, -1));
    }
    var broker =
        new BrokerContext(
            vertx,
            bus,
            1,
            new LogShards(SHARDS),
            () -> ClusterImage.EMPTY,
            () -> BrokerConfig.DEFAULTS);
    var limits =
        new FetchReads.Limits(1, maxBytes, 0, IsolationLevel.READ_UNCOMMITTED, Source.LEADER);
    List<ReadResult> results = loop.run(() -> new FetchReads(broker).read(reads, limits, 1));
    String sizes =
        results.stream()
            .map(result -> "" + result.records().size())
            .collect(Collectors.joining(" "));
    results.forEach(result -> result.records().release());
    return sizes;
  }

  /** Answers as {@link ReadRecords} promises. */
  private List<ReadResult> read(ReadRecords request, List<String> logs) {
    shardReads++;
    List<ReadResult> results = new ArrayList<>();
    int usedBytes = 0;
    for (PartitionRead read : request.partitions()) {
      String[] log = logs.get(read.partition().partition()).split("x", 2);
      int batchBytes = Integer.parseInt(log[1]);
      int fitting = Math.min(read.maxBytes(), request.maxBytes() - usedBytes) / batchBytes;
      int batches = Math.min(Integer.parseInt(log[0]), Math.max(fitting, usedBytes == 0 ? 1 : 0));
      ByteBuf records = Unpooled.buffer().writeZero(batches * batchBytes);
      buffers.add(records);
      usedBytes += records.readableBytes();
      results.add(
          new ReadResult(
              read.partition(),
              ErrorCode.NONE,
              1,
              1,
              0,
              Payload.of(records),
              List.of(),
              Optional.empty()));
    }
    return results;
  }
}
