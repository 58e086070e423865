package io.gofka.log.partition;

import io.gofka.common.HeapShare;
import io.gofka.common.Loggers;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentTail;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Opens a log from its folder, after a clean stop or a crash; for a worker.
 *
 * <p>{@link SegmentRecovery} finds the segments and reports contradictions. Producer state and
 * leader epochs are completed from the headers of batches that their files don't cover yet, see
 * {@link LogReplay}. Files that are no longer needed are removed only after everything was found to
 * be valid; so opening a damaged log again gives the same result again. Only the content of deleted
 * segments is removed a little earlier: on a full disk, recovery may need that space for its own
 * files.
 */
public final class LogRecovery {
  private static final Logger LOG = Loggers.of(LogRecovery.class);

  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;
  private final LogConfig config;
  private final long timestampMs;
  private final RecoveryPoint.Thresholds thresholds;
  private final List<Long> baseOffsets = new ArrayList<>();
  private final List<Long> indexOffsets = new ArrayList<>();
  private final List<Long> snapshotOffsets = new ArrayList<>();
  private final List<Long> deletedOffsets = new ArrayList<>();
  private final List<Long> fenceOffsets = new ArrayList<>(0);
  private final List<String> leftovers = new ArrayList<>();
  private final AbortedRecovery aborted = new AbortedRecovery();
  private CleanerCheckpoint cleaned = CleanerCheckpoint.NEVER_CLEANED;
  private final List<OffsetRange> damage = new ArrayList<>();
  private boolean identified;
  private boolean isOnlyReplica;
  private Optional<LogPast> past = Optional.empty();
  private boolean hasScrubState;
  private boolean hasBranch;
  private long minLogStart;
  private LongSupplier restoredFrom = () -> Long.MAX_VALUE;
  private long journaledEndOffset;
  private boolean leavesSync;
  private long missingEndOffset;

  LogRecovery(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LogConfig config,
      long timestampMs,
      RecoveryPoint.Thresholds thresholds) {
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
    this.config = config;
    this.timestampMs = timestampMs;
    this.thresholds = thresholds;
  }

  /** Opens a log that has the whole heap's limit for its producers. */
  public static PartitionLog open(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LogConfig config,
      long timestampMs,
      double jitter)
      throws IOException {
    return open(
        disk,
        folder,
        partition,
        config,
        timestampMs,
        jitter,
        ProducerMemory.ofHeap(HeapShare.HEAP_BYTES));
  }

  /**
   * @param timestampMs wall clock
   * @param jitter see {@link PartitionLog}
   * @param memory limits the producers that are loaded; used by this thread only
   * @throws LogCorruptException when something that was durable is missing or damaged
   * @throws IOException when the disk fails
   */
  public static PartitionLog open(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LogConfig config,
      long timestampMs,
      double jitter,
      ProducerMemory memory)
      throws IOException {
    return of(disk, folder, partition, config, timestampMs).openLog(jitter, memory);
  }

  /** The same in two steps, with options before {@link #openLog}. */
  public static LogRecovery of(
      Disk disk, String folder, TopicIdPartition partition, LogConfig config, long timestampMs) {
    return new LogRecovery(
        disk, folder, partition, config, timestampMs, RecoveryPoint.Thresholds.DEFAULT);
  }

  /** The folder's {@code partition.metadata} is known to name the partition. */
  public LogRecovery identified() {
    identified = true;
    return this;
  }

  /** For {@link MissingStart}: the records before {@code logStartOffset} count as deleted. */
  public LogRecovery from(long logStartOffset) {
    minLogStart = logStartOffset;
    return this;
  }

  /** The log can't be copied again, see {@link LogReplay}. */
  public LogRecovery asOnlyReplica() {
    isOnlyReplica = true;
    return this;
  }

  /**
   * Damage that another replica may repair causes a {@link DamagedPlaceException}, in place of a
   * truncation or a {@link LogCorruptException}.
   */
  public LogRecovery stoppingAtDamage(LogPast known) {
    past = Optional.of(known);
    return this;
  }

  /**
   * The caller replays the journal, and then syncs the log.
   *
   * @param offset from where the journal has all acknowledged records. From there on, recovery cuts
   *     off an end that a power failure can have torn without a copy or a warning.
   * @param endOffset of the journal's last entry for this log; 0 if there is none
   */
  public LogRecovery restoredFrom(LongSupplier offset, long endOffset) {
    restoredFrom = offset;
    journaledEndOffset = endOffset;
    leavesSync = true;
    return this;
  }

  public PartitionLog openLog(double jitter, ProducerMemory memory) throws IOException {
    RecoveredLog recovered = recover(memory);
    PartitionLog log = new PartitionLog(disk, folder, partition, config, recovered, jitter);
    log.compaction().restore(cleaned);
    if (hasBranch) {
      log.restoreBranch();
    }
    if (hasScrubState) {
      log.damage().restore();
    }
    log.damage().add(damage);
    return log;
  }

  private RecoveredLog recover(ProducerMemory memory) throws IOException {
    List<String> names = disk.list(folder);
    if (SegmentSwap.isInterrupted(names)) {
      SegmentSwap.recover(disk, folder, partition);
      names = disk.list(folder);
    }
    hasBranch = names.contains(LogFiles.BRANCH);
    hasScrubState = names.contains(LogFiles.SCRUB_STATE);
    if (names.contains(LogFiles.CLEANER_OFFSET)) {
      cleaned = CleanerCheckpoint.read(disk, folder, partition);
    }
    for (String name : names) {
      LogFiles.offset(name, LogFiles.SEGMENT).ifPresent(baseOffsets::add);
      LogFiles.offset(name, LogFiles.INDEX).ifPresent(indexOffsets::add);
      LogFiles.offset(name, LogFiles.PRODUCERS).ifPresent(snapshotOffsets::add);
      LogFiles.offset(name, LogFiles.SEGMENT + LogFiles.DELETED).ifPresent(deletedOffsets::add);
      LogFiles.offset(name, LogFiles.FENCE).ifPresent(fenceOffsets::add);
      missingEndOffset = LogFiles.offset(name, LogFiles.MISSING).orElse(missingEndOffset);
      if (name.endsWith(LogFiles.DELETED) || name.endsWith(LogFiles.TEMPORARY)) {
        leftovers.add(name);
      }
    }
    long synced =
        names.contains(LogFiles.SYNCED_OFFSET) ? SyncedOffsetFile.read(disk, folder, partition) : 0;
    long storedLogStart =
        names.contains(LogFiles.LOG_START) ? LogStartFile.read(disk, folder, partition) : 0;
    if (leftovers.contains(LogFiles.TRUNCATION) && baseOffsets.isEmpty()) {
      removeSnapshotsAbove(storedLogStart);
    }
    Optional<LeaderEpochs> stored =
        names.contains(LogFiles.LEADER_EPOCHS) ? storedEpochs() : Optional.empty();
    // The start file may be missing: the first epoch begins where the log began when the epochs
    // were stored.
    long knownLogStart = Math.max(storedLogStart, stored.map(LeaderEpochs::firstOffset).orElse(0L));
    knownLogStart = Math.max(knownLogStart, minLogStart);
    Optional<LeaderEpochs> recent =
        leftovers.contains(LogFiles.RECENT_EPOCHS)
            ? RecentEpochs.read(disk, folder, partition)
            : Optional.empty();
    SegmentRecovery.Result found =
        new SegmentRecovery(
                disk, folder, partition, config, timestampMs, cleaned, deletedOffsets, aborted)
            .stoppingAtDamage(past, isOnlyReplica)
            .restoredFrom(restoredFrom, journaledEndOffset)
            .knowing(recent.orElseGet(LeaderEpochs::new))
            .recover(
                baseOffsets, indexOffsets, knownLogStart, Math.max(synced, syncedBefore(stored)));
    if (found.damagedPlace().isPresent()) {
      throw stopAt(found.damagedPlace().get(), found);
    }
    damage.addAll(found.damage());
    long logStartOffset = found.logStartOffset();
    List<Segment> segments = found.segments();
    Segment active = segments.get(segments.size() - 1);
    LogSnapshots.Found snapshot =
        LogSnapshots.load(
            disk,
            folder,
            partition,
            snapshotOffsets,
            segments.get(0).baseOffset(),
            active.endOffset(),
            timestampMs,
            memory);
    Optional<LeaderEpochs> known = stored.filter(epochs -> knowsAll(epochs, found, logStartOffset));
    LeaderEpochs epochs = known.orElseGet(LeaderEpochs::new);
    // Later epochs may be from before a truncation; the batches' headers have the valid ones.
    epochs.truncateFromEnd(found.provenOffset());
    ReplayedEpochs replayed =
        replay(found, snapshot, epochs, known.isPresent() ? found.provenOffset() : 0);
    epochs.beginAt(logStartOffset);
    LogSnapshots snapshots = new LogSnapshots(disk, folder, partition, snapshotOffsets);
    snapshots.keepAlso(baseOffsets::contains); // Whether the log is tiered is not known here.
    RecoveryPoint recoveryPoint =
        new RecoveryPoint(disk, folder, partition, epochs, snapshot.state(), snapshots, thresholds);
    freeSpace();
    if (!replayed.withDoubts(cleaned).equals(cleaned)) {
      cleaned = replayed.withDoubts(cleaned);
      cleaned.write(disk, folder, partition); // Before the epochs are stored as if they were exact.
    }
    if (leftovers.remove(LogFiles.RECENT_EPOCHS)) {
      if (recent.isPresent() && recent.get().latestStartOffset() < active.endOffset()) {
        recoveryPoint.recentEpochs().onFound();
      } else {
        removeOutdated(LogFiles.RECENT_EPOCHS);
      }
    }
    for (long fenceOffset : fenceOffsets) {
      if (fenceOffset <= active.endOffset()) {
        snapshot.state().fenceTransactionsBefore(fenceOffset);
      } else {
        removeOutdated(LogFiles.name(fenceOffset, LogFiles.FENCE));
      }
    }
    if (snapshot.offset() < found.provenOffset() || (known.isEmpty() && found.provenOffset() > 0)) {
      recoveryPoint.onStateFilesBehind();
    }
    Proven proven = prove(found, active, recoveryPoint, synced);
    if (leftovers.contains(LogFiles.TRUNCATION)) {
      // Otherwise another crash could bring back the truncated records in the place of new ones.
      repair(List.of(active), Math.max(found.indexedOffset(), synced));
    }
    if (cleaned.equals(CleanerCheckpoint.UNKNOWN)) {
      // The possible gaps are known now: the segments found were valid.
      cleaned =
          new CleanerCheckpoint(0, active.baseOffset() + 1, new Removals(active.endOffset(), 0));
      cleaned.write(disk, folder, partition);
    }
    if (!identified) {
      nameOwner();
    }
    if (logStartOffset > storedLogStart) {
      LogStartFile.write(disk, folder, partition, logStartOffset);
    }
    removeLeftovers(found.leftovers());
    return new RecoveredLog(
        segments,
        logStartOffset,
        proven.flushedOffset(),
        synced,
        proven.unproven(),
        found.hasCutDamage(),
        found.hasCutDamage() || names.contains(LogFiles.UNREPORTED_CUT),
        epochs,
        snapshot.state(),
        snapshots,
        recoveryPoint);
  }

  /** For a file about offsets that the log has lost, before other records get these offsets. */
  private void removeOutdated(String name) throws IOException {
    disk.delete(LogFiles.in(folder, name));
    disk.syncFolder(folder);
  }

  private DamagedPlaceException stopAt(DamagedPlace place, SegmentRecovery.Result found)
      throws IOException {
    // Behind missing offsets, a later marker could end a transaction whose own marker is missing.
    boolean isContinued = place.kind() == DamagedPlace.Kind.MISSING && hasBatchesAfter(place);
    if (!isOnlyReplica || !(place.kind() == DamagedPlace.Kind.CHANGED || isContinued)) {
      return new DamagedPlaceException(place);
    }
    long endOffset = place.cut().offset();
    snapshotOffsets.removeIf(offset -> offset > endOffset);
    LogSnapshots.Found producers =
        LogSnapshots.load(
            disk,
            folder,
            partition,
            snapshotOffsets,
            found.segments().get(0).baseOffset(),
            endOffset,
            timestampMs,
            new ProducerMemory(0)); // Open transactions are kept whatever the limit is.
    replay(found, producers, new LeaderEpochs(), endOffset);
    return new DamagedPlaceException(
        producers.state().openTransactions() > 0
            ? place.as(DamagedPlace.Kind.IN_TRANSACTION)
            : place);
  }

  private boolean hasBatchesAfter(DamagedPlace place) throws IOException {
    for (long baseOffset : baseOffsets) {
      if (baseOffset > place.cut().baseOffset()
          && disk.size(LogFiles.segment(folder, baseOffset)) > 0) {
        return true;
      }
    }
    return false;
  }

  /** An emptied log got a snapshot, but not its new start: that snapshot proves no records. */
  private void removeSnapshotsAbove(long logStartOffset) throws IOException {
    for (long offset : snapshotOffsets) {
      if (offset > logStartOffset) {
        disk.delete(LogFiles.producers(folder, offset));
        disk.syncFolder(folder);
      }
    }
    snapshotOffsets.removeIf(offset -> offset > logStartOffset);
  }

  private Optional<LeaderEpochs> storedEpochs() throws IOException {
    return DerivedFiles.read(
            disk, LogFiles.in(folder, LogFiles.LEADER_EPOCHS), LogFiles.MAX_SIDE_FILE_BYTES)
        .flatMap(file -> Stamp.fromText(partition, LogFiles.LEADER_EPOCHS, file))
        .flatMap(LeaderEpochs::decode);
  }

  /** Snapshots and leader epochs are written only after everything before them is durable. */
  private long syncedBefore(Optional<LeaderEpochs> stored) {
    long synced = snapshotOffsets.isEmpty() ? 0 : snapshotOffsets.get(snapshotOffsets.size() - 1);
    List<OffsetAndEpoch> entries = stored.map(LeaderEpochs::entries).orElse(List.of());
    return entries.isEmpty() ? synced : Math.max(synced, entries.get(entries.size() - 1).offset());
  }

  /** False for an outdated file, which lacks epochs that an index contains. */
  private static boolean knowsAll(
      LeaderEpochs epochs, SegmentRecovery.Result found, long logStartOffset) {
    if (epochs.epochAt(logStartOffset) == LeaderEpochs.NONE) {
      return false;
    }
    for (Segment segment : found.segments()) {
      long last = segment.endOffset() - 1;
      if (segment.sizeBytes() > 0
          && last >= logStartOffset
          && last < found.provenOffset()
          && epochs.epochAt(last) != segment.summary().lastEpoch()) {
        return false;
      }
    }
    // The index of the active segment may cover only a part of it.
    return found
        .lastProven()
        .filter(last -> last.offset() >= logStartOffset)
        .map(last -> epochs.epochAt(last.offset()) == last.leaderEpoch())
        .orElse(true);
  }

  /**
   * Writes {@code partition.metadata} if a crash has lost it. Without it, a later topic of the same
   * name would take over the records.
   */
  private void nameOwner() throws IOException {
    String file = LogFiles.in(folder, LogFiles.PARTITION_METADATA);
    boolean named =
        disk.readStart(file, PartitionMetadata.MAX_BYTES)
            .flatMap(content -> PartitionMetadata.decode(content, partition.toString()))
            .isPresent();
    if (!named) {
      disk.write(file, PartitionMetadata.encode(partition));
    }
  }

  // ---- make the result durable

  /**
   * Everything below the offset is durable; of the last segment, this part has to be written again
   * before a sync counts.
   */
  private record Proven(long flushedOffset, Optional<SegmentTail> unproven) {}

  /**
   * Writes the files that the crash has prevented, and syncs what has to be durable before it can
   * be read: a process killed before its sync may have written it.
   *
   * <p>Everything else is left to the first sync of the log, as only a sync reports records as
   * durable.
   *
   * @param syncedOffset according to the {@link SyncedOffsetFile}
   */
  private Proven prove(
      SegmentRecovery.Result found, Segment active, RecoveryPoint recoveryPoint, long syncedOffset)
      throws IOException {
    Set<Segment> toProve = new LinkedHashSet<>(found.unproven());
    Set<Segment> toSync = new LinkedHashSet<>();
    int tail = active.sizeBytes() - found.proven().sizeBytes();
    if (tail >= thresholds.maxBytes() || !toProve.isEmpty()) {
      toProve.remove(active); // Last: its index proves that everything before it is durable.
      toProve.add(active);
    }
    boolean synced = !toProve.isEmpty() || (config.asksForSyncs() && !leavesSync);
    if (!toProve.isEmpty() || (tail > 0 && synced)) {
      toSync.addAll(toProve);
      toSync.remove(active);
      toSync.add(active);
      repair(List.copyOf(toSync), Math.max(found.indexedOffset(), syncedOffset));
      if (toProve.isEmpty()) { // No index tells the next start of this sync.
        new SyncedOffsetFile(disk, folder, partition, syncedOffset)
            .advanceTo(active.endOffset())
            .run();
      }
    }
    recoveryPoint.catchUp(List.copyOf(toProve));
    recoveryPoint.startAt(
        active, toProve.isEmpty() ? found.proven().sizeBytes() : active.sizeBytes());
    if (synced) {
      return new Proven(active.endOffset(), Optional.empty());
    }
    return new Proven(
        found.provenOffset(),
        tail > 0 && syncedOffset < active.endOffset()
            ? Optional.of(SegmentTail.behind(found.proven(), active.summary(), syncedOffset))
            : Optional.empty());
  }

  /**
   * An earlier process may have had a failed sync, after which the page cache can have data that
   * the disk doesn't, and another sync would not write it. Therefore the data is written again
   * before it is synced.
   */
  private void repair(List<Segment> segments, long durableOffset) throws IOException {
    LogRepair repair = new LogRepair(disk, folder, segments, durableOffset, true, () -> {});
    try {
      repair.run();
    } finally {
      repair.discard();
      segments.forEach(Segment::close);
    }
  }

  /**
   * Empties the deleted segments and removes all but the last one. Until the log's start is stored,
   * that file's name may be the only proof that the records before the log's first segment were
   * deleted, not lost.
   */
  private void freeSpace() throws IOException {
    String sign =
        deletedOffsets.isEmpty()
            ? ""
            : LogFiles.name(
                deletedOffsets.get(deletedOffsets.size() - 1), LogFiles.SEGMENT + LogFiles.DELETED);
    for (String name : leftovers) {
      if (name.equals(sign)) {
        DiskFile file = disk.open(LogFiles.in(folder, name));
        try {
          file.truncate(0);
        } finally {
          file.release();
        }
      } else if (name.endsWith(LogFiles.DELETED)) {
        disk.delete(LogFiles.in(folder, name));
      }
    }
  }

  private void removeLeftovers(List<Long> gone) throws IOException {
    if (!deletedOffsets.isEmpty()) {
      disk.syncFolder(folder); // A killed process may have created the first segment.
    }
    for (String name : leftovers) {
      disk.delete(LogFiles.in(folder, name));
    }
    for (long baseOffset : gone) {
      disk.delete(LogFiles.index(folder, baseOffset));
      String segment = LogFiles.segment(folder, baseOffset);
      if (baseOffset < missingEndOffset && baseOffsets.contains(baseOffset)) {
        disk.rename(segment, segment + LogFiles.DAMAGED);
        LOG.warn(
            "{}: the log has gone on without the segment that was put back; it is kept as {}",
            partition,
            segment + LogFiles.DAMAGED);
      } else {
        disk.delete(segment);
      }
    }
    if (!gone.isEmpty()) {
      LOG.info("{}: removed the files of deleted segments at {}", partition, gone);
      disk.syncFolder(folder);
    }
  }

  // ---- state from the batches' headers

  private ReplayedEpochs replay(
      SegmentRecovery.Result found,
      LogSnapshots.Found snapshot,
      LeaderEpochs epochs,
      long epochsKnownTo)
      throws IOException {
    List<Segment> segments = found.segments();
    // The tail was just scanned, so its headers and markers are intact.
    long tailOffset = found.proven().endOffset();
    var replay =
        new LogReplay(
            partition,
            config.indexIntervalBytes(),
            isOnlyReplica ? tailOffset : 0,
            past.isPresent() && !isOnlyReplica);
    aborted.findBefore(snapshot.offset(), segments, replay);
    if (snapshot.offset() < cleaned.removals().continuableFrom()) {
      OutdatedTransactions.removeFrom(snapshot, segments, replay);
    }
    long from = Math.min(snapshot.offset(), epochsKnownTo);
    var replayed = new ReplayedEpochs(epochs, epochsKnownTo);
    for (Segment segment : segments) {
      if (segment.endOffset() <= from || segment.sizeBytes() == 0) {
        continue;
      }
      replay.over(
          segment,
          from == tailOffset ? Span.behind(found.proven(), segment) : Span.around(from, segment),
          snapshot,
          batch -> {
            replayed.onBatch(batch);
            if (batch.baseOffset() >= snapshot.offset()) {
              snapshot
                  .state()
                  .appended(batch, timestampMs)
                  .ifPresent(transaction -> aborted.found(segment, transaction));
            }
          });
    }
    damage.addAll(replay.skipped());
    return replayed;
  }
}
