package io.gofka.metadata.command;

import io.gofka.common.HostPort;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.VersionRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Registers a broker at its start. Answered with a {@link Registration}. The broker is fenced until
 * its heartbeats show that it has caught up with the metadata.
 *
 * @param nodeId its name in the configuration
 * @param brokerId the configured numeric id; empty to let the controller assign one
 * @param incarnationId id of its process. Empty only for the broker in the controller's own
 *     process, which is not monitored and never fenced
 * @param endpoints where clients reach it
 * @param address where other nodes reach it
 * @param logDirs ids of its log directories
 * @param previousBrokerEpoch its epoch before the last clean shutdown; empty after an unclean one,
 *     when the end of its logs may be lost (KIP-966). See also {@link #whileRunning}
 * @param features supported feature levels, by name
 */
public record RegisterBroker(
    String nodeId,
    OptionalInt brokerId,
    Optional<UUID> incarnationId,
    List<Endpoint> endpoints,
    Optional<HostPort> address,
    Optional<String> rack,
    List<UUID> logDirs,
    OptionalLong previousBrokerEpoch,
    Map<String, VersionRange> features) {

  /** Stands for the previous epoch of a single node that has not stopped. No broker gets it. */
  private static final long STILL_RUNNING = Long.MAX_VALUE;

  /**
   * @param brokerId numeric id that clients see; never changes
   * @param brokerEpoch identifies this registration in heartbeats; new at every start
   */
  public record Registration(int brokerId, String clusterId, long brokerEpoch) {}

  public RegisterBroker {
    endpoints = List.copyOf(endpoints);
    logDirs = List.copyOf(logDirs);
    features = Map.copyOf(features);
  }

  /** The first registration of the broker in the controller's own process. */
  public RegisterBroker(
      String nodeId, OptionalInt brokerId, List<Endpoint> endpoints, Optional<String> rack) {
    this(
        nodeId,
        brokerId,
        Optional.empty(),
        endpoints,
        Optional.empty(),
        rack,
        List.of(),
        OptionalLong.empty(),
        Map.of());
  }

  /** Each further registration of the broker in the controller's own process. */
  public RegisterBroker whileRunning() {
    return after(STILL_RUNNING);
  }

  /** Whether the broker in the controller's own process registers because that process starts. */
  public boolean isStartOfSingleNode() {
    return incarnationId.isEmpty() && !previousBrokerEpoch.equals(OptionalLong.of(STILL_RUNNING));
  }

  /** For a process that has been registered with this epoch: its logs have lost nothing since. */
  public RegisterBroker after(long brokerEpoch) {
    return new RegisterBroker(
        nodeId,
        brokerId,
        incarnationId,
        endpoints,
        address,
        rack,
        logDirs,
        OptionalLong.of(brokerEpoch),
        features);
  }
}
