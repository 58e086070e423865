package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.client.connection.ClientLoop;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.mirror.api.MirrorAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Runs this broker's part of all mirrors, on a data loop. Until the first mirror is asked for, it
 * loads no other class of the mirrors, and none of the client.
 */
public final class MirrorsVerticle extends VerticleBase {
  private final Bus bus;
  private final int brokerId;
  private final LogShards shards;
  private final EffectiveConfigs configs;
  private final UnaryOperator<String> references;
  private final Optional<RpcSettings> otherNodes;
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean isStopped;

  /** Null before the first mirror. */
  private RunningMirrors running;

  /**
   * @param references see {@link SourceClients}
   * @param otherNodes for connections to them; empty when this node has none
   */
  public MirrorsVerticle(
      Bus bus,
      int brokerId,
      LogShards shards,
      BrokerConfig config,
      UnaryOperator<String> references,
      Optional<RpcSettings> otherNodes) {
    this.otherNodes = otherNodes;
    this.references = references;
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
        .compose(current -> bus.serve(MirrorAddresses.MIRROR_PROGRESS, this::progress))
        .compose(served -> bus.serve(MirrorAddresses.CHECK_PROMOTION, this::check))
        .compose(
            served ->
                bus.serve(
                    MirrorAddresses.MIRROR_SOURCE_ID,
                    request -> sources().clusterId(request, new ClientLoop(vertx, context))));
  }

  private Future<PromoteMirrorResponse> check(PromoteMirrorRequest request) {
    return Optional.ofNullable(running)
        .flatMap(all -> all.checks(request.name()))
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.RESOURCE_NOT_FOUND, "there is no mirror '" + request.name() + "'"))
        .answer(request);
  }

  private SourceClients sources() {
    return new SourceClients("broker " + brokerId, references);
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
              sources(),
              new BrokerContext(
                  vertx, bus, brokerId, shards, () -> image, () -> configs.broker(image)),
              otherNodes);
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
