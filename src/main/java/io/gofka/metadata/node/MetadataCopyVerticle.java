package io.gofka.metadata.node;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.raft.storage.SealedFile;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.Disk;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;

/**
 * Keeps a copy of the metadata on the disk of a node without a replica of the metadata log. Only a
 * recovery uses the copy, so a failed write doesn't stop the node.
 */
public final class MetadataCopyVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(MetadataCopyVerticle.class);

  /** From a change to its write, so that a series of changes is written once. */
  private static final long DELAY_MS = 1_000;

  /** The delay for each partition: a large image is written less often. */
  private static final double DELAY_PER_PARTITION_MS = 0.5;

  private static final long RETRY_MS = 60_000;

  private final Disk disk;
  private final Clock clock;
  private long timer = -1;
  private boolean isScheduled;
  private long handledOffset = -1;
  private Future<?> written = Future.succeededFuture();

  /** Of the file; empty before the first write. Used by one worker at a time. */
  private OptionalLong storedOffset = OptionalLong.empty();

  /**
   * @param disk the metadata directory
   */
  public MetadataCopyVerticle(Bus bus, Disk disk, Clock clock) {
    super(bus);
    this.disk = disk;
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    return followMetadata();
  }

  @Override
  protected void onImage(ClusterImage image) {
    if (!isScheduled && !isStopped() && isUnwritten(image)) {
      long partitions =
          image.topicsByName().values().stream()
              .mapToLong(topic -> topic.partitions().size())
              .sum();
      schedule(DELAY_MS + (long) (partitions * DELAY_PER_PARTITION_MS));
    }
  }

  private boolean isUnwritten(ClusterImage image) {
    return image.metadataOffset() > handledOffset && !image.clusterId().isEmpty();
  }

  private void schedule(long delayMs) {
    isScheduled = true;
    timer =
        vertx.setTimer(
            delayMs, due -> written = write().onComplete(this::onWritten, this::onFailed));
  }

  private Future<Long> write() {
    MetadataExport copy = new MetadataExport(image(), clock.timestampMs());
    return vertx.executeBlocking(() -> store(copy), false);
  }

  /** After a start, the node may get older metadata before it has caught up. */
  private long store(MetadataExport copy) throws IOException {
    if (storedOffset.isEmpty()) {
      storedOffset =
          OptionalLong.of(readStored().map(it -> it.image().metadataOffset()).orElse(-1L));
    }
    if (copy.image().metadataOffset() > storedOffset.getAsLong()) {
      if (disk.isFull()) {
        throw new IOException("the disk is full"); // The reserve is for more urgent files.
      }
      disk.replace(MetadataExport.COPY, RecoveryFiles.encode(copy));
      storedOffset = OptionalLong.of(copy.image().metadataOffset());
    }
    return copy.image().metadataOffset();
  }

  private Optional<MetadataExport> readStored() throws IOException {
    try {
      return disk.read(MetadataExport.COPY, SealedFile.MAX_CONTENT_BYTES)
          .map(file -> RecoveryFiles.export(MetadataExport.COPY, file));
    } catch (RecoveryException damaged) {
      return Optional.empty();
    }
  }

  private void onWritten(long offset) {
    handledOffset = offset;
    isScheduled = false;
    onImage(image());
  }

  private void onFailed(Throwable cause) {
    if (!isStopped()) {
      LOG.warn(
          "The copy of the metadata in {} stays outdated: {}",
          disk.description(),
          cause.getMessage());
      schedule(RETRY_MS);
    }
  }

  @Override
  public Future<?> stop() {
    vertx.cancelTimer(timer);
    return super.stop().eventually(() -> written.transform(before -> writeLast()));
  }

  /** A broker that stops because the controllers have lost metadata may have the only copy. */
  private Future<Long> writeLast() {
    return isUnwritten(image()) ? write().otherwiseEmpty() : Future.succeededFuture();
  }
}
