package io.gofka.log.partition;

import io.gofka.common.Loggers;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.DamagedPlace.Kind;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentScan;
import io.gofka.log.segment.SegmentScan.Part;
import io.gofka.log.segment.SegmentSummary;
import io.gofka.log.segment.SparseIndex;
import io.gofka.log.segment.TailScan;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Finds the segments of a log after a crash; for a worker.
 *
 * <p>Several files prove that the log was durable up to some offset. Everything that an index
 * covers was synced before the index was written; disk tasks run in order, so everything before
 * that was synced, too. Producer snapshots, leader epochs and the synced offset are written after a
 * sync as well. After the highest proven offset, an incomplete batch is the result of the crash and
 * is truncated; see {@link InvalidTail} for damage there. Before it, missing or damaged data was
 * durable once: that causes a {@link LogCorruptException}, and nothing is truncated. A single
 * flipped bit usually has neither effect, see {@link TailScan}.
 *
 * <p>With a {@link LogPast}, the search ends at a {@link DamagedPlace} instead, unless a power
 * failure can explain the damage. In a partition's only replica, missing data is such a place too.
 */
final class SegmentRecovery {
  private static final Logger LOG = Loggers.of(SegmentRecovery.class);

  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;
  private final LogConfig config;
  private final long timestampMs;
  private final CleanerCheckpoint cleaned;
  private final List<Long> deletedOffsets;
  private final AbortedRecovery aborted;
  private Optional<LogPast> past = Optional.empty();
  private boolean isOnlyReplica;
  private LeaderEpochs recentEpochs = new LeaderEpochs();
  private Optional<DamagedPlace> damagedPlace = Optional.empty();
  // An index has batches that the segments lack. Refused, unless missing offsets explain that.
  private Optional<LogCorruptException> unexplained = Optional.empty();
  private final Map<Long, SegmentSummary> summaries = new HashMap<>();
  private final Map<Long, List<AbortedTransaction>> knownAborted = new HashMap<>();
  private final List<Long> damagedIndexes = new ArrayList<>();
  private final List<Segment> segments = new ArrayList<>();
  private final List<Segment> unproven = new ArrayList<>();
  private final List<OffsetRange> damage = new ArrayList<>();
  private long logStartOffset;
  private long syncedOffset;
  private LongSupplier restoredFrom = () -> Long.MAX_VALUE;
  private long journaledEndOffset;
  private long provenOffset;
  private boolean hasCutDamage;
  private Optional<OffsetAndEpoch> lastProven = Optional.empty();
  private SegmentSummary proven = SegmentSummary.empty(0);

  /**
   * The segments found.
   *
   * @param unproven complete segments whose index doesn't cover them, and the last one if its index
   *     is damaged
   * @param leftovers base offsets of segments below the log start that are to be removed
   * @param logStartOffset the first readable offset
   * @param provenOffset end of the range that is covered by indexes and was not scanned
   * @param lastProven the last record before it, with its leader epoch
   * @param indexedOffset the highest offset that an index covers, also behind a lost index
   * @param proven the part of the last segment that its index covers
   * @param hasCutDamage see {@link LogDurability#hasCutDamage}
   * @param damage see {@link TailScan#damage}
   * @param damagedPlace if present, the segments end there, and nothing was truncated
   */
  record Result(
      List<Segment> segments,
      List<Segment> unproven,
      List<Long> leftovers,
      long logStartOffset,
      long provenOffset,
      Optional<OffsetAndEpoch> lastProven,
      long indexedOffset,
      SegmentSummary proven,
      boolean hasCutDamage,
      List<OffsetRange> damage,
      Optional<DamagedPlace> damagedPlace) {}

  /**
   * @param timestampMs wall clock
   * @param cleaned what compaction has done to the log
   * @param deletedOffsets base offsets of segments that were renamed for deletion
   */
  SegmentRecovery(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LogConfig config,
      long timestampMs,
      CleanerCheckpoint cleaned,
      List<Long> deletedOffsets,
      AbortedRecovery aborted) {
    this.cleaned = cleaned;
    this.deletedOffsets = deletedOffsets;
    this.aborted = aborted;
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
    this.config = config;
    this.timestampMs = timestampMs;
  }

  /** See {@link LogRecovery#stoppingAtDamage}. */
  SegmentRecovery stoppingAtDamage(Optional<LogPast> known, boolean onlyReplica) {
    past = known;
    isOnlyReplica = onlyReplica;
    return this;
  }

  /** See {@link LogRecovery#restoredFrom}. */
  SegmentRecovery restoredFrom(LongSupplier offset, long endOffset) {
    restoredFrom = offset;
    journaledEndOffset = endOffset;
    return this;
  }

  /** Whether the log may be cut at this offset, because the replay brings its record back. */
  private boolean isJournaled(long offset) {
    return offset < journaledEndOffset
        && offset >= Math.max(syncedOffset, restoredFrom.getAsLong());
  }

  /** See {@link RecentEpochs}. */
  SegmentRecovery knowing(LeaderEpochs recent) {
    recentEpochs = recent;
    return this;
  }

  /**
   * @param baseOffsets of the existing segments, ascending
   * @param indexOffsets of the existing indexes
   * @param syncedBefore up to where other files prove that the log was durable
   */
  Result recover(List<Long> baseOffsets, List<Long> indexOffsets, long logStart, long syncedBefore)
      throws IOException {
    logStartOffset = logStart;
    if (!baseOffsets.isEmpty() && wereDeletedBefore(baseOffsets.get(0), indexOffsets)) {
      logStartOffset = Math.max(logStart, baseOffsets.get(0));
    }
    int first = 0;
    while (first + 1 < baseOffsets.size() && baseOffsets.get(first + 1) <= logStartOffset) {
      first++;
    }
    List<Long> live = baseOffsets.subList(first, baseOffsets.size());
    readIndexes(baseOffsets, first, indexOffsets);
    collectEvidence(indexOffsets, syncedBefore);
    if (!live.isEmpty() && live.get(0) > logStartOffset) {
      if (syncedOffset > 0) {
        throw corrupt(
            "the first segment begins at " + live.get(0) + ", the log at " + logStartOffset,
            logStartOffset);
      }
      refuseUnexplained();
      setAside(
          live, logStartOffset); // The crash has lost even the first segment's directory entry.
    } else {
      walk(live);
    }
    if (live.isEmpty()) {
      damagedPlace =
          missingAfter(
              new LogCut(logStartOffset, logStartOffset, 0, logStartOffset), Optional.empty());
    }
    if (damagedPlace.isPresent()) {
      return result(List.of());
    }
    refuseUnexplained();
    long end = segments.isEmpty() ? 0 : last().endOffset();
    if (end < syncedOffset) {
      throw corrupt("the log ends at " + end, end);
    }
    List<Long> leftovers = new ArrayList<>(baseOffsets.subList(0, first));
    indexOffsets.stream()
        .filter(offset -> !live.contains(offset) && !leftovers.contains(offset))
        .forEach(leftovers::add);
    if (segments.isEmpty() || end < logStartOffset) {
      startEmpty(live, end, leftovers);
    } else {
      continueAfterGap();
    }
    return result(leftovers);
  }

  private Result result(List<Long> leftovers) {
    return new Result(
        segments,
        unproven,
        leftovers,
        logStartOffset,
        provenOffset,
        lastProven,
        summaries.values().stream()
            .mapToLong(SegmentSummary::endOffset)
            .reduce(provenOffset, Math::max),
        proven,
        hasCutDamage,
        damage,
        damagedPlace);
  }

  /**
   * Whether earlier segments were deleted although the log start could not be stored, because the
   * disk was full. So the name of a log's first segment must be durable while the file of a deleted
   * one exists or can come back. An index after the last deleted segment belongs to a segment that
   * is lost.
   */
  private boolean wereDeletedBefore(long baseOffset, List<Long> indexOffsets) {
    long lastIndex =
        indexOffsets.stream().filter(index -> index < baseOffset).reduce(-1L, Math::max);
    return deletedOffsets.stream()
        .anyMatch(deleted -> lastIndex <= deleted && deleted < baseOffset);
  }

  private Segment last() {
    return segments.get(segments.size() - 1);
  }

  // ---- what was durable

  private void readIndexes(List<Long> baseOffsets, int first, List<Long> indexOffsets)
      throws IOException {
    for (long baseOffset : indexOffsets) {
      if (baseOffsets.indexOf(baseOffset) >= 0 && baseOffsets.indexOf(baseOffset) < first) {
        continue; // It will be removed with its segment.
      }
      Optional<SegmentSummary> summary =
          DerivedFiles.read(disk, LogFiles.index(folder, baseOffset), IndexFile.HEADER_BYTES)
              .flatMap(header -> IndexFile.decodeSummary(header, partition, baseOffset));
      if (!baseOffsets.contains(baseOffset)) {
        boolean deleted =
            summary.map(SegmentSummary::coveredEndOffset).orElse(Long.MAX_VALUE) <= logStartOffset;
        if (!deleted) {
          onIndexAhead(
              corrupt("the segment of the index at " + baseOffset + " is missing", baseOffset));
          summary.ifPresent(lost -> syncedOffset = Math.max(syncedOffset, lost.endOffset()));
        }
      } else if (summary.isPresent()) {
        summaries.put(baseOffset, summary.get());
      } else {
        damagedIndexes.add(baseOffset);
      }
    }
  }

  private void onIndexAhead(LogCorruptException contradiction) throws LogCorruptException {
    if (!stopsAtMissingOffsets()) {
      throw contradiction;
    }
    unexplained = unexplained.or(() -> Optional.of(contradiction));
  }

  private void refuseUnexplained() throws LogCorruptException {
    if (unexplained.isPresent()) {
      throw unexplained.get();
    }
  }

  /** A replica that has other replicas is copied again instead. */
  private boolean stopsAtMissingOffsets() {
    return isOnlyReplica && past.isPresent();
  }

  /**
   * Determines up to where the log was durable. Below the log start nothing is required: records
   * there were deleted on request.
   */
  private void collectEvidence(List<Long> indexOffsets, long syncedBefore) {
    long synced = Math.max(syncedOffset, Math.max(syncedBefore, cleaned.cleanOffset()));
    for (long baseOffset : indexOffsets) {
      synced = Math.max(synced, baseOffset);
    }
    for (SegmentSummary summary : summaries.values()) {
      synced = Math.max(synced, summary.endOffset());
    }
    syncedOffset = synced > logStartOffset ? synced : 0;
  }

  // ---- the segments in order

  private void walk(List<Long> baseOffsets) throws IOException {
    boolean allProven = true;
    for (int i = 0; i < baseOffsets.size(); i++) {
      List<Long> rest = baseOffsets.subList(i + 1, baseOffsets.size());
      Optional<Long> next = rest.isEmpty() ? Optional.empty() : Optional.of(rest.get(0));
      Found found = segment(baseOffsets.get(i), rest);
      segments.add(found.segment);
      proven = found.known.summary();
      if (allProven) {
        provenOffset = proven.endOffset();
        if (proven.sizeBytes() > 0) {
          lastProven = Optional.of(new OffsetAndEpoch(provenOffset - 1, proven.lastEpoch()));
        }
      }
      allProven &= found.proven;
      if (next.isPresent() && found.isFollowedBy(next.get())) {
        if (!found.proven) {
          unproven.add(found.segment);
        }
        continue;
      }
      Optional<Kind> kind = damageKind(found, next.isPresent());
      if (kind.isEmpty()) {
        damagedPlace = missingAfter(endOf(found.segment), next);
      }
      if (damagedPlace.isEmpty()) {
        refuseUnexplained();
        damagedPlace = kind.map(it -> placeAfter(found.segment, it));
      }
      if (damagedPlace.isPresent()) {
        return;
      }
      cut(found, next);
      if (damagedIndexes.contains(found.segment.baseOffset())) {
        unproven.add(found.segment);
      }
      if (!rest.isEmpty()) {
        setAside(rest, found.segment.endOffset());
      }
      return;
    }
  }

  /**
   * @param proven whether its index covers all of it
   * @param known the part of it that its index covers
   * @param isUnreadable whether a bad sector has ended its scan
   */
  private record Found(
      Segment segment, long fileSize, boolean proven, Indexed known, boolean isUnreadable) {
    boolean isFollowedBy(long nextBaseOffset) {
      return segment.summary().coveredEndOffset() == nextBaseOffset;
    }
  }

  private Found segment(long baseOffset, List<Long> later) throws IOException {
    Optional<Long> next = later.stream().findFirst();
    long fileSize = disk.size(LogFiles.segment(folder, baseOffset));
    SegmentSummary summary = summaries.getOrDefault(baseOffset, SegmentSummary.empty(baseOffset));
    if (summary.sizeBytes() > fileSize) {
      onIndexAhead(
          corrupt(
              "the segment at "
                  + baseOffset
                  + " has "
                  + fileSize
                  + " bytes, but its index covers "
                  + summary.sizeBytes(),
              baseOffset));
      summaries.remove(baseOffset);
      summary = SegmentSummary.empty(baseOffset);
    }
    if (next.isPresent() && summary.coveredEndOffset() > next.get()) {
      throw corrupt(
          "the segment at "
              + baseOffset
              + " goes up to "
              + summary.coveredEndOffset()
              + ", the next one begins at "
              + next.get(),
          baseOffset);
    }
    boolean whole =
        next.isPresent()
            && summaries.containsKey(baseOffset)
            && summary.coveredEndOffset() == next.get();
    if (whole) {
      Segment segment = found(baseOffset, summary);
      Indexed known = new Indexed(summary, new SparseIndex());
      return new Found(segment, fileSize, true, known, false);
    }
    Indexed known = known(baseOffset);
    Scanned scanned = scan(baseOffset, (int) Math.min(fileSize, Integer.MAX_VALUE), known, later);
    Indexed found = scanned.valid;
    if (found.summary().sizeBytes() < summary.sizeBytes() && past.isEmpty()) {
      throw corrupt(
          "the segment at " + baseOffset + " is damaged at position " + found.summary().sizeBytes(),
          found.summary().endOffset());
    }
    if (next.isPresent() && found.summary().endOffset() > next.get()) {
      throw corrupt(
          "the segment at "
              + baseOffset
              + " goes up to "
              + found.summary().endOffset()
              + ", the next one begins at "
              + next.get(),
          baseOffset);
    }
    if (next.isPresent() && mayHaveLostItsEnd(found.summary(), baseOffset, fileSize, next.get())) {
      found = new Indexed(found.summary().coveringUpTo(next.get()), found.index());
    }
    Segment segment = found(baseOffset, found.summary());
    segment.install(found);
    segment.syncs().onRecoveredWith(damage);
    aborted.scanned(
        segment, knownAborted.getOrDefault(baseOffset, List.of()), known.summary().endOffset());
    return new Found(segment, fileSize, false, known, scanned.isUnreadable);
  }

  private Segment found(long baseOffset, SegmentSummary summary) throws IOException {
    Segment segment = new Segment(disk, folder, baseOffset, timestampMs, summary);
    if (segment.writtenMs().isPresent()) {
      segment.writtenAt(disk.lastWrittenMs(segment.path()));
    }
    return segment;
  }

  /** The part of a segment that a valid index covers. */
  private Indexed known(long baseOffset) throws IOException {
    Indexed nothing = new Indexed(SegmentSummary.empty(baseOffset), new SparseIndex());
    if (!summaries.containsKey(baseOffset)) {
      return nothing;
    }
    Optional<Indexed> whole =
        DerivedFiles.read(disk, LogFiles.index(folder, baseOffset), LogFiles.MAX_SIDE_FILE_BYTES)
            .flatMap(content -> decode(content, baseOffset));
    if (whole.isEmpty()) {
      damagedIndexes.add(baseOffset); // Its header is valid and is still used.
    }
    return whole.orElse(nothing);
  }

  private Optional<Indexed> decode(byte[] file, long baseOffset) {
    Optional<Indexed> indexed = IndexFile.decode(file, partition, baseOffset);
    Optional<List<AbortedTransaction>> transactions =
        IndexFile.decodeAborted(file, partition, baseOffset);
    if (indexed.isEmpty() || transactions.isEmpty()) {
      return Optional.empty();
    }
    knownAborted.put(baseOffset, transactions.get());
    return indexed;
  }

  /** See {@link TailScan.Bounds#laterEpoch}. */
  private int firstEpochIn(List<Long> baseOffsets) throws IOException {
    for (long baseOffset : baseOffsets) {
      String path = LogFiles.segment(folder, baseOffset);
      if (disk.size(path) > 0) {
        var header = ByteBuffer.allocate(RecordBatch.MAGIC_AT + 1);
        try (DiskFile file = disk.open(path)) {
          file.read(header, 0);
        } catch (UnreadableException badSector) {
          return Integer.MAX_VALUE;
        }
        return header.get(RecordBatch.MAGIC_AT) == RecordBatch.MAGIC
            ? header.getInt(RecordBatch.PARTITION_LEADER_EPOCH_AT)
            : Integer.MAX_VALUE;
      }
    }
    return LeaderEpochs.NONE;
  }

  private record Scanned(Indexed valid, boolean isUnreadable) {}

  private Scanned scan(long baseOffset, int size, Indexed known, List<Long> later)
      throws IOException {
    if (known.summary().sizeBytes() == size) {
      return new Scanned(known, false);
    }
    int laterEpoch = firstEpochIn(later);
    DiskFile file = disk.open(LogFiles.segment(folder, baseOffset));
    try {
      var bounds =
          new TailScan.Bounds(
              baseOffset,
              size,
              cleaned.mayHaveGaps(baseOffset),
              lastEpoch(),
              syncedOffset,
              later.stream().findFirst(),
              laterEpoch,
              epoch -> epoch <= laterEpoch || past.isEmpty() || past.get().mayHaveEpoch(epoch),
              recentEpochs::certainEpochAt);
      var scan =
          new TailScan(file, bounds, config.indexIntervalBytes()).replacing(this::isJournaled);
      Indexed found = scan.run(known);
      if (scan.unreadable().isPresent() && past.isEmpty()) {
        throw scan.unreadable().get();
      }
      damage.addAll(scan.damage());
      for (OffsetRange range : scan.damage()) {
        LOG.warn(
            "{}: the disk has damaged {} in {}",
            partition,
            range,
            LogFiles.segment(folder, baseOffset));
      }
      for (int position : scan.correctedPositions()) {
        LOG.warn(
            "{}: corrected a bit that the disk has flipped in {}, at position {}",
            partition,
            LogFiles.segment(folder, baseOffset),
            position);
      }
      return new Scanned(found, scan.unreadable().isPresent());
    } finally {
      file.release();
    }
  }

  /** Epoch of the last record in the segments before. */
  private int lastEpoch() {
    for (int i = segments.size() - 1; i >= 0; i--) {
      if (segments.get(i).sizeBytes() > 0) {
        return segments.get(i).summary().lastEpoch();
      }
    }
    return 0;
  }

  /**
   * Whether compaction may have removed the last batches of a segment, so that the gap before the
   * next one is no loss. An index that covers the whole file would contain that range; if it
   * doesn't, a segment is missing.
   */
  private boolean mayHaveLostItsEnd(
      SegmentSummary found, long baseOffset, long fileSize, long nextBaseOffset) {
    boolean indexSaysNo =
        summaries.containsKey(baseOffset) && summaries.get(baseOffset).sizeBytes() == fileSize;
    return !indexSaysNo
        && cleaned.mayHaveGaps(baseOffset)
        && found.sizeBytes() == fileSize
        && (nextBaseOffset <= syncedOffset || cleaned.hasTakenUpTo(nextBaseOffset));
  }

  // ---- the end of the log

  /** Empty if the log is cut after the segment's valid batches, or refused. */
  private Optional<Kind> damageKind(Found found, boolean isFollowed) throws IOException {
    Segment segment = found.segment;
    if (past.isEmpty() || segment.sizeBytes() == found.fileSize) {
      return Optional.empty();
    }
    // Asked in any case: a later attempt must get the answer of the start.
    boolean mayHaveLostPower = past.get().mayHaveLostPower();
    boolean reachesSyncedOffset = segment.endOffset() >= syncedOffset;
    boolean mayBeUnsynced = reachesSyncedOffset && !damagedIndexes.contains(segment.baseOffset());
    if (found.isUnreadable && !(mayBeUnsynced && isJournaled(segment.endOffset()))) {
      return Optional.of(Kind.UNREADABLE);
    }
    if (mayBeUnsynced && segment.endOffset() >= restoredFrom.getAsLong()) {
      return Optional.empty();
    }
    boolean hasNoRecords = found.fileSize - segment.sizeBytes() <= RecordBatch.HEADER_BYTES;
    if (isOnlyReplica && !reachesSyncedOffset && hasNoRecords) {
      return Optional.empty(); // The offsets are missing: see LogTruncation.leaveGap.
    }
    if (isFollowed && !isOnlyReplica && !reachesSyncedOffset) {
      return Optional.of(Kind.CHANGED); // The segment was complete, so it has no unfinished write.
    }
    try (DiskFile file = disk.open(segment.path())) {
      var tail = new InvalidTail(file, segment, found.fileSize);
      boolean mayBeTorn = mayBeUnsynced && (mayHaveLostPower || tail.mayBeUnfinishedWrite());
      if (tail.isUnfinishedWrite() || (mayBeTorn && !(isOnlyReplica && tail.hasIntactBatch()))) {
        return Optional.empty();
      }
      if (isOnlyReplica && !mayBeTorn && reachesSyncedOffset && tail.mayBeUnfinishedWrite()) {
        // Only the damaged index could tell whether the later batches are a record's value.
        return Optional.empty();
      }
      if (isOnlyReplica) {
        verifyBefore(file, found);
      }
      return Optional.of(mayBeTorn ? Kind.MAY_BE_TORN : Kind.CHANGED);
    } catch (UnreadableException furtherOn) {
      return Optional.of(Kind.UNREADABLE);
    }
  }

  private DamagedPlace placeAfter(Segment valid, Kind kind) {
    return new DamagedPlace(partition, endOf(valid), lastEpoch(), syncedOffset, kind);
  }

  private static LogCut endOf(Segment valid) {
    return new LogCut(valid.endOffset(), valid.baseOffset(), valid.sizeBytes(), valid.endOffset());
  }

  /** The durable offsets between the valid batches and the next segment, or the log's end. */
  private Optional<DamagedPlace> missingAfter(LogCut valid, Optional<Long> next) {
    long endOffset = next.orElse(syncedOffset);
    boolean isMissing =
        stopsAtMissingOffsets()
            && valid.offset() < Math.min(syncedOffset, endOffset)
            && endOffset - valid.baseOffset() <= Integer.MAX_VALUE;
    return isMissing
        ? Optional.of(
            new DamagedPlace(partition, valid, lastEpoch(), syncedOffset, Kind.MISSING, endOffset))
        : Optional.empty();
  }

  private void cut(Found found, Optional<Long> next) throws IOException {
    Segment segment = found.segment;
    if (segment.endOffset() < syncedOffset) {
      throw corrupt(
          "the segment at "
              + segment.baseOffset()
              + " ends at offset "
              + segment.endOffset()
              + next.map(offset -> ", the next one begins at " + offset).orElse(""),
          segment.endOffset());
    }
    long torn = found.fileSize - segment.sizeBytes();
    if (torn == 0) {
      return;
    }
    if (damagedIndexes.contains(segment.baseOffset())) {
      throw corrupt(
          segment.path()
              + " has no complete batch at position "
              + segment.sizeBytes()
              + ", and its index is damaged, too",
          segment.endOffset());
    }
    DiskFile file = disk.open(segment.path());
    try {
      verifyBefore(file, found);
      var tail = new InvalidTail(file, segment, found.fileSize);
      if (segment.endOffset() < restoredFrom.getAsLong()
          || (!found.isUnreadable && tail.hidesRecordsFrom(journaledEndOffset))) {
        prepareCut(tail, segment, torn, next);
      }
      file.truncate(segment.sizeBytes());
      segment.writtenMs().ifPresent(writtenMs -> disk.noteWritten(segment.path(), writtenMs));
      file.sync();
    } finally {
      file.release();
    }
  }

  private void prepareCut(InvalidTail tail, Segment segment, long bytes, Optional<Long> next)
      throws IOException {
    // A killed process leaves an unfinished write only at the end of the log.
    boolean isContinued =
        next.isPresent()
            && past.isPresent()
            && !past.get().mayHaveLostPower()
            && disk.size(LogFiles.segment(folder, next.get())) > 0;
    hasCutDamage = isContinued || !tail.isUnfinishedWrite();
    if (hasCutDamage) {
      noteCut(disk, folder);
    }
    if (hasCutDamage && tail.hasCompleteBatch()) {
      Optional<String> kept = tail.keep(disk, folder);
      LOG.error(
          "{}: a power failure or the disk has damaged {} at offset {}, which was not synced. The log ends there, and its last {} bytes are {}",
          partition,
          segment.path(),
          segment.endOffset(),
          bytes,
          kept.map(path -> "kept as " + path).orElse("deleted: the disk has no room for a copy"));
    } else {
      LOG.warn(
          "{}: removed an incomplete write of {} bytes from the end of {}, at offset {}",
          partition,
          bytes,
          segment.path(),
          segment.endOffset());
    }
  }

  /** Needs no sync: after a power failure, no election relies on unsynced records. */
  static void noteCut(Disk disk, String folder) throws IOException {
    try {
      disk.open(LogFiles.in(folder, LogFiles.UNREPORTED_CUT)).release();
    } catch (IOException failure) {
      if (!disk.refusesWrites(1)) {
        throw failure;
      }
    }
  }

  /**
   * Before the truncation, checks that the file is the right one: the data before the incomplete
   * batch must match the index.
   */
  private void verifyBefore(DiskFile file, Found found) throws IOException {
    int proven = found.known.summary().sizeBytes();
    if (proven > 0 && proven == found.segment.sizeBytes()) {
      Part end = SegmentScan.around(found.known, proven - 1, proven);
      SegmentScan.verify(file, partition, found.segment.baseOffset(), found.known, end);
    }
  }

  /**
   * Removes segments that don't continue the log. They are kept for a manual inspection, unless the
   * journal has their acknowledged records.
   */
  private void setAside(List<Long> baseOffsets, long endOffset) throws IOException {
    boolean areKept = hasCutDamage || endOffset < restoredFrom.getAsLong();
    if (areKept) {
      LOG.warn(
          "{}: segments {} are renamed and not used: the segment before them has lost its end, which was not synced",
          partition,
          baseOffsets);
    }
    for (long baseOffset : baseOffsets) {
      String path = LogFiles.segment(folder, baseOffset);
      if (areKept) {
        disk.rename(path, path + LogFiles.DAMAGED);
      } else {
        disk.delete(path);
      }
    }
    // Durable before the log is used: after another crash they must not follow new records.
    disk.syncFolder(folder);
  }

  // ---- the end

  /**
   * Records were deleted up to an offset beyond the end of the log after the crash. The log
   * continues at that offset, because offsets must not be reused.
   */
  private void startEmpty(List<Long> live, long end, List<Long> leftovers) throws IOException {
    if (!segments.isEmpty()) {
      LOG.warn(
          "{}: the log ends at {}, before its start offset {}: it continues there",
          partition,
          end,
          logStartOffset);
      live.stream().filter(offset -> offset != logStartOffset).forEach(leftovers::add);
    }
    segments.clear();
    unproven.clear();
    addEmpty(logStartOffset);
  }

  private void continueAfterGap() throws IOException {
    long covered = last().summary().coveredEndOffset();
    if (covered > last().endOffset()) {
      addEmpty(covered); // The empty segment that followed was lost; offsets must not be reused.
    }
  }

  private void addEmpty(long offset) throws IOException {
    disk.open(LogFiles.segment(folder, offset)).release();
    disk.syncFolder(folder); // Or a later segment could pass for the first: see wereDeletedBefore.
    segments.add(Segment.empty(disk, folder, offset, timestampMs));
    provenOffset = offset;
    proven = SegmentSummary.empty(offset);
  }

  private LogCorruptException corrupt(String what, long from) {
    return new LogCorruptException(
        partition
            + ": "
            + what
            + ", but the log was durable up to offset "
            + syncedOffset
            + "; records from offset "
            + from
            + " on are missing or damaged. The partition is not served, and its files are not changed");
  }
}
