package io.gofka.mirror.verify;

import io.gofka.client.value.StoredRecord;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/**
 * A partition's committed records and transaction markers. No transaction is open before the end.
 *
 * @param reader gives the entries from an offset to the end
 */
record CommittedLog(long start, long end, LongFunction<Iterator<Entry>> reader) {
  /**
   * @param record empty for the marker that ends the producer's transaction
   */
  record Entry(
      long offset, long producerId, boolean isTransactional, Optional<StoredRecord> record) {}

  Iterator<Entry> entries(long from) {
    return reader.apply(Math.max(start, from));
  }

  Iterable<StoredRecord> records(long from) {
    return () -> new Flattened<>(entries(from), entry -> entry.record.stream().iterator());
  }

  /** The current record's offset may be removed from the set meanwhile. */
  Iterable<StoredRecord> records(OffsetSet offsets) {
    OptionalLong first = offsets.stream().findFirst();
    return first.isEmpty()
        ? List.of()
        : () ->
            new Flattened<>(
                records(first.getAsLong()).iterator(),
                record ->
                    offsets.contains(record.offset())
                        ? List.of(record).iterator()
                        : Collections.emptyIterator());
  }

  boolean spans(long offset) {
    return offset >= start && offset < end;
  }

  Cursor cursor() {
    return new Cursor(this);
  }

  /** Looks up entries. Ascending offsets cost one pass through the log. */
  static final class Cursor {
    private final CommittedLog log;
    private Iterator<Entry> entries = Collections.emptyIterator();
    private Entry current;
    private long lastAsked = Long.MAX_VALUE;

    private Cursor(CommittedLog log) {
      this.log = log;
    }

    Optional<Entry> at(long offset) {
      if (offset < lastAsked) {
        entries = log.entries(offset);
        current = null;
      }
      lastAsked = offset;
      while ((current == null || current.offset < offset) && entries.hasNext()) {
        current = entries.next();
      }
      return Optional.ofNullable(current).filter(entry -> entry.offset == offset);
    }
  }
}
