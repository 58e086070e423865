package io.gofka.chaos.demo;

import io.gofka.common.Role;

/**
 * A node of the demo.
 *
 * @param id by which Kafka clients know it
 * @param clientPort for Kafka clients; on a controller for Kafka's tools
 * @param nodePort for the other nodes
 * @param httpPort for its own page, metrics and health
 */
public record DemoNode(Role role, int id, int clientPort, int nodePort, int httpPort) {
  private static final String PROPERTY = "gofka.demo.node";

  /** Marks the JVM of a demo's node. It is no setting, so a copied file doesn't carry it along. */
  public static final String JVM_OPTION = "-D" + PROPERTY + "=true";

  /** Whether a demo has started this process, so that faults may destroy its data. */
  public static boolean isThisProcess() {
    return Boolean.getBoolean(PROPERTY);
  }

  /** Its name, such as {@code broker-1}. */
  public String name() {
    return (role == Role.BROKER ? "broker-" : "controller-") + id;
  }

  /** Where Kafka clients connect. */
  public String bootstrap() {
    return DemoPlan.HOST + ":" + clientPort;
  }
}
