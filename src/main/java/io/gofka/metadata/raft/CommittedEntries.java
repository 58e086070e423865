package io.gofka.metadata.raft;

import java.util.List;

/**
 * Newly committed entries, announced by this node's replica. There are no gaps, except after a
 * snapshot.
 */
public record CommittedEntries(List<LogEntry> entries) {
  public CommittedEntries {
    entries = List.copyOf(entries);
  }
}
