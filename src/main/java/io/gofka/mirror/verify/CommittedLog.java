package io.gofka.mirror.verify;

import io.gofka.client.value.StoredRecord;
import java.util.Iterator;
import java.util.Optional;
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
}
