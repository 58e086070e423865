package io.gofka.system.mirror;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.StreamsRecords.FEW_STEPS;
import static io.gofka.system.StreamsRecords.PARTITIONS;
import static io.gofka.system.StreamsRecords.RARE_STEP;
import static io.gofka.system.StreamsRecords.RARE_WORD;
import static io.gofka.system.StreamsRecords.expectedCounts;
import static io.gofka.system.StreamsRecords.expectedPaidOrders;
import static io.gofka.system.StreamsRecords.recordsOf;
import static io.gofka.system.StreamsRecords.send;
import static io.gofka.system.clients.StreamsApplication.COUNTS;
import static io.gofka.system.clients.StreamsApplication.PAID_ORDERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.ConnectFiles;
import io.gofka.system.ShareQueue;
import io.gofka.system.StreamsRecords;
import io.gofka.system.TopicReader;
import io.gofka.system.clients.StreamsApplication;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Unmodified frameworks and workers stop at Apache Kafka, and go on at Gofka after a planned
 * promotion.
 */
@InLongRuns
class MovingApplicationsIT {
  private static final TopicPartition WORDS =
      new TopicPartition("shop-" + StreamsApplication.WORDS, 0);

  private final MirrorFixture fixture =
      new MirrorFixture(
          new Side(new ApacheKafkaProcess(quick(MirrorFixture.SOURCE))),
          new Side(new GofkaProcess(quick(MirrorFixture.TARGET))));
  private final Side source = fixture.source;
  private final Side target = fixture.target;

  @AfterEach
  void stopBrokers() {
    fixture.close();
  }

  @Test
  void streamsGoOnWithTheirStateFolder() throws Exception {
    moveStreams("classic");
  }

  @Test
  void streamsGoOnWithTheProtocolForStreams() throws Exception {
    moveStreams("streams");
  }

  private void moveStreams(String protocol) throws Exception {
    Path state = TestFolders.create("streams-state");
    int steps = RARE_STEP + 1;
    StreamsRecords.createTopics(source.admin(), 1);
    try (var instance = new Instance(source, protocol, state)) {
      instance.process(0, FEW_STEPS);
      long firstStart = awaitStartAbove(source, 0);
      fixture.create("old"); // It meets a topic that has lost its beginning, and will lose more.
      awaitStartAbove(target, 0);
      abortInput();
      instance.failsOnce.set(true);
      instance.process(FEW_STEPS, steps);
      assertTrue(
          source.read(COUNTS, "read_uncommitted").size()
              > source.read(COUNTS, "read_committed").size(),
          "it has aborted a transaction");
      awaitStartAbove(source, firstStart);
    }

    String queue = leave500JobsWaiting();
    var asked = Map.of(queue, new ListShareGroupOffsetsSpec());
    var starts = get(source.admin().listShareGroupOffsets(asked).partitionsToOffsetInfo(queue));
    // Kafka may tell a start offset from before the last acknowledgements.
    long start = starts.get(new TopicPartition(queue, 0)).startOffset();
    assertTrue(start <= 100, starts::toString);

    String printed = fixture.mirror("promote", "old");
    assertEquals(startOfWords(source), startOfWords(target));
    source.nodes().get(0).kill();

    assertTrue(printed.contains("Share group " + queue + " gets all records of " + queue), printed);
    try (var worker = ShareQueue.subscribe(target.bootstrap(), queue, ShareQueue.EXPLICIT)) {
      assertEquals(
          LongStream.range(start, 600).boxed().toList(),
          ShareQueue.accept(worker, 600 - (int) start).stream()
              .map(ConsumerRecord::offset)
              .toList());
    }

    try (var instance = new Instance(target, protocol, state)) {
      instance.process(steps, steps + FEW_STEPS);
      assertEquals(Set.of(), instance.restoredStores);
    }
    try (var instance = new Instance(target, protocol, TestFolders.create("streams-state"))) {
      instance.process(steps + FEW_STEPS, steps + 2 * FEW_STEPS);
      assertEquals(3, instance.restoredStores.size(), "the count and both sides of the join");
    }
    assertResults(target, steps + 2 * FEW_STEPS);
  }

  /** The connectors, the source's position and the sink's offsets are in the cluster only. */
  @Test
  void connectCopiesEachLineOnce() throws Exception {
    try (var files = new ConnectFiles()) {
      fixture.create("old");
      files.launch(source.bootstrap(), ConnectFiles.OFTEN);
      files.createConnectors();
      files.appendLines("before ");
      files.awaitLinesInSinkFile();
      files.worker().stop();

      fixture.mirror("promote", "old"); // The sink is a static member: its session has to end.
      source.nodes().get(0).kill();

      files.launch(target.bootstrap(), ConnectFiles.OFTEN);
      files.appendLines("after ");
      files.awaitLinesInSinkFile();
      files.worker().stop();
      assertEquals(files.lines(), files.linesInSinkFile());
      assertEquals(List.of(), files.worker().errors());
    }
  }

  /** A share group finishes 100 jobs. Returns the name of the group and its topic. */
  private String leave500JobsWaiting() throws Exception {
    try (var queue = new ShareQueue(source.bootstrap())) {
      queue.create(Map.of());
      source.send(Map.of(), queue.name, 100);
      try (var worker = ShareQueue.subscribe(source.bootstrap(), queue.name, ShareQueue.EXPLICIT)) {
        ShareQueue.accept(worker, 100);
      }
      queue.set("share.auto.offset.reset", "latest");
      source.send(Map.of(), queue.name, 500);
      return queue.name;
    }
  }

  private void abortInput() {
    try (var producer = source.producer(Map.of("transactional.id", "input"))) {
      producer.initTransactions();
      producer.beginTransaction();
      recordsOf(0).forEach(producer::send);
      producer.flush();
      producer.abortTransaction();
    }
  }

  /** Streams deletes from its repartition topics what it has processed. */
  private static long awaitStartAbove(Side side, long offset) throws Exception {
    Await.until(WORDS + " starts above " + offset, () -> startOfWords(side) > offset);
    return startOfWords(side);
  }

  private static long startOfWords(Side side) throws Exception {
    var starts = side.admin().listOffsets(Map.of(WORDS, OffsetSpec.earliest()));
    return get(starts.partitionResult(WORDS)).offset();
  }

  private static void assertResults(Side side, int steps) {
    Map<String, List<String>> expected = expectedCounts(steps);
    int total = expected.values().stream().mapToInt(List::size).sum();
    try (var counts = TopicReader.committed(side.bootstrap(), COUNTS, PARTITIONS);
        var paid = TopicReader.committed(side.bootstrap(), PAID_ORDERS, PARTITIONS)) {
      Await.until(total + " counts are committed", () -> counts.poll().size() >= total);
      Await.until(steps + " orders are paid", () -> paid.poll().size() >= steps);
      assertEquals(expected, counts.valuesByKey());
      assertEquals(expectedPaidOrders(steps), paid.valuesByKey());
    }
  }

  private static BrokerSettings quick(BrokerSettings settings) {
    return ShareQueue.quick(settings)
        .with("transaction.state.log.num.partitions", "2")
        .with("group.streams.initial.rebalance.delay.ms", "0");
  }

  /** The application with {@code exactly_once_v2} and its stores in RocksDB. */
  private static final class Instance implements StateRestoreListener, AutoCloseable {
    /** Whether it is to fail after the count of the rare word, before its commit. */
    final AtomicBoolean failsOnce = new AtomicBoolean();

    /** The stores that got records from their changelogs. */
    final Set<String> restoredStores = ConcurrentHashMap.newKeySet();

    private final Side side;
    private final KafkaStreams streams;

    Instance(Side side, String protocol, Path state) {
      this.side = side;
      var settings = new Properties();
      settings.put("bootstrap.servers", side.bootstrap());
      settings.put("application.id", "shop");
      settings.put("processing.guarantee", "exactly_once_v2");
      settings.put("group.protocol", protocol);
      settings.put("state.dir", state.toString());
      settings.put("statestore.cache.max.bytes", "0"); // Every change of a count is a result.
      settings.put("repartition.purge.interval.ms", "200");
      settings.put("producer.transaction.timeout.ms", "600000");
      streams = StreamsApplication.createWatched(settings, this::afterCount);
      streams.setGlobalStateRestoreListener(this);
      streams.start();
    }

    void process(int fromStep, int endStep) throws Exception {
      send(side.bootstrap(), fromStep, endStep);
      assertResults(side, endStep);
    }

    private void afterCount(String word) {
      if (word.equals(RARE_WORD) && failsOnce.getAndSet(false)) {
        Await.until(
            "the count is in the log",
            () ->
                side.read(COUNTS, "read_uncommitted").stream()
                    .anyMatch(seen -> seen.key().equals(word)));
        throw new TaskMigratedException("Streams aborts its transaction, and joins again");
      }
    }

    @Override
    public void onBatchRestored(TopicPartition partition, String store, long end, long records) {
      if (records > 0) {
        restoredStores.add(store);
      }
    }

    @Override
    public void onRestoreStart(TopicPartition partition, String store, long start, long end) {}

    @Override
    public void onRestoreEnd(TopicPartition partition, String store, long records) {}

    @Override
    public void close() {
      var leaving =
          CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
      assertTrue(streams.close(leaving.withTimeout(LIMIT)), "it has stopped");
    }
  }
}
