package io.gofka.dashboard.area.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.chaos.area.FaultsOnPurpose;
import io.gofka.common.Role;
import io.gofka.dashboard.cluster.TestCluster;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodesViewTest {
  private final TestCluster cluster = new TestCluster();

  @Test
  void aDashboardOutsideTheClusterIsNoneOfItsNodes() {
    cluster.node("gofka-1", 1, Set.of(Role.BROKER), new JsonObject());
    cluster.node("gofka-2", 2, Set.of(Role.CONTROLLER), new JsonObject());
    cluster.node("page", -1, Set.of(Role.VISUALIZER), new JsonObject());
    JsonObject state = new NodesView(cluster, FaultsOnPurpose::now).show();
    assertEquals("All 2 nodes answer.", state.getString("said"));
    assertEquals(Set.of("gofka-1", "gofka-2"), state.getJsonObject("nodes").fieldNames());
    assertEquals("page", NodeName.of(cluster.nodes.get("page")));
  }
}
