package io.gofka.streams.topology;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.streams.Streams;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Records that another version has left in its repartition topic. */
class AbandonedRecordsTest {
  private static final String TOPIC = "app.a.repartition";

  private final Graph former = version("a", "out").graph();

  private static Topology version(String repartition, String output) {
    Streams app = Streams.named("app");
    app.stream(Topic.ofStrings("in")).repartition(repartition).to(Topic.ofStrings(output));
    return Description.of(app).finish();
  }

  @Test
  void recordsOfAVersionThatIsTooLargeToBeReadMayLeadToAnyResult() {
    var large = new Graph("app", List.of(), former.names(), List.of());
    Graph running = version("b", "out").graph();

    assertTrue(large.leadsToResultsOf(running, TOPIC));
    assertFalse(large.leadsToResultsOf(running, "app.c.repartition"));
  }

  @Test
  void recordsOfAReleaseWithoutStoredCodecsStopOnlyAVersionWhoseResultsLackThem() {
    assertDoesNotThrow(() -> startAgain(version("b", "other")));
    assertThrows(GofkaException.Refused.class, () -> startAgain(version("b", "out")));
  }

  private void startAgain(Topology running) {
    var names = former.names().stream().map(name -> name.withCodecs(List.of())).toList();
    var withoutCodecs = new Graph("app", former.vertices(), names, List.of());
    new Upgrades(List.of(withoutCodecs, running.graph()), topic -> true, running)
        .checkWaiting(Map.of(TOPIC, 1L));
  }
}
