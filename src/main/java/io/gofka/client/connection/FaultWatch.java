package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Recognizes {@link Fault}s for a client that a person waits for, and knows what that client is
 * waiting for. It is off in the clients of programs, which wait until a fault is over.
 *
 * <p>A request may take long, but a running broker greets a new connection at once. So a broker
 * counts as silent when new connections to it have failed for the whole patience. When a request
 * has no answer for a while, the watch opens a connection to find that out.
 *
 * <p>Confined to the client's event loop, except for {@link #switchOn}.
 */
public final class FaultWatch {
  private static final int LEAST_PATIENCE_MS = 5_000;
  private static final int PATIENCES_PER_TIMEOUT = 6;
  private static final int CHECKS_PER_PATIENCE = 5;
  private static final int OFF = 0;

  /**
   * @param sinceMs when the first of the failed connections was begun
   * @param lastMs when the last has failed
   * @param isMute whether the node has accepted the last connection, but not answered
   */
  private record Failing(long sinceMs, long lastMs, String reason, boolean isMute) {}

  private final ClientLoop loop;
  private final NodeAddresses addresses;
  private final Function<HostPort, Future<KafkaConnection>> connector;
  private final Map<HostPort, Failing> failing = new HashMap<>();
  private final List<HostPort> connecting = new ArrayList<>();
  private final Set<KafkaConnection> open = new HashSet<>();
  private volatile int patienceMs = OFF;
  private boolean isChecking;
  private boolean hasConnected;
  private String lastProblem = "";
  private long lastProblemMs;

  FaultWatch(
      ClientLoop loop,
      NodeAddresses addresses,
      Function<HostPort, Future<KafkaConnection>> connector) {
    this.loop = loop;
    this.addresses = addresses;
    this.connector = connector;
  }

  /**
   * Call it before the client's first request.
   *
   * @param timeoutMs how long the person waits for an answer; the patience is a sixth of it, and at
   *     least 5 seconds
   */
  public void switchOn(long timeoutMs) {
    patienceMs = (int) Math.max(LEAST_PATIENCE_MS, timeoutMs / PATIENCES_PER_TIMEOUT);
  }

  public boolean isOn() {
    return patienceMs != OFF;
  }

  /** The time for something that is quick unless there is a fault: the patience, or this limit. */
  public int patienceMs(int limitMs) {
    return isOn() ? Math.min(limitMs, patienceMs) : limitMs;
  }

  // ---- Connections

  /** Watches a connection from its first attempt on. */
  Future<KafkaConnection> watch(HostPort address, Future<KafkaConnection> opened) {
    if (!isOn()) {
      return opened;
    }
    long beganMs = nowMs();
    connecting.add(address);
    return opened.andThen(
        result -> {
          connecting.remove(address);
          if (result.succeeded()) {
            onConnected(result.result());
          } else if (isTemporary(result.cause())) {
            onFailed(address, beganMs, (ClientException) result.cause());
          }
        });
  }

  private void onConnected(KafkaConnection connection) {
    hasConnected = true;
    failing.remove(connection.address());
    open.add(connection);
    checkLater();
  }

  private void onFailed(HostPort address, long beganMs, ClientException problem) {
    failing.values().removeIf(old -> beganMs - old.lastMs >= patienceMs);
    Failing before = failing.get(address);
    long sinceMs = before == null ? beganMs : Math.min(beganMs, before.sinceMs);
    String reason = problem.getMessage().replace(address + ": ", "");
    failing.put(address, new Failing(sinceMs, nowMs(), reason, problem.isSilence()));
  }

  private void checkLater() {
    if (!isChecking && !open.isEmpty()) {
      isChecking = true;
      loop.pause(patienceMs / CHECKS_PER_PATIENCE).onSuccess(over -> check());
    }
  }

  private void check() {
    isChecking = false;
    open.removeIf(KafkaConnection::isClosed);
    for (KafkaConnection connection : List.copyOf(open)) {
      if (connection.hasWaited(patienceMs / CHECKS_PER_PATIENCE)) {
        probe(connection.address());
      }
    }
    checkLater();
  }

  private void probe(HostPort address) {
    if (!connecting.contains(address)) {
      connector.apply(address).onComplete(KafkaConnection::close, cause -> giveUpIfSilent(address));
    }
  }

  private void giveUpIfSilent(HostPort address) {
    if (at(address).isPresent()) {
      List.copyOf(open).stream()
          .filter(each -> each.address().equals(address) && each.hasWaited(patienceMs))
          .forEach(KafkaConnection::closeAsSilent);
    }
  }

  // ---- Faults

  private Optional<Fault> at(HostPort address) {
    return Optional.ofNullable(failing.get(address))
        .filter(it -> it.lastMs - it.sinceMs >= patienceMs && nowMs() - it.lastMs < patienceMs)
        .map(it -> Fault.silent(name(address), it.reason));
  }

  private Optional<Fault> ofBroker(int brokerId) {
    return addresses.of(brokerId).flatMap(this::at);
  }

  /** Present if the last connection to a broker has failed, even if the patience isn't over yet. */
  public Optional<Fault> lastFailure(int brokerId) {
    return addresses
        .of(brokerId)
        .filter(failing::containsKey)
        .map(address -> Fault.silent(name(address), failing.get(address).reason));
  }

  /**
   * Sends a request to a broker, unless that is silent. A failure has the fault, if there is any.
   */
  <R> Future<R> send(int brokerId, ApiKey api, Supplier<Future<R>> request) {
    Optional<Fault> known = ofBroker(brokerId);
    if (known.isPresent()) {
      addresses.of(brokerId).ifPresent(this::probe); // Notices when the broker is back.
      return Future.failedFuture(known.get().failure());
    }
    return request
        .get()
        .recover(
            cause -> {
              Optional<Fault> fault = ofBroker(brokerId);
              if (fault.isEmpty() || !isTemporary(cause)) {
                return Future.failedFuture(cause);
              }
              Kind kind = changesNothing(api) ? Kind.UNREACHABLE : ((ClientException) cause).kind();
              return Future.failedFuture(new ClientException(kind, fault.get()));
            });
  }

  private static boolean changesNothing(ApiKey api) {
    return api.apiName().matches(".*(Describe|List).*|Metadata|OffsetFetch");
  }

  /**
   * The failure to connect to any node. It is final if the client has never had a connection, and
   * all configured addresses are silent.
   */
  Throwable onNoNode(List<HostPort> tried, Throwable cause) {
    boolean areSilent =
        !hasConnected
            && isTemporary(cause)
            && !tried.isEmpty()
            && tried.stream()
                .allMatch(address -> at(address).filter(it -> isMute(address)).isPresent());
    return areSilent ? at(tried.get(0)).orElseThrow().failure() : cause;
  }

  /** A node that closes or refuses connections may be starting. */
  private boolean isMute(HostPort address) {
    return failing.get(address).isMute;
  }

  // ---- Timeouts

  /** Remembers why a request is tried again. */
  public void onRetry(Throwable cause) {
    if (isOn()) {
      lastProblem = String.valueOf(cause.getMessage());
      lastProblemMs = nowMs();
    }
  }

  /** Sentences about the requests that have no answer yet, each with a space in front. */
  public String waitingFor() {
    Set<String> awaited = new TreeSet<>();
    for (KafkaConnection each : open) {
      each.awaited().ifPresent(api -> awaited.add(api.apiName() + " from " + name(each.address())));
    }
    connecting.forEach(address -> awaited.add("a connection to " + name(address)));
    boolean isRetrying = !lastProblem.isEmpty() && nowMs() - lastProblemMs < patienceMs;
    return (awaited.isEmpty() ? "" : " Waited for " + String.join(", and for ", awaited) + ".")
        + (isRetrying ? " Last problem: " + lastProblem.replaceFirst("\\.$", "") + "." : "");
  }

  void close() {
    open.clear();
  }

  private String name(HostPort address) {
    return addresses.idAt(address).map(id -> "broker " + id).orElse("the node") + " at " + address;
  }

  private static boolean isTemporary(Throwable cause) {
    return cause instanceof ClientException failure && failure.kind().isTemporary();
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
