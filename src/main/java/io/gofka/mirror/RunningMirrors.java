package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Relay;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.report.ReportLinks;
import io.gofka.common.Loggers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.copy.MirrorFetcher;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Keeps a client of the source, a fetcher and a manager for each mirror in the image. Confined to
 * one event loop.
 */
final class RunningMirrors {
  private static final Logger LOG = Loggers.of(RunningMirrors.class);

  private record Running(
      MirrorImage startedWith,
      Cluster source,
      Cluster own,
      MirrorRound round,
      MirrorFetcher fetcher,
      MirrorManager manager,
      PromotionChecks checks) {
    boolean fits(MirrorImage mirror) {
      return mirror.source().equals(startedWith.source())
          && mirror.sourceClusterId().equals(startedWith.sourceClusterId())
          && mirror.clientProperties().equals(startedWith.clientProperties());
    }

    Future<Void> close() {
      manager.close();
      return fetcher
          .close()
          .eventually(round.source()::close)
          .eventually(source::close)
          .eventually(round.own()::close)
          .eventually(own::close)
          .onFailure(
              cause -> LOG.warn("Mirror {} did not stop cleanly", startedWith.name(), cause));
    }
  }

  private final BrokerContext broker;
  private final SourceClients sources;
  private final ClientLoop loop;
  private final OwnCluster ownCluster;
  private final Map<String, Running> byName = new HashMap<>();

  RunningMirrors(
      Context context,
      SourceClients sources,
      BrokerContext broker,
      Optional<RpcSettings> otherNodes) {
    this.sources = sources;
    this.broker = broker;
    this.loop = new ClientLoop(broker.vertx(), context);
    this.ownCluster =
        new OwnCluster(
            broker,
            loop,
            otherNodes.map(settings -> new ReportLinks(broker.vertx(), broker.bus(), settings)));
  }

  void onImage(ClusterImage image) {
    for (var all = byName.entrySet().iterator(); all.hasNext(); ) {
      var one = all.next();
      if (image.mirrors().mirror(one.getKey()).filter(one.getValue()::fits).isEmpty()) {
        var unused = one.getValue().close();
        all.remove();
      }
    }
    for (MirrorImage mirror : image.mirrors().byName().values()) {
      Running running = byName.computeIfAbsent(mirror.name(), name -> start(mirror));
      running.fetcher.onImage(image);
      running.manager.onImage(image);
    }
  }

  Future<DescribeMirrorsResponse> progress(DescribeMirrorsRequest request) {
    LocalProgress progress = new LocalProgress(broker);
    for (MirrorImage mirror : broker.image().get().mirrors().byName().values()) {
      if (request.name() == null || request.name().equals(mirror.name())) {
        Running running = byName.get(mirror.name());
        progress.add(mirror, running.fetcher, running.manager.lastRound());
      }
    }
    return progress.answer();
  }

  Optional<PromotionChecks> checks(String name) {
    return Optional.ofNullable(byName.get(name)).map(Running::checks);
  }

  private Running start(MirrorImage mirror) {
    Cluster source = connect(mirror);
    Cluster own = ownCluster.connect(mirror.name());
    MirrorRound round =
        new MirrorRound(mirror.name(), broker, loop, new ClientAdmin(source), new ClientAdmin(own));
    MirrorFetcher fetcher = new MirrorFetcher(mirror.name(), broker, source);
    return new Running(
        mirror, source, own, round, fetcher, new MirrorManager(round), new PromotionChecks(round));
  }

  /**
   * If the client refuses the properties, every request fails with the cause. So the status shows
   * it, and the topics can still be promoted by force.
   */
  private Cluster connect(MirrorImage mirror) {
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

  Future<?> close() {
    return Future.join(byName.values().stream().map(Running::close).toList())
        .eventually(ownCluster::close);
  }
}
