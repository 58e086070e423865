package io.gofka.metadata.node;

import io.gofka.common.Loggers;
import io.gofka.metadata.raft.KnownEntry;
import io.gofka.metadata.raft.Recovery;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * The file {@code .metadata-entry} beside a broker's partitions. Its lines are the quorum, the
 * index and the checksum of a {@link KnownEntry}, and {@code applied} or {@code lost}.
 *
 * <p>The first log directory that works gets the file. The shards report failing directories. All
 * methods block.
 */
final class FileKnownEntry {
  static final String NAME = ".metadata-entry";

  private static final Logger LOG = Loggers.of(FileKnownEntry.class);
  private static final int MAX_BYTES = 4096;
  private static final String LOST = "lost";

  /**
   * @param quorum see {@link #quorum}
   * @param isLost whether the quorum was found to lack the entry
   */
  record Content(String quorum, KnownEntry entry, boolean isLost) {}

  private final List<Disk> disks;

  FileKnownEntry(List<Disk> disks) {
    this.disks = List.copyOf(disks);
  }

  /** Names a metadata log. A recovery begins another log. */
  static String quorum(String clusterId, Optional<Recovery> recovery) {
    return clusterId + recovery.map(last -> " " + last.name()).orElse("");
  }

  /** For messages. */
  String directories() {
    return String.join(" and ", disks.stream().map(Disk::description).toList());
  }

  /** The latest content that concerns the quorum. */
  Optional<Content> read(String quorum) {
    return disks.stream()
        .flatMap(disk -> read(disk).stream())
        .filter(content -> content.quorum().equals(quorum))
        .max(Comparator.comparing(Content::isLost).thenComparingLong(it -> it.entry().index()));
  }

  private static Optional<Content> read(Disk disk) {
    try {
      return disk.read(NAME, MAX_BYTES).map(FileKnownEntry::parse);
    } catch (IOException | NumberFormatException | IndexOutOfBoundsException unreadable) {
      LOG.info("{} in {} is ignored: {}", NAME, disk.description(), unreadable.getMessage());
      return Optional.empty();
    }
  }

  private static Content parse(byte[] file) {
    List<String> lines = new String(file, StandardCharsets.UTF_8).lines().toList();
    var entry = new KnownEntry(Long.parseLong(lines.get(1)), Integer.parseInt(lines.get(2)));
    return new Content(lines.get(0), entry, lines.get(3).equals(LOST));
  }

  void write(Content content) {
    String text =
        "%s\n%s\n%s\n%s\n"
            .formatted(
                content.quorum(),
                content.entry().index(),
                content.entry().checksum(),
                content.isLost() ? LOST : "applied");
    for (Disk disk : disks) {
      try {
        if (!disk.isFull()) { // The reserve is for more urgent files.
          disk.replace(NAME, text.getBytes(StandardCharsets.UTF_8));
          return;
        }
      } catch (IOException failure) {
        LOG.debug("{} can't be written to {}", NAME, disk.description(), failure);
      }
    }
  }
}
