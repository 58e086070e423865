package io.gofka.broker.api;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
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
  private final ImageShell metadata;
  private final EffectiveConfigs configs;
  private BrokerConfig config;

  /**
   * @param config what this node is configured with before its start
   */
  public LocalImage(Bus bus, int brokerId, BrokerConfig config) {
    this.metadata = new ImageShell(bus);
    this.configs = new EffectiveConfigs(config, brokerId);
    this.config = config;
  }

  /** Begins to follow the metadata; completes when there is an image. Call it on the loop. */
  public Future<Void> follow() {
    return metadata.follow(image -> config = configs.broker(image)).mapEmpty();
  }

  public ClusterImage image() {
    return metadata.image();
  }

  public BrokerConfig config() {
    return config;
  }
}
