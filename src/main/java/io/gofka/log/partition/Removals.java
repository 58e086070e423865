package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What a log may lack because of compaction, its own or that of the leaders from which it was
 * copied, or because an operator has given records up. Durable before the first such record is
 * missing.
 *
 * <p>{@code cleaner-removals} has the first two offsets and the {@link
 * CleanerCheckpoint#gapsEndOffset} that was stored with them, 8 bytes each, with a stamp. The third
 * number reveals a compaction by a release that doesn't write this file. Release 0.3.0 ignores a
 * longer file, so the last offset is in {@code given-up-offset}, unless it is 0.
 *
 * @param expiredEndOffset tombstones and transaction markers below it may be missing. A replica
 *     that ends below it may never learn from this log that a key was deleted, or how a transaction
 *     ended.
 * @param replacingEndOffset records may be missing because of later records or transaction markers
 *     below this offset. A log that ends below it may lack the last value of a key.
 * @param givenUpEndOffset records below it may be missing because an operator has given them up.
 *     Where compaction has removed records too, such gaps count as compaction too.
 */
public record Removals(long expiredEndOffset, long replacingEndOffset, long givenUpEndOffset) {
  static final Removals NONE = new Removals(0, 0);

  private static final int BYTES = 3 * Long.BYTES;
  private static final int MAX_FILE_BYTES = 256;

  /** The removals of compaction. */
  Removals(long expiredEndOffset, long replacingEndOffset) {
    this(expiredEndOffset, replacingEndOffset, 0);
  }

  /** Whether the log has gaps, but none because of compaction. */
  public boolean areOnlyGivenUp() {
    return givenUpEndOffset > 0 && expiredEndOffset == 0 && replacingEndOffset == 0;
  }

  /**
   * A replica that ends below this offset may miss a tombstone or a marker if it goes on with this
   * log. A marker that was given up may have been restored before that replica's end. The same
   * holds for a producer snapshot, see {@link OutdatedTransactions}.
   */
  public long continuableFrom() {
    return Math.max(expiredEndOffset, givenUpEndOffset);
  }

  /** The removals of both. */
  Removals and(Removals other) {
    return new Removals(
        Math.max(expiredEndOffset, other.expiredEndOffset),
        Math.max(replacingEndOffset, other.replacingEndOffset),
        Math.max(givenUpEndOffset, other.givenUpEndOffset));
  }

  /** What has to be assumed without the file: any gap may have been a tombstone. */
  static Removals assumed(long cleanOffset, long gapsEndOffset) {
    return new Removals(gapsEndOffset, cleanOffset);
  }

  /** The removals that belong to a {@code cleaner-offset} with these two offsets. */
  static Removals read(
      Disk disk, String folder, TopicIdPartition partition, long cleanOffset, long gapsEndOffset)
      throws IOException {
    Removals givenUp = new Removals(0, 0, readGivenUp(disk, folder, partition, gapsEndOffset));
    Optional<ByteBuffer> content =
        disk.readStart(LogFiles.in(folder, LogFiles.CLEANER_REMOVALS), MAX_FILE_BYTES)
            .flatMap(file -> Stamp.fromBinary(partition, LogFiles.CLEANER_REMOVALS, file))
            .filter(bytes -> bytes.length == BYTES)
            .map(ByteBuffer::wrap);
    Removals assumed = assumed(cleanOffset, gapsEndOffset).and(givenUp);
    if (content.isEmpty()) {
      return assumed;
    }
    ByteBuffer in = content.get();
    Removals stored = new Removals(in.getLong(), in.getLong()).and(givenUp);
    return in.getLong() == gapsEndOffset ? stored : stored.and(assumed);
  }

  /** If the file is damaged, any gap may have been given up. */
  private static long readGivenUp(
      Disk disk, String folder, TopicIdPartition partition, long gapsEndOffset) throws IOException {
    Optional<byte[]> file =
        disk.readStart(LogFiles.in(folder, LogFiles.GIVEN_UP_OFFSET), MAX_FILE_BYTES);
    if (file.isEmpty()) {
      return 0;
    }
    return Stamp.fromBinary(partition, LogFiles.GIVEN_UP_OFFSET, file.get())
        .filter(bytes -> bytes.length == Long.BYTES)
        .map(bytes -> ByteBuffer.wrap(bytes).getLong())
        .orElse(gapsEndOffset);
  }

  /** Writes the files durably; for a worker. */
  void write(Disk disk, String folder, TopicIdPartition partition, long gapsEndOffset)
      throws IOException {
    if (givenUpEndOffset > 0) {
      byte[] offset = ByteBuffer.allocate(Long.BYTES).putLong(givenUpEndOffset).array();
      disk.replace(
          LogFiles.in(folder, LogFiles.GIVEN_UP_OFFSET),
          Stamp.binary(partition, LogFiles.GIVEN_UP_OFFSET, offset));
    }
    ByteBuffer out = ByteBuffer.allocate(BYTES);
    out.putLong(expiredEndOffset).putLong(replacingEndOffset).putLong(gapsEndOffset);
    disk.replace(
        LogFiles.in(folder, LogFiles.CLEANER_REMOVALS),
        Stamp.binary(partition, LogFiles.CLEANER_REMOVALS, out.array()));
  }
}
