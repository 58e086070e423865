package io.gofka.dashboard;

import io.gofka.broker.network.RelayedRequest;
import io.gofka.client.Gofka;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Relay;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.ClusterShell;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The dashboard's Kafka clients, one for each caller.
 *
 * <p>Without a login, the one client connects to the listeners as any other does. The client of a
 * logged-in user opens no connection: its requests go to the brokers' handlers over the event bus,
 * or over the connections between nodes, together with the user's principal and address. So it
 * needs neither a password nor a certificate, and brokers authorize each request for that user.
 */
final class ClientsShell {
  /** Beyond this, the client that was used longest ago is closed. */
  private static final int MAX_CLIENTS = 64;

  private static final int MAX_PRODUCERS = 256;

  /**
   * Only the client remembers a throttle time, so a new client in its place would evade the quota.
   */
  private static final long PRODUCER_IDLE_MS = 180_000;

  /** A response must fit into one message between nodes. */
  private static final Map<String, Integer> RELAYED = Map.of("fetch.max.bytes", 4 * 1024 * 1024);

  /** Longer than a client waits for any request, such as that to join a group. */
  private static final long RELAY_TIMEOUT_MS = 330_000;

  /** As {@code --timeout} of the command line, it decides when a broker counts as missing. */
  private static final Duration FAULT_TIMEOUT =
      Duration.ofMillis(Long.getLong("gofka.dashboard.timeout.ms", 30_000));

  private final Context loop;
  private final ClusterShell cluster;
  private final RecentClients<Gofka> clients;

  private ClientsShell(Context loop, ClusterShell cluster, int maxClients, long minIdleMs) {
    this.loop = loop;
    this.cluster = cluster;
    this.clients = new RecentClients<>(maxClients, minIdleMs, Gofka::close);
  }

  /**
   * @param loop of the HTTP server
   */
  static ClientsShell forPages(Context loop, ClusterShell cluster) {
    return new ClientsShell(loop, cluster, MAX_CLIENTS, 0);
  }

  /** For the REST Proxy, whose many callers must not close the client of somebody's search. */
  static ClientsShell forProducers(Context loop, ClusterShell cluster) {
    return new ClientsShell(loop, cluster, MAX_PRODUCERS, PRODUCER_IDLE_MS);
  }

  /** Fails while no broker is known, or there is no room for another client. */
  Future<Gofka> of(Caller caller) {
    return Future.succeededFuture()
        .map(start -> clients.of(caller.id(), Clock.SYSTEM.nowMs(), () -> connect(caller)));
  }

  private Gofka connect(Caller caller) {
    String brokers = cluster.bootstrapServers();
    if (brokers.isEmpty()) {
      throw new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "No broker is registered.");
    }
    Gofka client =
        new ClientBuilder(brokers)
            .security(ClientSecurity.through(relay(caller)))
            .properties(caller.isLoggedIn() ? RELAYED : Map.of())
            .connect();
    Tools.of(client).watchForFaults(FAULT_TIMEOUT);
    return client;
  }

  /** Can be used on any thread. Empty without a login. */
  Optional<Relay> relay(Caller caller) {
    return caller.isLoggedIn()
        ? Optional.of(
            (address, request) -> {
              Promise<Buffer> response = Promise.promise();
              loop.runOnContext(now -> send(caller, address, request).onComplete(response));
              return response.future();
            })
        : Optional.empty();
  }

  private Future<Buffer> send(Caller caller, HostPort address, Buffer request) {
    for (BrokerImage broker : cluster.image().brokers().values()) {
      for (Endpoint endpoint : broker.endpoints()) {
        if (endpoint.port() == address.port()
            && endpoint.host().orElse(address.host()).equals(address.host())) {
          RelayedRequest relayed =
              new RelayedRequest(caller.principal(), caller.host(), endpoint.listener(), request);
          return cluster.relay(broker.nodeId(), relayed.bytes(), RELAY_TIMEOUT_MS);
        }
      }
    }
    return Future.failedFuture("no broker has this address");
  }

  void close() {
    clients.close();
  }
}
