package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.SegmentList;
import io.gofka.log.segment.TailRewrite;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Knows which part of a log is durable, in its segments or in the journal, and what an append has
 * to wait for. Part of {@link PartitionLog}, on its thread.
 *
 * <p>A sync always includes everything before an offset: complete segments that are not yet durable
 * are synced together with the active one.
 */
public final class LogDurability {
  /**
   * With so many waiting bytes, a sync of the segment costs less than writing them twice. The five
   * batches of 16 KiB that Kafka's producer has in flight by default stay below it.
   */
  static final int MAX_SUBMITTED_BYTES = 128 * 1024;

  /**
   * With so many bytes that only the journal has synced, a segment is synced in the background. The
   * journal's blocks wait behind a sync's bytes: 60 MB hold up a cloud volume for half a second.
   */
  private static final int MAX_BACKLOG_BYTES = 1 << 20;

  private final Disk disk;
  private final String folder;
  private final SegmentList segments;
  private final SyncedOffsetFile syncedOffset;
  private final boolean hasCutDamage;
  private final boolean hasUnreportedCut;
  private LogConfig config;
  private long flushedOffset;
  private final long syncedOffsetAtOpening;
  // The ends of the appends that are durable in the journal, and of those on their way there.
  private long journaledOffset;
  private long submittedOffset;
  private int submittedBytes;
  // Submitted since the last sync of the segments began.
  private long backlogBytes;
  private boolean lacksJournaledRecords;
  private long replayedRecords;
  // Records below it were appended before flush.messages was reached.
  private long exemptOffset;
  // What recovery has read from the page cache: it has to be written again before a sync counts.
  private Optional<TailRewrite> unproven;
  private Optional<TailRewrite.Damage> tailDamage = Optional.empty();
  // Removed from the log, but part of it again after a power failure now.
  private final List<Segment> leaving = new ArrayList<>(0);

  LogDurability(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      SegmentList segments,
      LogConfig config,
      RecoveredLog recovered) {
    this.disk = disk;
    this.folder = folder;
    this.segments = segments;
    this.syncedOffset = new SyncedOffsetFile(disk, folder, partition, recovered.syncedOffset());
    this.config = config;
    this.flushedOffset = recovered.flushedOffset();
    this.syncedOffsetAtOpening = recovered.syncedOffset();
    this.unproven =
        recovered
            .unproven()
            .map(
                tail ->
                    new TailRewrite(
                        new SegmentCheck(partition, segments.last(), config.indexIntervalBytes()),
                        tail));
    this.hasCutDamage = recovered.hasCutDamage();
    this.hasUnreportedCut = recovered.hasUnreportedCut();
  }

  /** Whether recovery has cut off bytes that only a power failure or a faulty disk can explain. */
  public boolean hasCutDamage() {
    return hasCutDamage;
  }

  /** The same, but also for an earlier start that ended before it had reported the loss. */
  public boolean hasUnreportedCut() {
    return hasUnreportedCut;
  }

  /** The damage that the {@link TailRewrite} has met; returned only once. */
  public Optional<TailRewrite.Damage> takeTailDamage() {
    Optional<TailRewrite.Damage> taken = tailDamage;
    tailDamage = Optional.empty();
    return taken;
  }

  void updateConfig(LogConfig changed) {
    config = changed;
  }

  /** Records below this offset have an index, or this process has synced them in their segments. */
  long flushedOffset() {
    return flushedOffset;
  }

  /** Records below this offset are durable in their segments. */
  public long syncedOffset() {
    return Math.max(flushedOffset, syncedOffsetAtOpening);
  }

  /** Records below this offset are durable in their segments, or in the journal. */
  public long durableOffset() {
    return Math.max(syncedOffset(), journaledOffset);
  }

  /** Whether only the journal keeps some records through a power failure. */
  public boolean needsJournal() {
    return submittedOffset > syncedOffset();
  }

  /** The next start learns from the {@link SyncedOffsetFile} that records below are durable. */
  long storedSyncedOffset() {
    return syncedOffset.stored();
  }

  /** Writes the tail again that recovery has read, so that the next sync doesn't have to. */
  public Optional<DiskTask> rewriteUnproven() {
    return unproven.map(
        tail ->
            new DiskTask() {
              @Override
              public void run() throws IOException {
                tail.run();
              }

              @Override
              public void done() {
                onTailRewritten();
              }
            });
  }

  /** See {@link PartitionLog#durableEndOffset}. */
  long durableEndOffset(long logEndOffset) {
    long unsynced = logEndOffset - durableOffset();
    if (config.syncsEachRecord()) {
      return durableOffset();
    }
    return unsynced < config.flushMessages()
        ? logEndOffset
        : Math.max(durableOffset(), exemptOffset);
  }

  void beforeAppend(long logEndOffset) {
    exemptOffset = durableEndOffset(logEndOffset);
  }

  // ---- the journal

  /** Whether the replay has ended before the log's last entry. */
  public boolean lacksJournaledRecords() {
    return lacksJournaledRecords;
  }

  /** How many records the start has restored from the journal. */
  public long replayedRecords() {
    return replayedRecords;
  }

  void onReplayed(long records) {
    replayedRecords = records;
  }

  void onReplayEndedEarly() {
    lacksJournaledRecords = true;
  }

  /** Whether an append that is part of the log can become durable in the journal. */
  public boolean maySubmit(LogAppend append) {
    return config.syncsEachRecord()
        && append.baseOffset() == Math.max(durableOffset(), submittedOffset)
        && submittedBytes + append.sizeBytes() < MAX_SUBMITTED_BYTES
        && !append.hasGaps();
  }

  public void onSubmitted(LogAppend append) {
    submittedOffset = append.endOffset();
    submittedBytes += append.sizeBytes();
    backlogBytes += append.sizeBytes();
  }

  /** Whether the segments should be synced before a checkpoint asks for it. */
  public boolean hasLargeBacklog() {
    return backlogBytes >= MAX_BACKLOG_BYTES;
  }

  /** Whether the records below the offset become durable with the journal's next blocks. */
  public boolean isSubmitted(long endOffset) {
    return endOffset <= submittedOffset;
  }

  /** The oldest submitted append is durable. */
  public void onJournaled(long endOffset, int sizeBytes) {
    journaledOffset = endOffset;
    submittedBytes -= sizeBytes;
  }

  /** The oldest submitted append has failed, and so will all later ones. */
  public void onJournalFailed(int sizeBytes) {
    submittedOffset = journaledOffset;
    submittedBytes -= sizeBytes;
  }

  // ---- the segments

  /** Makes everything below {@code upTo}, the log's end, durable. */
  DiskTask sync(long upTo) throws IOException {
    return sync(upTo, List.of(syncedOffset.advanceTo(segments.lastBatchEnd())));
  }

  /**
   * The same.
   *
   * @param afterSync run after the sync, by the same worker: files that prove to recovery that it
   *     was done
   */
  DiskTask sync(long upTo, List<DiskTask> afterSync) throws IOException {
    backlogBytes = 0;
    List<Segment> all = completeButUnsynced();
    all.add(segments.last());
    return new SegmentSync(disk, folder, unproven, all, afterSync, () -> onSynced(upTo));
  }

  /** The task of {@link #sync} for a log whose records and names are known to be durable. */
  DiskTask noteSynced(long upTo) throws IOException {
    return noteSynced(upTo, List.of(syncedOffset.advanceTo(segments.lastBatchEnd())));
  }

  /** The same, with the tasks of {@link #sync(long, List)}. */
  DiskTask noteSynced(long upTo, List<DiskTask> afterSync) throws IOException {
    return new SegmentSync(disk, folder, unproven, List.of(), afterSync, () -> onSynced(upTo));
  }

  /** Whether a sync would write records again, or has to include removed segments. */
  boolean excludesSharedSync() {
    return unproven.isPresent() || !leaving.isEmpty();
  }

  /**
   * The tasks that make everything durable after a failure, in this order; see {@link LogRepair}.
   */
  List<DiskTask> repair(List<Segment> unflushed, boolean syncFailed, long upTo) throws IOException {
    boolean rewrite = syncFailed || unproven.isPresent();
    List<DiskTask> plan = new ArrayList<>();
    plan.add(new LogRepair(disk, folder, unflushed, flushedOffset, rewrite, () -> onSynced(upTo)));
    // On the worker: a waiting sync runs before this thread learns that the repair is done.
    unproven.ifPresent(tail -> plan.add(tail::onRepaired));
    return plan;
  }

  /**
   * Removes a failed append from the disk. Afterwards no crash can bring it back. Needs no free
   * disk space.
   */
  public DiskTask removeFailedAppend(LogAppend append) {
    return () -> {
      if (append.hasLeftBytes()) {
        append.cutOff();
      }
    };
  }

  /**
   * Segments have been removed from the log. Until that is durable, they have to be synced with the
   * segments behind them.
   */
  void onRemoved(List<Segment> removed) {
    removed.stream().filter(each -> each.endOffset() > flushedOffset).forEach(leaving::add);
  }

  private List<Segment> completeButUnsynced() {
    List<Segment> found = new ArrayList<>(1);
    for (int i = segments.count() - 2; i >= 0; i--) {
      if (segments.get(i).endOffset() <= flushedOffset) {
        break;
      }
      found.add(0, segments.get(i));
    }
    found.addAll(0, leaving);
    return found;
  }

  private void onTailRewritten() {
    unproven.ifPresent(tail -> tailDamage = tail.damage());
    unproven = Optional.empty();
  }

  private void onSynced(long upTo) {
    flushedOffset = Math.max(flushedOffset, upTo);
    onTailRewritten();
    leaving.removeIf(each -> each.endOffset() <= flushedOffset);
  }
}
