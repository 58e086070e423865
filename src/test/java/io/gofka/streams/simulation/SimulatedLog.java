package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.World;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.Now;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * One partition, whose replicas never differ. Markers and aborted records have offsets. It
 * remembers what compaction and deletion have removed, for the checks.
 */
final class SimulatedLog {
  /**
   * @param record {@code null} for a marker
   * @param transaction {@code null} outside any
   */
  record Entry(long offset, StoredRecord record, Transaction transaction, long appendedMicros) {
    boolean isCommittedRecord() {
      return record != null
          && (transaction == null || transaction.state() == Transaction.State.COMMITTED);
    }
  }

  private final UUID topicId;
  private final TopicPartition partition;
  private final World world;
  private final Consumer<StoredRecord> committed;
  private final List<Entry> entries = new ArrayList<>();
  private final Set<Long> compacted = new HashSet<>();
  private final Map<Bytes, NavigableMap<Long, Entry>> versions = new HashMap<>();
  private final Map<Transaction, Long> firstOffsets = new LinkedHashMap<>();
  private final Set<Promise<Void>> polls = new LinkedHashSet<>();
  private long logStartOffset;
  private long awayUntilMicros;
  private long microsPerRecord;

  /**
   * @param committed is told each record when it is decided that it counts
   */
  SimulatedLog(
      UUID topicId, TopicPartition partition, World world, Consumer<StoredRecord> committed) {
    this.topicId = topicId;
    this.partition = partition;
    this.world = world;
    this.committed = committed;
  }

  TopicPartition partition() {
    return partition;
  }

  ClusterAccess.LogEnds ends() {
    long lastStableOffset =
        firstOffsets.isEmpty() ? entries.size() : firstOffsets.values().iterator().next();
    return new ClusterAccess.LogEnds(topicId, logStartOffset, lastStableOffset, entries.size());
  }

  /**
   * @param transaction {@code null} outside any
   */
  Entry append(EncodedRecord record, Transaction transaction) {
    long offset = entries.size();
    var stored =
        new StoredRecord(
            partition.topic(),
            partition.partition(),
            offset,
            record.timestampMs(),
            record.key(),
            record.value(),
            record.headers());
    Entry entry = new Entry(offset, stored, transaction, world.nowMicros());
    entries.add(entry);
    if (transaction == null) {
      onCommitted(entry);
      answerPolls();
    } else {
      firstOffsets.putIfAbsent(transaction, offset);
    }
    return entry;
  }

  void onCommitted(Entry entry) {
    if (entry.record().key() != null) {
      versions
          .computeIfAbsent(new Bytes(entry.record().key()), any -> new TreeMap<>())
          .put(entry.offset(), entry);
    }
    committed.accept(entry.record());
  }

  void mark(Transaction transaction) {
    entries.add(new Entry(entries.size(), null, transaction, world.nowMicros()));
    firstOffsets.remove(transaction);
    answerPolls();
  }

  private void answerPolls() {
    List<Promise<Void>> waiting = List.copyOf(polls);
    polls.clear();
    waiting.forEach(Promise::tryComplete);
  }

  /** Completes when there may be something to read at this offset, or after the wait. */
  Future<Void> poll(long offset, long maxWaitMicros) {
    if (offset < ends().lastStableOffset()) {
      return microsPerRecord == 0
          ? Future.succeededFuture()
          : Future.future(slowly -> world.after(microsPerRecord, slowly::complete));
    }
    Promise<Void> poll = Promise.promise();
    polls.add(poll);
    world.after(
        maxWaitMicros,
        () -> {
          polls.remove(poll);
          poll.tryComplete();
        });
    return poll.future();
  }

  /** As {@code read_committed}; empty when the offset is out of range. */
  Optional<Fetched> read(long offset, int maxRecords, Now asked) {
    ClusterAccess.LogEnds ends = ends();
    if (offset < logStartOffset || offset > ends.highWatermark()) {
      return Optional.empty();
    }
    List<StoredRecord> records = new ArrayList<>();
    long position = offset;
    int limit = microsPerRecord == 0 ? maxRecords : 1;
    for (; position < ends.lastStableOffset() && records.size() < limit; position++) {
      Entry entry = entries.get((int) position);
      if (entry.isCommittedRecord() && !isCompacted(entry)) {
        records.add(entry.record());
      }
    }
    return Optional.of(
        new Fetched(
            partition, records, position, ends.lastStableOffset(), ends.highWatermark(), asked));
  }

  /** Its topic is deleted and made again. Only the fetches that wait at that moment learn it. */
  void beginAnew() {
    entries.clear();
    versions.clear();
    firstOffsets.clear();
    answerPolls();
  }

  void deleteBefore(long offset) {
    logStartOffset = Math.max(logStartOffset, offset);
  }

  void deleteOlderThan(long micros) {
    while (logStartOffset < ends().lastStableOffset()
        && entries.get((int) logStartOffset).appendedMicros() < micros) {
      logStartOffset++;
    }
  }

  /** Keeps the last stable record of each key, unless that is a tombstone older than this. */
  void compact(long tombstonesBeforeMicros) {
    long lastStableOffset = ends().lastStableOffset();
    for (NavigableMap<Long, Entry> ofKey : versions.values()) {
      Map.Entry<Long, Entry> last = ofKey.lowerEntry(lastStableOffset);
      if (last != null) {
        boolean hasExpired =
            last.getValue().record().value() == null
                && last.getValue().appendedMicros() < tombstonesBeforeMicros;
        compacted.addAll(ofKey.headMap(last.getKey(), hasExpired).keySet());
      }
    }
  }

  boolean isCompacted(Entry entry) {
    return compacted.contains(entry.offset());
  }

  /** All that were ever committed, by their offsets. */
  NavigableMap<Long, Entry> versionsOf(Bytes key) {
    return versions.getOrDefault(key, Collections.emptyNavigableMap());
  }

  /** All that were ever committed between two offsets. */
  List<StoredRecord> history(long from, long to) {
    return entries.subList((int) from, (int) to).stream()
        .filter(Entry::isCommittedRecord)
        .map(Entry::record)
        .toList();
  }

  /** Each fetch from a backlog takes this long, and brings one record. */
  void slowDown(long micros) {
    microsPerRecord = micros;
  }

  void loseLeader(long micros) {
    world.trace(partition + " has no leader for " + micros / MILLIS + " ms");
    awayUntilMicros = world.nowMicros() + micros;
  }

  boolean hasLeader() {
    return world.nowMicros() >= awayUntilMicros;
  }

  /** Completes when it has one. */
  Future<Void> leader() {
    return hasLeader()
        ? Future.succeededFuture()
        : Future.future(back -> world.at(awayUntilMicros, back::complete));
  }
}
