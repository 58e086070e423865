package io.gofka.dashboard.area.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Role;
import io.gofka.dashboard.cluster.TestCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ElectionsTest {
  private final TestCluster cluster = new TestCluster();

  private void controller(int id, JsonObject... elections) {
    JsonArray all = new JsonArray();
    for (JsonObject election : elections) {
      all.add(election);
    }
    cluster.node(
        "gofka-" + id,
        id,
        Set.of(Role.CONTROLLER),
        new JsonObject().put("raft", new JsonObject().put("elections", all)));
  }

  private static JsonObject election(long term, String why) {
    return new JsonObject().put("term", term).put("why", why).put("ms", 300);
  }

  @Test
  void eachTermIsListedOnceWithItsReasonAndTheNewestFirst() {
    controller(1, election(1, "The cluster started."), election(2, ""));
    controller(2, election(2, "Controller 1 did not answer."), election(3, ""));
    assertEquals(
        "[3 , 2 Controller 1 did not answer., 1 The cluster started.]",
        Elections.of(cluster.nodes.values()).stream()
            .map(one -> one.term() + " " + one.why())
            .toList()
            .toString());
  }

  @Test
  void onlyTheLastOnesAreKept() {
    JsonObject[] many = new JsonObject[50];
    for (int term = 0; term < many.length; term++) {
      many[term] = election(term, "");
    }
    controller(1, many);
    assertEquals(Elections.MOST, Elections.of(cluster.nodes.values()).size());
    assertEquals(49, Elections.of(cluster.nodes.values()).get(0).term());
  }

  @Test
  void reasonsNameControllersAsThePagesDo() {
    controller(1);
    controller(10);
    assertEquals(
        "Controller 10 has heard nothing from the leader controller 1 for 1.5 s.",
        Elections.sentence(
            "gofka-10 has heard nothing from the leader gofka-1 for 1.5 s",
            cluster.nodes.values()));
    assertEquals("", Elections.sentence("", cluster.nodes.values()));
  }
}
