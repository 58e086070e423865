package io.gofka.metadata.image;

import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.function.Consumer;

/**
 * Follows this node's metadata for one owner: first a whole image, then every later change, in
 * order. The metadata offset never decreases. The change that led to the first image may still be
 * passed on after it.
 *
 * <p>Confined to the owner's event loop. Verticles extend {@link ImageVerticle} instead.
 */
public final class ImageShell {
  private final Bus bus;
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean hasAnnouncedImage;
  private boolean hasBegun;
  private boolean isStopped;

  public ImageShell(Bus bus) {
    this.bus = bus;
  }

  /** For an owner that needs only the images, and not their differences. */
  public Future<ClusterImage> follow(Consumer<ClusterImage> onImage) {
    return follow(onImage, change -> onImage.accept(change.image()));
  }

  /** Completes with the first image, after {@code onFirst} has got it. Call it once. */
  public Future<ClusterImage> follow(
      Consumer<ClusterImage> onFirst, Consumer<ImageChange> onChange) {
    return bus.listen(ImageAddresses.METADATA_CHANGED, change -> onAnnounced(change, onChange))
        .compose(v -> bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
        .map(requested -> begin(requested, onFirst));
  }

  private ClusterImage begin(ClusterImage requested, Consumer<ClusterImage> onFirst) {
    // An announcement may overtake the reply.
    if (!hasAnnouncedImage || requested.metadataOffset() > image.metadataOffset()) {
      image = requested;
    }
    hasBegun = true;
    if (!isStopped) {
      onFirst.accept(image);
    }
    return image;
  }

  private void onAnnounced(ImageChange change, Consumer<ImageChange> onChange) {
    // An equal offset passes, because the active controller can change without a record.
    if (isStopped || change.image().metadataOffset() < image.metadataOffset()) {
      return;
    }
    image = change.image();
    hasAnnouncedImage = true;
    if (hasBegun) {
      onChange.accept(change);
    }
  }

  /** The latest image; {@link ClusterImage#EMPTY} until an image has arrived. */
  public ClusterImage image() {
    return image;
  }

  /** The owner gets no further images or changes. */
  public void stop() {
    isStopped = true;
  }
}
