package io.gofka.mirror.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TopicUpdatesTest {
  @Test
  void commandsAreFilledToTheLimitAndALargerTopicGoesAlone() {
    int half = TopicUpdates.MAX_CHANGES / 2;
    List<Step> steps =
        List.of(
            create("a", half - 1),
            create("b", half - 1),
            create("c", 1),
            create("d", 3 * half),
            create("e", 1));

    assertEquals(
        List.of(List.of("a", "b"), List.of("c"), List.of("d"), List.of("e")),
        TopicUpdates.of("old", new MirrorPlan(7, steps, List.of(), OptionalInt.empty()), 0).stream()
            .map(command -> command.creations().stream().map(MirroredCreation::name).toList())
            .toList());
  }

  private static Step create(String topic, int partitions) {
    return new Step.CreateTopic(topic, new UUID(1, 1), partitions, 1, Map.of("retention.ms", "-1"));
  }
}
