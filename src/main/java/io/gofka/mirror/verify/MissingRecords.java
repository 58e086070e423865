package io.gofka.mirror.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.gofka.mirror.verify.CommittedLog.Entry;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The committed records that a source's partition has, and its promoted copy lacks.
 *
 * <p>Both logs are equal up to the promotion, and then use the same offsets for other records.
 * Nobody has stored that offset, and both sides may have compacted or deleted records since. So the
 * last record that both have takes its place. Missing are the source's records after it, and those
 * of transactions that were open there, which the promotion may have aborted.
 *
 * <p>A record that was sent again has a header with its offset at the source, and isn't missing any
 * more. In a compacted topic, only a key's last value is missing, and only if the copy has no newer
 * value.
 */
final class MissingRecords {
  static final String HEADER = "gofka-recovered";

  /**
   * @param topicId of the copy. It tells this recovery's headers from those of an earlier failover.
   * @param deletes whether retention moves the start of the log
   * @param maxKeys held at a time; further keys take further passes
   */
  record Rules(String topicId, boolean compacts, boolean deletes, int maxKeys) {}

  private record Last(long offset, long timestampMs) {}

  private final CommittedLog source;
  private final CommittedLog here;
  private final Rules rules;
  private final OffsetSet missing = new OffsetSet();
  private long commonEnd;

  /** The first offset at which the two sides have different records. */
  private long firstConflict = Long.MAX_VALUE;

  private long expired;
  private long replaced;

  /** Reads both logs. */
  MissingRecords(CommittedLog source, CommittedLog here, Rules rules) {
    this.source = source;
    this.here = here;
    this.rules = rules;
    compare();
    if (rules.deletes) {
      missing.stream()
          .takeWhile(offset -> offset < here.start())
          .forEach(
              offset -> {
                missing.remove(offset);
                expired++;
              });
    }
    OptionalLong next = missing.stream().findFirst();
    while (next.isPresent()) {
      Map<UUID, Last> lastByKey = new HashMap<>();
      next = rules.compacts ? collectKeys(next.getAsLong(), lastByKey) : OptionalLong.empty();
      dropWhatIsHere(lastByKey);
    }
  }

  private void compare() {
    Map<Long, OffsetSet> openByProducer = new HashMap<>();
    Iterator<Entry> copies = here.entries(source.start());
    Entry copy = copies.hasNext() ? copies.next() : null;
    for (Iterator<Entry> originals = source.entries(0); originals.hasNext(); ) {
      Entry original = originals.next();
      long offset = original.offset();
      while (copy != null && copy.offset() < offset && offset < firstConflict) {
        copy = copies.hasNext() ? copies.next() : null;
      }
      boolean hasBoth = copy != null && copy.offset() == offset && offset < firstConflict;
      if (original.record().isEmpty()) {
        OffsetSet ended = openByProducer.remove(original.producerId());
        if (ended != null) {
          missing.addAll(ended);
        }
      } else if (hasBoth && isSame(original, copy)) {
        missing.clear(); // These were copied, and have been compacted or deleted here.
        commonEnd = offset + 1;
      } else {
        firstConflict = hasBoth ? offset : firstConflict;
        (original.isTransactional()
                ? openByProducer.computeIfAbsent(original.producerId(), any -> new OffsetSet())
                : missing)
            .add(offset);
      }
    }
    openByProducer.values().forEach(missing::addAll); // Their markers lie beyond the end.
  }

  private static boolean isSame(Entry original, Entry copy) {
    StoredRecord one = original.record().orElseThrow();
    return original.producerId() == copy.producerId()
        && copy.record()
            .filter(other -> one.timestampMs() == other.timestampMs())
            .filter(other -> Arrays.equals(one.key(), other.key()))
            .filter(other -> Arrays.equals(one.value(), other.value()))
            .filter(other -> one.headers().size() == other.headers().size())
            .isPresent();
  }

  /** Drops the values that the source itself has replaced. Returns where the next pass begins. */
  private OptionalLong collectKeys(long from, Map<UUID, Last> lastByKey) {
    OptionalLong next = OptionalLong.empty();
    for (StoredRecord record : source.records(from)) {
      if (record.key() == null) {
        continue;
      }
      UUID key = UUID.nameUUIDFromBytes(record.key());
      Last earlier = lastByKey.remove(key);
      if (earlier != null) {
        missing.remove(earlier.offset);
      }
      if (next.isEmpty() && missing.contains(record.offset())) {
        if (lastByKey.size() < rules.maxKeys) {
          lastByKey.put(key, new Last(record.offset(), record.timestampMs()));
        } else {
          next = OptionalLong.of(record.offset());
        }
      }
    }
    return next;
  }

  private void dropWhatIsHere(Map<UUID, Last> lastByKey) {
    for (StoredRecord record : here.records(commonEnd)) {
      OptionalLong origin = origin(record.headers());
      if (origin.isPresent()) {
        missing.remove(origin.getAsLong());
      } else if (record.key() != null && !lastByKey.isEmpty()) {
        Last last = lastByKey.get(UUID.nameUUIDFromBytes(record.key()));
        if (last != null && missing.contains(last.offset) && isNewer(record, last)) {
          missing.remove(last.offset);
          replaced++;
        }
      }
    }
  }

  /** A record at a lower offset may be a copy whose original the source has compacted. */
  private boolean isNewer(StoredRecord own, Last ofSource) {
    return own.offset() >= Math.min(firstConflict, ofSource.offset)
        || own.timestampMs() > ofSource.timestampMs;
  }

  private OptionalLong origin(List<Header> headers) {
    String prefix = rules.topicId + ":";
    return headers.stream()
        .filter(header -> header.name().equals(HEADER) && header.value() != null)
        .map(header -> new String(header.value(), UTF_8))
        .filter(text -> text.startsWith(prefix))
        .map(text -> text.substring(prefix.length()))
        .filter(offset -> offset.matches("[0-9]{1,18}"))
        .mapToLong(Long::parseLong)
        .findFirst();
  }

  /** The header with which a missing record must be sent. */
  Header headerOf(StoredRecord record) {
    return new Header(HEADER, (rules.topicId + ":" + record.offset()).getBytes(UTF_8));
  }

  /** Reads the missing records from the source, in their order. */
  Iterable<StoredRecord> records() {
    OptionalLong first = missing.stream().findFirst();
    return first.isEmpty()
        ? List.of()
        : () ->
            new Flattened<>(
                source.records(first.getAsLong()).iterator(),
                record ->
                    missing.contains(record.offset())
                        ? List.of(record).iterator()
                        : Collections.emptyIterator());
  }

  /** Of the missing records at the source. */
  LongSummaryStatistics offsets() {
    return missing.stream().summaryStatistics();
  }

  /** Up to here, an offset of the source means the same record in the copy. */
  long commonEnd() {
    return Math.max(commonEnd, here.start());
  }

  long endHere() {
    return here.end();
  }

  /** Records before the copy's start, of which it isn't known whether they were copied. */
  long expired() {
    return expired;
  }

  /** Records whose key has a newer value in the copy. */
  long replaced() {
    return replaced;
  }
}
