package io.gofka.log.shard.append;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.SampleRecords;
import io.gofka.log.message.SampleRecords.Sample;
import io.gofka.log.message.WatchProducers;
import io.gofka.log.message.WatchProducers.Writer;
import io.gofka.log.message.WatchProducers.Written;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AppendWatchTest {
  private static final Set<String> ORDERS = Set.of("orders");

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private final ManualShardHost host = fixture.host();
  private TopicIdPartition orders;
  private TopicIdPartition others;
  private AppendWatch watch;

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    orders = fixture.create("orders", Map.of());
    others = fixture.create("others", Map.of());
    host.runAll();
    watch = fixture.shard().appends().watch();
  }

  private void append(TopicIdPartition partition, String client, Codec codec, String... keys) {
    RecordBatchBuilder batch =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT).compression(Compression.of(codec));
    for (String key : keys) {
      batch.add(5, key.isEmpty() ? null : key.getBytes(UTF_8), new byte[100]);
    }
    ByteBuf records = batch.build();
    List<AppendResult> answer = new ArrayList<>();
    fixture
        .shard()
        .appends()
        .append(
            new AppendRecords(
                List.of(new PartitionAppend(partition, records)),
                Origin.CLIENT,
                (short) 1,
                1000,
                client),
            answer::addAll);
    records.release();
    host.runAll();
    assertEquals(ErrorCode.NONE, answer.get(0).error());
  }

  private void append(TopicIdPartition partition, String client, int records) {
    String[] keys = new String[records];
    for (int i = 0; i < records; i++) {
      keys[i] = "key " + i;
    }
    append(partition, client, Codec.NONE, keys);
  }

  private List<Sample> samples() {
    return watch.samples(new SampleRecords(ORDERS)).records();
  }

  private Set<Written> written() {
    return Set.copyOf(watch.producers(new WatchProducers(ORDERS)).written());
  }

  @Test
  void recordsOfProducersAreAlwaysCounted() {
    append(orders, "shop", 3);
    append(others, "shop", 4);
    fixture.append(orders, Batches.plain(0, "of a coordinator"), Origin.COORDINATOR, 1);
    assertEquals(7, watch.count().records());
    assertFalse(watch.looksCloser(), "nobody has asked");
  }

  @Test
  void producersOfWatchedTopicsAreCountedSinceTheLastRequest() {
    append(orders, "shop", 50);
    assertEquals(Set.of(), written(), "it only begins to count");
    append(orders, "shop", 3);
    append(orders, "shop", 4);
    append(orders, "till", 1);
    append(others, "shop", 9);
    assertEquals(
        Set.of(
            new Written(new Writer("orders", 0, "shop"), 7),
            new Written(new Writer("orders", 0, "till"), 1)),
        written());
    assertEquals(Set.of(), written());
  }

  @ParameterizedTest
  @EnumSource(Codec.class)
  void samplesTellOffsetTimeKeyAndClient(Codec codec) {
    append(orders, "shop", 10);
    samples();
    append(others, "shop", 1);
    host.elapse(1_000);
    append(orders, "shop", codec, "first", "", "third");
    assertEquals(
        List.of(
            new Sample("orders", 0, 10, host.timestampMs(), Optional.of("first"), "shop"),
            new Sample("orders", 0, 11, host.timestampMs(), Optional.empty(), "shop"),
            new Sample("orders", 0, 12, host.timestampMs(), Optional.of("third"), "shop")),
        samples());
    assertEquals(List.of(), samples());
  }

  @Test
  void atMostTwentyRecordsASecondAreTaken() {
    samples();
    int taken = 0;
    for (int i = 0; i < 100; i++) {
      append(orders, "shop", 5);
      host.elapse(50);
      taken += samples().size();
    }
    assertTrue(
        taken > 90 && taken <= 120, "in 5 seconds, with the allowance of one more: " + taken);
  }

  @Test
  void watchingEndsAtOnceOrWhenNobodyAsksAnyMore() {
    written();
    samples();
    assertTrue(watch.looksCloser());
    watch.producers(new WatchProducers(Set.of()));
    watch.samples(new SampleRecords(Set.of()));
    assertFalse(watch.looksCloser());
    written();
    samples();
    host.elapse(AppendWatch.PATIENCE_MS + 1);
    append(orders, "shop", 1);
    assertFalse(watch.looksCloser(), "the viewer has vanished");
    assertEquals(Set.of(), written());
  }

  /** Thousands of them are remembered and reported. */
  @Test
  void onlyTheBeginningOfALongNameIsKept() {
    samples();
    written();
    append(orders, "shop".repeat(8_000), 1);
    String shown = "shop".repeat(25) + "…";
    assertEquals(shown, samples().get(0).clientId());
    assertEquals(Set.of(new Written(new Writer("orders", 0, shown), 1)), written());
  }
}
