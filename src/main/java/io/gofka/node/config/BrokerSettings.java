package io.gofka.node.config;

import io.gofka.common.HostPort;
import java.util.List;

/**
 * How a broker communicates with other nodes: the keys below {@code broker.}, explained in {@link
 * NodeKeys}.
 *
 * @param controllerAddresses where a broker finds a controller, if it isn't one itself; may be
 *     empty
 * @param heartbeatIntervalMs time between two heartbeats
 * @param maxLagTimeoutMs time that a follower may lag before it counts as out of sync
 * @param joiningDurationMs time that an empty group waits for more members
 */
public record BrokerSettings(
    List<HostPort> controllerAddresses,
    long heartbeatIntervalMs,
    long maxLagTimeoutMs,
    long joiningDurationMs) {
  public BrokerSettings {
    controllerAddresses = List.copyOf(controllerAddresses);
  }
}
