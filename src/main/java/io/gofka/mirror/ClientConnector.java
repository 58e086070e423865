package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Relay;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.report.ReportLinks;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;
import org.slf4j.Logger;

/** Makes each mirror's clients of both clusters. Confined to one event loop. */
final class ClientConnector implements MirrorLinks.Connector {
  private static final Logger LOG = Loggers.of(RunningMirrors.class);

  private final SourceClients sources;
  private final ClientLoop loop;
  private final OwnCluster ownCluster;

  ClientConnector(
      Context context,
      SourceClients sources,
      BrokerContext broker,
      Optional<RpcSettings> otherNodes) {
    this.sources = sources;
    this.loop = new ClientLoop(broker.vertx(), context);
    this.ownCluster =
        new OwnCluster(
            broker,
            loop,
            otherNodes.map(settings -> new ReportLinks(broker.vertx(), broker.bus(), settings)));
  }

  @Override
  public MirrorLinks connect(MirrorImage mirror) {
    return new ClientLinks(source(mirror), ownCluster.connect(Principal.ofMirror(mirror.name())));
  }

  @Override
  public Future<String> sourceId(AlterMirrorRequest request) {
    return sources.clusterId(request, loop);
  }

  /**
   * If the client refuses the properties, every request fails with the cause. So the status shows
   * it, and the topics can still be promoted by force.
   */
  private Cluster source(MirrorImage mirror) {
    try {
      return sources
          .builder(mirror.name(), mirror.source(), mirror.clientProperties())
          .cluster(loop);
    } catch (RuntimeException refused) {
      String cause = "correct --source-config: " + refused.getMessage();
      LOG.error("Mirror {} copies nothing; {}", mirror.name(), cause);
      Relay nowhere = (to, request) -> Future.failedFuture(cause);
      return new ClientBuilder(mirror.source())
          .security(ClientSecurity.through(Optional.of(nowhere)))
          .cluster(loop);
    }
  }

  @Override
  public Future<Void> close() {
    return ownCluster.close();
  }
}
