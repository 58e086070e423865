package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes that remove a node, on a cluster of one node. */
@InCi
class RemovalRoutesTest {
  @Test
  void onlyNodeIsRefusedByNameAndTheRemovalOfAnUnknownNodeFails(@TempDir Path folder) {
    try (var node = new SecuredNode(folder, SecuredNode.LOCKED)) {
      JsonObject preview = node.done("admin", "GET", "/nodes/1/removal", "");
      assertEquals(
          List.of("LAST_BROKER", "LAST_VOTER"),
          preview.getJsonArray("refusals").stream()
              .map(refusal -> ((JsonObject) refusal).getString("code"))
              .toList());
      var refused = node.as("admin", "DELETE", "/nodes/1", "");
      assertEquals(409, refused.statusCode());
      assertTrue(refused.body().contains("Broker 1 is the only running broker"), refused.body());
      assertEquals(400, node.as("admin", "DELETE", "/nodes/-1", "").statusCode());
      assertEquals(400, node.as("admin", "DELETE", "/nodes/7?throttle=-1", "").statusCode());
      node.addUser("ann");
      assertEquals(403, node.as("ann", "DELETE", "/nodes/7", "").statusCode());
      assertFalse(node.done("admin", "GET", "/views/moves", "").containsKey("run"));

      node.done("admin", "DELETE", "/nodes/7", "");
      SecuredNode.eventually(
          List.of("Node 7 is not in the cluster, which has the nodes [1]."),
          () ->
              node
                  .done("admin", "GET", "/views/moves", "")
                  .getJsonObject("run")
                  .getJsonArray("problems")
                  .stream()
                  .toList());
    }
  }
}
