package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * {@code synced-offset}: everything below it was durable when it was written; decimal, with a
 * stamp. Without it, recovery would mistake damage after the recovery point for an incomplete write
 * that was never synced, and truncate acknowledged records.
 *
 * <p>The file itself is not synced, which would double the cost of each acknowledgement. After a
 * {@code kill -9} it is exact; after a power failure it may be half a minute old, depending on what
 * the kernel has written. It can't be ahead of the records, which are synced first.
 */
final class SyncedOffsetFile {
  private static final int MAX_BYTES = 256;

  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;
  private volatile long written;

  /**
   * @param stored the result of {@link #read}
   */
  SyncedOffsetFile(Disk disk, String folder, TopicIdPartition partition, long stored) {
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
    this.written = stored;
  }

  /** The offset in the file; doesn't block. */
  long stored() {
    return written;
  }

  /** Stores that everything below {@code offset} is durable; to be run after the sync. */
  DiskTask advanceTo(long offset) {
    return () -> write(offset);
  }

  /** Syncs run in parallel and may end in any order. */
  private synchronized void write(long offset) throws IOException {
    if (offset <= written) {
      return;
    }
    // Overwritten in place: some file systems write a truncated file back at once.
    write(disk, folder, partition, offset).release();
    written = offset;
  }

  /** Up to where the log was durable according to the file; 0 when it is missing or damaged. */
  static long read(Disk disk, String folder, TopicIdPartition partition) throws IOException {
    Optional<byte[]> line =
        disk.readStart(LogFiles.in(folder, LogFiles.SYNCED_OFFSET), MAX_BYTES)
            .flatMap(content -> Stamp.fromText(partition, LogFiles.SYNCED_OFFSET, content));
    return line.map(bytes -> Long.parseLong(new String(bytes, StandardCharsets.UTF_8).trim()))
        .orElse(0L);
  }

  /**
   * Lowers the stored offset durably, before the log is truncated at {@code offset}. In place,
   * since a full disk may have no space for a new file. If a power failure damages it, the file is
   * ignored, which is always safe.
   */
  static void truncateTo(Disk disk, String folder, TopicIdPartition partition, long offset)
      throws IOException {
    if (read(disk, folder, partition) > offset) {
      DiskFile file = write(disk, folder, partition, offset);
      try {
        file.sync();
      } finally {
        file.release();
      }
    }
  }

  /** Raises the stored offset durably, to an offset that other files prove. */
  static void raiseTo(Disk disk, String folder, TopicIdPartition partition, long offset)
      throws IOException {
    long highest = Math.max(offset, read(disk, folder, partition));
    disk.replace(LogFiles.in(folder, LogFiles.SYNCED_OFFSET), encode(partition, highest));
  }

  /** Returns the open file. */
  private static DiskFile write(Disk disk, String folder, TopicIdPartition partition, long offset)
      throws IOException {
    ByteBuf content = Unpooled.wrappedBuffer(encode(partition, offset));
    DiskFile file = disk.openToWrite(LogFiles.in(folder, LogFiles.SYNCED_OFFSET));
    try {
      file.write(content, 0, content.readableBytes(), 0);
      return file;
    } catch (IOException | RuntimeException failure) {
      file.release();
      throw failure;
    }
  }

  /** All offsets have the same length, so that they can be overwritten in place. */
  private static byte[] encode(TopicIdPartition partition, long offset) {
    byte[] line = LogFiles.name(offset, "\n").getBytes(StandardCharsets.UTF_8);
    return Stamp.text(partition, LogFiles.SYNCED_OFFSET, line);
  }
}
