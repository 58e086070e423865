package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.platform.disk.Disk;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Works out the transaction markers that have to stand in the place of lost offsets. Without its
 * marker, a transaction would get the outcome of its producer's next transaction, or never end.
 *
 * <p>The indexes list each aborted transaction with the offset of its marker, and the producer
 * state lists the open transactions. So all other transactional records are committed. They need a
 * new commit marker unless an intact commit marker follows before their producer's next transaction
 * that isn't committed.
 *
 * <p>The producer state also has the offsets of the markers above the high watermark. These markers
 * keep their offsets, because an in-sync follower may end before them, and can't copy the log
 * again. Only the transaction's first batch names the producer of such a commit marker.
 *
 * <p>Where a segment's list is damaged, only the markers tell the outcomes. See {@link
 * #unknownOutcome}.
 */
public final class RestoredMarkers {
  /** No coordinator has this epoch, so a replica that copies such a marker recognises it. */
  private static final EndTxnMarker RESTORED_COMMIT =
      new EndTxnMarker(EndTxnMarker.Type.COMMIT, -1);

  // By producer: the last offset of each aborted or open transaction, by its first offset.
  private final Map<Long, NavigableMap<Long, Long>> uncommitted = new HashMap<>();
  // By offset: the markers whose offsets are known, and that weren't seen yet.
  private final NavigableMap<Long, Marker> known = new TreeMap<>();
  private final Map<Long, Long> unreplicatedMarkers;
  // By producer: the last committed records that have no marker yet.
  private final Map<Long, Unended> unended = new TreeMap<>();
  // By producer that the log still knows: its last epoch, and where its last intact batch is.
  private final Map<Long, Short> lastEpochs = new HashMap<>();
  private final Map<Long, Long> lastOffsets = new HashMap<>();
  private final List<Need> needs = new ArrayList<>();
  // The segments whose aborted transactions are unknown.
  private final List<OffsetRange> unlisted;
  // From the first record to the next marker, for records that these segments may have aborted.
  private final List<OffsetRange> maybeAborted = new ArrayList<>();

  /** What a marker's batch consists of. */
  public record Marker(
      EndTxnMarker.Type type, long producerId, short producerEpoch, long timestampMs) {
    private static Marker after(RecordBatch batch, EndTxnMarker.Type type) {
      return new Marker(type, batch.producerId(), batch.producerEpoch(), batch.maxTimestamp());
    }

    /** The control record of the batch. */
    public EndTxnMarker content() {
      return type == EndTxnMarker.Type.COMMIT ? RESTORED_COMMIT : new EndTxnMarker(type, 0);
    }
  }

  /**
   * @param firstOffset of the first of these records
   * @param areCopies whether all of them come from an unfitting copy
   */
  private record Unended(Marker commit, long firstOffset, long nextOffset, boolean areCopies) {}

  /** A producer's committed records at these offsets have all been replaced by later records. */
  public record Replaced(long producerId, OffsetRange offsets) {}

  /** A commit marker is needed after the records, and before {@code endOffset}. */
  private record Need(Unended records, long endOffset) {
    long startOffset() {
      return records.nextOffset;
    }

    boolean isMetBy(NavigableMap<Long, Marker> markers) {
      return markers.subMap(startOffset(), endOffset).values().stream()
          .filter(marker -> marker.type == EndTxnMarker.Type.COMMIT)
          .anyMatch(marker -> marker.producerId == records.commit.producerId);
    }
  }

  /**
   * @param atStart the producers before the first batch
   * @param atEnd the producers after the last batch
   * @param unreplicatedMarkers their offsets, by the first offsets of their transactions
   */
  RestoredMarkers(
      AbortedLoad.Lists lists,
      List<ActiveProducer> atStart,
      List<ActiveProducer> atEnd,
      Map<Long, Long> unreplicatedMarkers) {
    this.unreplicatedMarkers = unreplicatedMarkers;
    this.unlisted = lists.unlisted();
    for (AbortedTransaction each : lists.aborted()) {
      addUncommitted(each.producerId(), each.firstOffset(), each.lastOffset());
      known.put(
          each.lastOffset(),
          new Marker(
              EndTxnMarker.Type.ABORT, each.producerId(), (short) 0, RecordBatch.NO_TIMESTAMP));
    }
    for (ActiveProducer each : atEnd) {
      lastEpochs.put(each.producerId(), each.epoch());
      lastOffsets.put(each.producerId(), -1L);
    }
    for (ActiveProducer each : inTransaction(atEnd)) {
      addUncommitted(each.producerId(), each.transactionFirstOffset(), Long.MAX_VALUE);
    }
    for (ActiveProducer each : inTransaction(atStart)) {
      long firstOffset = each.transactionFirstOffset();
      if (uncommittedEnd(each.producerId(), firstOffset).isEmpty()) {
        var commit =
            new Marker(
                EndTxnMarker.Type.COMMIT, each.producerId(), each.epoch(), each.lastTimestampMs());
        unended.put(each.producerId(), new Unended(commit, firstOffset, firstOffset + 1, false));
      }
    }
  }

  /** Whether the batch is a commit marker in the place of an offset that was given up. */
  static boolean isRestoredCommit(RecordBatch batch) {
    return batch.isControl() && EndTxnMarker.in(batch).equals(Optional.of(RESTORED_COMMIT));
  }

  private static List<ActiveProducer> inTransaction(List<ActiveProducer> producers) {
    return producers.stream().filter(each -> each.transactionFirstOffset() >= 0).toList();
  }

  private void addUncommitted(long producerId, long firstOffset, long lastOffset) {
    uncommitted.computeIfAbsent(producerId, id -> new TreeMap<>()).put(firstOffset, lastOffset);
  }

  /** The last offset of the producer's transaction at this offset; empty if it is committed. */
  private Optional<Long> uncommittedEnd(long producerId, long offset) {
    return Optional.ofNullable(uncommitted.get(producerId))
        .map(transactions -> transactions.floorEntry(offset))
        .map(Map.Entry::getValue)
        .filter(lastOffset -> lastOffset >= offset);
  }

  /** Where the producer's next transaction begins that isn't committed. */
  private long nextUncommitted(Unended records) {
    return Optional.ofNullable(uncommitted.get(records.commit.producerId))
        .map(transactions -> transactions.ceilingKey(records.nextOffset))
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Takes all batches that aren't lost, in the order of the log.
   *
   * @param isCopy whether the batch comes from a replica that has compacted differently
   */
  public void onBatch(RecordBatch batch, boolean isCopy) {
    if (Filler.is(batch)) {
      unended.values().forEach(records -> noteIfUnlisted(records, batch.baseOffset()));
      unended.clear();
    }
    if (!batch.hasProducerId() || batch.recordsCount() == 0) {
      return;
    }
    long offset = batch.baseOffset();
    lastOffsets.replace(batch.producerId(), offset);
    Optional<Unended> before = Optional.ofNullable(unended.remove(batch.producerId()));
    Optional<Unended> continued =
        before.filter(it -> nextUncommitted(it) > offset && mayContinueCommit(batch));
    if (continued.isEmpty()) {
      before.ifPresent(records -> need(records, offset));
    }
    if (batch.isControl()) {
      known.remove(offset);
      continued.ifPresent(records -> noteIfUnlisted(records, offset));
    } else if (batch.isTransactional()) {
      if (unreplicatedMarkers.containsKey(offset)) { // An abort marker is known already.
        known.putIfAbsent(
            unreplicatedMarkers.get(offset), Marker.after(batch, EndTxnMarker.Type.COMMIT));
      }
      uncommittedEnd(batch.producerId(), offset)
          .ifPresentOrElse(
              markerOffset ->
                  known.replace(markerOffset, Marker.after(batch, EndTxnMarker.Type.ABORT)),
              () ->
                  unended.put(
                      batch.producerId(),
                      new Unended(
                          Marker.after(batch, EndTxnMarker.Type.COMMIT),
                          continued.map(Unended::firstOffset).orElse(offset),
                          batch.nextOffset(),
                          isCopy && continued.map(Unended::areCopies).orElse(true))));
    }
  }

  private static boolean mayContinueCommit(RecordBatch batch) {
    return batch.isControl()
        ? EndTxnMarker.in(batch)
            .filter(marker -> marker.type() == EndTxnMarker.Type.COMMIT)
            .isPresent()
        : batch.isTransactional();
  }

  private void need(Unended records, long beforeOffset) {
    long endOffset = Math.min(beforeOffset, nextUncommitted(records));
    needs.add(new Need(records, endOffset));
    noteIfUnlisted(records, endOffset);
  }

  /** An unfitting copy has only committed records. */
  private void noteIfUnlisted(Unended records, long lastOffset) {
    if (!records.areCopies
        && unlisted.stream()
            .anyMatch(
                it -> it.startOffset() <= lastOffset && records.firstOffset < it.endOffset())) {
      maybeAborted.add(new OffsetRange(records.firstOffset, lastOffset));
    }
  }

  /**
   * After {@link #takeReplaced}: the first offset of a transaction whose marker may be among these
   * offsets, and which a damaged list may have named as aborted.
   */
  public Optional<Long> unknownOutcome(List<OffsetRange> gaps) {
    return maybeAborted.stream()
        .filter(
            it ->
                gaps.stream()
                    .anyMatch(gap -> gap.countBetween(it.startOffset(), it.endOffset()) > 0))
        .map(OffsetRange::startOffset)
        .findFirst();
  }

  /**
   * After the last batch: finds the copied records whose marker isn't lost, and so has expired. A
   * marker expires only when later records have replaced the records of its transaction.
   */
  public List<Replaced> takeReplaced(List<OffsetRange> lost) {
    unended.values().forEach(records -> need(records, Long.MAX_VALUE));
    unended.clear();
    Predicate<Need> hasExpired =
        need -> need.records.areCopies && offsetsFor(need, lost).findAny().isEmpty();
    List<Replaced> replaced =
        needs.stream()
            .filter(hasExpired)
            .map(Need::records)
            .map(
                it ->
                    new Replaced(
                        it.commit.producerId, new OffsetRange(it.firstOffset, it.nextOffset)))
            .toList();
    needs.removeIf(hasExpired);
    return replaced;
  }

  /**
   * After the last batch: the last lost commit marker above the high watermark that can't be
   * restored at its offset, because the log lacks the first batch of its transaction.
   */
  public Optional<Long> unrestorableMarker(List<OffsetRange> lost) {
    return unreplicatedMarkers.values().stream()
        .filter(offset -> !known.containsKey(offset))
        .filter(offset -> lost.stream().anyMatch(range -> range.contains(offset)))
        .max(Comparator.naturalOrder());
  }

  /**
   * Gives each missing marker a lost offset, after {@link #takeReplaced}. The marker that is needed
   * soonest chooses first, so all markers find room if they had room before the damage.
   *
   * @param lost ascending
   * @param logStartOffset earlier records need no marker
   * @return the markers by offset; empty if they don't fit
   */
  public Optional<NavigableMap<Long, Marker>> place(List<OffsetRange> lost, long logStartOffset) {
    NavigableMap<Long, Marker> placed = new TreeMap<>();
    lost.forEach(range -> placed.putAll(known.subMap(range.startOffset(), range.endOffset())));
    needs.removeIf(need -> need.startOffset() <= logStartOffset || need.isMetBy(placed));
    needs.sort(Comparator.comparingLong(Need::endOffset));
    for (Need need : needs) {
      OptionalLong free = offsetsFor(need, lost).filter(it -> !placed.containsKey(it)).findFirst();
      if (free.isPresent()) {
        placed.put(free.getAsLong(), need.records.commit);
      } else if (offsetsFor(need, lost).findAny().isPresent()) {
        return Optional.empty();
      }
    }
    placed.replaceAll(this::withLastEpoch);
    return Optional.of(placed);
  }

  /** A producer's last batch tells a new replica which epochs are fenced. */
  private Marker withLastEpoch(long offset, Marker marker) {
    long id = marker.producerId;
    return offset > lastOffsets.getOrDefault(id, Long.MAX_VALUE)
        ? new Marker(marker.type, id, lastEpochs.get(id), marker.timestampMs)
        : marker;
  }

  private static LongStream offsetsFor(Need need, List<OffsetRange> lost) {
    return lost.stream()
        .flatMapToLong(
            range ->
                LongStream.range(
                    Math.max(need.startOffset(), range.startOffset()),
                    Math.min(need.endOffset, range.endOffset())));
  }

  /** See {@link LogDamage#restoredMarkers}. */
  static Callable<RestoredMarkers> load(PartitionLog log, Disk disk) {
    var aborted = new AbortedLoad(disk, log, log.segments());
    List<ActiveProducer> atEnd = log.producers().describe();
    Map<Long, Long> unreplicatedMarkers = log.producers().unreplicatedMarkers();
    long start = log.segments().get(0).baseOffset();
    boolean continuesBucket = log.tier().visibleStartOffset() < start;
    return () ->
        new RestoredMarkers(
            aborted.loadReadable(),
            continuesBucket ? producersAt(start, log) : List.of(),
            atEnd,
            unreplicatedMarkers);
  }

  /** A transaction may have all its records in the bucket. */
  private static List<ActiveProducer> producersAt(long offset, PartitionLog log)
      throws IOException {
    String name = LogFiles.name(offset, LogFiles.PRODUCERS);
    return log.snapshots()
        .producersAt(offset)
        .orElseThrow(() -> new IOException(name + " is missing or damaged"));
  }
}
