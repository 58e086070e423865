package io.gofka.tools.doctor.connection;

import io.gofka.common.HostPort;
import io.gofka.common.Words;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.Finding.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Judges the addresses that brokers advertise. After the first request, clients use only these
 * addresses.
 *
 * @param bootstrap has passed all steps
 */
record AdvertisedAddresses(Route bootstrap) {
  private static final Check CHECK = Check.ADVERTISED_ADDRESSES;

  private Route.Node first() {
    return bootstrap.node().orElseThrow();
  }

  /** The addresses by the ids of their brokers. */
  SortedMap<Integer, HostPort> byBroker() {
    SortedMap<Integer, HostPort> all = new TreeMap<>();
    first()
        .metadata()
        .brokers()
        .forEach(broker -> all.put(broker.nodeId(), new HostPort(broker.host(), broker.port())));
    return all;
  }

  /** The failures that show without a connection. */
  List<Finding> mistakes() {
    Map<HostPort, List<Integer>> owners = new LinkedHashMap<>();
    byBroker().forEach((id, at) -> owners.computeIfAbsent(at, any -> new ArrayList<>()).add(id));
    if (owners.isEmpty()) {
      return List.of(
          Finding.failure(
              CHECK,
              Cause.NO_BROKERS,
              "The metadata from " + bootstrap.address() + " names no broker.",
              "Wait until a broker has started, and check that it reaches the controllers."));
    }
    List<Finding> mistakes = new ArrayList<>();
    owners.forEach((address, ids) -> mistake(address, ids).ifPresent(mistakes::add));
    return mistakes;
  }

  private static Optional<Finding> mistake(HostPort address, List<Integer> ids) {
    if (address.host().matches("0\\.0\\.0\\.0|[0:]*")) {
      return Optional.of(
          Finding.failure(
              CHECK,
              Cause.WILDCARD_ADDRESS,
              advertises(ids.get(0), address) + " That address stands for no machine.",
              readvertise(ids.get(0))));
    }
    if (ids.size() > 1) {
      return Optional.of(
          Finding.failure(
              CHECK,
              Cause.SHARED_ADDRESS,
              "Brokers " + Words.list(ids) + " advertise the same address, " + address + ".",
              "Give each broker a host or a port of its own in advertised.listeners. A load"
                  + " balancer can serve only as the bootstrap address."));
    }
    return Optional.empty();
  }

  /**
   * @param routes by the ids of the brokers
   */
  List<Finding> judge(SortedMap<Integer, Route> routes) {
    List<Finding> findings = new ArrayList<>();
    boolean isAnyReached = routes.values().stream().anyMatch(it -> it.node().isPresent());
    routes.forEach((id, route) -> judge(id, route, isAnyReached).ifPresent(findings::add));
    if (findings.isEmpty()) {
      List<String> all = new ArrayList<>();
      routes.forEach((id, route) -> all.add(id + " at " + route.address()));
      findings.add(Finding.ok(CHECK, "The client reaches " + Words.named("broker", all) + "."));
    }
    return findings;
  }

  /**
   * Whether the client reaches a broker, and no address leads to a wrong broker, whose answers
   * would be taken for those of the advertised broker.
   *
   * @param routes by the ids of the brokers
   */
  boolean canAskBrokers(SortedMap<Integer, Route> routes) {
    List<Route.Node> reached = routes.values().stream().flatMap(it -> it.node().stream()).toList();
    return !reached.isEmpty()
        && reached.stream()
            .allMatch(it -> it.isExpected() && it.clusterId().equals(first().clusterId()));
  }

  private Optional<Finding> judge(int id, Route route, boolean isAnyReached) {
    String advertises = advertises(id, route.address());
    Optional<Finding> failure =
        route.node().isEmpty()
            ? Optional.of(unreached(id, route, isAnyReached))
            : otherNode(id, route.node().get(), advertises);
    if (route.isLoopback() && !bootstrap.isLoopback()) {
      String text = advertises + " Only clients on the broker's own machine reach that address.";
      Finding loopback = Finding.warning(CHECK, Cause.LOOPBACK_ADDRESS, text, readvertise(id));
      return Optional.of(failure.isPresent() ? loopback.withStatus(Status.FAILURE) : loopback);
    }
    return failure.or(
        () ->
            route.findings().stream()
                .filter(each -> each.status() == Status.WARNING)
                .filter(each -> !bootstrap.findings().contains(each))
                .findFirst()
                .map(
                    each ->
                        new Finding(
                            CHECK, each.status(), each.cause(), each.text(), each.remedy())));
  }

  private static Finding unreached(int id, Route route, boolean isAnyReached) {
    Finding step = route.last();
    Cause cause = step.cause().orElseThrow();
    String remedy =
        switch (cause) {
          case UNKNOWN_HOST, HTTP_PORT, NOT_KAFKA -> readvertise(id);
          case PORT_CLOSED, PORT_UNREACHABLE, NO_ANSWER, CONNECTION_CLOSED ->
              isAnyReached
                  ? "Broker %s may be down, because other brokers answer: start it. If it runs, check that no firewall is in the way, and that its advertised.listeners has a host and port by which this machine reaches it."
                      .formatted(id)
                  : "Check that the broker runs, and that no firewall is in the way. "
                      + readvertise(id);
          case TLS_REQUIRED, TLS_NOT_OFFERED, LOGIN_REQUIRED, LOGIN_NOT_OFFERED ->
              "The address leads to a listener with another security protocol. " + readvertise(id);
          case CONTROLLER_LISTENER -> readvertise(id);
          default -> step.remedy().orElseThrow();
        };
    String hint = cause == Cause.NO_ANSWER ? " A disk that hangs can also block a broker." : "";
    return Finding.failure(
        CHECK, cause, advertises(id, route.address()) + " " + step.text() + hint, remedy);
  }

  private Optional<Finding> otherNode(int id, Route.Node node, String advertises) {
    if (!node.clusterId().equals(first().clusterId())) {
      String text =
          " That address leads to cluster %s, not to cluster %s."
              .formatted(node.clusterId(), first().clusterId());
      return Optional.of(
          Finding.failure(CHECK, Cause.OTHER_CLUSTER, advertises + text, readvertise(id)));
    }
    String text = advertises + " That address leads to another broker.";
    return node.isExpected()
        ? Optional.empty()
        : Optional.of(Finding.failure(CHECK, Cause.OTHER_BROKER, text, readvertise(id)));
  }

  private static String advertises(int id, HostPort address) {
    return "Broker " + id + " advertises " + address + ".";
  }

  private static String readvertise(int id) {
    return "Set advertised.listeners of broker %s to a host and port by which this machine reaches it. Clients in another network need a listener of their own."
        .formatted(id);
  }
}
