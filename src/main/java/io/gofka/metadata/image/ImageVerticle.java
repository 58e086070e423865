package io.gofka.metadata.image;

import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;

/** A verticle that follows the metadata until it stops. {@link ImageShell} defines the order. */
public abstract class ImageVerticle extends BusVerticle {
  private final ImageShell metadata;

  protected ImageVerticle(Bus bus) {
    super(bus);
    this.metadata = new ImageShell(bus);
  }

  /** Call it once in {@code start}. Completes after {@link #onImage} has got the first image. */
  protected final Future<ClusterImage> followMetadata() {
    return metadata.follow(this::onImage, this::onChange);
  }

  /** The latest image. */
  protected final ClusterImage image() {
    return metadata.image();
  }

  /** Gets the first image, and each later image unless {@link #onChange} is overridden. */
  protected void onImage(ClusterImage image) {}

  /** Gets each change after the first image. */
  protected void onChange(ImageChange change) {
    onImage(change.image());
  }

  @Override
  public Future<?> stop() {
    metadata.stop();
    return super.stop();
  }
}
