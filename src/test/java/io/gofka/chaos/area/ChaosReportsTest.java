package io.gofka.chaos.area;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.chaos.fault.Fault;
import io.gofka.common.Role;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.feed.Query;
import io.gofka.metadata.image.PartitionCount;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The sections of chaos as another node sends them, and what browsers get of them. */
class ChaosReportsTest {
  private static final String STORY =
      """
      {"title": "Kill, broker 1, 10 s", "at": 990000, "state": "over", "outcome": "recovered",
       "said": "The cluster recovered.", "rest": "No leader had to move.",
       "lines": {"1": {"at": 0, "level": "fault", "text": "Broker 1 was killed, by Ann."}},
       "figures": {"p99": 212.5, "p99Before": 4.0, "noticed": 1000, "full": 13250, "lost": 0},
       "faults": [[0, 10000], [12000]], "curve": {"from": -2000, "step": 250, "bars": [9, 0]}}""";

  private final TestCluster cluster =
      new TestCluster()
          .node(
              "broker-1",
              1,
              Set.of(Role.BROKER),
              new JsonObject(
                  """
                  {"chaos": {"allowed": true, "processes": ["broker-2"]},
                   "faults": {
                     "a": {"kind": "kill", "node": "broker-2", "role": "broker", "since": 995000,
                           "by": "Ann", "seconds": 10, "until": 1005000},
                     "b": {"kind": "cut-link", "node": "broker-1", "role": "broker", "since": 7,
                           "by": "Ann", "way": "in", "other": "broker-2"},
                     "c": {"kind": "of-a-later-release", "node": "broker-1"}},
                   "stories": {
                     "old": {"title": "Election", "at": 5, "outcome": "", "said": "It votes."},
                     "new": %s}}"""
                      .formatted(STORY)))
          .node("broker-2", 2, Set.of(Role.BROKER), new JsonObject());

  private static void assertJson(String expected, JsonObject actual) {
    assertEquals(new JsonObject(expected), new JsonObject(actual.encode()));
  }

  @Test
  void faultsAreShownWithTheFieldsOfTheReport() {
    assertJson(
        """
        {"allowed": true, "faults": {
          "a": {"kind": "kill", "node": "broker-2", "role": "broker", "since": 995000, "by": "Ann",
                "seconds": 10, "until": 1005000,
                "text": "Broker 2 is killed", "done": "killed", "left": 5.0},
          "b": {"kind": "cut-link", "node": "broker-1", "role": "broker", "since": 7, "by": "Ann",
                "way": "in", "other": "broker-2",
                "text": "Traffic from broker 2 to broker 1 is blocked", "done": "cut off"}}}""",
        new FaultsView(cluster).show());
  }

  @Test
  void fenceBeginsWithMissingHeartbeats() {
    FaultOrder order =
        new FaultOrder(
            FaultKind.FENCE,
            "broker-2",
            Role.BROKER,
            Optional.empty(),
            Fault.Way.BOTH,
            OptionalLong.empty(),
            "Ann");
    assertEquals(
        "The heartbeats of broker 2 were stopped",
        FaultWords.begun(SeenFault.of(order, 0), cluster.nodes()));
  }

  @Test
  void theLatestStoryIsShownAsItWasReported() {
    assertJson(
        """
        {"allowed": true,
         "nodes": {
           "broker-1": {"id": 1, "name": "Broker 1", "role": "broker", "controller": false,
                        "active": false, "leads": 3, "allowed": true, "processes": false, "silent": false, "lost": ""},
           "broker-2": {"id": 2, "name": "Broker 2", "role": "broker", "controller": false,
                        "active": false, "leads": 0, "allowed": false, "processes": true, "silent": false, "lost": ""}},
         "earlier": {
           "new": {"title": "Kill, broker 1, 10 s", "at": 990000, "outcome": "recovered",
                   "said": "The cluster recovered."},
           "old": {"title": "Election", "at": 5, "outcome": "", "said": "It votes."}},
         "story": %s}"""
            .formatted(new JsonObject(STORY).put("id", "new")),
        new ChaosView(cluster, () -> Map.of(1, new PartitionCount(3, 17)), Query.parse("")).show());
  }
}
