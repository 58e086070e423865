package io.gofka.balancing;

import io.gofka.broker.api.BrokerContext;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BalancingKeys;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Runs self-balancing while it is this broker's turn, and after it is switched off until its moves
 * have ended. Otherwise it loads no other class of self-balancing, and none of the client.
 */
public final class BalancingVerticle extends ImageVerticle {
  private static final ConfigResource STORED = ConfigResource.topic(BalancingImage.NAME);

  private final int brokerId;
  private final LogShards shards;
  private final EffectiveConfigs configs;
  private final Optional<RpcSettings> otherNodes;

  /** Null while this broker doesn't act. */
  private BalancerShell acting;

  private Future<?> closed = Future.succeededFuture();

  /**
   * @param otherNodes for connections to them; empty when this node has none
   */
  public BalancingVerticle(
      Bus bus,
      int brokerId,
      LogShards shards,
      BrokerConfig config,
      Optional<RpcSettings> otherNodes) {
    super(bus);
    this.brokerId = brokerId;
    this.shards = shards;
    this.configs = new EffectiveConfigs(config, brokerId);
    this.otherNodes = otherNodes;
  }

  @Override
  public Future<?> start() {
    return followMetadata();
  }

  @Override
  protected void onImage(ClusterImage next) {
    boolean isNeeded =
        configs.broker(next).get(BalancingKeys.ENABLE)
            || next.overrides(STORED).containsKey(BalancingImage.IN_USE);
    if (!isNeeded || !BalancingImage.acts(brokerId, next)) {
      resign();
    } else if (acting == null) {
      var broker =
          new BrokerContext(
              vertx, bus, brokerId, shards, this::image, () -> configs.broker(image()));
      acting = new BalancerShell(context, broker, otherNodes);
      acting.start();
    }
  }

  private void resign() {
    if (acting != null) {
      closed = acting.close();
      acting = null;
    }
  }

  @Override
  public Future<?> stop() {
    resign();
    return Future.join(super.stop(), closed);
  }
}
