package io.gofka.dashboard.area.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.area.FaultsOnPurpose;
import io.gofka.common.Principal;
import io.gofka.common.Role;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.now.NowArea;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.feed.Query;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorPartition;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** The topics clicks and orders have a partition on each of two brokers; orders is mirrored. */
class MirroredTopicTest {
  private static final String UNREACHABLE = "kafka-1:9092 doesn't answer.";

  private final TestCluster cluster = new TestCluster();

  MirroredTopicTest() {
    TreePMap<Integer, BrokerImage> brokers = TreePMap.empty();
    for (int id : List.of(1, 2)) {
      brokers =
          brokers.plus(
              id, new BrokerImage(id, "gofka-" + id, 1, List.of(), Optional.empty(), false));
      cluster.node("gofka-" + id, id, Set.of(Role.BROKER), new JsonObject());
    }
    cluster.image = Images.withBrokers(cluster.image, brokers);
    for (String name : List.of("clicks", "orders")) {
      var partitions =
          List.of(1, 2).stream()
              .map(id -> new PartitionImage(List.of(id, 3 - id), List.of(id, 3 - id), id, 0, 0))
              .toList();
      cluster.image =
          Images.with(
              cluster.image, new TopicImage(new UUID(1, name.hashCode()), name, partitions));
    }
    mirror("orders", topic -> topic);
  }

  private void mirror(String topic, UnaryOperator<MirroredTopicImage> change) {
    cluster.image = Images.mirrored(cluster.image, topic, change);
  }

  private void report(int broker, long offsets, long behindMs, String problem) {
    var led =
        new DescribedMirrorPartition()
            .offsetsBehind(offsets)
            .completeAgeMs(behindMs)
            .problem(problem);
    var topic =
        new DescribedMirrorTopic().name("orders").partitionCount(2).partitions(List.of(led));
    var own =
        new DescribeMirrorsResponse()
            .mirrors(List.of(new DescribedMirror().topics(List.of(topic))));
    var section = new JsonObject(RecordJson.of(MirrorSource.topics(own)).encode());
    cluster.node(
        "gofka-" + broker, broker, Set.of(Role.BROKER), new JsonObject().put("mirrored", section));
  }

  private JsonObject list(String query) {
    var defaults = new TopicDefaults(cluster, null, null);
    var order = TopicOrder.of(Query.parse(query));
    return new TopicsView(cluster, new TopicIndex(cluster), defaults, order, Caller.ANYBODY).show();
  }

  private JsonObject mark(String topic) {
    return list("").getJsonObject("rows").getJsonObject(topic).getJsonObject("mirror");
  }

  private JsonObject page(Caller caller) {
    var defaults = new TopicDefaults(cluster, null, null);
    var order = PartitionOrder.of(Query.parse(""));
    return new TopicView(cluster, new GroupLags(cluster), defaults, "orders", order, caller).show();
  }

  private String headline() {
    JsonObject health =
        NowArea.picture(cluster, FaultsOnPurpose::now, new GroupLags(cluster))
            .show()
            .getJsonObject("health");
    return health.getString("level")
        + " "
        + health.getString("said")
        + " "
        + health.getString("rest");
  }

  @Test
  void lagIsShownOnceEveryLeaderHasReportedIt() {
    var copying = new JsonObject().put("name", "old").put("state", "copying").put("level", "info");
    report(1, 200, 48_000, "");
    assertEquals(copying, mark("orders"));
    report(2, 11, 3_000, "");
    assertEquals(copying.put("records", 211L).put("seconds", 48L), mark("orders"));
    assertEquals(
        List.of(), page(Caller.ANYBODY).getJsonObject("mirror").getJsonArray("notes").getList());
  }

  @Test
  void ownAndPromotedTopicsHaveNoMark() {
    mirror("orders", topic -> topic.with(State.PROMOTED, Set.of()));
    assertNull(mark("orders"));
    assertNull(mark("clicks"));
  }

  @Test
  void nothingIsAskedOrReportedWithoutAMirror() {
    assertTrue(new MirrorSource(null, new TestCluster()).read(new JsonObject()).failed());
  }

  @Test
  void pauseIsInTheHeadlineAfterAMinute() {
    report(1, 0, 59_000, UNREACHABLE);
    assertEquals("paused", mark("orders").getString("state"));
    assertTrue(headline().startsWith("ok "), headline());
    report(1, 0, 60_000, UNREACHABLE);
    assertEquals(
        "warn The mirror of orders is paused. " + UNREACHABLE + " All 4 partitions are healthy.",
        headline());
  }

  @Test
  void stoppedTopicComesBeforeAnUnsureOneAlsoWithoutReports() {
    mirror("clicks", topic -> topic.withCompleteness(0, true));
    assertTrue(headline().startsWith("warn The mirror of clicks is unsure."), headline());
    mirror("orders", topic -> topic.stopped(StopReason.DIVERGED, ""));
    assertEquals(
        "bad The mirror of orders is stopped. 1 more mirrored topic needs attention. All 4 partitions are healthy.",
        headline());
    assertEquals(List.of("orders", "clicks"), list("sort=state").getJsonArray("order").getList());
  }

  @Test
  void sourceIsOnlyForThoseWhoMayDescribeTheCluster() {
    report(1, 0, 0, UNREACHABLE);
    JsonObject all = page(Caller.ANYBODY);
    assertEquals("kafka-1:9092", all.getJsonObject("mirror").getString("source"));
    assertEquals(List.of(UNREACHABLE), all.getJsonObject("mirror").getJsonArray("notes").getList());
    assertFalse(all.encode().contains("secret"), all.encode());

    JsonObject limited =
        page(new Permissions(new OnlyTopics(), Map::of, Set.of()).caller("127.0.0.1 User:ann"));
    assertEquals("paused", limited.getJsonObject("mirror").getString("state"));
    assertFalse(limited.encode().contains("kafka-1"), limited.encode());
  }

  static final class OnlyTopics implements Authorizer {
    @Override
    public boolean may(
        Principal who, InetAddress host, Operation operation, ResourceType type, String name) {
      return maySomewhere(who, host, operation, type);
    }

    @Override
    public boolean maySomewhere(
        Principal who, InetAddress host, Operation operation, ResourceType type) {
      return type == ResourceType.TOPIC;
    }
  }
}
