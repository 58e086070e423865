package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.cluster.MirrorAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/**
 * Runs this broker's part of all mirrors, on a data loop. Until the image has a mirror, it loads no
 * other class of the mirrors, and none of the client.
 */
public final class MirrorsVerticle extends VerticleBase {
  private final Bus bus;
  private final int brokerId;
  private final LogShards shards;
  private final EffectiveConfigs configs;
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean isStopped;

  /** Null before the first mirror. */
  private RunningMirrors running;

  public MirrorsVerticle(Bus bus, int brokerId, LogShards shards, BrokerConfig config) {
    this.bus = bus;
    this.brokerId = brokerId;
    this.shards = shards;
    this.configs = new EffectiveConfigs(config, brokerId);
  }

  @Override
  public Future<?> start() {
    return bus.listen(ImageAddresses.METADATA_CHANGED, change -> onImage(change.image()))
        .compose(
            listening ->
                bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
        .onSuccess(this::onImage)
        .compose(current -> bus.serve(MirrorAddresses.MIRROR_PROGRESS, this::progress));
  }

  private Future<DescribeMirrorsResponse> progress(DescribeMirrorsRequest request) {
    return running == null
        ? Future.succeededFuture(
            new DescribeMirrorsResponse().metadataOffset(image.metadataOffset()))
        : running.progress(request);
  }

  private void onImage(ClusterImage next) {
    // The image requested at the start may be older than an announced one.
    if (isStopped || next.metadataOffset() < image.metadataOffset()) {
      return;
    }
    image = next;
    if (running == null && !image.mirrors().byName().isEmpty()) {
      running =
          new RunningMirrors(
              context,
              new BrokerContext(
                  vertx, bus, brokerId, shards, () -> image, () -> configs.broker(image)));
    }
    if (running != null) {
      running.onImage(image);
    }
  }

  @Override
  public Future<?> stop() {
    isStopped = true;
    return running == null ? Future.succeededFuture() : running.close();
  }
}
