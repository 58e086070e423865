package io.gofka.log.partition;

import io.gofka.common.ApiException;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.compact.LastRecord;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.producer.ProducerState.Duplicate;
import io.gofka.log.segment.OpenFiles;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentList;
import io.gofka.platform.disk.Disk;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The log of one partition: assigns offsets, rolls segments, and decides what can be read and what
 * is deleted.
 *
 * <p>Confined to its owner's thread; the owner passes in the time. Appends and reads only touch the
 * page cache. Everything that waits for the disk is handed out as a {@link DiskTask} ({@link
 * #takeDiskTasks}) for a worker. An {@link IOException} from any method means that the disk has
 * failed: nothing may be appended until {@link #repair} is complete.
 *
 * <p>{@code logStartOffset} is the local start, the first offset readable from this disk; clients
 * are told {@code ShardPartition.visibleStartOffset}. {@code logEndOffset} is the offset of the
 * next record, {@code highWatermark} the first one not yet committed.
 */
public final class PartitionLog {
  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;
  private final SegmentList segments;
  private final LeaderEpochs epochs;
  private final ProducerState producers;
  private final LogSnapshots snapshots;
  private final LogReader reader;
  private final LogTier tier = new LogTier(this);
  private final LogRetention retention;
  private final LogCompaction compaction;
  private final LogDamage damage;
  private final RecoveryPoint recoveryPoint;
  private final LogAppender appender;
  private final List<DiskTask> tasks = new ArrayList<>();
  private LogConfig config;
  private final LogDurability durability;
  private long appendedBytes;
  private long highWatermark;
  private long branch;
  private boolean isReplaying;
  // A failed first append may leave files of this log in the folder without the topic id.
  private volatile boolean ownsFolder;

  /**
   * A log as recovery has found it.
   *
   * @param jitter 0 to 1: the fraction of the segment jitter that applies to this log
   */
  PartitionLog(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LogConfig config,
      RecoveredLog recovered,
      double jitter) {
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
    this.config = config;
    this.segments = new SegmentList(recovered.segments());
    this.epochs = recovered.epochs();
    this.producers = recovered.producers();
    this.snapshots = recovered.snapshots();
    this.snapshots.keepAlso(
        offset -> mayBeTiered() && segments.containing(offset).baseOffset() == offset);
    this.snapshots.syncWhile(this::mayBeTiered);
    this.recoveryPoint = recovered.recoveryPoint();
    this.retention =
        new LogRetention(
            this, segments, epochs, recoveryPoint, snapshots, disk, recovered.logStartOffset());
    this.reader = new LogReader(this, segments, disk);
    this.compaction = new LogCompaction(this, segments, disk);
    this.damage = new LogDamage(this, disk);
    this.highWatermark = recovered.logStartOffset();
    this.producers.onCommitted(highWatermark);
    this.durability = new LogDurability(disk, folder, partition, segments, config, recovered);
    this.appender = new LogAppender(this, segments, recoveryPoint, jitter);
  }

  PartitionLog(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LogConfig config,
      long timestampMs,
      double jitter,
      RecoveryPoint.Thresholds thresholds) {
    this(
        disk,
        folder,
        partition,
        config,
        RecoveredLog.nothing(disk, folder, partition, timestampMs, thresholds),
        jitter);
    appender.notOnDisk();
  }

  /** A log without records. Its folder is created with the first one. */
  public static PartitionLog create(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LogConfig config,
      long timestampMs,
      double jitter) {
    return new PartitionLog(
        disk, folder, partition, config, timestampMs, jitter, RecoveryPoint.Thresholds.DEFAULT);
  }

  public TopicIdPartition partition() {
    return partition;
  }

  public LogConfig config() {
    return config;
  }

  public void updateConfig(LogConfig changed) {
    config = changed;
    appender.updateConfig(changed);
    compaction.onConfig();
    durability.updateConfig(changed);
  }

  /** From now on, its open files and its producers count towards these limits. */
  public void track(OpenFiles files, ProducerMemory memory) {
    producers.moveTo(memory);
    segments.track(files);
  }

  /** The log's folder, which can exist only if {@link #isOnDisk}. */
  public String folder() {
    return folder;
  }

  /** See {@link Disk#isSyncing}. */
  public boolean isDiskSyncing() {
    return disk.isSyncing();
  }

  public boolean isOnDisk() {
    return appender.hasBegun();
  }

  public long logStartOffset() {
    return retention.logStartOffset();
  }

  public long logEndOffset() {
    return active().endOffset();
  }

  /** The last segment that has a batch. */
  public Optional<Segment> lastWritten() {
    return segments.all().stream().filter(each -> each.sizeBytes() > 0).reduce((one, next) -> next);
  }

  /**
   * Where the last batch ends, at least the log start. That is below the log's end when a segment
   * was begun after a large gap, and its first write was lost. Followers can't reach the log's end
   * then, until another batch is appended.
   */
  public long batchesEndOffset() {
    return Math.max(logStartOffset(), lastWritten().map(Segment::endOffset).orElse(0L));
  }

  /**
   * The end offset by which elections and leaders compare this log: usually the log end offset. A
   * gap after the {@linkplain #batchesEndOffset last batch} counts only as far as it is committed
   * and has a leader epoch. Otherwise the gap would look like records that differ from the other
   * replicas'.
   */
  public long comparableEndOffset(long knownHighWatermark) {
    long committed = Math.min(knownHighWatermark, logEndOffset());
    return epochAt(committed - 1) == LeaderEpochs.NONE
        ? batchesEndOffset()
        : Math.max(batchesEndOffset(), committed);
  }

  public long highWatermark() {
    return highWatermark;
  }

  /**
   * The first offset of the oldest transaction that is open or whose end isn't committed, at most
   * the high watermark.
   */
  public long lastStableOffset() {
    OptionalLong unstable = producers.firstUnstableOffset();
    return unstable.isEmpty()
        ? highWatermark
        : Math.min(highWatermark, Math.max(unstable.getAsLong(), logStartOffset()));
  }

  /** Answers readers of this log. */
  public LogReader reader() {
    return reader;
  }

  public LogTier tier() {
    return tier;
  }

  /** A replay precedes the log's pointer. */
  private boolean mayBeTiered() {
    return isReplaying || tier.pointer().isPresent();
  }

  void replaying(boolean now) {
    isReplaying = now;
  }

  /** See {@link BranchFile}. */
  public long branch() {
    return branch;
  }

  void restoreBranch() throws IOException {
    branch = BranchFile.read(disk, folder, partition);
  }

  /** With the wall clock, it is also above the branches of the partition's earlier folders. */
  private void raiseBranch(long timestampMs) throws IOException {
    branch = Math.max(branch + 1, timestampMs);
    BranchFile.write(disk, folder, partition, branch);
  }

  public LogDamage damage() {
    return damage;
  }

  public LogDurability durability() {
    return durability;
  }

  /** Records below this offset are synced in their segments. */
  public long flushedOffset() {
    return durability.flushedOffset();
  }

  /**
   * Records below this offset are as durable as the topic requires. Later records must not be
   * acknowledged or read.
   */
  public long durableEndOffset() {
    return durability.durableEndOffset(logEndOffset());
  }

  /** Whether records wait for a sync that the journal doesn't make. */
  public boolean needsOwnSync() {
    return durableEndOffset() < logEndOffset() && !durability.isSubmitted(logEndOffset());
  }

  /** Bytes appended since this log was opened. */
  public long appendedBytes() {
    return appendedBytes;
  }

  public long sizeBytes() {
    return segments.sizeBytes();
  }

  /** All segments; the last one is active. */
  public List<Segment> segments() {
    return segments.all();
  }

  public int segmentCount() {
    return segments.count();
  }

  public int latestEpoch() {
    return epochs.latest();
  }

  /**
   * The leader epoch of the last batch, -1 for none. A gap after that batch may have a later epoch.
   */
  public int lastBatchEpoch() {
    long endOffset = batchesEndOffset();
    return endOffset == logStartOffset() ? LeaderEpochs.NONE : epochAt(endOffset - 1);
  }

  public int epochAt(long offset) {
    return epochs.epochAt(offset);
  }

  /** The first offset of each leader epoch, ascending. */
  public List<OffsetAndEpoch> epochStarts() {
    return epochs.entries();
  }

  public Optional<OffsetAndEpoch> epochEnd(int leaderEpoch) {
    return epochs.endOf(leaderEpoch, logEndOffset());
  }

  /** This node leads the partition from now on: records are appended with this epoch. */
  public void becomeLeader(int leaderEpoch) {
    beginEpoch(leaderEpoch, logEndOffset());
    compaction.becomeLeader();
  }

  /**
   * This node copies the log from its leader from now on. The latest leader epoch is removed if the
   * log has no records of it: perhaps no other replica knows that epoch, so this log must not
   * report it as its latest.
   */
  public void becomeFollower() {
    epochs.truncateFromEnd(logEndOffset());
  }

  /**
   * The first epoch begins at the log's start: any offsets before its first record were removed by
   * compaction.
   */
  void beginEpoch(int leaderEpoch, long offset) {
    epochs.assign(leaderEpoch, epochs.latest() == LeaderEpochs.NONE ? logStartOffset() : offset);
  }

  /** Sets the high watermark; it never decreases. */
  public void onCommitted(long offset) {
    highWatermark = Math.max(highWatermark, Math.min(offset, logEndOffset()));
    producers.onCommitted(highWatermark);
  }

  // ---- appending

  /**
   * Where a producer's batch is in the log, if this is a repetition.
   *
   * @throws ApiException INVALID_PRODUCER_EPOCH, OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_TXN_STATE
   */
  public Optional<Duplicate> duplicateOf(RecordBatch batch) {
    return batch.hasProducerId() ? producers.check(batch) : Optional.empty();
  }

  /** The state of the producers, against which batches of coordinators are checked. */
  public ProducerState producers() {
    return producers;
  }

  /**
   * Assigns offsets and positions to batches; rolls the segment when that is due. The batches are
   * part of the log only after {@link #commit}.
   *
   * @param batches contiguous in one buffer, {@code sizeBytes} together; base offset and leader
   *     epoch are patched in place
   * @param timestampMs wall clock
   * @throws ApiException RECORD_LIST_TOO_LARGE when they don't fit into any segment
   */
  public LogAppend begin(
      List<RecordBatch> batches, int sizeBytes, int leaderEpoch, long timestampMs)
      throws IOException {
    return appender.begin(batches, sizeBytes, leaderEpoch, timestampMs);
  }

  /**
   * Adds batches to {@code append}, if they fit into the same segment and the same write.
   *
   * @return false when they need an append of their own
   */
  public boolean extend(
      LogAppend append, List<RecordBatch> batches, int sizeBytes, long timestampMs) {
    return appender.extend(append, batches, sizeBytes, timestampMs);
  }

  /**
   * Assigns positions to batches from a leader or a mirror's source; they keep their offsets and
   * epochs. Takes as many as fit into one write. {@link #mustAnnounceGaps} has to be called before.
   * The batches are part of the log only after {@link #commit}.
   *
   * @param batches checked, see {@code BatchesWithOffsets}; they may lie in several buffers
   * @param timestampMs wall clock
   */
  public LogAppend beginWithOffsets(List<RecordBatch> batches, long timestampMs)
      throws IOException {
    return appender.beginWithOffsets(batches, timestampMs);
  }

  /**
   * Whether batches with offsets lack records that the stored state of compaction doesn't account
   * for. If so, this issues the disk tasks that record the gaps; they have to be done before the
   * batches are written.
   *
   * @param leaderHighWatermark when the leader read the batches
   */
  public boolean mustAnnounceGaps(List<RecordBatch> batches, long leaderHighWatermark) {
    return compaction.announceGaps(batches, leaderHighWatermark, false, appender::makeOnDisk);
  }

  /** The same for batches from a leader whose removals {@link Removals#areOnlyGivenUp}. */
  public boolean mustAnnounceGivenUpGaps(List<RecordBatch> batches) {
    return compaction.announceGaps(batches, 0, true, appender::makeOnDisk);
  }

  /**
   * Whether an append creates a segment file that may exist only after everything before it is
   * durable. Otherwise recovery after a power failure would attribute lost records to compaction.
   */
  public boolean mustWaitForDurability(LogAppend append) {
    long baseOffset = append.segment().baseOffset();
    return append.position() == 0
        && baseOffset > flushedOffset()
        && compaction.mayHaveTakenUpTo(baseOffset);
  }

  /**
   * The bytes of {@code append} are written: it is part of the log from now on.
   *
   * @param timestampMs wall clock
   * @param nowMs monotonic
   */
  public void commit(LogAppend append, long timestampMs, long nowMs) {
    appendedBytes += append.sizeBytes();
    durability.beforeAppend(logEndOffset());
    appender.commit(append, timestampMs, nowMs);
  }

  /** Ends the active segment and begins the next one; a disk task makes the old one durable. */
  void roll(long timestampMs) throws IOException {
    rollTo(logEndOffset(), timestampMs);
  }

  /**
   * The same when the next record has a much higher offset because compaction has removed all in
   * between.
   */
  void rollTo(long nextOffset, long timestampMs) throws IOException {
    if (nextOffset == logEndOffset()) {
      proveUpToNow();
    } else {
      active().coverUpTo(nextOffset);
      proveUpToNow();
      // Written again in case the disk fails: without it, recovery would treat the gap as a loss.
      tasks.add(recoveryPoint.writeIndex(active()));
    }
    Segment next = Segment.empty(disk, folder, nextOffset, timestampMs);
    segments.add(next);
    // The file shows where the log ends, even if nothing is written to it and the other segments
    // are deleted.
    tasks.add(next::create);
  }

  /**
   * Creates the folder. A worker may call it.
   *
   * @throws IOException also when the folder belongs to another topic: its files must not become
   *     part of this log
   */
  void makeFolder() throws IOException {
    if (!ownsFolder && PartitionMetadata.mayBeOfAnotherTopic(disk, folder, partition)) {
      throw new IOException(folder + " has files of another topic; a restart sets them aside");
    }
    disk.createFolder(folder);
    ownsFolder = true;
    PartitionMetadata.writeUnsynced(disk, folder, partition);
  }

  /** Whether {@link #makeFolder} has created the folder, even if it has failed afterwards. */
  boolean ownsFolder() {
    return ownsFolder;
  }

  /**
   * The task that creates the folder and the first segment of a log that is not {@linkplain
   * #isOnDisk on disk}. No append may begin until the task is done or discarded.
   */
  public DiskTask beginFolder() {
    return appender.beginFolder();
  }

  // ---- deletion

  /**
   * Makes records below {@code offset} unreadable, and deletes segments that lie completely below
   * it. The new log start is durable when the disk tasks are done.
   *
   * @throws ApiException OFFSET_OUT_OF_RANGE beyond the high watermark
   */
  public void deleteBefore(long offset) {
    retention.deleteBefore(offset);
  }

  Disk disk() {
    return disk;
  }

  LogSnapshots snapshots() {
    return snapshots;
  }

  LogRetention retention() {
    return retention;
  }

  /** Throws what {@link #deleteBefore} would. */
  public void checkDeletableBefore(long offset) {
    retention.checkDeletableBefore(offset);
  }

  /**
   * As {@link #deleteBefore}, but the batch in which the new start lies is synced first. Without
   * that batch, the log would end inside a batch of the journal or of a mirror's source, where
   * nothing can continue it.
   */
  public void syncAndDeleteBefore(long offset) throws IOException {
    syncBefore(offset);
    deleteBefore(offset);
  }

  /** Only the first half of that. */
  public void syncBefore(long offset) throws IOException {
    if (offset > Math.max(flushedOffset(), logStartOffset())) {
      tasks.add(flush());
    }
  }

  /**
   * Deletes segments according to the topic's retention by time and size.
   *
   * @param timestampMs wall clock
   */
  public void enforceRetention(long timestampMs) throws IOException {
    retention.enforce(timestampMs);
  }

  /**
   * Applies retention without writing anything, so that it works while the disk accepts no writes.
   * Only durable segments are deleted, and the last one with records stays. Also deletes files that
   * an earlier deletion could not. A tiered log deletes the segments that the bucket has confirmed,
   * unless a transaction holds them; see {@link LogTier}.
   *
   * @param timestampMs wall clock
   */
  public void makeRoom(long timestampMs) {
    // Segments that no snapshot covers stay as long as the log has producers.
    producers.expire(timestampMs, config.producerIdExpirationMs());
    retention.makeRoom(timestampMs, Math.min(lastStableOffset(), flushedOffset()));
  }

  /**
   * Rolls the active segment when it has records that should be available for compaction by now.
   *
   * @param timestampMs wall clock
   */
  public void rollForCompaction(long timestampMs) throws IOException {
    if (appender.mustRollForCompaction(timestampMs)) {
      roll(timestampMs);
    }
  }

  /**
   * Rolls the active segment, whatever its size and age; false when it is empty.
   *
   * @param timestampMs wall clock
   */
  public boolean rollEarly(long timestampMs) throws IOException {
    if (active().sizeBytes() == 0) {
      return false;
    }
    roll(timestampMs);
    return true;
  }

  /**
   * Releases the indexes of complete segments that were not used since {@code idleSinceMs}
   * (monotonic), and are durable.
   */
  public void releaseIndexes(long idleSinceMs) {
    for (Segment segment : segments.all()) {
      if (segment != active() && segment.endOffset() <= flushedOffset()) {
        segment.closeIfIdle(idleSinceMs, false);
      }
    }
  }

  public LogCompaction compaction() {
    return compaction;
  }

  /** The last record of each active producer, by producer id: compaction must keep them. */
  Map<Long, LastRecord> lastRecords() {
    return producers.lastRecords();
  }

  /**
   * Removes inactive producers, and closes files that were not used since {@code idleSinceMs}
   * (monotonic).
   *
   * @param timestampMs wall clock
   */
  public void tidy(long timestampMs, long idleSinceMs) throws IOException {
    producers.expire(timestampMs, config.producerIdExpirationMs());
    if (appender.isOnDisk() && recoveryPoint.isLeftBehind(active(), idleSinceMs)) {
      proveUpToNow();
    }
    for (Segment segment : segments.all()) {
      segment.closeIfIdle(idleSinceMs, segment == active());
    }
  }

  // ---- truncation

  /**
   * Issues the disk tasks that must be done before {@link #truncateTo}, which removes the newest
   * snapshots. A tiered log then needs one where it begins; a full disk may have prevented that.
   */
  public void prepareTruncationTo(long offset) {
    retention.prepareTruncationTo(offset);
  }

  /** The same for {@link #truncateFullyAndStartAt}: after a crash, the old start may stay. */
  public void prepareFullTruncation() {
    retention.prepareFullTruncation();
  }

  /**
   * Removes all batches from the first one whose last offset is at or after {@code offset}, with
   * their producer state and leader epochs. For a worker: it blocks on the disk. Nothing else may
   * be done with this log meanwhile, and all its disk tasks must be done.
   *
   * @return the log that replaces this one, which must not be used any more; this one if there is
   *     nothing to remove
   */
  public PartitionLog truncateTo(long offset, long timestampMs) throws IOException {
    if (offset >= logEndOffset()) {
      // Even if no record is removed, a leader epoch may be (KAFKA-10706).
      epochs.truncateFromEnd(logEndOffset());
      return this;
    }
    if (offset < logStartOffset()) {
      return truncateFullyAndStartAt(offset, timestampMs);
    }
    new LogTruncation(disk, folder, partition).truncateTo(offset);
    return reopenedAfterCut(timestampMs);
  }

  /** The first half of {@link #truncateTo} for an offset within the log; changes nothing. */
  public LogCut findCut(long offset) throws IOException {
    return new LogTruncation(disk, folder, partition).find(offset);
  }

  /** The second half. */
  public PartitionLog truncateAt(LogCut cut, long timestampMs) throws IOException {
    new LogTruncation(disk, folder, partition).truncateAt(cut);
    return reopenedAfterCut(timestampMs);
  }

  /**
   * Removes all records; the log then begins at {@code offset}. Otherwise as {@link #truncateTo}.
   */
  public PartitionLog truncateFullyAndStartAt(long offset, long timestampMs) throws IOException {
    return truncateFullyAndStartAt(offset, Optional.empty(), timestampMs);
  }

  /**
   * @param producerState a snapshot at {@code offset}, see {@link ProducerState#encode}. After a
   *     crash, the log has both the new start and this state, or its old start. A tiered log then
   *     still has the producers before its old start.
   */
  public PartitionLog truncateFullyAndStartAt(
      long offset, Optional<byte[]> producerState, long timestampMs) throws IOException {
    if (!appender.isOnDisk()) {
      makeFolder();
    }
    // The journal's entries will continue the new start, which must not be lost with the folder.
    PartitionMetadata.sync(disk, folder);
    disk.syncFolder(Disk.ROOT);
    raiseBranch(timestampMs);
    new LogTruncation(disk, folder, partition)
        .truncateFullyAndStartAt(offset, producerState, logStartOffset());
    return reopened(timestampMs);
  }

  /**
   * Keeps the files under another folder name. The log must be synced, since no replay of the
   * journal reaches them there. A full truncation must follow, on this worker.
   */
  public void setAside(String name) throws IOException {
    long moves = MoveCount.read(disk, folder, Optional.of(partition));
    disk.rename(folder, name);
    disk.syncFolder(Disk.ROOT);
    makeFolder();
    if (moves != 0) { // An old copy in another log directory must not win at the next start.
      MoveCount.write(disk, folder, partition, MoveCount.next(moves));
    }
  }

  /** Until the records before the cut are synced, they may need their entries in the journal. */
  private PartitionLog reopenedAfterCut(long timestampMs) throws IOException {
    PartitionLog log = reopened(timestampMs);
    if (log.durability.syncedOffset() >= log.logEndOffset()) {
      log.raiseBranch(timestampMs);
    }
    return log;
  }

  private PartitionLog reopened(long timestampMs) throws IOException {
    PartitionLog log =
        LogRecovery.open(
            disk,
            folder,
            partition,
            config,
            timestampMs,
            appender.jitter(),
            producers.memory().forWorker());
    if (log.durability.hasCutDamage()) {
      log.closeFiles();
      throw new LogCorruptException(
          folder
              + " has lost the records from offset "
              + log.logEndOffset()
              + " on in a truncation");
    }
    log.onCommitted(highWatermark);
    return log;
  }

  // ---- durability

  /** Syncs everything written so far; {@link #flushedOffset} includes it when the task is done. */
  public DiskTask flush() throws IOException {
    return appender.isOnDisk() ? durability.sync(logEndOffset()) : () -> {};
  }

  /**
   * Issues the disk tasks that sync everything written so far, and write the files that make a
   * recovery of it unnecessary.
   */
  public void proveUpToNow() throws IOException {
    tasks.add(proof());
  }

  /**
   * When the first record behind the recovery point was appended (monotonic). The largest value if
   * there is none, and the smallest if all are from before the log was opened.
   */
  public long unprovenSinceMs() {
    return recoveryPoint.unprovenSinceMs(active());
  }

  /** See {@link RecoveryPoint#lacksProof}. */
  public boolean lacksProof() {
    return appender.isOnDisk() && recoveryPoint.lacksProof(active(), flushedOffset());
  }

  private DiskTask proof() throws IOException {
    return durability.sync(logEndOffset(), recoveryPoint.advance(active()));
  }

  /**
   * The tasks needed after a disk failure, to be run in this order before any other: afterwards the
   * disk matches the state in memory, durably. Nothing may be appended meanwhile.
   *
   * @param syncFailed whether data that was not durable before has to be written again
   */
  public List<DiskTask> repair(boolean syncFailed) throws IOException {
    if (!appender.isOnDisk()) {
      return List.of();
    }
    List<Segment> unflushed = segments.notBefore(flushedOffset());
    List<DiskTask> plan = new ArrayList<>();
    plan.addAll(durability.repair(unflushed, syncFailed, logEndOffset()));
    // Recovery takes a gap before a snapshot for a loss, until an index records the gap.
    long snapshotOffset = batchesEndOffset();
    if (snapshots.coveredEndOffset(producers) < Math.min(snapshotOffset, active().baseOffset())) {
      // A roll has failed. Its snapshot must precede the leader epochs, which store the log's
      // start.
      plan.addAll(retention.proveRemoved());
      plan.add(snapshots.take(snapshotOffset, producers.encode()));
    }
    plan.addAll(recoveryPoint.proveAgain(unflushed));
    plan.addAll(retention.deleteAgain());
    return plan;
  }

  /** Whether the next start would have something to recover. */
  public boolean needsClose() {
    if (!appender.isOnDisk() || (active().sizeBytes() == 0 && segments.count() == 1)) {
      return false;
    }
    return logEndOffset() != flushedOffset()
        || recoveryPoint.isBehind(active(), flushedOffset())
        || snapshots.isStale(logEndOffset());
  }

  /** Makes everything durable, so that the next start has nothing to recover. */
  public Optional<DiskTask> close() throws IOException {
    return needsClose() ? Optional.of(proof()) : Optional.empty();
  }

  /** In place of {@link #close}, for a log that {@link #needsClose}. */
  public LogClosing closeAmongMany() {
    return new LogClosing(this, segments, recoveryPoint, disk);
  }

  /** Closes the log's files; responses that are being sent keep theirs open. */
  public void closeFiles() {
    segments.all().forEach(Segment::close);
  }

  void addDiskTask(DiskTask task) {
    tasks.add(task);
  }

  /** The next disk tasks for a worker, to be run in this order. */
  public List<DiskTask> takeDiskTasks() {
    if (tasks.isEmpty()) {
      return List.of();
    }
    List<DiskTask> taken = List.copyOf(tasks);
    tasks.clear();
    return taken;
  }

  /** Whether a segment other than the first begins at or after {@code offset}. */
  public boolean hasRolledSince(long offset) {
    return segments.count() > 1 && active().baseOffset() >= offset;
  }

  private Segment active() {
    return segments.last();
  }
}
