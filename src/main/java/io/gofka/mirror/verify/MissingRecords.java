package io.gofka.mirror.verify;

import io.gofka.client.value.StoredRecord;
import io.gofka.mirror.verify.CommittedLog.Entry;
import io.gofka.mirror.verify.Verification.Side;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The committed records that a source's partition has, and its promoted copy lacks.
 *
 * <p>Missing are the source's records after the {@link Divergence}. A record that a recovery has
 * carried over, in either direction, names its {@link Origin}, and isn't missing.
 *
 * <p>A missing record is <i>old</i> if retention has passed its offset or its timestamp here.
 *
 * <p>In a compacted topic, only a key's last value is missing, and only if the copy has no newer
 * value. A key is <i>unsure</i> in these cases:
 *
 * <ul>
 *   <li>Only one side has the key, and the other side may have had a tombstone that has expired.
 *   <li>The source has had the key's last value here, and has no record of the key any more. It has
 *       deleted the key, or has lost the record.
 *   <li>The key has another value here, which may be a copy or newer, because the source lacks that
 *       offset.
 * </ul>
 */
final class MissingRecords {
  /**
   * @param deletes whether retention moves the start of the log
   * @param keptFromMs retention may delete records with an earlier timestamp here
   * @param maxKeys held at a time; further keys take further passes
   * @param outlivesTombstones whether a tombstone that only this side has had can have expired by
   *     now. It is asked after the reading, which may take long.
   */
  record Rules(
      boolean compacts,
      boolean deletes,
      long keptFromMs,
      int maxKeys,
      Predicate<Side> outlivesTombstones) {}

  private record Last(long offset, long timestampMs, long checksum) {}

  private static final long NO_TIMESTAMP = -1;

  private final CommittedLog source;
  private final CommittedLog here;
  private final Rules rules;
  private final Divergence divergence;

  // Offsets at the source.
  private final OffsetSet missing;
  private final OffsetSet old = new OffsetSet();
  private final OffsetSet unsureAtSource = new OffsetSet();

  // Offsets here.
  private final OffsetSet deleted = new OffsetSet();
  private final OffsetSet unsureHere;

  private long replaced;

  /** Reads both logs. */
  MissingRecords(CommittedLog source, CommittedLog here, Rules rules) {
    this.source = source;
    this.here = here;
    this.rules = rules;
    this.divergence = new Divergence(source, here);
    this.missing = divergence.maybeUncopied();
    this.unsureHere = divergence.maybeRemovedAtSource();
    dropRecovered();
    dropReturningAndFindOld();
    if (rules.compacts) {
      var contested = new OffsetSet();
      withLastValues(source, missing, lastByKey -> dropReplaced(lastByKey, contested));
      findUnsureAtSource();
      unsureAtSource.addAll(contested);
      findUnsureHere();
    } else {
      unsureHere.clear();
    }
  }

  private void dropRecovered() {
    CommittedLog.Cursor originals = source.cursor();
    for (StoredRecord record : here.records(divergence.commonEnd())) {
      Origin origin = Origin.in(record).orElse(null);
      if (origin == null || !source.spans(origin.offset())) {
        continue;
      }
      Optional<Entry> original = originals.at(origin.offset());
      if (isOriginal(original, origin)) {
        missing.remove(origin.offset());
      } else if (original.isEmpty() && record.value() != null) {
        unsureHere.add(record.offset());
      }
    }
  }

  /** A record would return if a recovery has carried it from here to the source. */
  private void dropReturningAndFindOld() {
    CommittedLog.Cursor originals = here.cursor();
    for (StoredRecord record : records()) {
      Origin origin = Origin.in(record).orElse(null);
      long firstOffset =
          Math.min(record.offset(), origin == null ? Long.MAX_VALUE : origin.offset());
      if (origin != null
          && here.spans(origin.offset())
          && isOriginal(originals.at(origin.offset()), origin)) {
        missing.remove(record.offset());
      } else if (rules.deletes && (firstOffset < here.start() || isExpired(record))) {
        old.add(record.offset());
      }
    }
  }

  private boolean isExpired(StoredRecord record) {
    return record.timestampMs() != NO_TIMESTAMP && record.timestampMs() < rules.keptFromMs;
  }

  private static boolean isOriginal(Optional<Entry> entry, Origin origin) {
    return entry.flatMap(Entry::record).map(Origin::of).equals(Optional.of(origin));
  }

  /**
   * A record at a low offset may be a copy whose original the source has compacted. Producers
   * choose the timestamps, so a later timestamp keeps such a record, but leaves its key contested.
   */
  private void dropReplaced(Map<UUID, Last> lastByKey, OffsetSet contested) {
    for (StoredRecord own : here.records(divergence.commonEnd())) {
      Last last = own.key() == null ? null : lastByKey.get(keyOf(own));
      if (last == null || Origin.in(own).isPresent()) {
        continue;
      }
      boolean isNewer = own.offset() >= Math.min(divergence.firstConflict(), last.offset);
      if (isNewer || Origin.of(own).checksum() == last.checksum) {
        contested.remove(last.offset);
      } else {
        contested.add(last.offset);
      }
      if (missing.contains(last.offset) && (isNewer || own.timestampMs() > last.timestampMs)) {
        missing.remove(last.offset);
        replaced++;
      }
    }
  }

  /** If no tombstone can have expired at the source, a key that it lacks isn't deleted here. */
  private void findUnsureHere() {
    OffsetSet removed = divergence.removedAtSource();
    keepKeysOfOneSide(here, removed, source);
    if (rules.outlivesTombstones.test(Side.SOURCE)) {
      keepKeysOfOneSide(here, unsureHere, source);
      deleted.addAll(removed);
    } else {
      unsureHere.clear();
    }
    unsureHere.addAll(removed);
  }

  /** A tombstone takes its key's earlier records with it, so a key that is here had none. */
  private void findUnsureAtSource() {
    if (missing.stream().findAny().isEmpty() || !mayHaveLostTombstones()) {
      return;
    }
    for (StoredRecord record : records()) {
      if (record.value() != null) {
        unsureAtSource.add(record.offset());
      }
    }
    keepKeysOfOneSide(source, unsureAtSource, here);
  }

  private boolean mayHaveLostTombstones() {
    if (here.start() > divergence.commonEnd()) {
      return true; // Retention and DeleteRecords don't wait for delete.retention.ms.
    }
    long entries = 0;
    for (Iterator<Entry> all = here.entries(divergence.commonEnd()); all.hasNext(); all.next()) {
      entries++;
    }
    return entries < here.end() - divergence.commonEnd()
        && rules.outlivesTombstones.test(Side.HERE);
  }

  /** Keeps the offsets of last values whose keys the other log lacks. */
  private void keepKeysOfOneSide(CommittedLog log, OffsetSet offsets, CommittedLog other) {
    withLastValues(
        log,
        offsets,
        lastByKey -> {
          for (StoredRecord record : other.records(0)) {
            Last last = record.key() == null ? null : lastByKey.get(keyOf(record));
            if (last != null) {
              offsets.remove(last.offset);
            }
          }
        });
  }

  /** Drops the offsets that their own log has replaced, and passes on the others in portions. */
  private void withLastValues(
      CommittedLog log, OffsetSet offsets, Consumer<Map<UUID, Last>> portions) {
    OptionalLong next = offsets.stream().findFirst();
    while (next.isPresent()) {
      Map<UUID, Last> lastByKey = new HashMap<>();
      Iterable<StoredRecord> records = log.records(next.getAsLong());
      next = OptionalLong.empty();
      for (StoredRecord record : records) {
        if (record.key() == null) {
          continue;
        }
        UUID key = keyOf(record);
        Last earlier = lastByKey.remove(key);
        if (earlier != null) {
          offsets.remove(earlier.offset);
        }
        if (next.isEmpty() && offsets.contains(record.offset())) {
          if (lastByKey.size() < rules.maxKeys) {
            lastByKey.put(
                key, new Last(record.offset(), record.timestampMs(), Origin.of(record).checksum()));
          } else {
            next = OptionalLong.of(record.offset());
          }
        }
      }
      if (!lastByKey.isEmpty()) {
        portions.accept(lastByKey);
      }
    }
  }

  private static UUID keyOf(StoredRecord record) {
    return UUID.nameUUIDFromBytes(record.key());
  }

  /** Reads the missing records from the source, in their order. */
  Iterable<StoredRecord> records() {
    return source.records(missing);
  }

  /** Of the missing records at the source. */
  LongSummaryStatistics offsets() {
    return missing.stream().summaryStatistics();
  }

  /** For the unsure keys that the source has removed. Each has the offset of the key's value. */
  Iterable<StoredRecord> tombstones() {
    return () ->
        new Flattened<>(
            here.records(deleted).iterator(), value -> List.of(tombstoneOf(value)).iterator());
  }

  private static StoredRecord tombstoneOf(StoredRecord value) {
    return new StoredRecord(
        value.topic(),
        value.partition(),
        value.offset(),
        NO_TIMESTAMP,
        value.key(),
        null,
        List.of());
  }

  boolean getsTombstone(long offsetHere) {
    return deleted.contains(offsetHere);
  }

  long tombstoneCount() {
    return deleted.stream().count();
  }

  /** A last record of each unsure key, from one of the two sides. */
  Iterable<StoredRecord> unsure(Side side) {
    return side == Side.SOURCE ? source.records(unsureAtSource) : here.records(unsureHere);
  }

  long unsureCount() {
    return unsureAtSource.stream().count() + unsureHere.stream().count();
  }

  /** Unsure keys get neither values nor tombstones. */
  void skipUnsure() {
    deleted.clear();
    unsureAtSource.stream().forEach(missing::remove);
  }

  /** Up to here, an offset of the source means the same record in the copy. */
  long commonEnd() {
    return Math.max(divergence.commonEnd(), here.start());
  }

  /** Up to where this side was compared. */
  long end(Side side) {
    return side == Side.SOURCE ? source.end() : here.end();
  }

  long oldCount() {
    return old.stream().filter(missing::contains).count();
  }

  /** Old records no longer count as missing. */
  void skipOld() {
    old.stream().forEach(missing::remove);
    old.stream().forEach(unsureAtSource::remove);
  }

  /**
   * Missing records that aren't old, if an earlier run's records may be deleted here. In a
   * compacted topic, their keys are unsure instead.
   */
  long maybeRecoveredCount() {
    return rules.compacts || here.start() <= divergence.commonEnd()
        ? 0
        : missing.stream().count() - oldCount();
  }

  /** Records whose key has a newer value in the copy. */
  long replaced() {
    return replaced;
  }
}
