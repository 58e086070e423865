package io.gofka.metadata.raft;

import io.netty.buffer.ByteBuf;
import java.util.Locale;

/**
 * The state after an entry, which replaces all entries up to it.
 *
 * @param content on the heap; must not be changed, and readers must use slices
 */
public record Snapshot(SnapshotMeta meta, ByteBuf content) {
  public Snapshot {
    if (content.readableBytes() != meta.sizeBytes()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "%d bytes are not the snapshot %s", content.readableBytes(), meta));
    }
  }
}
