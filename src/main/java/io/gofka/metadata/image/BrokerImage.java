package io.gofka.metadata.image;

import io.gofka.common.HostPort;
import io.gofka.common.Uuids;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One registered broker.
 *
 * @param id numeric id that Kafka clients see
 * @param nodeId its name in the configuration
 * @param epoch offset of its registration in the metadata log
 * @param incarnationId id of its process, new at each start; {@link Uuids#ZERO} when unknown
 * @param endpoints where Kafka clients reach it
 * @param address where other nodes reach it; empty for a node without peers
 * @param fenced whether it is excluded from leadership and ISRs
 * @param inControlledShutdown whether its leaderships are being moved so that it can stop
 * @param logDirs ids of its log directories
 * @param facts its features, and the static settings that are stored among them
 * @param lastServed its latest process that was unfenced; a disk that this process hasn't written
 *     is an old copy. Empty if unknown, or if that process {@linkplain #reportsLogs reported no
 *     logs}
 * @param logEnds if the registered process has stopped, and has reported them
 */
public record BrokerImage(
    int id,
    String nodeId,
    long epoch,
    UUID incarnationId,
    List<Endpoint> endpoints,
    Optional<HostPort> address,
    Optional<String> rack,
    boolean fenced,
    boolean inControlledShutdown,
    List<UUID> logDirs,
    BrokerFacts facts,
    Optional<BrokerRun> lastServed,
    Optional<LogEnds> logEnds) {
  /** The feature that says which releases may run in the cluster. */
  public static final String GOFKA_VERSION = "gofka.version";

  /**
   * A listener of a broker.
   *
   * @param host empty to advertise the address to which the client has connected
   */
  public record Endpoint(String listener, Optional<String> host, int port) {}

  public BrokerImage {
    endpoints = List.copyOf(endpoints);
    logDirs = List.copyOf(logDirs);
    if (!fenced) {
      lastServed =
          reportsLogs(incarnationId, facts.features())
              ? Optional.of(new BrokerRun(incarnationId, epoch))
              : Optional.empty();
    }
  }

  /** A broker without a known earlier process. */
  public BrokerImage(
      int id,
      String nodeId,
      long epoch,
      UUID incarnationId,
      List<Endpoint> endpoints,
      Optional<HostPort> address,
      Optional<String> rack,
      boolean fenced,
      boolean inControlledShutdown,
      List<UUID> logDirs,
      SortedMap<String, VersionRange> features) {
    this(
        id,
        nodeId,
        epoch,
        incarnationId,
        endpoints,
        address,
        rack,
        fenced,
        inControlledShutdown,
        logDirs,
        BrokerFacts.of(features),
        Optional.empty(),
        Optional.empty());
  }

  /** A broker with only the data that clients need. */
  public BrokerImage(
      int id,
      String nodeId,
      long epoch,
      List<Endpoint> endpoints,
      Optional<String> rack,
      boolean fenced) {
    this(
        id,
        nodeId,
        epoch,
        Uuids.ZERO,
        endpoints,
        Optional.empty(),
        rack,
        fenced,
        false,
        List.of(),
        new TreeMap<>());
  }

  /** Supported feature levels, by name. */
  public SortedMap<String, VersionRange> features() {
    return facts.features();
  }

  /** Whether it may lead partitions and be in an ISR. */
  public boolean isActive() {
    return !fenced && !inControlledShutdown;
  }

  /**
   * Whether it checks its replicas at the start, and reports the logs of partitions without a
   * leader.
   */
  public boolean reportsLogs() {
    return reportsLogs(incarnationId, features());
  }

  private static boolean reportsLogs(UUID incarnationId, Map<String, VersionRange> features) {
    VersionRange levels = features.get(GOFKA_VERSION);
    return !incarnationId.equals(Uuids.ZERO)
        && levels != null
        && levels.contains(BrokerRun.FIRST_GOFKA_VERSION);
  }

  /** Whether the registered process has never been unfenced. */
  public boolean isStarting() {
    return fenced && lastServed.filter(run -> run.incarnationId().equals(incarnationId)).isEmpty();
  }

  /** A copy with another state. */
  public BrokerImage with(boolean fenced, boolean inControlledShutdown) {
    return with(fenced, inControlledShutdown, logEnds);
  }

  public BrokerImage with(boolean fenced, boolean inControlledShutdown, Optional<LogEnds> logEnds) {
    return new BrokerImage(
        id,
        nodeId,
        epoch,
        incarnationId,
        endpoints,
        address,
        rack,
        fenced,
        inControlledShutdown,
        logDirs,
        facts,
        lastServed,
        logEnds);
  }
}
