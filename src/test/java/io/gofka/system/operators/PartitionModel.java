package io.gofka.system.operators;

import io.gofka.system.operators.Violation.Rule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;

/** Which records of a partition must be readable, which may be, and which must not. */
final class PartitionModel {
  /** No offset takes more space in a log, with its batch's header and any codec. */
  private static final int MAX_BYTES_PER_OFFSET = 300;

  /** A scenario has two transactional producers. */
  private static final int MAX_OPEN_TRANSACTIONS = 2;

  /** A record outside of a transaction counts as committed. */
  enum Outcome {
    COMMITTED,
    ABORTED,
    OPEN
  }

  /** A record as a client sees it. Key and value may be null; the header is unique in a run. */
  record Content(long offset, long timestampMs, String key, String value, String header) {}

  private record Written(Content content, Outcome outcome) {}

  private final String name;
  private final NavigableMap<Long, Written> records = new TreeMap<>();
  private final TreeSet<Long> maybeCompacted = new TreeSet<>();
  private final TreeSet<Long> maybeMarkers = new TreeSet<>();
  private long deletedBefore;
  private long maybeExpiredBefore;
  private long maybeOnlyInBucketBefore;

  PartitionModel(String name) {
    this.name = name;
  }

  /** An independent copy, in which nobody can commit the open transaction. */
  PartitionModel copy(String newName) {
    var copy = new PartitionModel(newName);
    copy.records.putAll(records);
    copy.maybeCompacted.addAll(maybeCompacted);
    copy.deletedBefore = deletedBefore;
    copy.maybeExpiredBefore = maybeExpiredBefore;
    copy.maybeOnlyInBucketBefore = maybeOnlyInBucketBefore;
    copy.onTransactionEnded(Outcome.ABORTED);
    return copy;
  }

  void onAcknowledged(Content content, Outcome outcome) {
    Violation.unless(
        content.offset() >= endOffset(),
        Rule.OFFSET_REPEATED,
        name + " ended at " + endOffset() + ", and acknowledged " + content);
    records.put(content.offset(), new Written(content, outcome));
  }

  void onTransactionEnded(Outcome outcome) {
    records.replaceAll(
        (offset, it) -> it.outcome == Outcome.OPEN ? new Written(it.content, outcome) : it);
  }

  void onRecordsDeleted(long before) {
    deletedBefore = Math.max(deletedBefore, before);
    maybeExpiredBefore = Math.max(maybeExpiredBefore, before);
  }

  /** A new replica of a tiered topic copies only what isn't in the bucket. */
  void onTieredReplicaAdded() {
    maybeOnlyInBucketBefore = endOffset();
  }

  void onTieringDisabled() {
    maybeExpiredBefore = Math.max(maybeExpiredBefore, maybeOnlyInBucketBefore);
  }

  /** In another cluster, records that were deleted lately may be back. */
  void onClusterLost() {
    deletedBefore = 0;
  }

  /** Records that weren't uploaded are lost, and new records get their offsets. */
  void onRestored(long uploadedEndOffset, long restoredEndOffset) {
    Violation.unless(
        requiredEndOffset(uploadedEndOffset) <= restoredEndOffset,
        Rule.RECORD_LOST,
        name
            + " was uploaded up to "
            + uploadedEndOffset
            + ", and is restored up to "
            + restoredEndOffset);
    records.tailMap(restoredEndOffset).clear();
    maybeCompacted.tailSet(restoredEndOffset).clear();
    // The marker that ends a partly uploaded transaction takes the offset of a lost record.
    maybeMarkers.addAll(
        records
            .tailMap(Math.max(uploadedEndOffset, restoredEndOffset - MAX_OPEN_TRANSACTIONS))
            .keySet());
    deletedBefore = Math.min(deletedBefore, restoredEndOffset);
    maybeExpiredBefore = Math.min(maybeExpiredBefore, restoredEndOffset);
    maybeOnlyInBucketBefore = restoredEndOffset;
  }

  /** Makes the records optional that these settings may have removed until now. */
  void allowCleanup(TopicSettings settings, long timestampMs) {
    if (settings.compacts()) {
      allowCompaction(settings, timestampMs);
    }
    maybeExpiredBefore =
        firstRetained(maybeExpiredBefore, settings.retention(), timestampMs, false);
    if (!settings.localRetention().equals(TopicSettings.Retention.UNLIMITED)) {
      long from = Math.max(maybeExpiredBefore, maybeOnlyInBucketBefore);
      TopicSettings.Retention local = settings.localRetention();
      maybeOnlyInBucketBefore = firstRetained(from, local, timestampMs, local.isShort());
    }
  }

  private void allowCompaction(TopicSettings settings, long timestampMs) {
    long lagMs = settings.number("min.compaction.lag.ms");
    Set<String> laterKeys = new HashSet<>();
    for (Written it : records.descendingMap().values()) {
      Content content = it.content;
      boolean isObsolete =
          switch (it.outcome) {
            case OPEN -> false;
            case ABORTED -> true;
            case COMMITTED ->
                content.key == null
                    || !laterKeys.add(content.key)
                    || (content.value == null && settings.removesTombstones());
          };
      if (isObsolete && (lagMs == 0 || content.timestampMs <= timestampMs - lagMs)) {
        maybeCompacted.add(content.offset);
      }
    }
  }

  /**
   * @param expiresFuture whether a timestamp in the future counts as old: local retention then goes
   *     by the time of the write
   */
  private long firstRetained(
      long from, TopicSettings.Retention retention, long timestampMs, boolean expiresFuture) {
    for (Written it : records.tailMap(from).values()) {
      long offset = it.content.offset;
      boolean isOld =
          (retention.ms() >= 0 && it.content.timestampMs <= timestampMs - retention.ms())
              || (expiresFuture && it.content.timestampMs > timestampMs);
      boolean isExcess =
          retention.bytes() >= 0
              && (endOffset() - offset) * MAX_BYTES_PER_OFFSET >= retention.bytes();
      if (!isOld && !isExcess && !maybeCompacted.contains(offset)) {
        return offset;
      }
    }
    return Math.max(from, endOffset());
  }

  /** The offset after the last record; markers of transactions may follow. */
  long endOffset() {
    return records.isEmpty() ? 0 : records.lastKey() + 1;
  }

  /** The offset after the last record that no open transaction holds back. */
  long stableEndOffset() {
    return records.values().stream()
        .takeWhile(it -> it.outcome != Outcome.OPEN)
        .mapToLong(it -> it.content.offset + 1)
        .max()
        .orElse(0);
  }

  /** The offset after the last record below {@code limit} that must exist. */
  long requiredEndOffset(long limit) {
    return required()
        .filter(it -> it.offset < limit)
        .mapToLong(it -> it.offset + 1)
        .max()
        .orElse(0);
  }

  /** The records that must exist. */
  Stream<Content> required() {
    return records.tailMap(maybeExpiredBefore).values().stream()
        .map(Written::content)
        .filter(it -> !maybeCompacted.contains(it.offset));
  }

  long deletedBefore() {
    return deletedBefore;
  }

  boolean isWhollyOnDisks() {
    return maybeOnlyInBucketBefore == 0;
  }

  /** Whether a short retention must remove all records. */
  boolean canExpireWholly(long timestampMs) {
    return records.values().stream()
        .allMatch(it -> it.outcome != Outcome.OPEN && it.content.timestampMs <= timestampMs);
  }

  /** Judges one pass of a consumer from the partition's start to its end. */
  void check(List<Content> read, IsolationLevel isolation) {
    boolean seesAll = isolation == IsolationLevel.READ_UNCOMMITTED;
    TreeSet<Long> offsets = new TreeSet<>();
    for (Content content : read) {
      Written written = records.get(content.offset);
      String seen = name + " has " + content + " with " + isolation;
      Violation.unless(offsets.ceiling(content.offset) == null, Rule.OFFSET_REPEATED, seen);
      Violation.unless(
          written != null && written.content.equals(content),
          Rule.RECORD_NEVER_WRITTEN,
          seen + " in place of " + written);
      Violation.unless(content.offset >= deletedBefore, Rule.DELETED_RECORD_VISIBLE, seen);
      Violation.unless(
          seesAll || written.outcome == Outcome.COMMITTED, Rule.UNCOMMITTED_RECORD_VISIBLE, seen);
      offsets.add(content.offset);
    }
    if (seesAll) {
      maybeMarkers.tailSet(offsets.isEmpty() ? -1 : offsets.last(), false).forEach(records::remove);
      maybeMarkers.clear();
    }
    // Retention removes only the beginning of a log.
    long from = Math.min(maybeExpiredBefore, read.isEmpty() ? Long.MAX_VALUE : offsets.first());
    long end = seesAll ? endOffset() : stableEndOffset();
    List<Long> lost =
        records.tailMap(from).values().stream()
            .filter(it -> seesAll || it.outcome == Outcome.COMMITTED)
            .map(it -> it.content.offset)
            .filter(
                offset ->
                    offset < end && !offsets.contains(offset) && !maybeCompacted.contains(offset))
            .toList();
    Violation.unless(
        lost.isEmpty(),
        Rule.RECORD_LOST,
        name + " lacks the offsets " + lost + " with " + isolation + "; it has " + offsets);
  }

  /**
   * Judges a partition that may have lost records with a disk. The sets have the records' headers.
   *
   * @param left what any disk had after the fault
   * @param uploadedEndOffset the bucket has the records before this offset
   */
  void checkAfterLoss(
      List<Content> served, Set<String> setAside, Set<String> left, long uploadedEndOffset) {
    for (Content content : served) {
      Written written = records.get(content.offset);
      Violation.unless(
          written != null && written.content.equals(content),
          Rule.RECORD_NEVER_WRITTEN,
          name + " has " + content + " in place of " + written);
    }
    List<Long> destroyed =
        required()
            .filter(it -> !served.contains(it))
            .filter(
                it ->
                    it.offset < uploadedEndOffset
                        || (left.contains(it.header) && !setAside.contains(it.header)))
            .map(Content::offset)
            .toList();
    Violation.unless(
        destroyed.isEmpty(),
        Rule.RECORD_LOST,
        name + " has lost the offsets " + destroyed + ", which the fault had left");
  }

  /** The keys of which a consumer with read_committed has read a value, but not its tombstone. */
  Set<String> staleKeys(List<Content> read) {
    Map<String, Content> lastRead = new HashMap<>();
    read.stream().filter(it -> it.key != null).forEach(it -> lastRead.put(it.key, it));
    Set<String> stale = new TreeSet<>();
    for (Written it : records.headMap(stableEndOffset()).values()) {
      Content last = lastRead.get(it.content.key);
      if (it.outcome == Outcome.COMMITTED
          && it.content.value == null
          && last != null
          && last.value != null
          && last.offset < it.content.offset) {
        stale.add(last.key);
      }
    }
    return stale;
  }
}
