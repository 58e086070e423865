package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * {@code branch}: a decimal with a stamp, which each truncation raises. The journal's entries have
 * their log's branch, so that a start doesn't bring truncated records back.
 */
final class BranchFile {
  private static final int MAX_BYTES = 256;

  private BranchFile() {}

  /** 0 if the file is missing or damaged, so that all entries count. */
  static long read(Disk disk, String folder, TopicIdPartition partition) throws IOException {
    return disk.readStart(LogFiles.in(folder, LogFiles.BRANCH), MAX_BYTES)
        .flatMap(content -> Stamp.fromText(partition, LogFiles.BRANCH, content))
        .map(line -> Long.parseLong(new String(line, StandardCharsets.UTF_8).trim()))
        .orElse(0L);
  }

  static void write(Disk disk, String folder, TopicIdPartition partition, long branch)
      throws IOException {
    byte[] line = (branch + "\n").getBytes(StandardCharsets.UTF_8);
    disk.replace(
        LogFiles.in(folder, LogFiles.BRANCH), Stamp.text(partition, LogFiles.BRANCH, line));
  }
}
