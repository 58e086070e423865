package io.gofka.dashboard.area.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.area.FaultsOnPurpose;
import io.gofka.common.Role;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.now.NowArea;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.report.ReportedBucket;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TopicImage;
import io.gofka.tools.tiered.ReportedTier;
import io.gofka.tools.tiered.TieredTopic;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** The topics clicks and orders have a partition on each of two brokers; clicks is tiered. */
class TieredTopicTest {
  private static final String DOWN = "The bucket archive doesn't exist: create it.";

  private final TestCluster cluster = new TestCluster();

  TieredTopicTest() {
    TreePMap<Integer, BrokerImage> brokers = TreePMap.empty();
    for (int id : List.of(1, 2)) {
      brokers =
          brokers.plus(
              id, new BrokerImage(id, "gofka-" + id, 1, List.of(), Optional.empty(), false));
    }
    cluster.image = Images.withBrokers(cluster.image, brokers);
    var partitions =
        List.of(1, 2).stream()
            .map(id -> new PartitionImage(List.of(id, 3 - id), List.of(id, 3 - id), id, 0, 0))
            .toList();
    var clicks = new TopicImage(new UUID(1, 1), "clicks", partitions);
    cluster.image =
        Images.with(cluster.image, new TopicImage(new UUID(1, 2), "orders", partitions));
    cluster.image =
        Images.tiered(
            Images.with(cluster.image, clicks),
            clicks.partition(0),
            Optional.of(TierPointer.EMPTY));
    report(1, "", Map.of(0, new ReportedTier(5, 80, 100, 1_000, 300, 30, 9_000, "", true)));
    report(2, "", Map.of(1, new ReportedTier(7, 7, 7, 0, 50, 50, 4_000, "", true)));
  }

  private void report(int broker, String problem, Map<Integer, ReportedTier> led) {
    var sections =
        new JsonObject()
            .put("bucket", RecordJson.of(new ReportedBucket(problem)))
            .put("tiers", RecordJson.of(Map.of("clicks", led)));
    cluster.node("gofka-" + broker, broker, Set.of(Role.BROKER), new JsonObject(sections.encode()));
  }

  private JsonObject page(String topic, Caller caller) {
    var defaults = new TopicDefaults(cluster, null, null);
    var order = PartitionOrder.of(Query.parse(""));
    return new TopicView(cluster, new GroupLags(cluster), defaults, topic, order, caller).show();
  }

  private JsonObject tiered() {
    return page("clicks", Caller.ANYBODY).getJsonObject("tiered");
  }

  private String headline() {
    JsonObject health =
        NowArea.picture(cluster, FaultsOnPurpose::now, new GroupLags(cluster))
            .show()
            .getJsonObject("health");
    return health.getString("said") + " " + health.getString("rest");
  }

  @Test
  void pageHasTheSumsAndEachPartitionsOffsets() {
    assertEquals(
        "{\"fails\":false,\"bucketBytes\":1000,\"localBytes\":350,\"waitingBytes\":80,"
            + "\"oldestWaitingMs\":9000,\"notes\":[]}",
        tiered().encode());
    JsonObject rows = page("clicks", Caller.ANYBODY).getJsonObject("rows");
    assertEquals(80, rows.getJsonObject("0").getLong("localStart"));
    assertEquals(99, rows.getJsonObject("0").getLong("lastUploaded"));
    assertNull(rows.getJsonObject("1").getLong("lastUploaded"));
    assertNull(page("orders", Caller.ANYBODY).getJsonObject("tiered"));
  }

  @Test
  void sizeInTheBucketIsLeftOutUntilTheLeaderHasReadItsManifest() {
    report(2, DOWN, Map.of(1, new ReportedTier(0, 7, 7, 0, 50, 50, 4_000, DOWN, false)));
    assertFalse(tiered().containsKey("bucketBytes"));
    assertEquals(350, tiered().getLong("localBytes"));
    JsonObject rows = page("clicks", Caller.ANYBODY).getJsonObject("rows");
    assertEquals(1_000, rows.getJsonObject("0").getLong("bucketBytes"));
    assertFalse(rows.getJsonObject("1").containsKey("bucketBytes"));
  }

  @Test
  void reportOfAFormerLeaderDoesNotCount() {
    report(2, "", Map.of(0, new ReportedTier(0, 0, 1, 1, 1, 1, 1, DOWN, true)));
    assertEquals(1_000, tiered().getLong("bucketBytes"));
    assertFalse(tiered().getBoolean("fails"));
    assertEquals(
        List.of("clicks-1: " + TieredTopic.NO_LEADER), tiered().getJsonArray("notes").getList());
  }

  @Test
  void failingUploadIsInTheHeadline() {
    assertTrue(headline().startsWith("All 4 partitions are healthy."), headline());
    report(2, "", Map.of(1, new ReportedTier(7, 7, 7, 0, 50, 50, 4_000, DOWN, true)));
    assertEquals(
        "Tiered storage fails for clicks. Its page says why. All 4 partitions are healthy.",
        headline());
  }

  @Test
  void causeIsOnlyForThoseWhoMayDescribeTheCluster() {
    report(2, DOWN, Map.of(1, new ReportedTier(7, 7, 7, 0, 50, 50, 4_000, DOWN, true)));
    assertEquals(List.of("Broker gofka-2: " + DOWN), tiered().getJsonArray("notes").getList());

    var rules = new Permissions(new MirroredTopicTest.OnlyTopics(), Map::of, Set.of());
    JsonObject limited = page("clicks", rules.caller("127.0.0.1 User:ann"));
    assertTrue(limited.getJsonObject("tiered").getBoolean("fails"));
    assertFalse(limited.encode().contains("archive"), limited.encode());
  }

  @Test
  void nothingIsAskedOrReportedWithoutATieredTopic() {
    new TierSources(null, new TestCluster())
        .all()
        .forEach(source -> assertTrue(source.read(new JsonObject()).failed()));
  }

  @Test
  void problemsThatDifferOnlyInTheirRequestIdAreShownOnce() {
    var problems = Map.of("a", "Denied. (Request ID: 1)", "b", "Denied. (Request ID: 2)");
    assertEquals(
        List.of("Broker a and 1 other broker: Denied. (Request ID: 1)"),
        TieredTopic.brokerNotes(new TreeMap<>(problems)));
  }
}
