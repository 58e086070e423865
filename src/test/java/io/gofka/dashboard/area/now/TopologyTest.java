package io.gofka.dashboard.area.now;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.area.node.Placement;
import io.gofka.dashboard.area.now.Topology.Detail;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TopologyTest {
  private static Topology of(ClusterImage image) {
    return new Topology(Placement.of(image));
  }

  @Test
  void aSmallClusterHasACellForEachPartition() {
    ClusterImage image = Placements.withTopic(Placements.cluster(3, Set.of()), "orders", 3, 2);
    Topology topology = of(image);
    assertEquals(Detail.CELLS, topology.detail());
    assertEquals(
        new JsonObject().put("orders", new JsonObject().put("cells", "L-f")), topology.on(1));
    assertEquals(
        new JsonObject().put("orders", new JsonObject().put("cells", "fL-")), topology.on(2));
  }

  @Test
  void twentySmallTopicsAllHaveCells() {
    ClusterImage image = Placements.cluster(3, Set.of());
    for (int topic = 0; topic < 20; topic++) {
      image = Placements.withTopic(image, "topic-" + topic, 1, 3);
    }
    Topology topology = of(image);
    assertEquals(Detail.CELLS, topology.detail());
    assertEquals(20, topology.on(1).size());
    assertEquals(Detail.BARS, of(Placements.withTopic(image, "last", 1, 3)).detail());
  }

  @Test
  void copiesOnAFencedBrokerAreOfflineAndOthersThatLagCatchUp() {
    ClusterImage image =
        Images.with(
            Placements.cluster(3, Set.of(2)),
            new TopicImage(
                new UUID(1, 1),
                "orders",
                List.of(Placements.partition(List.of(1, 2, 3), List.of(1)))));
    assertEquals("x", of(image).on(2).getJsonObject("orders").getString("cells"));
    assertEquals("s", of(image).on(3).getJsonObject("orders").getString("cells"));
  }

  @Test
  void manyPartitionsBecomeOneBarForEachTopicWithUnwellOnesAsCells() {
    ClusterImage image = Placements.withTopic(Placements.cluster(3, Set.of(3)), "big", 90, 3);
    Topology topology = of(image);
    assertEquals(Detail.BARS, topology.detail());
    assertEquals(
        new JsonObject()
            .put("leads", 60)
            .put("follows", 30)
            .put("unwell", new JsonObject())
            .put("more", 0),
        topology.on(1).getJsonObject("big"));
    JsonObject away = topology.on(3).getJsonObject("big");
    assertEquals(Topology.MOST_UNWELL, away.getJsonObject("unwell").size());
    assertEquals(90 - Topology.MOST_UNWELL, away.getInteger("more"));
  }

  @Test
  void aVeryLargeClusterShowsFewTopicsAndThoseWithTroubleAmongThem() {
    ClusterImage image = Placements.cluster(20, Set.of());
    for (int topic = 0; topic < 200; topic++) {
      image = Placements.withTopic(image, "topic-" + (1000 + topic), 10, 3);
    }
    image =
        Images.with(
            image,
            new TopicImage(
                new UUID(1, 1), "zebra", List.of(Placements.partition(List.of(1, 2), List.of(1)))));
    Topology topology = of(image);
    assertEquals(Detail.ROWS, topology.detail());
    assertEquals(201 - Topology.MOST_TOPICS, topology.moreTopics());
    assertEquals(Set.of("zebra"), topology.on(2).fieldNames());
    assertTrue(topology.on(3).isEmpty());
  }
}
