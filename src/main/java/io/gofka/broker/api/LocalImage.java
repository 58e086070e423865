package io.gofka.broker.api;

import io.gofka.common.Clock;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageShell;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;

/**
 * The latest cluster image that one event loop has received, and this broker's configuration with
 * the overrides in it. Each loop receives a change before the client that asked for it gets its
 * answer, so that the client sees the change on all its connections.
 *
 * <p>Confined to its loop.
 */
public final class LocalImage {
  private final Bus bus;
  private final int brokerId;
  private final ImageShell metadata;
  private final EffectiveConfigs configs;
  private BrokerConfig config;
  private BrokerLease lease = BrokerLease.ENDLESS;
  private boolean isReplaced;

  /**
   * @param config what this node is configured with before its start
   */
  public LocalImage(Bus bus, int brokerId, BrokerConfig config) {
    this.bus = bus;
    this.brokerId = brokerId;
    this.metadata = new ImageShell(bus);
    this.configs = new EffectiveConfigs(config, brokerId);
    this.config = config;
  }

  /** Begins to follow the metadata; completes when there is an image. Call it on the loop. */
  public Future<Void> follow() {
    return bus.listen(ImageAddresses.BROKER_REPLACED, replaced -> isReplaced = replaced)
        .compose(listening -> bus.listen(ImageAddresses.BROKER_LEASE, latest -> lease = latest))
        .compose(listening -> metadata.follow(image -> config = configs.broker(image)))
        .mapEmpty();
  }

  /** A broker that is known to be replaced is fenced in it, so that clients ask other brokers. */
  public ClusterImage image() {
    return isReplaced ? metadata.image().withFenced(brokerId) : metadata.image();
  }

  public Standing standing() {
    if (isReplaced) {
      return Standing.REPLACED;
    }
    return lease.isOver(Clock.SYSTEM.nowMs()) ? Standing.IN_DOUBT : Standing.LEASED;
  }

  public BrokerConfig config() {
    return config;
  }
}
