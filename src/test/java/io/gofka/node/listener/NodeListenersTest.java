package io.gofka.node.listener;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Role;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeListenersTest {
  private static final List<Listener> CONFIGURED = BrokerConfig.DEFAULTS.get(LISTENERS);

  private static NodeListeners of(Role... roles) {
    return NodeListeners.of(BrokerConfig.DEFAULTS, Set.of(roles));
  }

  @Test
  void controllerServesToolsWhereABrokerServesClients() {
    assertEquals(new NodeListeners(CONFIGURED, List.of()), of(Role.BROKER));
    assertEquals(new NodeListeners(CONFIGURED, List.of()), of(Role.BROKER, Role.CONTROLLER));
    BrokerConfig written = BrokerConfig.of(Map.of("listeners", CONFIGURED.get(0).toString()));
    assertEquals(
        new NodeListeners(List.of(), CONFIGURED),
        NodeListeners.of(written, Set.of(Role.CONTROLLER)));
  }

  @Test
  void controllerLeavesTheDefaultPortToBrokers() {
    assertEquals(new NodeListeners(List.of(), List.of()), of(Role.CONTROLLER));
  }

  /** Otherwise it wouldn't start while another program has the default port. */
  @Test
  void nodeWithOnlyThePageHasNone() {
    assertEquals(new NodeListeners(List.of(), List.of()), of(Role.VISUALIZER));
  }
}
