package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.Loggers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.copy.MirrorFetcher;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Keeps the links, a fetcher and a manager for each mirror in the image. Confined to one event
 * loop.
 */
final class RunningMirrors {
  private static final Logger LOG = Loggers.of(RunningMirrors.class);

  private record Running(
      MirrorImage startedWith,
      MirrorLinks links,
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
          .eventually(links::close)
          .onFailure(
              cause -> LOG.warn("Mirror {} did not stop cleanly", startedWith.name(), cause));
    }
  }

  private final BrokerContext broker;
  private final Loop loop;
  private final MirrorLinks.Connector connector;
  private final Map<String, Running> byName = new HashMap<>();

  /** A restore has no source and no manager. Its fetcher only ends the partitions. */
  private final Map<String, MirrorFetcher> restores = new HashMap<>();

  RunningMirrors(BrokerContext broker, Loop loop, MirrorLinks.Connector connector) {
    this.broker = broker;
    this.loop = loop;
    this.connector = connector;
  }

  void onImage(ClusterImage image) {
    for (var all = byName.entrySet().iterator(); all.hasNext(); ) {
      var one = all.next();
      if (image.mirrors().mirror(one.getKey()).filter(one.getValue()::fits).isEmpty()) {
        var _ = one.getValue().close();
        all.remove();
      }
    }
    for (String name : List.copyOf(restores.keySet())) {
      if (image.mirrors().mirror(name).filter(MirrorImage::isRestore).isEmpty()) {
        var _ = restores.remove(name).close();
      }
    }
    for (MirrorImage mirror : image.mirrors().byName().values()) {
      if (mirror.isRestore()) {
        restores
            .computeIfAbsent(
                mirror.name(), name -> new MirrorFetcher(name, broker, loop, new NoSourceLogs()))
            .onImage(image);
        continue;
      }
      Running running = byName.computeIfAbsent(mirror.name(), name -> start(mirror));
      running.fetcher.onImage(image);
      running.manager.onImage(image);
    }
  }

  Future<DescribeMirrorsResponse> progress(DescribeMirrorsRequest request) {
    LocalProgress progress = new LocalProgress(broker, loop);
    for (MirrorImage mirror : broker.image().get().mirrors().byName().values()) {
      if (request.name() == null || request.name().equals(mirror.name())) {
        Running running = byName.get(mirror.name());
        if (mirror.isRestore()) {
          progress.add(mirror, restores.get(mirror.name()), Optional.empty());
        } else {
          progress.add(mirror, running.fetcher, running.manager.lastRound());
        }
      }
    }
    return progress.answer();
  }

  Future<String> sourceId(AlterMirrorRequest request) {
    return connector.sourceId(request);
  }

  Optional<PromotionChecks> checks(String name) {
    return Optional.ofNullable(byName.get(name)).map(Running::checks);
  }

  private Running start(MirrorImage mirror) {
    MirrorLinks links = connector.connect(mirror);
    var round = new MirrorRound(mirror.name(), broker, loop, links);
    var fetcher = new MirrorFetcher(mirror.name(), broker, loop, links.openSourceLogs());
    return new Running(
        mirror, links, fetcher, new MirrorManager(round), new PromotionChecks(round));
  }

  Future<?> close() {
    restores.values().forEach(MirrorFetcher::close);
    return Future.join(byName.values().stream().map(Running::close).toList())
        .eventually(connector::close);
  }
}
