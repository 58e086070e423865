package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentSummary;
import io.gofka.log.segment.SparseIndex;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The offset up to which a log needs no recovery, and the files that prove it: leader epochs, a
 * producer snapshot, and the segment's index.
 *
 * <p>The recovery point advances:
 *
 * <ul>
 *   <li>when a segment is complete;
 *   <li>at a clean stop, except for the short tails of many logs, see {@link LogClosing};
 *   <li>after {@link #INTERVAL_BYTES}, if they were appended over at least {@link #WRITTEN_BACK_MS}
 *       or the log has become idle;
 *   <li>after {@link #MAX_BYTES} in any case;
 *   <li>for a few logs at a time, after about an hour or when {@link #lacksProof} holds; see {@code
 *       ShardTidying}.
 * </ul>
 *
 * <p>Used by the log's owner; what has to wait for the disk is a {@link DiskTask}. Creating a task
 * copies only the state of the producers.
 */
final class RecoveryPoint {
  /** About how much a start after a crash has to read and check. */
  static final int INTERVAL_BYTES = 64 * 1024 * 1024;

  /**
   * After this time the kernel has written most appended data to disk, with the default {@code
   * dirty_expire_centisecs}: a sync has little left to do.
   */
  static final long WRITTEN_BACK_MS = 30_000;

  /**
   * The maximum that a start after a crash has to read, in logs written so fast that a sync has to
   * write all the data itself and delays appends. With {@link #INTERVAL_BYTES} instead, those syncs
   * took a seventh of the processor time of producing.
   */
  static final int MAX_BYTES = 256 * 1024 * 1024;

  /** A start reads this much of a segment about as fast as the files of a recovery point. */
  static final int SHORT_TAIL_BYTES = 32 * 1024;

  /** The producer state is written again only after this many times its size was appended. */
  private static final long BYTES_PER_PRODUCER = 16 * 128;

  /** The sizes at which the recovery point advances; tests use smaller sizes than the default. */
  record Thresholds(int intervalBytes, int maxBytes) {
    static final Thresholds DEFAULT = new Thresholds(INTERVAL_BYTES, MAX_BYTES);
  }

  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;
  private final LeaderEpochs epochs;
  private final RecentEpochs recentEpochs;
  private final ProducerState producers;
  private final LogSnapshots snapshots;
  private final Thresholds thresholds;
  // How far the active segment is covered by a finished or issued disk task.
  private long segmentBaseOffset = -1;
  private int provenBytes;
  // Times of the first and last append since then.
  private long firstAppendMs;
  private long lastAppendMs;
  private boolean appended;
  private long epochsVersion;
  private boolean stateFilesBehind;
  // Used by workers only.
  private long writtenEpochs;

  RecoveryPoint(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      LeaderEpochs epochs,
      ProducerState producers,
      LogSnapshots snapshots,
      Thresholds thresholds) {
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
    this.epochs = epochs;
    this.recentEpochs = new RecentEpochs(disk, folder, partition, epochs);
    this.producers = producers;
    this.snapshots = snapshots;
    this.thresholds = thresholds;
  }

  RecentEpochs recentEpochs() {
    return recentEpochs;
  }

  /** The index of the segment covers this many bytes of it. */
  void startAt(Segment segment, int bytes) {
    segmentBaseOffset = segment.baseOffset();
    provenBytes = bytes;
    appended = false;
  }

  /**
   * Records were appended.
   *
   * @param nowMs monotonic clock
   */
  void onAppended(long nowMs) {
    if (!appended) {
      appended = true;
      firstAppendMs = nowMs;
    }
    lastAppendMs = nowMs;
  }

  /** Whether the recovery point should advance within the active segment. */
  boolean isDue(Segment active) {
    int unproven = unprovenBytes(active);
    boolean writtenBack = lastAppendMs - firstAppendMs >= WRITTEN_BACK_MS;
    return unproven >= (writtenBack ? thresholds.intervalBytes() : thresholds.maxBytes())
        && unproven >= producers.size() * BYTES_PER_PRODUCER;
  }

  /** Whether the segment has synced records but no index yet, or {@link #isBehind} holds. */
  boolean lacksProof(Segment active, long flushedOffset) {
    boolean hasIndex = unprovenBytes(active) < active.sizeBytes();
    return isBehind(active, flushedOffset) || (!hasIndex && flushedOffset > active.baseOffset());
  }

  /**
   * Whether the segment has had no appends since {@code sinceMs} (monotonic), and a large part of
   * it would need recovery.
   */
  boolean isLeftBehind(Segment active, long sinceMs) {
    boolean idle = !appended || lastAppendMs - sinceMs < 0;
    return idle && unprovenBytes(active) >= thresholds.intervalBytes();
  }

  /** See {@link PartitionLog#unprovenSinceMs}. */
  long unprovenSinceMs(Segment active) {
    if (unprovenBytes(active) == 0) {
      return Long.MAX_VALUE;
    }
    return appended ? firstAppendMs : Long.MIN_VALUE;
  }

  private int unprovenBytes(Segment active) {
    return active.sizeBytes() - (active.baseOffset() == segmentBaseOffset ? provenBytes : 0);
  }

  /** Whether all of the segment is durable, but a part of it would need recovery. */
  boolean isBehind(Segment active, long flushedOffset) {
    return flushedOffset == active.endOffset() && unprovenBytes(active) > 0;
  }

  /** The snapshot or the epochs are older than the index, so recovery reads more than the tail. */
  void onStateFilesBehind() {
    stateFilesBehind = true;
  }

  /** Whether recovery would read at most {@link #SHORT_TAIL_BYTES}. */
  boolean isNearEnd(Segment active) {
    return !stateFilesBehind && unprovenBytes(active) <= SHORT_TAIL_BYTES;
  }

  /** The task that stages the files which {@link #advance} would replace now. */
  DiskTask stage(Segment segment, StagedFiles staged) {
    DiskTask index = writeIndex(segment, staged::stage);
    if (!epochs.isChanged()) {
      return index;
    }
    byte[] content = epochs.encode();
    return () -> {
      writeEpochs(content, staged::stage);
      index.run();
    };
  }

  /**
   * The tasks that advance the recovery point to the segment's current end; to be run in this
   * order, after everything up to there is synced.
   */
  List<DiskTask> advance(Segment segment) {
    return advance(segment, disk::replaceEventually);
  }

  List<DiskTask> advance(Segment segment, Replacement how) {
    startAt(segment, segment.sizeBytes());
    stateFilesBehind = false;
    List<DiskTask> proofs = new ArrayList<>();
    // The index comes last: it tells recovery not to scan the batches before its end, so the state
    // derived from them has to be stored before.
    storeEpochs(how).ifPresent(proofs::add);
    proofs.add(snapshots.take(segment.endOffset(), producers.encode()));
    proofs.add(writeIndex(segment, how));
    recentEpochs.onIndexed().ifPresent(proofs::add);
    return proofs;
  }

  /**
   * Needs no sync of the folder: if a power failure leaves an outdated file, recovery notices it by
   * the index, which is written later, and reads the epochs from the batches' headers.
   */
  private Optional<DiskTask> storeEpochs(Replacement how) {
    return epochs.takeChanged().map(content -> epochsFile(content, how));
  }

  /**
   * Stores the leader epochs, the first of which begins at the log's start.
   *
   * @param flushedOffset up to which the log is durable
   */
  DiskTask storeLogStart(long flushedOffset) {
    return epochsFile(epochs.encodeUpTo(flushedOffset), disk::replace);
  }

  /** How a file's content is replaced. */
  interface Replacement {
    void write(String file, byte[] content) throws IOException;
  }

  private DiskTask epochsFile(byte[] content, Replacement how) {
    long version = ++epochsVersion;
    return () -> writeEpochs(version, content, how);
  }

  /** A task delayed by a failure must not overwrite a later version. */
  private synchronized void writeEpochs(long version, byte[] content, Replacement how)
      throws IOException {
    if (version > writtenEpochs) {
      writeEpochs(content, how);
      writtenEpochs = version;
    }
  }

  private void writeEpochs(byte[] content, Replacement how) throws IOException {
    how.write(
        LogFiles.in(folder, LogFiles.LEADER_EPOCHS),
        Stamp.text(partition, LogFiles.LEADER_EPOCHS, content));
  }

  /**
   * After a disk failure, the state of these files is uncertain: writes them again.
   *
   * @param synced the last segments of the log, all of them durable
   */
  List<DiskTask> proveAgain(List<Segment> synced) {
    List<DiskTask> plan = new ArrayList<>();
    epochs.notStored();
    onStateFilesBehind();
    storeEpochs(disk::replaceEventually).ifPresent(plan::add);
    for (Segment segment : synced) {
      if (segment.isIndexed() && segment.knowsAborted() && segment.sizeBytes() > 0) {
        plan.add(writeIndex(segment));
        startAt(segment, segment.sizeBytes());
      }
    }
    return plan;
  }

  /**
   * Writes the index of the segment as it is now, even if the segment grows before the task runs;
   * everything it covers is synced by then.
   */
  DiskTask writeIndex(Segment segment) {
    return writeIndex(segment, disk::replaceEventually);
  }

  private DiskTask writeIndex(Segment segment, Replacement how) {
    long baseOffset = segment.baseOffset();
    SegmentSummary summary = segment.summary();
    SparseIndex index = segment.index().frozen();
    List<AbortedTransaction> aborted = List.copyOf(segment.aborted());
    return () ->
        how.write(
            LogFiles.index(folder, baseOffset),
            IndexFile.encode(partition, baseOffset, summary, index, aborted));
  }

  /**
   * During recovery, on a worker: writes the files for segments that have been synced.
   *
   * @param synced ending with the last segment of the log, or empty
   */
  void catchUp(List<Segment> synced) throws IOException {
    if (synced.isEmpty()) {
      return;
    }
    Optional<DiskTask> epochsChanged = storeEpochs(disk::replaceEventually);
    if (epochsChanged.isPresent()) {
      epochsChanged.get().run();
    }
    DiskTask snapshot =
        snapshots.take(synced.get(synced.size() - 1).endOffset(), producers.encode());
    snapshot.run();
    snapshot.done();
    for (Segment segment : synced) {
      writeIndex(segment).run();
    }
    disk.syncFolder(folder); // A damaged index must not reappear after a crash.
  }
}
