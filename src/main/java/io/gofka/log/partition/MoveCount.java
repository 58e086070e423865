package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * How often a partition was moved between log directories: a decimal number in a file of its
 * folder, with a {@link Stamp}. When a crash leaves two folders of one partition, the one with the
 * higher number is kept: the copy gets it before it is renamed to the partition's folder name.
 */
public final class MoveCount {
  /** The folder could not be read, or the file is damaged. */
  public static final long UNKNOWN = -1;

  /** Higher than any real count. */
  private static final long AFTER_UNKNOWN = 1L << 32;

  private static final int MAX_BYTES = 64;
  private static final int MAX_DIGITS = 18;

  private MoveCount() {}

  /**
   * 0 for a folder that was never moved.
   *
   * @param owner as stored in the folder; without it, the stamp can't be checked
   */
  public static long read(Disk disk, String folder, Optional<TopicIdPartition> owner)
      throws IOException {
    Optional<byte[]> file = disk.readStart(LogFiles.in(folder, LogFiles.MOVES), MAX_BYTES);
    if (file.isEmpty()) {
      return 0;
    }
    String text = new String(file.get(), StandardCharsets.US_ASCII);
    if (isDecimal(text)) {
      return Long.parseLong(text); // Older files have neither a stamp nor a line break.
    }
    return owner
        .flatMap(partition -> Stamp.fromText(partition, LogFiles.MOVES, file.get()))
        .map(line -> new String(line, StandardCharsets.US_ASCII).trim())
        .filter(MoveCount::isDecimal)
        .map(Long::parseLong)
        .orElse(UNKNOWN);
  }

  private static boolean isDecimal(String text) {
    return !text.isEmpty()
        && text.length() <= MAX_DIGITS
        && text.chars().allMatch(each -> each >= '0' && each <= '9');
  }

  /** The count for a copy: higher than that of the original and of all earlier ones. */
  public static long next(long moves) {
    return moves == UNKNOWN ? AFTER_UNKNOWN : moves + 1;
  }

  public static void write(Disk disk, String folder, TopicIdPartition owner, long moves)
      throws IOException {
    byte[] line = (moves + "\n").getBytes(StandardCharsets.US_ASCII);
    disk.replace(LogFiles.in(folder, LogFiles.MOVES), Stamp.text(owner, LogFiles.MOVES, line));
  }
}
