package io.gofka.chaos.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.chaos.traffic.ProducerPlan.Acks;
import io.gofka.chaos.traffic.ProducerPlan.Keys;
import io.gofka.common.Role;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.report.DemoClients;
import io.gofka.dashboard.report.DemoClients.Check;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The section {@code clients} as another node sends and reads it. */
class TrafficReportsTest {
  private static final String PRODUCER =
      """
      {"topic": "orders", "rate": 100, "size": 600, "keys": "many", "acks": "1",
       "state": "stopped", "why": "", "sent": 0, "acked": 0, "failed": 0}""";
  private static final String GROUP =
      """
      {"topics": ["orders"], "members": 2, "speed": 50, "from": "earliest",
       "state": "stopped", "why": "", "read": 0}""";
  private static final String CHECKER =
      """
        "checker": {"acked": 1, "lost": 2, "duplicates": 3, "unread": 4, "behind": 5, "pending": 6,
                    "p99": 7}""";

  private static void assertJson(String expected, Object actual) {
    assertEquals(new JsonObject(expected), new JsonObject(RecordJson.of(actual).encode()));
  }

  @Test
  void clientsAreReportedWithTheirPlans() {
    ProducerPlan sending = new ProducerPlan("p", "orders", 100, 600, Keys.MANY, Acks.LEADER);
    assertJson(PRODUCER, new ProducerShell(null, null, new Checker(), null, sending).report());
    GroupPlan reading = new GroupPlan("g", List.of("orders"), 2, 50, true);
    assertJson(GROUP, new GroupShell(null, null, reading).report());
  }

  @Test
  void clientsOfAllNodesAreShownTogether() {
    TestCluster cluster =
        new TestCluster()
            .node("a", 1, Set.of(Role.BROKER), new JsonObject())
            .node(
                "b",
                2,
                Set.of(Role.BROKER),
                clients("\"producers\": {\"p\": " + PRODUCER + "}, \"groups\": {}, " + CHECKER))
            .node(
                "c",
                3,
                Set.of(Role.BROKER),
                clients("\"producers\": {}, \"groups\": {\"g\": " + GROUP + "}, " + CHECKER));
    assertJson(
        """
        {"producers": {"p": %s}, "groups": {"g": %s},
         "checker": {"acked": 2, "lost": 4, "duplicates": 6, "unread": 8, "behind": 10,
                     "pending": 12, "p99": 14}}"""
            .formatted(
                new JsonObject(PRODUCER).put("node", "b"), new JsonObject(GROUP).put("node", "c")),
        AllClients.of(cluster, DemoClients.NONE));
  }

  @Test
  void theSectionIsEmptyUntilTheFirstCommandAndThenHasAllParts() {
    assertJson("{}", DemoClients.NONE);
    Check found = new Check(1, 2, 3, 4, 5, 6, 7);
    assertJson(
        "{\"producers\": {}, \"groups\": {}, " + CHECKER + "}",
        new DemoClients(Optional.of(Map.of()), Optional.of(Map.of()), Optional.of(found)));
  }

  @Test
  void withoutClientsTheCheckerHasNoFigures() {
    assertJson(
        """
        {"producers": {}, "groups": {}, "checker": {}}""",
        AllClients.of(new TestCluster(), DemoClients.NONE));
  }

  private static JsonObject clients(String fields) {
    return new JsonObject("{\"clients\": {" + fields + "}}");
  }
}
