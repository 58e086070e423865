package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.ListOffsetsInUse.Offset;
import io.gofka.coordinator.group.message.ListOffsetsInUse.OffsetsInUse;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.report.RecordTime;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnLagsShellTest {
  private static final long START_MS = GroupWorld.START_MS;
  private static final TopicImage ORDERS =
      new TopicImage(new UUID(1, 1), "orders", List.of(ledBy(1), ledBy(2)));

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final TestCluster cluster = new TestCluster();
  private final OwnLagsShell lags = new OwnLagsShell(vertx, bus, cluster);
  private long[] ends = {100, 100};
  private boolean secondLeaderHangs;

  @BeforeEach
  void start() throws Exception {
    ClusterImage empty = ClusterImage.EMPTY;
    ClusterImage brokers =
        new ClusterImage(
            "cluster",
            1,
            1,
            empty.brokers().plus(1, broker(1)).plus(2, broker(2)),
            empty.topicsByName(),
            empty.topicsById(),
            empty.configs());
    cluster.image = Images.with(brokers, ORDERS);
    cluster.nowMs = START_MS;
    loop.run(() -> bus.serve(GroupAddresses.END_OFFSETS, asked -> ends(asked.partitions())));
  }

  @Test
  void recordsOfAllPartitionsAreAddedUpAndTheOldestGivesTheTime() throws Exception {
    leadersKnow(Map.of("orders/0/90", record(90, -5_000), "orders/1/70", record(70, -8_000)));
    assertEquals(lag(40, 8_000), measure(group("classic", 90, 70)));
  }

  @Test
  void manyPartitionsAreAskedForInSeveralQuestions() throws Exception {
    ends = new long[600];
    Arrays.fill(ends, 1);
    List<PartitionImage> many = Collections.nCopies(ends.length, ledBy(1));
    cluster.image = Images.with(cluster.image, new TopicImage(ORDERS.id(), "orders", many));
    assertEquals(lag(600, 0), measure(group("classic", new long[ends.length])));
  }

  @Test
  void recordsThatCameBetweenTwoMeasurementsNeedNoQuestion() throws Exception {
    assertEquals(lag(0, 0), measure(group("classic", 100, 100)));
    cluster.nowMs += 30_000;
    ends[0] = 130;
    assertEquals(lag(6, 5_000), measure(group("classic", 124, 100)));
    assertEquals(List.of(), cluster.asked);
  }

  @Test
  void leaderThatHangsCountsWithItsLastAnswer() throws Exception {
    leadersKnow(Map.of("orders/1/70", record(70, -8_000)));
    measure(group("classic", 100, 70));
    secondLeaderHangs = true;
    cluster.nowMs += 1_000;
    ends[0] = 105;
    assertEquals(lag(35, 9_000), measure(group("classic", 100, 70)));
  }

  @Test
  void measurementStaysOnItsLoopIfRecordTimesAreLate() throws Exception {
    cluster.isSilent = true;
    List<OffsetsInUse> groups = List.of(group("classic", 90, 70));
    Thread own = loop.run(() -> Future.succeededFuture(Thread.currentThread()));
    assertEquals(own, loop.run(() -> lags.measure(groups).map(done -> Thread.currentThread())));
  }

  @Test
  void recordsThatRetentionHasDeletedMeanwhileAreNoLag() throws Exception {
    leadersKnow(Map.of("orders/0/10", record(10, -8_000)));
    assertEquals(lag(90, 8_000), measure(group("classic", 10, 100)));
    leadersKnow(Map.of("orders/0/10", record(60, -1_000)));
    cluster.nowMs += 60_000;
    measure(group("classic", 10, 100));
    assertEquals(lag(40, 61_000), measure(group("classic", 10, 100)));
  }

  @Test
  void shareGroupIsBehindByWhatIsNotDone() throws Exception {
    var offset = new DescribeShareOffsets.Offset(ORDERS.partition(0), ErrorCode.NONE, 80, 0, 12);
    var answer =
        List.of(new DescribeShareOffsets.Result("billing", ErrorCode.NONE, List.of(offset)));
    loop.run(
        () ->
            bus.serve(GroupAddresses.SHARE_GROUP_OFFSETS, asked -> Future.succeededFuture(answer)));
    leadersKnow(Map.of("orders/0/80", record(80, -2_000)));
    assertEquals(lag(12, 2_000), measure(group("share")));
  }

  @Test
  void lagEndsWithItsGroupOrItsTopic() throws Exception {
    measure(group("classic", 100));
    assertEquals(List.of(), measure());
    assertEquals(lag(0, 0), measure(group("classic", 100)));
    cluster.image = Images.without(cluster.image, ORDERS);
    assertEquals(List.of(), measure(group("classic", 100)));
  }

  @Test
  void eachTopicOfAGroupHasItsOwnLag() throws Exception {
    var refunds = new TopicImage(new UUID(2, 2), "refunds", ORDERS.partitions());
    cluster.image = Images.with(cluster.image, refunds);
    List<Offset> both = offsets(ORDERS, 99, 98);
    both.addAll(offsets(refunds, 90, 80));
    assertEquals(
        List.of(
            new TopicLag("billing", 2, "orders", 3, 0),
            new TopicLag("billing", 2, "refunds", 30, 0)),
        measure(new OffsetsInUse("billing", false, 2, both)));
  }

  @Test
  void endsOfAPartitionAreKeptWhileAnyGroupReadsIt() throws Exception {
    measure(group("classic", 100), new OffsetsInUse("audit", false, 0, offsets(ORDERS, 100)));
    cluster.nowMs += 30_000;
    ends[0] = 130;
    assertEquals(lag(6, 5_000), measure(group("classic", 124, 100)));
    assertEquals(List.of(), cluster.asked);
  }

  @Test
  void offsetOfAnEarlierTopicWithTheSameNameIsNoLag() throws Exception {
    assertEquals(lag(10, 0), measure(group("classic", 90)));
    var again = new TopicImage(new UUID(2, 2), "orders", ORDERS.partitions());
    cluster.image = Images.with(Images.without(cluster.image, ORDERS), again);
    assertEquals(List.of(), measure(group("classic", 90)));
  }

  private List<TopicLag> measure(OffsetsInUse... groups) throws Exception {
    return loop.run(() -> lags.measure(List.of(groups)));
  }

  private Future<List<EndOffset>> ends(List<PartitionId> asked) {
    return secondLeaderHangs && asked.stream().anyMatch(one -> one.partition() == 1)
        ? Promise.<List<EndOffset>>promise().future()
        : Future.succeededFuture(
            asked.stream()
                .map(one -> new EndOffset(ErrorCode.NONE, ends[one.partition()], 0))
                .toList());
  }

  private void leadersKnow(Map<String, Object> records) {
    cluster.answers.put(RecordTime.CALL, new JsonObject(records));
  }

  private static JsonObject record(long offset, long afterStartMs) {
    return new JsonObject().put("offset", offset).put("at", START_MS + afterStartMs);
  }

  private static List<TopicLag> lag(long records, long behindMs) {
    return List.of(new TopicLag("billing", 0, "orders", records, behindMs));
  }

  private static OffsetsInUse group(String type, long... offsets) {
    return new OffsetsInUse("billing", type.equals("share"), 0, offsets(ORDERS, offsets));
  }

  private static List<Offset> offsets(TopicImage topic, long... offsets) {
    List<Offset> committed = new ArrayList<>();
    for (int i = 0; i < offsets.length; i++) {
      committed.add(
          new Offset(new TopicPartition(topic.name(), i), offsets[i], START_MS, topic.id()));
    }
    return committed;
  }

  private static PartitionImage ledBy(int broker) {
    return new PartitionImage(List.of(broker), List.of(broker), broker, 0, 0);
  }

  private static BrokerImage broker(int id) {
    return new BrokerImage(id, "node" + id, 1, List.of(), Optional.empty(), false);
  }
}
