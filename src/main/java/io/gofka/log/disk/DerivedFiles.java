package io.gofka.log.disk;

import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.UnreadableException;
import java.io.IOException;
import java.util.Optional;

/** Reads the files that can be rebuilt from the segments, such as indexes and snapshots. */
public final class DerivedFiles {
  private DerivedFiles() {}

  /** As {@link Disk#readStart}. An unreadable file has no bytes, so it counts as damaged. */
  public static Optional<byte[]> read(Disk disk, String file, int maxBytes) throws IOException {
    try {
      return disk.readStart(file, maxBytes);
    } catch (UnreadableException unreadable) {
      return Optional.of(new byte[0]);
    }
  }
}
