package io.gofka.coordinator.transaction;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Moment;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The transactional ids of one partition of {@code __transaction_state}, and the times at which
 * their transactions time out and they themselves expire. Part of {@link TransactionCoordinator}.
 *
 * <p>Times are measured with the monotonic clock. A transaction that began under an earlier
 * coordinator gets its whole timeout again, because the two wall clocks may differ; see {@link
 * Retention}.
 */
final class TransactionalIds {
  /** The tombstones of one write: with the longest ids, they fit into a segment of 1 MB. */
  private static final int MAX_TOMBSTONE_CHARS = 128 * 1024;

  private static final int CHARS_PER_TOMBSTONE = 16;

  /** An entry with its metadata and the name of its client, without the characters of the id. */
  private static final int ENTRY_BYTES = 400;

  /** A partition of an open transaction, without the characters of its topic. */
  private static final int PARTITION_BYTES = 110;

  private static final class Entry {
    private TransactionMetadata metadata;
    private long updatedMs = Retention.BEFORE_LOADING;
    private String client = "";
  }

  private final TransactionSettings settings;
  private final SortedMap<String, Entry> entries = new TreeMap<>();
  private final SortedSet<String> open = new TreeSet<>();
  private final Deadlines<String> timeouts = new Deadlines<>();
  private final Retention retention = new Retention();
  private OptionalLong nextExpiryCheckMs = OptionalLong.empty();
  private long heapBytes;

  TransactionalIds(TransactionSettings settings) {
    this.settings = settings;
  }

  void replay(TransactionRecord record) {
    String id = record.transactionalId();
    int before = entries.size();
    record
        .value()
        .ifPresentOrElse(
            metadata -> entries.computeIfAbsent(id, _ -> new Entry()).metadata = metadata,
            () -> entries.remove(id));
    heapBytes += (entries.size() - before) * bytesOf(id);
    if (record.value().filter(metadata -> metadata.state().isOpen()).isPresent()) {
      open.add(id);
    } else {
      open.remove(id);
    }
  }

  static long bytesOf(String id) {
    return ENTRY_BYTES + 2L * id.length();
  }

  static long bytesOf(TransactionMetadata transaction) {
    long bytes = 0;
    for (TopicPartition partition : transaction.partitions()) {
      bytes += PARTITION_BYTES + partition.topic().length();
    }
    return bytes;
  }

  HeapUse heapUse() {
    return new HeapUse(
        heapBytes, open.stream().mapToLong(id -> bytesOf(entries.get(id).metadata)).sum());
  }

  void onLoaded(Moment moment) {
    retention.onLoaded(moment.nowMs());
    nextExpiryCheckMs = OptionalLong.of(moment.nowMs() + settings.idExpiryCheckIntervalMs());
    for (String id : open) {
      TransactionMetadata metadata = entries.get(id).metadata;
      if (metadata.state() == TransactionState.ONGOING) {
        var began = new Retention.Since(Retention.BEFORE_LOADING, metadata.startTimestampMs());
        boolean over = retention.isOver(metadata.timeoutMs(), began, moment);
        timeouts.arm(id, moment.nowMs() + (over ? 0 : metadata.timeoutMs()));
      }
    }
  }

  Optional<TransactionMetadata> get(String id) {
    return Optional.ofNullable(entries.get(id)).map(entry -> entry.metadata);
  }

  /** All ids, sorted. */
  Set<String> all() {
    return entries.keySet();
  }

  /** Those whose transaction is ongoing or ending, sorted. */
  Set<String> open() {
    return open;
  }

  String client(String id) {
    return entries.get(id).client;
  }

  void setClient(String id, String client) {
    entries.get(id).client = client;
  }

  /**
   * Changes the state of an id at once, and writes its record.
   *
   * @param whenCommitted not called if this coordinator ends before
   */
  void write(
      Step<TransactionRecord> step,
      String id,
      TransactionMetadata next,
      Consumer<Step<TransactionRecord>> whenCommitted) {
    boolean wasOngoing =
        get(id).filter(before -> before.state() == TransactionState.ONGOING).isPresent();
    step.commit(List.of(new TransactionRecord(id, Optional.of(next))), whenCommitted);
    entries.get(id).updatedMs = step.nowMs();
    if (next.state() != TransactionState.ONGOING) {
      timeouts.cancel(id);
    } else if (!wasOngoing) {
      timeouts.arm(id, step.nowMs() + next.timeoutMs());
    }
  }

  void write(Step<TransactionRecord> step, String id, TransactionMetadata next) {
    write(step, id, next, committed -> {});
  }

  // ---- time

  OptionalLong nextDeadlineMs() {
    return Deadlines.earliest(timeouts.next(), nextExpiryCheckMs);
  }

  /** Removes and returns the ids whose ongoing transaction has timed out. */
  List<String> pollTimedOut(long nowMs) {
    timeouts.allowForStandstill(nowMs);
    return timeouts.pollAllDue(nowMs);
  }

  void onTimeSkipped(long nowMs, long byMs) {
    retention.onTimeSkipped(nowMs, byMs);
    timeouts.skip(nowMs, byMs, id -> 0);
    nextExpiryCheckMs = OptionalLong.of(nowMs);
  }

  /** Deletes the ids that have not been used for too long, if that check is due. */
  void maybeExpire(Step<TransactionRecord> step) {
    if (nextExpiryCheckMs.isEmpty() || step.nowMs() < nextExpiryCheckMs.getAsLong()) {
      return;
    }
    nextExpiryCheckMs = OptionalLong.of(step.nowMs() + settings.idExpiryCheckIntervalMs());
    Iterator<String> expired =
        entries.keySet().stream().filter(id -> isExpired(id, step.moment())).toList().iterator();
    while (expired.hasNext() && step.hasRoom()) {
      List<TransactionRecord> tombstones = new ArrayList<>();
      for (int chars = 0; expired.hasNext() && chars < MAX_TOMBSTONE_CHARS; ) {
        String id = expired.next();
        tombstones.add(new TransactionRecord(id, Optional.empty()));
        chars += id.length() + CHARS_PER_TOMBSTONE;
      }
      step.commit(tombstones, committed -> {});
    }
  }

  private boolean isExpired(String id, Moment moment) {
    Entry entry = entries.get(id);
    var updated = new Retention.Since(entry.updatedMs, entry.metadata.updateTimestampMs());
    return !entry.metadata.state().isOpen()
        && retention.isOver(settings.idExpirationMs(), updated, moment);
  }
}
