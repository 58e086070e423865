package io.gofka.log.partition;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.OptionalLong;
import org.slf4j.Logger;

/**
 * Serves the rest of a partition's only replica whose oldest segments are missing, as after a
 * deletion by hand; for a worker. A replica that has other replicas copies the records instead.
 *
 * <p>The oldest segments of a compacted or internal topic may have the current values of keys, and
 * their readers wouldn't notice the loss. Such a log stays offline until an operator decides.
 */
public final class MissingStart {
  private static final Logger LOG = Loggers.of(MissingStart.class);

  /** Opens the log, and counts the records before an offset as deleted. */
  public interface Opener {
    PartitionLog openFrom(long logStartOffset) throws IOException;
  }

  private MissingStart() {}

  /**
   * @param damage why the log can't be opened from its stored start offset
   * @throws LogCorruptException when the log has other damage, or an operator must decide
   */
  public static PartitionLog open(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LogConfig config,
      LogCorruptException damage,
      Opener opener)
      throws IOException {
    long storedStart = LogStartFile.read(disk, folder, partition);
    OptionalLong first =
        disk.list(folder).stream()
            .flatMapToLong(name -> LogFiles.offset(name, LogFiles.SEGMENT).stream())
            .min();
    if (first.isEmpty() || first.getAsLong() <= storedStart) {
      throw damage;
    }
    long start = first.getAsLong();
    if (!config.delete() || TopicImage.isInternal(partition.topicPartition().topic())) {
      throw new LogCorruptException(
          "%s. The segments before offset %s may have current values of keys. Put them back, or give them up by creating the empty file %s. Then restart the node"
              .formatted(
                  damage.getMessage(),
                  start,
                  LogFiles.in(
                      folder, LogFiles.name(start - 1, LogFiles.SEGMENT + LogFiles.DELETED))));
    }
    PartitionLog log = opener.openFrom(start);
    try {
      disk.replace(LogFiles.in(folder, LogFiles.name(start, LogFiles.MISSING)), new byte[0]);
    } catch (IOException failure) {
      LOG.warn(
          "{}: a start would delete segments that are put back: {}", partition, failure.toString());
    }
    LOG.error(
        "{}: the segments with the offsets {} to {} are missing, and the partition has no other replica. They count as deleted, and the log begins at offset {}. To free space, use 'gofka records delete'",
        partition,
        storedStart,
        start - 1,
        start);
    return log;
  }
}
