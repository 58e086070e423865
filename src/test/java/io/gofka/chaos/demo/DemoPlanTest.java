package io.gofka.chaos.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoPlanTest {
  private static DemoPlan plan(Set<Integer> taken) {
    return DemoPlan.of(3, 3, 9092, 8080, new FreePorts(port -> !taken.contains(port)));
  }

  private static List<Integer> brokerPorts(DemoPlan plan) {
    return plan.brokers().stream().map(DemoNode::clientPort).toList();
  }

  @Test
  void portsAreTheUsualOnesWhenTheyAreFree() {
    DemoPlan plan = plan(Set.of());
    assertEquals(8080, plan.httpPort());
    assertEquals("127.0.0.1:9092,127.0.0.1:9094,127.0.0.1:9096", plan.bootstrap());
    assertEquals(
        List.of(8081, 8082, 8083, 8084, 8085, 8086),
        plan.nodes().stream().map(DemoNode::httpPort).toList());
  }

  @Test
  void takenPortIsReplacedByTheNextFreeOneAndNoneIsGivenTwice() {
    DemoPlan plan = plan(Set.of(8080, 8082, 9092, 9093));
    assertEquals(8081, plan.httpPort());
    Set<Integer> ports = new HashSet<>(Set.of(plan.httpPort()));
    for (DemoNode node : plan.nodes()) {
      assertTrue(ports.add(node.clientPort()), () -> "" + plan);
      assertTrue(ports.add(node.nodePort()), () -> "" + plan);
      assertTrue(ports.add(node.httpPort()), () -> "" + plan);
    }
    assertEquals(List.of(9094, 9095, 9096), brokerPorts(plan));
    assertTrue(ports.stream().noneMatch(Set.of(8080, 8082, 9092, 9093)::contains));
  }

  @Test
  void machineWithoutFreePortsIsTold() {
    FreePorts none = new FreePorts(port -> false);
    String message =
        assertThrows(IllegalStateException.class, () -> DemoPlan.of(1, 1, 9092, 8080, none))
            .getMessage();
    assertEquals("No port from 8080 on is free.", message);
  }

  @Test
  void everyNodeCanReadItsFile(@TempDir Path folder) throws IOException {
    DemoPlan plan = plan(Set.of());
    for (DemoNode node : plan.nodes()) {
      Path data = folder.resolve("it's here");
      Path file = Files.writeString(folder.resolve("node.yaml"), plan.yaml(node, data));
      NodeConfig config = NodeConfigReader.read(Optional.of(file), Map.of());
      assertEquals(node.name(), config.server().nodeId());
      assertEquals(data, config.server().dataDir());
      assertEquals(Set.of(node.role()), config.server().roles());
      assertEquals(3, config.server().peers().size());
      assertTrue(config.server().hostPort().isLoopback());
    }
  }
}
