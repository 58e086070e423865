package io.gofka.metadata.raft;

import java.util.Locale;
import java.util.Objects;

/**
 * Describes a snapshot (dissertation §5.1).
 *
 * @param index of the last entry that it includes
 * @param term of that entry
 * @param voters the configuration at that entry; the log may no longer contain it
 * @param sizeBytes of the content
 */
public record SnapshotMeta(long index, long term, VoterSet voters, long sizeBytes) {
  public SnapshotMeta {
    Objects.requireNonNull(voters, "voters");
    if (index < 0 || term < 0 || sizeBytes < 0) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "no snapshot of %d bytes at entry %d of term %d",
              sizeBytes,
              index,
              term));
    }
  }
}
