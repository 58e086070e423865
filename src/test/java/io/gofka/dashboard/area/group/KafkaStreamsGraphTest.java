package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopologyDescription;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopologyDescriptionNode;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopologyDescriptionSubtopology;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaStreamsGraphTest {
  private static TopologyDescriptionNode node(String name, String... successors) {
    return new TopologyDescriptionNode().name(name).successors(List.of(successors));
  }

  private static KafkaStreamsGraph graph(List<TopologyDescriptionNode> nodes) {
    var description =
        new TopologyDescription()
            .subtopologies(List.of(new TopologyDescriptionSubtopology().nodes(nodes)));
    return KafkaStreamsGraph.of(new DescribedGroup().topologyDescription(description), topic -> 1);
  }

  private static List<String> drawn(TopologyDescriptionNode... nodes) {
    return graph(List.of(nodes)).subtopologies().get(0).operators().stream()
        .map(operator -> operator.label() + operator.inputs())
        .toList();
  }

  @Test
  void operatorsComeAfterTheirInputs() {
    assertEquals(
        List.of("c[]", "b[0]", "a[0, 1]"), drawn(node("a"), node("b", "a"), node("c", "a", "b")));
  }

  @Test
  void cyclesRepeatsAndUnknownSuccessorsAreSurvived() {
    assertEquals(
        List.of("c[]", "a[]", "b[1]"),
        drawn(node("a", "b"), node("b", "a"), node("c"), node("c", "x")));
  }

  @Test
  void noteSaysWhyThereIsNoGraph() {
    assertTrue(
        KafkaStreamsGraph.of(new DescribedGroup(), topic -> 1).notes().get(0).contains("4.4"));
    assertTrue(graph(Collections.nCopies(4_001, node("a"))).notes().get(0).contains("too large"));
  }

  @Test
  void sinkWithATopicNameExtractorIsDrawnAsASink() {
    assertEquals(
        List.of("to (dynamic topic)[]", "to out[]"),
        drawn(
            node("KSTREAM-SINK-0000000001").nodeType((byte) 3),
            node("KSTREAM-SINK-0000000002").nodeType((byte) 3).sinkTopic("out")));
  }
}
