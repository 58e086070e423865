package io.gofka.streams.query;

import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StoredState;
import java.util.ArrayList;
import java.util.List;

/**
 * The answer to a {@link Question}.
 *
 * @param hasMore whether there may be more behind the last entry; never without entries
 */
public record Page(List<StateEntry> entries, boolean hasMore) {
  static final int MAX_BYTES = 256 * 1024;
  private static final int ENTRY_OVERHEAD_BYTES = 10;
  private static final int ENTRIES_PER_READ = 64;

  /** Up to 256 KiB, but at least one entry if there is any. */
  public static Page of(StoredState state, KeyRange range) {
    if (range.isOneKey()) {
      byte[] value = state.get(range.from());
      return new Page(
          value == null ? List.of() : List.of(new StateEntry(range.from(), value)), false);
    }
    if (range.endsBefore(range.from())) {
      return new Page(List.of(), false);
    }
    List<StateEntry> entries = new ArrayList<>();
    long bytes = 0;
    for (KeyRange rest = range; ; rest = range.after(entries.get(entries.size() - 1).key())) {
      List<StateEntry> read = state.scan(rest, ENTRIES_PER_READ);
      for (StateEntry entry : read) {
        bytes += ENTRY_OVERHEAD_BYTES + entry.key().array().length + entry.value().length;
        if (bytes > MAX_BYTES && !entries.isEmpty()) {
          return new Page(entries, true);
        }
        entries.add(entry);
      }
      if (read.size() < ENTRIES_PER_READ) {
        return new Page(entries, false);
      }
    }
  }
}
