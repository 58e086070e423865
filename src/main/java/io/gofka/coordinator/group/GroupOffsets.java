package io.gofka.coordinator.group;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.PendingOffsets.Pending;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.FetchOffsets.Fetched;
import io.gofka.coordinator.group.message.ListOffsetsInUse;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupChanges;
import io.gofka.coordinator.group.table.GroupRecord.CommittedOffset;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Moment;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Spare;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The committed offsets of all groups of one partition of {@code __consumer_offsets}. Part of
 * {@link GroupCoordinator}.
 *
 * <p>An offset takes effect when its record is committed to the log; until then it is in flight.
 * Records take effect in the order of the log, so a deletion includes the offsets in flight.
 *
 * <p>An offset of a transaction is pending from its record to the transaction's marker. A commit
 * marker lets it take effect, unless an offset or a tombstone of the same key stands later in the
 * log than its record. Compaction keeps that later record, so any other rule would give another
 * state after the next load.
 */
final class GroupOffsets implements GroupTable.Offsets {
  private static final Comparator<OffsetRecord> BY_KEY =
      Comparator.comparing(OffsetRecord::groupId).thenComparing(OffsetRecord::partition);

  private final GroupSettings settings;
  private final GroupChanges changes;
  private final Map<String, NavigableMap<TopicPartition, Held>> committed = new TreeMap<>();
  private final Retention retention = new Retention();
  private final OffsetsInFlight inFlight = new OffsetsInFlight();
  private final OffsetsInFlight inFlightInTransactions = new OffsetsInFlight();
  private final PendingOffsets pending = new PendingOffsets();

  /** Counts the records in the order of the log. */
  private long nextPosition;

  private long keyBytes;
  private long metadataBytes;
  private long spareBytes;

  /** The groups all of whose offsets are spare; so is their entry in {@link #committed}. */
  private final Set<String> spareGroups = new HashSet<>();

  /**
   * @param sinceMs monotonic
   * @param position of its record
   * @param isSpare see {@link OffsetExpiry}
   */
  private record Held(CommittedOffset offset, long sinceMs, long position, boolean isSpare) {
    Retention.Since since() {
      return new Retention.Since(sinceMs, offset.commitTimestampMs());
    }
  }

  GroupOffsets(GroupSettings settings, GroupChanges changes) {
    this.settings = settings;
    this.changes = changes;
  }

  /** Groups with at least one offset, committed or pending. */
  @Override
  public void forEachGroupId(Consumer<String> action) {
    committed.keySet().forEach(action);
    for (String groupId : pending.groupIds()) {
      if (!committed.containsKey(groupId)) {
        action.accept(groupId);
      }
    }
  }

  @Override
  public boolean has(String groupId) {
    return committed.containsKey(groupId) || pending.groupIds().contains(groupId);
  }

  int size(String groupId) {
    return of(groupId).size();
  }

  private NavigableMap<TopicPartition, Held> of(String groupId) {
    return committed.getOrDefault(groupId, Collections.emptyNavigableMap());
  }

  /** The log has been replayed. */
  void onLoaded(long nowMs) {
    retention.onLoaded(nowMs);
  }

  void onTimeSkipped(long nowMs, long byMs) {
    retention.onTimeSkipped(nowMs, byMs);
  }

  /**
   * A record has been committed to the log.
   *
   * @param nowMs {@link Retention#BEFORE_LOADING} for one that is replayed
   */
  void apply(OffsetRecord record, long nowMs) {
    changes.add(record.groupId());
    if (record.value().isPresent()) {
      put(record, nowMs, nextPosition++);
      return;
    }
    pending.delete(record.groupId(), record.partition());
    NavigableMap<TopicPartition, Held> offsets = committed.get(record.groupId());
    if (offsets != null) {
      count(record.partition(), offsets.remove(record.partition()), -1);
      if (offsets.isEmpty()) {
        markSpareGroup(record.groupId(), false);
        keyBytes -= HeapSizes.ofOffsetsEntry(record.groupId());
        committed.remove(record.groupId());
      }
    }
  }

  /** A record of this producer's transaction has been committed to the log. */
  void applyPending(long producerId, OffsetRecord record) {
    if (record.value().isPresent()) { // No request deletes offsets within a transaction.
      changes.add(record.groupId());
      pending.add(new Pending(producerId, record, nextPosition++));
    }
  }

  /**
   * A marker has been committed to the log.
   *
   * @param nowMs as for {@link #apply}
   */
  void applyMarker(long producerId, EndTxnMarker.Type type, long nowMs) {
    for (Pending offset : pending.take(producerId)) {
      changes.add(offset.record().groupId());
      if (type == EndTxnMarker.Type.COMMIT && isLatest(offset)) {
        put(offset.record(), nowMs, offset.position());
      }
    }
  }

  private boolean isLatest(Pending offset) {
    Held held = of(offset.record().groupId()).get(offset.record().partition());
    return held == null || held.position() < offset.position();
  }

  private void put(OffsetRecord record, long nowMs, long position) {
    NavigableMap<TopicPartition, Held> offsets =
        committed.computeIfAbsent(record.groupId(), id -> new TreeMap<>());
    if (offsets.isEmpty()) {
      keyBytes += HeapSizes.ofOffsetsEntry(record.groupId());
    }
    markSpareGroup(record.groupId(), false);
    Held held = new Held(record.value().orElseThrow(), nowMs, position, false);
    Held before = offsets.put(record.partition(), held);
    count(record.partition(), before, -1);
    count(record.partition(), held, 1);
  }

  /**
   * @param held null for none
   */
  private void count(TopicPartition partition, Held held, int sign) {
    if (held != null && held.isSpare()) {
      spareBytes += sign * bytesOf(partition, held);
    } else if (held != null) {
      keyBytes += sign * HeapSizes.ofOffset(partition);
      metadataBytes += sign * HeapSizes.ofText(held.offset().metadata());
    }
  }

  private static long bytesOf(TopicPartition partition, Held held) {
    return HeapSizes.ofOffset(partition) + HeapSizes.ofText(held.offset().metadata());
  }

  @Override
  public HeapUse heapUse() {
    long newGroupBytes =
        Stream.of(pending.groupIds(), inFlight.groupIds(), inFlightInTransactions.groupIds())
            .flatMap(Set::stream)
            .filter(groupId -> !committed.containsKey(groupId))
            .mapToLong(HeapSizes::ofOffsetsEntry)
            .sum();
    long uncommittedBytes =
        Stream.of(
                pending.all().map(Pending::record),
                inFlight.records(),
                inFlightInTransactions.records())
            .flatMap(records -> records)
            .mapToLong(GroupOffsets::bytesOfUncommitted)
            .sum();
    return new HeapUse(keyBytes + newGroupBytes, metadataBytes + uncommittedBytes, 0, spareBytes);
  }

  private static long bytesOfUncommitted(OffsetRecord record) {
    String metadata = record.value().map(CommittedOffset::metadata).orElse("");
    return HeapSizes.ofUncommitted(record.groupId(), record.partition(), metadata);
  }

  /** What a commit of this offset adds to {@link #heapUse}. */
  HeapUse growth(String groupId, CommitOffsets.Offset offset) {
    Held held = of(groupId).get(offset.partition());
    long bytes = HeapSizes.ofText(offset.metadata());
    return held == null
        ? new HeapUse(HeapSizes.ofOffset(offset.partition()), bytes)
        : HeapUse.ofValues(Math.max(0, bytes - HeapSizes.ofText(held.offset().metadata())));
  }

  /** The same within a transaction, until whose end the committed offset stays. */
  HeapUse growthInTransaction(String groupId, CommitOffsets.Offset offset) {
    long bytes = HeapSizes.ofUncommitted(groupId, offset.partition(), offset.metadata());
    return of(groupId).containsKey(offset.partition())
        ? HeapUse.ofValues(bytes)
        : HeapUse.ofKeys(bytes);
  }

  // ---- commit

  ErrorCode check(CommitOffsets.Offset offset) {
    // Kafka counts characters here, not bytes; the second limit is that of the record's format.
    return offset.metadata().length() > settings.offsetMetadataMaxBytes()
            || ByteBufUtil.utf8Bytes(offset.metadata()) > GroupNames.MAX_NAME_BYTES
        ? ErrorCode.OFFSET_METADATA_TOO_LARGE
        : ErrorCode.NONE;
  }

  /**
   * Whether the group still has what a mirror's offset replaces, and nothing else is on its way.
   */
  boolean isUnchanged(String groupId, CommitOffsets.Offset next) {
    var asked = new FetchOffsets.Partition(next.partition(), next.topicId());
    Fetched held = fetch(new FetchOffsets.Query(groupId, Optional.of(List.of(asked)))).get(0);
    return !upcoming(groupId).contains(next.partition())
        && next.replaces()
            .orElseThrow()
            .equals(CommitOffsets.fingerprint(held.offset(), held.metadata()));
  }

  /** The records of the offsets whose code is NONE. */
  List<OffsetRecord> records(CommitOffsets commit, List<ErrorCode> codes, long timestampMs) {
    OptionalLong expireTimestampMs =
        commit.retentionMs().isPresent()
            ? OptionalLong.of(expireTimestampMs(timestampMs, commit.retentionMs().getAsLong()))
            : OptionalLong.empty();
    List<OffsetRecord> records = new ArrayList<>();
    for (int i = 0; i < codes.size(); i++) {
      CommitOffsets.Offset offset = commit.offsets().get(i);
      if (codes.get(i) == ErrorCode.NONE) {
        CommittedOffset value =
            new CommittedOffset(
                offset.offset(),
                offset.leaderEpoch(),
                offset.metadata(),
                timestampMs,
                expireTimestampMs,
                offset.topicId());
        records.add(new OffsetRecord(commit.groupId(), offset.partition(), Optional.of(value)));
      }
    }
    return records;
  }

  /** Doesn't overflow, whatever retention time the client sets. */
  private static long expireTimestampMs(long timestampMs, long retentionMs) {
    return retentionMs > Long.MAX_VALUE - timestampMs
        ? Long.MAX_VALUE
        : timestampMs + Math.max(0, retentionMs);
  }

  /** Offsets on their way to the log, outside of transactions. */
  OffsetsInFlight inFlight() {
    return inFlight;
  }

  OffsetsInFlight inFlightInTransactions() {
    return inFlightInTransactions;
  }

  // ---- fetch

  List<Fetched> fetch(FetchOffsets.Query query) {
    NavigableMap<TopicPartition, Held> offsets = of(query.groupId());
    Set<TopicPartition> unstable = query.requireStable() ? unstable(query.groupId()) : Set.of();
    if (query.partitions().isEmpty()) {
      NavigableMap<TopicPartition, Fetched> all = new TreeMap<>();
      offsets.forEach(
          (partition, held) ->
              all.put(partition, fetched(partition, held.offset().topicId(), held.offset())));
      unstable.forEach(partition -> all.put(partition, Fetched.unstable(partition, Uuids.ZERO)));
      return List.copyOf(all.values());
    }
    List<Fetched> fetched = new ArrayList<>();
    for (FetchOffsets.Partition asked : query.partitions().get()) {
      Held held = offsets.get(asked.partition());
      if (unstable.contains(asked.partition())) {
        fetched.add(Fetched.unstable(asked.partition(), asked.topicId()));
      } else if (held != null && sameTopic(held.offset(), asked)) {
        fetched.add(fetched(asked.partition(), asked.topicId(), held.offset()));
      } else {
        fetched.add(Fetched.none(asked));
      }
    }
    return fetched;
  }

  /** The partitions for which an open transaction has an offset, in the log or on its way there. */
  private Set<TopicPartition> unstable(String groupId) {
    Set<TopicPartition> unstable = new HashSet<>(pending.partitions(groupId));
    unstable.addAll(inFlightInTransactions.partitions(groupId));
    return unstable;
  }

  private static boolean sameTopic(CommittedOffset offset, FetchOffsets.Partition asked) {
    return offset.topicId().equals(asked.topicId())
        || offset.topicId().equals(Uuids.ZERO)
        || asked.topicId().equals(Uuids.ZERO);
  }

  private static Fetched fetched(TopicPartition partition, UUID topicId, CommittedOffset offset) {
    return new Fetched(
        partition,
        topicId,
        offset.offset(),
        offset.leaderEpoch(),
        offset.metadata(),
        ErrorCode.NONE);
  }

  // ---- forget

  /** All partitions for which the group has an offset or is about to have one. */
  NavigableSet<TopicPartition> known(String groupId) {
    NavigableSet<TopicPartition> known = new TreeSet<>(of(groupId).keySet());
    known.addAll(upcoming(groupId));
    return known;
  }

  /** The partitions whose offsets are in flight or pending. */
  Set<TopicPartition> upcoming(String groupId) {
    Set<TopicPartition> upcoming = unstable(groupId);
    upcoming.addAll(inFlight.partitions(groupId));
    return upcoming;
  }

  static List<OffsetRecord> tombstones(String groupId, Collection<TopicPartition> partitions) {
    return partitions.stream()
        .map(partition -> OffsetRecord.tombstone(groupId, partition))
        .toList();
  }

  /**
   * Tombstones for the offsets in topics that are gone, given by name and id. An offset of a topic
   * of the same name that was created since stays. A tombstone would delete it, so none is written
   * for its key.
   */
  List<OffsetRecord> tombstonesOfTopics(Map<String, UUID> topics) {
    Set<OffsetRecord> tombstones = new TreeSet<>(BY_KEY);
    Set<OffsetRecord> kept = new TreeSet<>(BY_KEY);
    Consumer<OffsetRecord> judge =
        record -> {
          UUID gone = topics.get(record.partition().topic());
          if (gone != null) {
            UUID topicId = record.value().orElseThrow().topicId();
            (gone.equals(topicId) || topicId.equals(Uuids.ZERO) ? tombstones : kept)
                .add(OffsetRecord.tombstone(record.groupId(), record.partition()));
          }
        };
    committed.forEach(
        (groupId, offsets) ->
            offsets.forEach(
                (partition, held) ->
                    judge.accept(
                        new OffsetRecord(groupId, partition, Optional.of(held.offset())))));
    pending.all().map(Pending::record).forEach(judge);
    inFlight.records().forEach(judge);
    inFlightInTransactions.records().forEach(judge);
    tombstones.removeAll(kept);
    return List.copyOf(tombstones);
  }

  /**
   * The offsets whose retention time is over (KIP-211). In a group without members, the retention
   * time begins when the last one has left; in a group that never had members, with the latest
   * commit of the offset. In a group with members, only offsets of topics without a subscription
   * have such a time.
   */
  Map<TopicPartition, CommittedOffset> overdue(Group group, Moment moment) {
    Map<TopicPartition, CommittedOffset> overdue = new TreeMap<>();
    Optional<Set<String>> inUse = group.topicsInUse();
    if (inUse.isEmpty()) {
      return overdue;
    }
    String groupId = group.groupId();
    Optional<Retention.Since> emptySince = group.emptySince();
    Set<TopicPartition> upcoming = upcoming(groupId);
    for (Map.Entry<TopicPartition, Held> entry : of(groupId).entrySet()) {
      boolean wanted = inUse.get().contains(entry.getKey().topic());
      if (!wanted
          && !upcoming.contains(entry.getKey())
          && isOverdue(entry.getValue(), emptySince, moment)) {
        overdue.put(entry.getKey(), entry.getValue().offset());
      }
    }
    return overdue;
  }

  private boolean isOverdue(Held held, Optional<Retention.Since> emptySince, Moment moment) {
    CommittedOffset offset = held.offset();
    if (offset.expireTimestampMs().isPresent()) {
      long committedMs = Math.max(0, offset.commitTimestampMs());
      long wantedMs = Math.max(0, offset.expireTimestampMs().getAsLong() - committedMs);
      return retention.isOver(wantedMs, held.since(), moment);
    }
    // An offset that is set long after the last member has left must not expire immediately.
    Retention.Since since = emptySince.map(held.since()::or).orElse(held.since());
    return retention.isOver(settings.offsetsRetentionMs(), since, moment);
  }

  /** These offsets of the group are spare, and no others; each until it is committed again. */
  void markSpare(String groupId, Set<TopicPartition> spare) {
    for (Map.Entry<TopicPartition, Held> entry : of(groupId).entrySet()) {
      Held held = entry.getValue();
      if (held.isSpare() != spare.contains(entry.getKey())) {
        count(entry.getKey(), held, -1);
        entry.setValue(new Held(held.offset(), held.sinceMs(), held.position(), !held.isSpare()));
        count(entry.getKey(), entry.getValue(), 1);
      }
    }
    markSpareGroup(groupId, !spare.isEmpty() && spare.size() == size(groupId));
  }

  private void markSpareGroup(String groupId, boolean isSpare) {
    if (isSpare ? spareGroups.add(groupId) : spareGroups.remove(groupId)) {
      long bytes = (isSpare ? 1 : -1) * HeapSizes.ofOffsetsEntry(groupId);
      keyBytes -= bytes;
      spareBytes += bytes;
    }
  }

  @Override
  public boolean areAllSpare(String groupId) {
    return spareGroups.contains(groupId);
  }

  /** The group's spare offsets together, with the time of the latest commit among them. */
  Optional<Spare> spare(String groupId) {
    long bytes = areAllSpare(groupId) ? HeapSizes.ofOffsetsEntry(groupId) : 0;
    long timestampMs = 0;
    for (Map.Entry<TopicPartition, Held> entry : of(groupId).entrySet()) {
      if (entry.getValue().isSpare()) {
        bytes += bytesOf(entry.getKey(), entry.getValue());
        timestampMs = Math.max(timestampMs, entry.getValue().offset().commitTimestampMs());
      }
    }
    return bytes == 0 ? Optional.empty() : Optional.of(new Spare(timestampMs, bytes));
  }

  /** A new list, in the order of the partitions. */
  List<ListOffsetsInUse.Offset> committed(String groupId) {
    Map<TopicPartition, Held> all = of(groupId);
    List<ListOffsetsInUse.Offset> offsets = new ArrayList<>(all.size());
    all.forEach(
        (partition, held) -> {
          CommittedOffset offset = held.offset();
          offsets.add(
              new ListOffsetsInUse.Offset(
                  partition, offset.offset(), offset.commitTimestampMs(), offset.topicId()));
        });
    return offsets;
  }

  /**
   * For a comparison of whole states: each pending offset with its producer id, and whether a
   * commit marker would let it take effect.
   */
  Set<List<?>> pendingSnapshot() {
    return pending
        .all()
        .map(offset -> List.of(offset.producerId(), offset.record(), isLatest(offset)))
        .collect(Collectors.toSet());
  }

  /** For a comparison of whole states. */
  Map<String, Map<TopicPartition, CommittedOffset>> snapshot() {
    Map<String, Map<TopicPartition, CommittedOffset>> snapshot = new TreeMap<>();
    committed.forEach(
        (groupId, offsets) -> {
          Map<TopicPartition, CommittedOffset> copy = new HashMap<>();
          offsets.forEach((partition, held) -> copy.put(partition, held.offset()));
          snapshot.put(groupId, Map.copyOf(copy));
        });
    return snapshot;
  }
}
