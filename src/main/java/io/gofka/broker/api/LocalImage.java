package io.gofka.broker.api;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.vertx.core.Future;
import java.util.Set;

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
  private ClusterImage image = ClusterImage.EMPTY;
  private BrokerConfig config;

  /**
   * @param config what this node is configured with before its start
   */
  public LocalImage(Bus bus, int brokerId, BrokerConfig config) {
    this.bus = bus;
    this.brokerId = brokerId;
    this.config = config;
  }

  /** Begins to follow the metadata; completes when there is an image. Call it on the loop. */
  public Future<Void> follow() {
    return bus.listen(ImageAddresses.METADATA_CHANGED, this::onChange)
        .compose(
            listening ->
                bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
        .map(
            current -> {
              // A later change may have arrived first.
              hold(current.metadataOffset() >= image.metadataOffset() ? current : image);
              return null;
            });
  }

  private void onChange(ImageChange change) {
    Set<ConfigResource> changed = change.changedConfigs();
    image = change.image();
    if (changed.contains(ConfigResource.ALL_BROKERS)
        || changed.contains(ConfigResource.broker(brokerId))) {
      hold(image);
    }
  }

  private void hold(ClusterImage current) {
    image = current;
    config =
        config.withDynamic(
            current.overrides(ConfigResource.ALL_BROKERS),
            current.overrides(ConfigResource.broker(brokerId)));
  }

  public ClusterImage image() {
    return image;
  }

  public BrokerConfig config() {
    return config;
  }
}
