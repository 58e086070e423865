package io.gofka.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.node.Machine;
import io.gofka.support.InCi;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@InCi
class DestroyedDataTest {
  @TempDir Path folder;

  private static List<String> values(GofkaCluster cluster) {
    return cluster.records("orders").stream().map(StoredRecord::value).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recordSurvivesDamageAndLostDisksWhileAnotherReplicaHasIt(boolean inFolder) {
    var builder = GofkaCluster.builder().nodes(2).topics("orders");
    try (var cluster = (inFolder ? builder.folder(folder) : builder).start()) {
      cluster.send("orders", "o-1", "two books");
      cluster.damageRecord(cluster.leader("orders", 0), "orders", 0, 0);
      assertEquals(List.of("two books"), values(cluster));

      for (int node = 1; node <= 2; node++) {
        cluster.loseDisk(node);
        cluster.restart(node);
        cluster.awaitReplicated();
      }
      assertEquals(List.of("two books"), values(cluster));

      cluster.loseDisk(1);
      cluster.loseDisk(2);
      cluster.restart(1);
      cluster.restart(2);
      assertEquals(List.of(), values(cluster));
    }
  }

  @Test
  void impossibleFaultsAreRefused() {
    try (var cluster = GofkaCluster.start("orders")) {
      assertEquals(
          "Node 1 has no intact record at offset 0 of orders-0",
          assertThrows(
                  IllegalArgumentException.class, () -> cluster.damageRecord(1, "orders", 0, 0))
              .getMessage());
      assertThrows(IllegalStateException.class, () -> cluster.loseDisk(1));
      cluster.kill(1);
      assertThrows(IllegalStateException.class, () -> cluster.damageRecord(1, "orders", 0, 0));
    }
    assertThrows(IllegalStateException.class, () -> Machine.real().loseDisk(folder));
  }
}
