package io.gofka.local;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Collects what a user orders, and refuses what can't be. */
public final class LocalClusterBuilder {
  /** Each node has threads and buffers of its own. */
  private static final int MOST_NODES = 9;

  private static final int LAST_PORT = 65_535;

  /** These are the cluster's own. */
  private static final Set<String> OWN =
      Set.of(
          "advertised.listeners",
          "broker.id",
          "controller.quorum.bootstrap.servers",
          "controller.quorum.voters",
          "listeners",
          "log.dir",
          "log.dirs",
          "metadata.log.dir",
          "node.id",
          "process.roles");

  private int nodes = 1;
  private final Map<String, Integer> topics = new LinkedHashMap<>();
  private final Map<String, String> settings = new LinkedHashMap<>();
  private Optional<Path> folder = Optional.empty();
  private OptionalInt port = OptionalInt.empty();
  private OptionalInt httpPort = OptionalInt.empty();
  private boolean tls;
  private Optional<Path> clusterFile = Optional.empty();
  private final Map<String, String> users = new LinkedHashMap<>();

  public LocalClusterBuilder nodes(int count) {
    if (count < 1 || count > MOST_NODES) {
      throw new IllegalArgumentException("a cluster has 1 to " + MOST_NODES + " nodes: " + count);
    }
    nodes = count;
    return this;
  }

  public LocalClusterBuilder topic(String name, int partitions) {
    Objects.requireNonNull(name, "name");
    if (partitions < 1) {
      throw new IllegalArgumentException(name + " needs at least one partition: " + partitions);
    }
    if (topics.putIfAbsent(name, partitions) != null) {
      throw new IllegalArgumentException(name + " is there twice");
    }
    return this;
  }

  public LocalClusterBuilder setting(String name, String value) {
    Objects.requireNonNull(value, name);
    if (OWN.contains(name)) {
      throw new IllegalArgumentException(name + " is chosen by the cluster, and can't be set");
    }
    settings.put(name, value);
    return this;
  }

  public LocalClusterBuilder folder(Path place) {
    folder = Optional.of(place.toAbsolutePath());
    return this;
  }

  public LocalClusterBuilder port(int first) {
    port = OptionalInt.of(first);
    return this;
  }

  /**
   * The nodes get HTTP servers, and the dashboard is at this port.
   *
   * @param number 0 for a free port
   */
  public LocalClusterBuilder httpPort(int number) {
    if (number < 0 || number > LAST_PORT) {
      throw new IllegalArgumentException(
          "the HTTP port must be from 0 to " + LAST_PORT + ": " + number);
    }
    httpPort = OptionalInt.of(number);
    return this;
  }

  public LocalClusterBuilder tls() {
    tls = true;
    return this;
  }

  public LocalClusterBuilder user(String name, String password) {
    if (name.isEmpty() || password.isEmpty() || name.equals(ClusterSecurity.OWN_USER)) {
      throw new IllegalArgumentException(
          "a user needs a password, and another name than "
              + ClusterSecurity.OWN_USER
              + ": "
              + name);
    }
    if (users.putIfAbsent(name, password) != null) {
      throw new IllegalArgumentException(name + " is there twice");
    }
    return this;
  }

  public LocalClusterBuilder clusterFile(Path file) {
    if (clusterFile.isPresent()) {
      throw new IllegalArgumentException(
          "the cluster has a cluster file already: " + clusterFile.get());
    }
    clusterFile = Optional.of(file);
    return this;
  }

  /**
   * @throws IllegalArgumentException when a setting or the cluster file is wrong
   * @throws IllegalStateException when the start fails; nothing is left of it
   */
  public LocalCluster start() {
    int highest = LAST_PORT - nodes + 1;
    if (port.orElse(1) < 1 || port.orElse(1) > highest) {
      throw new IllegalArgumentException(
          "the port must be from 1 to " + highest + ": " + port.getAsInt());
    }
    return LocalCluster.start(
        new ClusterPlan(
            nodes,
            Map.copyOf(topics),
            Map.copyOf(settings),
            folder,
            port,
            httpPort,
            tls,
            Collections.unmodifiableMap(new LinkedHashMap<>(users))),
        clusterFile);
  }
}
