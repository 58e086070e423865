package io.gofka.node.listener;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;

import io.gofka.common.Role;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import java.util.List;
import java.util.Set;

/**
 * A node's Kafka listeners, by role. A node that is neither broker nor controller has none.
 *
 * @param brokers for clients of the broker; empty on a node that is only a controller
 * @param controllers for Kafka's tools with {@code --bootstrap-controller}
 */
public record NodeListeners(List<Listener> brokers, List<Listener> controllers) {
  public NodeListeners {
    brokers = List.copyOf(brokers);
    controllers = List.copyOf(controllers);
  }

  public static NodeListeners of(BrokerConfig kafka, Set<Role> roles) {
    Set<String> names = kafka.controllerListenerNames();
    if (!roles.contains(Role.BROKER)) {
      // The default has the port of brokers.
      boolean listens = roles.contains(Role.CONTROLLER) && kafka.isSet(LISTENERS);
      return new NodeListeners(List.of(), listens ? kafka.get(LISTENERS) : List.of());
    }
    List<Listener> controllers =
        roles.contains(Role.CONTROLLER)
            ? kafka.get(LISTENERS).stream()
                .filter(listener -> names.contains(listener.name()))
                .toList()
            : List.of();
    List<Listener> brokers =
        kafka.get(LISTENERS).stream().filter(listener -> !names.contains(listener.name())).toList();
    return new NodeListeners(brokers, controllers);
  }
}
