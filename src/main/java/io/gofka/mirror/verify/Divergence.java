package io.gofka.mirror.verify;

import io.gofka.client.value.StoredRecord;
import io.gofka.mirror.verify.CommittedLog.Entry;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * Compares a source's partition with its promoted copy, offset by offset.
 *
 * <p>Both logs are equal up to the promotion, and then use the same offsets for other records.
 * Nobody has stored that offset, and both sides may have compacted or deleted records since. The
 * promotion lies after the last record that both have, and not after the first conflict.
 */
final class Divergence {
  /** The records of one side at offsets where the other side lacks them. */
  private static final class Unmatched {
    private final Map<Long, OffsetSet> openByProducer = new HashMap<>();
    private final OffsetSet committed = new OffsetSet();

    void add(Entry entry) {
      if (entry.record().isEmpty()) {
        OffsetSet ended = openByProducer.remove(entry.producerId());
        if (ended != null) {
          committed.addAll(ended);
        }
      } else if (entry.isTransactional()) {
        openByProducer
            .computeIfAbsent(entry.producerId(), any -> new OffsetSet())
            .add(entry.offset());
      } else {
        committed.add(entry.offset());
      }
    }

    OffsetSet all() {
      var all = new OffsetSet();
      all.addAll(committed);
      openByProducer.values().forEach(all::addAll);
      return all;
    }
  }

  private final Unmatched ofSource = new Unmatched();
  private final Unmatched ofHere = new Unmatched();
  private final OffsetSet removedAtSource = new OffsetSet();
  private final Iterator<Entry> copies;
  private Entry copy; // Null at the end, and after a conflict.
  private long commonEnd;
  private long firstConflict = Long.MAX_VALUE;

  /** Reads both logs. */
  Divergence(CommittedLog source, CommittedLog here) {
    copies = here.entries(source.start());
    nextCopy();
    source.entries(0).forEachRemaining(this::compare);
    passCopiesBefore(source.end());
  }

  private void compare(Entry original) {
    passCopiesBefore(original.offset());
    if (copy == null || copy.offset() > original.offset()) {
      ofSource.add(original);
    } else if (!isSame(original, copy)) {
      firstConflict = original.offset();
      copy = null;
      ofSource.add(original);
    } else if (original.record().isEmpty()) {
      // No proof of a copy: the promotion's abort may lie where the source has the commit.
      ofSource.add(original);
      ofHere.add(copy);
      nextCopy();
    } else {
      // Both sides have had all that was committed up to here.
      commonEnd = original.offset() + 1;
      ofSource.committed.clear();
      removedAtSource.addAll(ofHere.committed);
      ofHere.committed.clear();
      nextCopy();
    }
  }

  private void passCopiesBefore(long offset) {
    while (copy != null && copy.offset() < offset) {
      if (copy.record().filter(record -> record.value() == null).isEmpty()) {
        ofHere.add(copy);
      }
      nextCopy();
    }
  }

  private void nextCopy() {
    copy = copies.hasNext() ? copies.next() : null;
  }

  private static boolean isSame(Entry original, Entry copy) {
    if (original.producerId() != copy.producerId()) {
      return false;
    }
    if (original.record().isEmpty() || copy.record().isEmpty()) {
      return original.record().isEmpty() && copy.record().isEmpty();
    }
    StoredRecord one = original.record().orElseThrow();
    StoredRecord other = copy.record().orElseThrow();
    return one.timestampMs() == other.timestampMs()
        && Arrays.equals(one.key(), other.key())
        && Arrays.equals(one.value(), other.value())
        && one.headers().size() == other.headers().size();
  }

  /** The offset after the last record that both sides have; 0 if there is none. */
  long commonEnd() {
    return commonEnd;
  }

  /** The first offset at which the two sides have different entries, or the largest number. */
  long firstConflict() {
    return firstConflict;
  }

  /**
   * The source's records after the common end, and those of transactions that were open there,
   * which the promotion may have aborted.
   */
  OffsetSet maybeUncopied() {
    return ofSource.all();
  }

  /** Values here that the source has had, and has compacted or lost. */
  OffsetSet removedAtSource() {
    return removedAtSource;
  }

  /** Values here at offsets that the source lacks. They are copies, or were written here. */
  OffsetSet maybeRemovedAtSource() {
    return ofHere.all();
  }
}
