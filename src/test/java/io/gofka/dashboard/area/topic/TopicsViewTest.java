package io.gofka.dashboard.area.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Role;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.feed.Query;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TopicsViewTest {
  private final TestCluster cluster = new TestCluster();
  private final JsonObject partitions = new JsonObject();

  TopicsViewTest() {
    cluster.node("gofka-1", 1, Set.of(Role.BROKER), new JsonObject().put("partitions", partitions));
  }

  /** A topic on the brokers 1 and 2, with so many records a second in each partition. */
  private void topic(String name, int... rates) {
    topic(name, new PartitionImage(List.of(1, 2), List.of(1, 2), 1, 0, 0), rates);
  }

  private void topic(String name, PartitionImage each, int... rates) {
    List<PartitionImage> images = new ArrayList<>();
    JsonObject figures = new JsonObject();
    for (int partition = 0; partition < rates.length; partition++) {
      images.add(each);
      figures.put(
          Integer.toString(partition),
          new JsonObject()
              .put("start", 0)
              .put("end", rates[partition])
              .put("size", 100 * rates[partition])
              .put("records", (double) rates[partition]));
    }
    partitions.put(name, figures);
    cluster.image =
        Images.with(cluster.image, new TopicImage(new UUID(1, name.hashCode()), name, images));
  }

  private JsonObject shown(String query) {
    TopicDefaults defaults = new TopicDefaults(cluster, null, null);
    return new TopicsView(
            cluster,
            new TopicIndex(cluster),
            defaults,
            TopicOrder.of(Query.parse(query)),
            Caller.ANYBODY)
        .show();
  }

  private static List<Object> order(JsonObject shown) {
    return shown.getJsonArray("order").stream().toList();
  }

  @Test
  void healthyInternalTopicsAreFoldedIntoTheirApplication() {
    topic("a", 1);
    topic("words-a-changelog", 2);
    topic("words-b-changelog", new PartitionImage(List.of(1, 2), List.of(1), 1, 0, 0), 1);
    topic("words-c-repartition", 3);
    cluster.node(
        "gofka-2",
        2,
        Set.of(Role.BROKER),
        JsonObject.of(
            "groups", JsonObject.of("words", JsonObject.of("positions", JsonObject.of()))));

    assertEquals(List.of("a", "application:words", "words-b-changelog"), order(shown("fold=1")));
    assertEquals(
        500,
        shown("fold=1").getJsonObject("rows").getJsonObject("application:words").getLong("size"));
    assertEquals(
        List.of(
            "a",
            "application:words",
            "words-a-changelog",
            "words-c-repartition",
            "words-b-changelog"),
        order(shown("fold=1&app=words")));
    assertEquals(List.of("words-c-repartition"), order(shown("fold=1&q=repart")));
    assertEquals(4, order(shown("")).size());
  }

  @Test
  void listIsSortedByNameOrByWhatIsAskedFor() {
    topic("orders", 200, 200);
    topic("clicks", 900);
    topic("payments", 50, 50, 50);
    assertEquals(List.of("clicks", "orders", "payments"), order(shown("")));
    assertEquals(List.of("clicks", "orders", "payments"), order(shown("sort=rate")));
    assertEquals(List.of("payments", "orders", "clicks"), order(shown("sort=-rate")));
    assertEquals(List.of("payments", "orders", "clicks"), order(shown("sort=partitions")));
    var refused = assertThrows(IllegalArgumentException.class, () -> shown("sort=colour"));
    assertTrue(refused.getMessage().startsWith("topics can't be sorted by colour, but by [name"));
  }

  @Test
  void whatTheClusterDoesNotTellIsMissingAndNotZero() {
    topic("orders", 0);
    cluster.topicDefaults = Optional.of(Map.of("retention.ms", "5000"));
    JsonObject told = shown("").getJsonObject("rows").getJsonObject("orders");
    assertEquals(5_000, told.getLong("keptMs"));

    List.of(Gap.Part.SIZES, Gap.Part.RATES, Gap.Part.SETTINGS, Gap.Part.METADATA)
        .forEach(part -> cluster.gaps.put(part, Gap.PENDING));
    JsonObject untold = shown("").getJsonObject("rows").getJsonObject("orders");
    assertEquals("unknown", untold.getString("words"));
    assertEquals(
        List.of("bars", "byKey", "keptMs", "rate", "size"),
        told.fieldNames().stream().filter(name -> !untold.containsKey(name)).sorted().toList());
    assertFalse(shown("").containsKey("rate"));
  }

  @Test
  void topicOfTheSchemaRegistryComesLast() {
    topic("_schemas", 0);
    topic("orders", 0);
    assertEquals(List.of("orders", "_schemas"), order(shown("")));
  }

  @Test
  void sentenceNamesTheBusiestTopicAndASkewedPartition() {
    topic("clicks", 800);
    topic("orders", 20, 20, 140, 20);
    JsonObject shown = shown("");
    assertEquals(1_000.0, shown.getDouble("rate"));
    assertEquals(
        new JsonObject().put("name", "clicks").put("share", 80L), shown.getJsonObject("most"));
    assertEquals(
        new JsonObject().put("name", "orders").put("partition", 2).put("times", 2.8),
        shown.getJsonObject("skewed"));
  }

  @Test
  void fewRecordsAreNoSkew() {
    topic("orders", 0, 0, 4, 0);
    assertFalse(shown("").containsKey("skewed"));
  }

  @Test
  void barsAreSharesOfTheLargestPartition() {
    topic("orders", 100, 50, 200);
    assertEquals(
        new JsonArray().add(0.5).add(0.25).add(1.0),
        shown("").getJsonObject("rows").getJsonObject("orders").getJsonArray("bars"));
  }

  @Test
  void troubleIsNamedAndComesFirst() {
    topic("a", 1);
    topic("b", new PartitionImage(List.of(1, 2), List.of(1), 1, 0, 0), 1, 1);
    topic("c", new PartitionImage(List.of(1, 2), List.of(), PartitionImage.NO_LEADER, 0, 0), 1);
    JsonObject shown = shown("sort=state");
    assertEquals(List.of("c", "b", "a"), order(shown));
    assertEquals("no leader", shown.getJsonObject("rows").getJsonObject("c").getString("words"));
    assertEquals(
        "2 under-replicated", shown.getJsonObject("rows").getJsonObject("b").getString("words"));
    assertEquals(1, shown.getInteger("leaderless"));
    assertEquals(2, shown.getInteger("behind"));
  }

  @Test
  void groupsThatReadATopicAreNamed() {
    topic("orders", 1);
    JsonObject reading =
        new JsonObject().put("positions", new JsonObject().put("orders", new JsonObject()));
    JsonObject groups = new JsonObject();
    List.of("a", "b", "c", "d", "e").forEach(group -> groups.put(group, reading));
    cluster.node("gofka-2", 2, Set.of(Role.BROKER), new JsonObject().put("groups", groups));
    assertEquals(
        new JsonArray().add("a").add("b").add("c").add(2),
        shown("").getJsonObject("rows").getJsonObject("orders").getJsonArray("readers"));
  }

  @Test
  void tenThousandTopicsArePagedAndFilteredByTheNode() {
    Map<String, TopicImage> all = new java.util.TreeMap<>();
    PartitionImage each = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    for (int i = 0; i < 10_000; i++) {
      String name = "topic-%05d".formatted(i);
      all.put(name, new TopicImage(new UUID(2, i), name, java.util.Collections.nCopies(10, each)));
    }
    all.values().forEach(topic -> cluster.image = Images.with(cluster.image, topic));
    JsonObject last = shown("page=999999");
    assertEquals(200, last.getInteger("page"));
    assertEquals("topic-09999", order(last).get(TopicOrder.PAGE_ROWS - 1));
    JsonObject found = shown("q=TOPIC-0042");
    assertEquals(10, found.getInteger("found"));
    assertTrue(found.encode().length() < 10_000, "only what is shown is sent");
  }

  @Test
  void clustersOwnTopicsAreHiddenUntilAskedFor() {
    topic("__consumer_offsets", 1);
    topic("orders", 1);
    assertEquals(List.of("orders"), order(shown("")));
    assertEquals(List.of("__consumer_offsets", "orders"), order(shown("own=1")));
  }
}
