package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.cluster.ClientEndpoint;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.broker.network.RelayedRequest;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Cluster;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.cluster.rpc.report.ReportLinks;
import io.gofka.common.HostPort;
import io.gofka.common.Principal;
import io.gofka.metadata.image.BrokerImage;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the clients with which mirrors and self-balancing reach this cluster. They use no listener,
 * so they need no login and no quota holds them back: requests reach the brokers' handlers over the
 * event bus, or over the connections between nodes. Confined to one event loop.
 *
 * @param links empty if this node has no connections to others
 */
public record OwnCluster(BrokerContext broker, ClientLoop loop, Optional<ReportLinks> links) {
  /** Short, because the next round repeats what has failed. */
  private static final int TIMEOUT_MS = 10_000;

  public Cluster connect(Principal principal) {
    ClientBuilder client =
        new ClientBuilder(ClientEndpoint.withoutListener(broker.brokerId()).toString())
            .security(
                ClientSecurity.through(Optional.of((to, request) -> send(principal, to, request))));
    client.properties(Map.of("request.timeout.ms", TIMEOUT_MS));
    return client.cluster(loop);
  }

  private Future<Buffer> send(Principal principal, HostPort to, Buffer request) {
    Buffer relayed =
        new RelayedRequest(
                principal, InetAddress.getLoopbackAddress(), ClientEndpoint.NO_LISTENER, request)
            .bytes();
    for (BrokerImage other : broker.image().get().brokers().values()) {
      if (!ClientEndpoint.withoutListener(other.id()).equals(to)) {
        continue;
      }
      if (other.id() == broker.brokerId()) {
        return broker.bus().request(NetworkAddresses.RELAYED_REQUEST, relayed);
      }
      if (links.isPresent() && other.address().isPresent()) {
        HostPort address = other.address().get();
        return links
            .get()
            .call(other.nodeId(), address, PassedCall.KAFKA_REQUEST, relayed, TIMEOUT_MS);
      }
    }
    return Future.failedFuture(to.host() + " has no address for other nodes");
  }

  public Future<Void> close() {
    return links.map(ReportLinks::close).orElse(Future.succeededFuture());
  }
}
