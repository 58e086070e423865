package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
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

  private record Parts(
      Cluster source,
      Cluster own,
      MirrorRound round,
      MirrorFetcher fetcher,
      MirrorManager manager) {
    Future<Void> close() {
      manager.close();
      return fetcher
          .close()
          .eventually(round.source()::close)
          .eventually(source::close)
          .eventually(round.own()::close)
          .eventually(own::close);
    }
  }

  /**
   * @param parts empty if the client refuses the mirror's properties
   */
  private record Running(MirrorImage startedWith, Optional<Parts> parts) {
    boolean fits(MirrorImage mirror) {
      return mirror.source().equals(startedWith.source())
          && mirror.sourceClusterId().equals(startedWith.sourceClusterId())
          && mirror.clientProperties().equals(startedWith.clientProperties());
    }

    Future<Void> close() {
      return parts
          .map(Parts::close)
          .orElse(Future.succeededFuture())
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
      byName
          .computeIfAbsent(mirror.name(), name -> new Running(mirror, start(mirror)))
          .parts()
          .ifPresent(
              parts -> {
                parts.fetcher.onImage(image);
                parts.manager.onImage(image);
              });
    }
  }

  Future<DescribeMirrorsResponse> progress(DescribeMirrorsRequest request) {
    LocalProgress progress = new LocalProgress(broker);
    for (MirrorImage mirror : broker.image().get().mirrors().byName().values()) {
      if (request.name() == null || request.name().equals(mirror.name())) {
        Optional<Parts> parts = byName.get(mirror.name()).parts();
        progress.add(
            mirror, parts.map(Parts::fetcher), parts.flatMap(it -> it.manager.lastRound()));
      }
    }
    return progress.answer();
  }

  /** Empty if there is no such mirror, or its client properties are refused. */
  Optional<MirrorRound> round(String name) {
    return Optional.ofNullable(byName.get(name)).flatMap(Running::parts).map(Parts::round);
  }

  private Optional<Parts> start(MirrorImage mirror) {
    Cluster source;
    try {
      source =
          sources.builder(mirror.name(), mirror.source(), mirror.clientProperties()).cluster(loop);
    } catch (RuntimeException refused) {
      LOG.error(
          "Mirror {} copies nothing until its client properties are corrected: {}",
          mirror.name(),
          refused.getMessage());
      return Optional.empty();
    }
    Cluster own = ownCluster.connect(mirror.name());
    MirrorRound round =
        new MirrorRound(mirror.name(), broker, loop, new ClientAdmin(source), new ClientAdmin(own));
    return Optional.of(
        new Parts(
            source,
            own,
            round,
            new MirrorFetcher(mirror.name(), broker, source),
            new MirrorManager(round)));
  }

  Future<?> close() {
    return Future.join(byName.values().stream().map(Running::close).toList())
        .eventually(ownCluster::close);
  }
}
