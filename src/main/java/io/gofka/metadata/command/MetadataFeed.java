package io.gofka.metadata.command;

import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.record.MetadataSnapshot;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * Metadata from a remote controller, for a node without a replica of the metadata log. Answered
 * with the next index that the node needs.
 */
public sealed interface MetadataFeed {
  /** Committed entries, in order; entries that the node already has are skipped. */
  record Entries(List<LogEntry> entries) implements MetadataFeed {
    public Entries {
      entries = List.copyOf(entries);
    }
  }

  /**
   * A snapshot of the state, which replaces everything before it.
   *
   * @param index of the last entry it includes
   * @param snapshot encoded by {@link MetadataSnapshot}, on the heap
   */
  record WholeState(long index, ByteBuf snapshot) implements MetadataFeed {}

  /**
   * The active controller has changed.
   *
   * @param nodeId empty when there is none
   */
  record ActiveController(String nodeId) implements MetadataFeed {}
}
