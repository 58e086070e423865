package io.gofka.tools.doctor.connection;

import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.KafkaConnection;
import io.gofka.common.HostPort;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.Finding.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Follows a client's way into a cluster, up to the first step that fails. */
public final class ConnectionChecks {
  /** How many addresses are followed at the same time. */
  private static final int SIDE_BY_SIDE = 32;

  /**
   * @param hasLoggedIn whether a bootstrap address has passed all steps
   * @param canAskBrokers whether at least one advertised address leads to its broker, and none to
   *     another broker
   */
  public record Result(List<Finding> findings, boolean hasLoggedIn, boolean canAskBrokers) {}

  private final Tools tools;
  private final ClientSecurity security;
  private final ExecutorService probeThreads = Executors.newCachedThreadPool(this::daemon);
  private final ExecutorService addressThreads =
      Executors.newFixedThreadPool(SIDE_BY_SIDE, this::daemon);

  private ConnectionChecks(Tools tools, ClientSecurity security) {
    this.tools = tools;
    this.security = security;
  }

  /**
   * Blocks. The steps after a failure are reported as not checked.
   *
   * @param security that of the tools' client; its TLS comes from Kafka's {@code ssl.*} settings
   */
  public static Result run(
      Tools tools, List<HostPort> bootstrap, ClientSecurity security, Intent intent)
      throws InterruptedException {
    ConnectionChecks checks = new ConnectionChecks(tools, security);
    try {
      return checks.run(bootstrap, intent);
    } finally {
      checks.addressThreads.shutdownNow();
      checks.probeThreads.shutdownNow();
    }
  }

  private Result run(List<HostPort> bootstrap, Intent intent) throws InterruptedException {
    Map<HostPort, Callable<Route>> attempts = new LinkedHashMap<>();
    bootstrap.forEach(at -> attempts.put(at, attempt(at, KafkaConnection.versionsRequest())));
    List<Route> routes = List.copyOf(followAll(attempts).values());
    Optional<Route> working = routes.stream().filter(it -> it.node().isPresent()).findFirst();
    List<Finding> findings = ofBootstrap(routes, working);
    boolean canAskBrokers = false;
    if (havePassed(findings)) {
      Result advertised = ofAdvertised(working.orElseThrow());
      findings.addAll(advertised.findings());
      canAskBrokers = advertised.canAskBrokers();
    }
    Optional<RightsCheck> rights =
        working
            .flatMap(Route::node)
            .map(it -> new RightsCheck(tools, it, intent, security.login()));
    if (havePassed(findings)) {
      intent.topic().ifPresent(topic -> findings.add(rights.orElseThrow().ofTopic(topic)));
    }
    if (havePassed(findings)) {
      intent.group().ifPresent(group -> findings.add(rights.orElseThrow().ofGroup(group)));
    }
    findings.addAll(skipped(findings, intent));
    return new Result(findings, working.isPresent(), canAskBrokers);
  }

  private static boolean havePassed(List<Finding> findings) {
    return findings.stream().noneMatch(Finding::isFailure);
  }

  /** A client needs only one bootstrap address that works, so the others are warnings then. */
  private static List<Finding> ofBootstrap(List<Route> routes, Optional<Route> working) {
    Route shown =
        working.orElseGet(
            () -> Collections.max(routes, Comparator.comparing(route -> route.last().check())));
    List<Finding> findings = new ArrayList<>(shown.findings());
    for (Route other : routes) {
      if (other.node().isPresent()) {
        otherCluster(shown, other).ifPresent(findings::add);
      } else if (!other.equals(shown)) {
        findings.add(working.isPresent() ? other.last().withStatus(Status.WARNING) : other.last());
      }
    }
    return findings;
  }

  private static Optional<Finding> otherCluster(Route first, Route other) {
    String expected = first.node().orElseThrow().clusterId();
    String found = other.node().orElseThrow().clusterId();
    return found.equals(expected)
        ? Optional.empty()
        : Optional.of(
            Finding.failure(
                Check.ADVERTISED_ADDRESSES,
                Cause.OTHER_CLUSTER,
                "The bootstrap address %s leads to cluster %s, but %s leads to cluster %s."
                    .formatted(first.address(), expected, other.address(), found),
                "Name only brokers of one cluster in bootstrap.servers or --bootstrap."));
  }

  private Result ofAdvertised(Route bootstrap) throws InterruptedException {
    AdvertisedAddresses advertised = new AdvertisedAddresses(bootstrap);
    List<Finding> mistakes = advertised.mistakes();
    if (!mistakes.isEmpty()) {
      return new Result(mistakes, true, false);
    }
    String clusterId = bootstrap.node().orElseThrow().clusterId();
    Map<Integer, Callable<Route>> attempts = new LinkedHashMap<>();
    advertised
        .byBroker()
        .forEach(
            (id, at) -> {
              ApiVersionsRequest versions = KafkaConnection.versionsRequest();
              attempts.put(
                  id,
                  attempt(
                      at,
                      clusterId.isEmpty() ? versions : versions.clusterId(clusterId).nodeId(id)));
            });
    SortedMap<Integer, Route> routes = new TreeMap<>(followAll(attempts));
    return new Result(advertised.judge(routes), true, advertised.canAskBrokers(routes));
  }

  private static List<Finding> skipped(List<Finding> findings, Intent intent) {
    Set<Check> left = EnumSet.range(Check.NAME, Check.ADVERTISED_ADDRESSES);
    intent.topic().ifPresent(any -> left.add(Check.TOPIC));
    intent.group().ifPresent(any -> left.add(Check.GROUP));
    findings.forEach(finding -> left.remove(finding.check()));
    return left.stream().map(Finding::skipped).toList();
  }

  private Callable<Route> attempt(HostPort address, ApiVersionsRequest versions) {
    return () -> new AddressCheck(address, tools, security, probeThreads).follow(versions);
  }

  private <K> Map<K, Route> followAll(Map<K, Callable<Route>> attempts)
      throws InterruptedException {
    Iterator<Future<Route>> ended = addressThreads.invokeAll(attempts.values()).iterator();
    Map<K, Route> routes = new LinkedHashMap<>();
    for (K key : attempts.keySet()) {
      try {
        routes.put(key, ended.next().get());
      } catch (ExecutionException bug) {
        throw new IllegalStateException(bug.getCause());
      }
    }
    return routes;
  }

  /** A lookup of a name can't be interrupted, and must not keep the process alive. */
  private Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "gofka-doctor");
    thread.setDaemon(true);
    return thread;
  }
}
