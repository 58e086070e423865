package io.gofka.dashboard.area.now;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.area.FaultsOnPurpose;
import io.gofka.common.DiskHealth;
import io.gofka.common.Role;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.report.ReportedDamage;
import io.gofka.dashboard.report.ReportedStall;
import io.gofka.metadata.image.ClusterImage;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NowViewTest {
  /** What one browser gets at most when it opens the page. */
  private static final int MOST_BYTES = 100_000;

  private final TestCluster cluster = new TestCluster();
  private final NowView view =
      new NowView(cluster, FaultsOnPurpose::now, new GroupLags(cluster), new TrafficMinute());

  private void brokers(int count) {
    for (int id = 1; id <= count; id++) {
      cluster.node("gofka-" + id, id, Set.of(Role.BROKER), new JsonObject());
    }
  }

  private static JsonObject broker(JsonObject state, int id) {
    return state.getJsonObject("brokers").getJsonObject(Integer.toString(id));
  }

  @Test
  void aFaultOnPurposeIsNamedBesideItsNodeAndInTheSentence() {
    cluster.image = Placements.withTopic(Placements.cluster(3, Set.of(2)), "orders", 3, 3);
    brokers(3);
    JsonObject fault = new JsonObject().put("kind", "fence").put("node", "gofka-2");
    JsonObject faults = new JsonObject().put("faults", new JsonObject().put("f1", fault));
    cluster.node("gofka-2", 2, Set.of(Role.BROKER), faults);
    JsonObject state = view.show();
    assertEquals("fault", broker(state, 2).getString("level"));
    assertEquals("fenced", broker(state, 2).getString("word"));
    assertEquals("ok", broker(state, 1).getString("level"));
    assertEquals(
        "All run with 2 of 3 replicas: broker 2 is fenced, on purpose.",
        state.getJsonObject("health").getString("rest"));
  }

  private void report(int broker, String section, Record content) {
    var sections = new JsonObject().put(section, RecordJson.of(content));
    cluster.node("gofka-" + broker, broker, Set.of(Role.BROKER), new JsonObject(sections.encode()));
  }

  private String headline() {
    JsonObject health = view.show().getJsonObject("health");
    return String.join(
        " ", health.getString("level"), health.getString("said"), health.getString("rest"));
  }

  @Test
  void clusterWithAGapIsNotCalledHealthy() {
    cluster.image = Placements.withTopic(Placements.cluster(3, Set.of()), "orders", 3, 3);
    brokers(3);
    String known =
        " All 3 partitions are healthy. Every broker answers. The state of the controllers is unknown.";
    cluster.gaps.put(Gap.Part.QUORUM, new Gap(Gap.Kind.FORBIDDEN, "No permission."));
    assertEquals("unknown" + known, headline());
    cluster.gaps.put(Gap.Part.QUORUM, new Gap(Gap.Kind.FAILED, "No controller."));
    assertEquals("warn" + known, headline());
    cluster.gaps.put(Gap.Part.METADATA, new Gap(Gap.Kind.FAILED, "No answer."));
    assertEquals("bad The health of the cluster is unknown. No answer.", headline());
  }

  @Test
  void polledPartitionsAreJudgedByTheirMinimumIsr() {
    cluster.image = Placements.withTopic(Placements.cluster(3, Set.of(2, 3)), "orders", 3, 3);
    cluster.image = Placements.withTopic(cluster.image, "single-replica", 1, 1);
    brokers(3);
    cluster.topicDefaults = Optional.of(Map.of("min.insync.replicas", "2"));
    assertTrue(headline().startsWith("bad 3 partitions refuse records with acks=all."), headline());
  }

  @Test
  void clusterWithSingleReplicasIsNotCalledHealthy() {
    cluster.image = Placements.withTopic(Placements.cluster(3, Set.of()), "orders", 3, 1);
    brokers(3);
    assertEquals(
        "warn 3 partitions have only one replica. One failed disk loses records. The page Doctor has"
            + " the command that adds replicas. Every broker answers.",
        headline());
  }

  @Test
  void clusterWithDamagedRecordsIsNotCalledHealthy() {
    cluster.image = Placements.withTopic(Placements.cluster(3, Set.of()), "orders", 3, 3);
    brokers(3);
    report(1, "damage", new ReportedDamage(0, 4, 4, 0));
    assertEquals("ok All 3 partitions are healthy. Every broker answers.", headline());

    report(2, "damage", new ReportedDamage(1, 1, 0, 0));
    report(3, "damage", new ReportedDamage(1, 1, 0, 0));
    assertEquals(
        "bad Broker 2 and broker 3 have damaged records. Reads of these records fail. The page"
            + " Doctor names the offsets.",
        headline());
  }

  @Test
  void singleNodeWithAStalledDiskIsNotCalledHealthy() {
    cluster.image = Placements.withTopic(Placements.cluster(1, Set.of()), "orders", 3, 1);
    report(1, "stall", new ReportedStall(DiskHealth.HUNG.code()));
    assertEquals("bad The disk of broker 1 is stalled. Writes wait for it.", headline());

    report(1, "stall", new ReportedStall(DiskHealth.RECOVERING.code()));
    assertEquals("ok All 3 partitions are healthy. The broker answers.", headline());
  }

  @Test
  void stalledDiskIsNamedBesideItsFencedBroker() {
    cluster.image = Placements.withTopic(Placements.cluster(3, Set.of(2)), "orders", 3, 3);
    brokers(3);
    report(2, "stall", new ReportedStall(DiskHealth.HUNG.code()));

    assertEquals(
        "warn Every partition has a leader. All run with 2 of 3 replicas: broker 2 is fenced. The"
            + " disk of broker 2 hangs: a write or sync has not ended within 15 s.",
        headline());
  }

  @Test
  void theNewestEventComesFirst() {
    cluster.tell(
        ClusterEvent.Type.TOPIC_CREATED, ClusterEvent.Level.INFO, "first", new JsonObject());
    cluster.tell(
        ClusterEvent.Type.TOPIC_CREATED, ClusterEvent.Level.INFO, "second", new JsonObject());
    assertEquals("second", view.show().getJsonArray("events").getJsonObject(0).getString("text"));
  }

  @Test
  void aVeryLargeClusterStaysSmallInTheBrowserAndIsCountedOnce() {
    ClusterImage image = Placements.cluster(50, Set.of(7));
    for (int topic = 0; topic < 2_000; topic++) {
      image = Placements.withTopic(image, "topic-" + topic, 50, 3);
    }
    cluster.image = image;
    brokers(50);
    JsonObject state = view.show();
    assertEquals(100_000, state.getInteger("partitions"));
    assertTrue(state.encode().length() < MOST_BYTES, state.encode().length() + " bytes");
    JsonObject topics = broker(state, 7).getJsonObject("topics");
    cluster.nowMs += 60_000;
    assertSame(topics, broker(view.show(), 7).getJsonObject("topics"));
  }
}
