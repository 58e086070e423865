package io.gofka.metadata.node;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.AwaitMetadata;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Holds this node's latest image and announces each change on the event bus. Deployed before
 * everything that follows the metadata log.
 */
public final class MetadataVerticle extends BusVerticle {
  /** Limit of requests that wait for an image; further ones are refused. */
  static final int MAX_WAITING = 100_000;

  private record Waiting(long metadataOffset, long sequence) implements Comparable<Waiting> {
    @Override
    public int compareTo(Waiting other) {
      int byOffset = Long.compare(metadataOffset, other.metadataOffset);
      return byOffset != 0 ? byOffset : Long.compare(sequence, other.sequence);
    }
  }

  private final NavigableMap<Waiting, Promise<ClusterImage>> waiting = new TreeMap<>();
  private long nextSequence;
  private ClusterImage image = ClusterImage.EMPTY;

  public MetadataVerticle(Bus bus) {
    super(bus);
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.serve(ImageAddresses.METADATA_IMAGE, asked -> Future.succeededFuture(image)),
        handlers.serve(CommandAddresses.METADATA_AWAIT, this::await),
        handlers.serve(ImageAddresses.METADATA_COMMITTED, this::onCommitted));
  }

  private Future<ClusterImage> await(AwaitMetadata asked) {
    if (image.metadataOffset() >= asked.metadataOffset()) {
      return Future.succeededFuture(image);
    }
    if (waiting.size() >= MAX_WAITING) {
      throw new ApiException(
          ErrorCode.REQUEST_TIMED_OUT,
          waiting.size() + " requests are already waiting for metadata on this node");
    }
    Promise<ClusterImage> reached = Promise.promise();
    Waiting place = new Waiting(asked.metadataOffset(), nextSequence++);
    waiting.put(place, reached);
    long timer =
        vertx.setTimer(
            Math.max(1, asked.timeoutMs()),
            id -> {
              waiting.remove(place);
              reached.tryFail(
                  new ApiException(
                      ErrorCode.REQUEST_TIMED_OUT,
                      String.format(
                          Locale.ROOT,
                          "this node has metadata up to %d and not yet up to %d",
                          image.metadataOffset(),
                          asked.metadataOffset())));
            });
    return reached.future().onComplete(done -> vertx.cancelTimer(timer));
  }

  private Future<Void> onCommitted(ImageChange change) {
    if (change.image().metadataOffset() < image.metadataOffset()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "image %d after image %d",
              change.image().metadataOffset(),
              image.metadataOffset()));
    }
    image = change.image();
    bus.announce(ImageAddresses.METADATA_CHANGED, change);
    Waiting reached = new Waiting(image.metadataOffset(), Long.MAX_VALUE);
    while (!waiting.isEmpty() && waiting.firstKey().compareTo(reached) <= 0) {
      waiting.pollFirstEntry().getValue().complete(image);
    }
    return Future.succeededFuture();
  }
}
