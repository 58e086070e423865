package io.gofka.dashboard.area.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Role;
import io.gofka.dashboard.cluster.TestCluster;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodesSentenceTest {
  private static final long GB = 1_000_000_000;

  private final TestCluster cluster = new TestCluster();

  private void broker(int id, long freeGb) {
    JsonObject disk = new JsonObject().put("size", 100 * GB).put("free", freeGb * GB);
    cluster.node(
        "gofka-" + id,
        id,
        Set.of(Role.BROKER),
        new JsonObject().put("disks", new JsonObject().put("/data", disk)));
  }

  private String said(NodeTrouble... troubles) {
    NodesSentence sentence = NodesSentence.of(cluster.nodes.values(), List.of(troubles));
    return sentence.said() + " " + sentence.rest();
  }

  @Test
  void namesTheFullestDisk() {
    broker(1, 60);
    broker(2, 40);
    assertEquals(
        "All 2 nodes answer. The fullest disk is on broker 2, with 40\u00a0GB free.", said());
    broker(3, 5);
    assertEquals(
        "All 3 nodes answer. The disk of broker 3 is nearly full: 5\u00a0GB are left.", said());
  }

  @Test
  void namesTheNodeThatNeedsALook() {
    broker(1, 60);
    broker(2, 40);
    NodeTrouble killed = new NodeTrouble("broker 2", "is killed", true, true);
    assertEquals(
        "Broker 2 needs attention. It is killed, on purpose. The other node is up.", said(killed));
    assertEquals(
        "2 of 2 nodes need attention. Broker 2 is killed, on purpose.",
        said(killed, new NodeTrouble("broker 1", "is fenced", false, true)));
  }

  @Test
  void nodesThatHaveNotReportedAreNotSaidToAnswer() {
    broker(1, 60);
    cluster.nowMs = 0;
    broker(2, 40);
    assertEquals(
        "1 of 2 nodes has reported. The others are registered; this page waits for their figures.",
        said());
  }
}
