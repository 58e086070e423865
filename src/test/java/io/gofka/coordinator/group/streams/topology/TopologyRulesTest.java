package io.gofka.coordinator.group.streams.topology;

import static io.gofka.coordinator.group.streams.topology.Topologies.subtopology;
import static io.gofka.coordinator.group.streams.topology.Topologies.topology;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.streams.topology.Topology.CopartitionGroup;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopologyRulesTest {
  private static void assertRefused(String why, Topologies... parts) {
    ApiException refused =
        assertThrows(ApiException.class, () -> TopologyRules.check(topology(parts)));
    assertEquals(ErrorCode.STREAMS_INVALID_TOPOLOGY, refused.errorCode());
    assertTrue(refused.getMessage().contains(why), refused.getMessage());
  }

  @Test
  void subtopologyNeedsAnIdOfItsOwnAndAnInput() {
    assertRefused("the id 0", subtopology("0", "a"), subtopology("0", "b"));
    assertRefused("reads no topic", subtopology("0").logsTo("store"));
  }

  @Test
  void changelogHasNoFixedNumberOfPartitions() {
    assertRefused(
        "Changelog topic store has 2",
        subtopology("0", "in").logsTo(new InternalTopic("store", 2, (short) 1, Map.of())));
  }

  @Test
  void copartitionGroupPointsAtTopics() {
    for (short index : new short[] {-1, 1}) {
      assertRefused(
          "index", subtopology("0", "in").joined(new CopartitionGroup(List.of(index), List.of())));
    }
    assertRefused(
        "index",
        subtopology("0", "in").joined(new CopartitionGroup(List.of(), List.of((short) 0))));
  }

  @Test
  void repartitionTopicNeedsANumberOfPartitionsFromSomewhere() {
    assertRefused("topic r follows from no source", subtopology("0", "in").reads("r"));
    assertRefused(
        "cycle", subtopology("0").reads("a").writes("b"), subtopology("1").reads("b").writes("a"));
  }

  @Test
  void sourceTopicIsReadOnce() {
    assertRefused("more than once", subtopology("0", "in"), subtopology("1", "in"));
    assertRefused("more than once", subtopology("0", "in", "in"));
  }

  @Test
  void repartitionTopicIsReadOnce() {
    assertRefused("more than once", subtopology("0", "r"), subtopology("1").reads("r", 2));
    assertRefused("more than once", subtopology("0").reads("r", 1), subtopology("1").reads("r", 2));
  }

  @Test
  void sizesAreLimited() {
    assertRefused("-1 partitions", subtopology("0").reads("r", -1));
    assertRefused("the limit is", subtopology("0").reads("r", Integer.MAX_VALUE));
    assertRefused("id of a subtopology", subtopology("x".repeat(65), "in"));
    assertRefused(
        "subtopologies",
        IntStream.rangeClosed(0, TopologyRules.MAX_SUBTOPOLOGIES)
            .mapToObj(id -> subtopology("s" + id, "in"))
            .toArray(Topologies[]::new));
    assertRefused(
        "topics and settings",
        subtopology(
            "0", Collections.nCopies(TopologyRules.MAX_ENTRIES + 1, "in").toArray(String[]::new)));
    Map<String, String> large = Map.of("key", "v".repeat(TopologyRules.MAX_TEXT_BYTES));
    assertRefused(
        "topics and settings",
        subtopology("0", "in").logsTo(new InternalTopic("store", 0, (short) 1, large)));
  }
}
