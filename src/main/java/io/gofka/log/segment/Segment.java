package io.gofka.log.segment;

import io.gofka.common.ClockMoves;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One segment of a partition's log: a file of record batches, and what is known about it.
 *
 * <p>Used by the owner of its log. The file is opened when needed. The index of a segment that is
 * not active is loaded by a worker when needed ({@link #loadIndex}). Both are released after a time
 * without use.
 */
public final class Segment {
  /** How far the kernel may read beyond a read: two windows of the largest usual size. */
  private static final int KERNEL_READ_AHEAD_BYTES = 16 << 20;

  /** An {@link AbortedTransaction} with its place in the list. */
  private static final int ABORTED_BYTES = 56;

  private final Disk disk;
  private final String folder;
  private final long baseOffset;
  private final long createdMs;
  private long writtenMs;
  private SegmentSummary summary;
  private SegmentIndexer indexer;
  // Empty while not in memory; always present for the active segment.
  private Optional<ArrayList<AbortedTransaction>> aborted = Optional.empty();
  private DiskFile file;
  // Null during recovery, which closes each file at once.
  private OpenFiles openFiles;
  private boolean tracked;
  private boolean usedSinceLook;
  private long usedAtMs;
  private boolean nameSynced;
  private boolean pinned;
  // Written by the owner, read by workers.
  private volatile boolean removed;
  // Where the last read up to the end stopped: a reader that keeps up continues there.
  private long tailOffset = -1;
  private int tailPosition;
  private final RecentBytes recent = new RecentBytes();
  private final VerifiedRanges verified = new VerifiedRanges();
  private final SegmentSyncs syncs = new SegmentSyncs();

  /** A segment of which only the summary is in memory. */
  public Segment(
      Disk disk, String folder, long baseOffset, long createdMs, SegmentSummary summary) {
    this.disk = disk;
    this.folder = folder;
    this.baseOffset = baseOffset;
    this.createdMs = createdMs;
    this.writtenMs = createdMs;
    this.summary = summary;
  }

  /** A segment that has no file yet. */
  public static Segment empty(Disk disk, String folder, long baseOffset, long createdMs) {
    Segment segment =
        new Segment(disk, folder, baseOffset, createdMs, SegmentSummary.empty(baseOffset));
    segment.install(new Indexed(segment.summary, new SparseIndex()));
    segment.installAborted(List.of());
    return segment;
  }

  public long baseOffset() {
    return baseOffset;
  }

  /** Wall clock time of its creation. */
  public long createdMs() {
    return createdMs;
  }

  /**
   * Its last record was written at that time (wall clock).
   *
   * @param timestampMs not before that of the segment's other records
   */
  public void writtenAt(long timestampMs) {
    writtenMs = timestampMs;
  }

  /**
   * Wall clock time of the last write, if the records have no timestamps: retention uses it then.
   */
  public OptionalLong writtenMs() {
    return sizeBytes() > 0 && maxTimestampMs() == RecordBatch.NO_TIMESTAMP
        ? OptionalLong.of(writtenMs)
        : OptionalLong.empty();
  }

  /** Time of its newest record, or of its last write if the records have no timestamps. */
  public long newestMs(ClockMoves moves) {
    return writtenMs().orElse(maxTimestampMs() + moves.totalMs(writtenMs));
  }

  /**
   * As {@link #newestMs}, but the time of its last write, or of its recovery, if the newest record
   * lies after {@code timestampMs}.
   */
  public long newestPastMs(ClockMoves moves, long timestampMs) {
    long newestMs = newestMs(moves);
    return newestMs > timestampMs ? writtenMs : newestMs;
  }

  public int sizeBytes() {
    return indexer == null ? summary.sizeBytes() : indexer.sizeBytes();
  }

  /** First offset after its last batch. */
  public long endOffset() {
    return indexer == null ? summary.endOffset() : indexer.endOffset();
  }

  public long firstTimestampMs() {
    return indexer == null ? summary.firstTimestampMs() : indexer.firstTimestampMs();
  }

  public long maxTimestampMs() {
    return indexer == null ? summary.maxTimestampMs() : indexer.maxTimestampMs();
  }

  public SegmentSummary summary() {
    return indexer == null ? summary : indexer.summary();
  }

  public String path() {
    return LogFiles.segment(folder, baseOffset);
  }

  /** The open file; callers that keep it have to retain it. */
  public DiskFile file() throws IOException {
    if (file == null) {
      opened(disk.open(path()));
      file.release(); // There are two references now; one is enough.
    } else {
      // Set on a repeated use only: a single use says little about further ones.
      usedSinceLook = true;
    }
    return file;
  }

  /** From now on, its open file counts towards the limit of {@code files}. */
  void track(OpenFiles files) {
    openFiles = files;
    tracked = false;
    if (file != null) {
      trackFile();
    }
  }

  private void trackFile() {
    if (openFiles != null && !tracked) {
      tracked = true;
      usedSinceLook = false;
      openFiles.add(this);
    }
  }

  /** Whether one more file may be kept open for other work; any thread. */
  public boolean lend() {
    return openFiles == null || openFiles.lend();
  }

  public void giveBack() {
    if (openFiles != null) {
      openFiles.giveBack();
    }
  }

  /** Closes the file unless it was used since the last call; false if it was. */
  boolean giveUpFile() {
    if (pinned) {
      tracked = false;
      return true; // It will be closed soon anyway, and could not be opened again.
    }
    if (file != null && usedSinceLook) {
      usedSinceLook = false;
      return false;
    }
    tracked = false;
    close();
    return true;
  }

  public boolean isOpen() {
    return file != null;
  }

  /** Takes over a file that was opened elsewhere, if the segment has none open. */
  public void opened(DiskFile opened) {
    if (file == null) {
      file = opened.retain();
      trackFile();
    }
  }

  /** Opens the file for the caller. Changes no state, so a worker may call it. */
  public DiskFile openAnother() throws IOException {
    return disk.open(path());
  }

  /** Syncs the file, through any handle; for workers. */
  public SegmentSyncs syncs() {
    return syncs;
  }

  /**
   * Creates the file; for a worker. Does nothing if the segment was removed from the log: its
   * deletion may be complete already.
   */
  public void create() throws IOException {
    if (!removed) {
      disk.open(path()).release();
    }
  }

  /** The segment was removed from the log. To be called before its file is deleted. */
  void remove() {
    removed = true;
  }

  /** Whether it was removed from the log; any thread. */
  public boolean isRemoved() {
    return removed;
  }

  /**
   * Whether the file has at least this many bytes; for a worker. Doesn't open the file, which would
   * create a missing one. False when the segment was removed from the log and its file is deleted;
   * until then the file is still needed.
   *
   * @throws LogCorruptException when it has fewer bytes
   */
  public boolean reaches(int bytes) throws IOException {
    try {
      if (disk.size(path()) < bytes) {
        throw new LogCorruptException(path() + " is shorter than expected");
      }
      return true;
    } catch (NoSuchFileException missing) {
      if (removed) {
        return false;
      }
      throw missing;
    }
  }

  /**
   * @throws IOException when the disk is full, so that no file should be created for more records
   */
  public void requireRoom() throws IOException {
    disk.requireRoom(path());
  }

  /** Opens the file for a scrub, see {@link Disk#openUncached}. A worker may call it. */
  public DiskFile openUncached() throws IOException {
    return disk.openUncached(path());
  }

  /** Size of the file in bytes; 0 when there is none. For a worker. */
  public long sizeOnDisk() throws IOException {
    try {
      return disk.size(path());
    } catch (NoSuchFileException missing) {
      return 0;
    }
  }

  /** Whether its directory entry is durable. */
  public boolean isNameSynced() {
    return nameSynced;
  }

  public void nameSynced() {
    nameSynced = true;
  }

  /**
   * The batch was written at the end of the segment.
   *
   * @param timestampMs wall clock
   * @param nowMs monotonic
   */
  public void appended(RecordBatch batch, int indexIntervalBytes, long timestampMs, long nowMs) {
    recent.onAppend(indexer.sizeBytes(), nowMs);
    indexer.add(batch, indexIntervalBytes);
    writtenMs = timestampMs;
    usedAtMs = nowMs;
  }

  /** The segment is complete, and the next one begins at this offset, after a gap. */
  public void coverUpTo(long nextBaseOffset) {
    indexer.coverUpTo(nextBaseOffset);
  }

  public boolean isIndexed() {
    return indexer != null;
  }

  /** The memory that its index and its aborted transactions take now. */
  public long indexBytes() {
    return (indexer == null ? 0 : index().heapBytes())
        + (aborted.isEmpty() ? 0 : (long) aborted.get().size() * ABORTED_BYTES);
  }

  public SparseIndex index() {
    return indexer.index();
  }

  public void install(Indexed loaded) {
    indexer = new SegmentIndexer(baseOffset, loaded.summary(), loaded.index());
  }

  /**
   * Loads the index of a segment that is not active: from its file, or rebuilt from the segment
   * when that is missing or damaged. Changes no state, so a worker may call it.
   */
  public Indexed loadIndex(TopicIdPartition owner, DiskFile segmentFile, int indexIntervalBytes)
      throws IOException {
    Optional<Indexed> stored =
        DerivedFiles.read(disk, LogFiles.index(folder, baseOffset), LogFiles.MAX_SIDE_FILE_BYTES)
            .flatMap(content -> IndexFile.decode(content, owner, baseOffset))
            .filter(indexed -> indexed.summary().sizeBytes() == summary.sizeBytes());
    if (stored.isPresent()) {
      return stored.get();
    }
    SegmentIndexer rebuilt =
        new SegmentIndexer(baseOffset, SegmentSummary.empty(baseOffset), new SparseIndex());
    try (BatchScanner scanner =
        new BatchScanner(
            segmentFile, 0, summary.sizeBytes(), baseOffset, BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next()) {
        RecordBatch header = scanner.header();
        // A search by time must not skip a batch because its timestamp is damaged.
        long newestMs = scanner.crcMatches() ? header.maxTimestamp() : summary.maxTimestampMs();
        rebuilt.add(header, newestMs, indexIntervalBytes);
      }
    } catch (UnreadableException unreadable) {
      throw new LogCorruptException(
          path() + " has no index, and is unreadable: " + unreadable.getMessage());
    }
    if (rebuilt.sizeBytes() != summary.sizeBytes()
        || rebuilt.headerHash() != summary.headerHash()) {
      throw new LogCorruptException(
          path()
              + " has changed: its headers are readable up to "
              + rebuilt.sizeBytes()
              + " of "
              + summary.sizeBytes());
    }
    return new Indexed(summary, rebuilt.index());
  }

  /** Its current summary and index, for another thread. The index must be in memory. */
  public Indexed indexed() {
    return new Indexed(summary(), index().frozen());
  }

  /** The segment as it is now, for one worker, with a reference to the file of its own. */
  public Segment frozen() throws IOException {
    Segment frozen = new Segment(disk, folder, baseOffset, createdMs, summary());
    if (isIndexed()) {
      frozen.install(indexed());
    }
    frozen.opened(file());
    return frozen;
  }

  // ---- aborted transactions

  /** Number of transactions that are aborted by a marker in this segment. */
  public int abortedCount() {
    return indexer == null ? summary.abortedTransactions() : indexer.abortedTransactions();
  }

  /** Whether {@link #aborted} may be called. */
  public boolean knowsAborted() {
    return aborted.isPresent() || abortedCount() == 0;
  }

  /** The transactions that are aborted by a marker in this segment, by their markers. */
  public List<AbortedTransaction> aborted() {
    if (!knowsAborted()) {
      throw new IllegalStateException(
          "the aborted transactions of " + path() + " are not in memory");
    }
    return aborted.isPresent() ? aborted.get() : List.of();
  }

  /** The marker of {@code transaction} was appended to this segment. */
  public void onAborted(AbortedTransaction transaction) {
    if (aborted.isEmpty()) {
      installAborted(aborted());
    }
    aborted.get().add(transaction);
    indexer.abortedTransactions(aborted.get().size());
  }

  /**
   * Stores what a worker has loaded.
   *
   * @param nowMs monotonic
   */
  public void installAborted(List<AbortedTransaction> loaded, long nowMs) {
    // The files of a pinned segment may belong to its replacement, which has other records.
    if (!knowsAborted() && !pinned) {
      installAborted(loaded);
    }
    usedAtMs = nowMs;
  }

  /**
   * Does nothing if they are in memory already: a rebuilt list lacks details from deleted segments.
   */
  public void installAborted(List<AbortedTransaction> known) {
    aborted = Optional.of(new ArrayList<>(known));
    summary = summary.withAborted(known.size());
    if (indexer != null) {
      indexer.abortedTransactions(known.size());
    }
  }

  /**
   * The aborted transactions from the index file; empty when that is damaged. Changes no state, so
   * a worker may call it.
   */
  public Optional<List<AbortedTransaction>> loadAborted(TopicIdPartition owner, int count)
      throws IOException {
    int bytes = IndexFile.abortedBytes(count);
    return DerivedFiles.read(disk, LogFiles.index(folder, baseOffset), bytes)
        .flatMap(content -> IndexFile.decodeAborted(content, owner, baseOffset))
        .filter(loaded -> loaded.size() == count);
  }

  // ---- search

  /** A position at or before the batch with {@code offset}; needs no read. */
  public int searchStart(long offset) {
    return offset == tailOffset ? tailPosition : index().positionForOffset(offset - baseOffset);
  }

  /** The size of the batches between two offsets, roughly, and above 0; needs no read. */
  public int estimateBytes(long fromOffset, long toOffset) {
    return Math.max(1, estimatePosition(toOffset) - estimatePosition(fromOffset));
  }

  private int estimatePosition(long offset) {
    if (offset <= baseOffset || offset >= endOffset()) {
      return offset <= baseOffset ? 0 : sizeBytes();
    }
    double share = (double) (offset - baseOffset) / (endOffset() - baseOffset);
    return isIndexed() ? searchStart(offset) : (int) (share * sizeBytes());
  }

  /** An upper limit for the position of the batch that a search from {@code start} finds. */
  public int searchEnd(int start) {
    int next = index().entryAtOrBefore(start) + 1;
    return next < index().count() ? index().position(next) : sizeBytes();
  }

  /**
   * Position of the first batch that ends after {@code offset}; the segment's end if there is none.
   */
  public int positionOf(long offset) throws IOException {
    if (offset >= endOffset()) {
      return sizeBytes();
    }
    if (offset == tailOffset) {
      return tailPosition;
    }
    int from = index().positionForOffset(offset - baseOffset);
    if (offset <= baseOffset || (from > 0 && offsetBehind(from) == offset)) {
      return from; // Without a read, since damage may begin there.
    }
    try (BatchScanner scanner = search(from)) {
      while (scanner.next()) {
        if (scanner.header().lastOffset() >= offset) {
          return scanner.position();
        }
      }
      if (scanner.nextPosition() == searchEnd(from) && scanner.nextPosition() < sizeBytes()) {
        return scanner.nextPosition(); // The offset is in a gap before the next index entry.
      }
      throw new LogCorruptException(
          path() + " has no batch with offset " + offset + " after position " + from);
    }
  }

  /** The end of the last complete batch within [start, end); {@code start} when none fits. */
  public int lastWholeBatch(int start, int end) throws IOException {
    int boundary = Math.max(start, index().batchStartAtOrBefore(end));
    try (BatchScanner scanner = search(boundary)) {
      while (scanner.next() && scanner.nextPosition() <= end) {
        boundary = scanner.nextPosition();
      }
    }
    return boundary;
  }

  /** The end of the batch that begins at {@code start}. */
  public int batchEnd(int start) throws IOException {
    try (BatchScanner scanner = search(start)) {
      if (!scanner.next()) {
        throw new LogCorruptException(path() + " has no batch at position " + start);
      }
      return scanner.nextPosition();
    }
  }

  /**
   * An offset after all batches before {@code position}: the lowest one that the index can tell
   * without reading the segment.
   */
  long offsetBehind(int position) {
    int entry = index().entryAtOrBefore(position - 1) + 1;
    return entry < index().count() ? baseOffset + index().relativeOffset(entry) : endOffset();
  }

  /** Ends at the next index entry: the bytes behind it may be unreadable. */
  private BatchScanner search(int from) throws IOException {
    return new BatchScanner(
        file(), from, searchEnd(from), baseOffset, BatchScanner.SEARCH_CHUNK_BYTES);
  }

  /** A reader has read up to the end. */
  public void readToEnd() {
    tailOffset = endOffset();
    tailPosition = sizeBytes();
  }

  // ---- verification

  /** Whether a verification of this age is too old to serve bytes. */
  public static boolean isVerificationExpired(long ageMs) {
    return ageMs >= VerifiedRanges.VALID_MS;
  }

  /** A worker is going to load and verify these bytes. */
  public Verification beginVerification(int from, int to, long nowMs) {
    return verified.begin(from, to, nowMs);
  }

  /** Whether a worker has yet to verify some of these bytes. */
  public boolean isBeingVerified(int from, int to, long nowMs) {
    return verified.isRunning(from, to, nowMs);
  }

  /**
   * A worker has just loaded and checked the bytes.
   *
   * @param spans what it has found
   */
  public void endVerification(Verification verification, List<Span> spans, long nowMs) {
    boolean isShared = verified.end(verification);
    for (Span span : spans) {
      if (span.isIntact() && isShared) {
        verified.add(span.from(), span.to(), nowMs);
      } else {
        verified.remove(span.from(), span.to());
      }
    }
  }

  /** Whether the bytes were just written, or just verified. */
  boolean isVerified(int position, int length, long nowMs) {
    return verified.cover(position, Math.min(position + length, recent.from(nowMs)), nowMs);
  }

  /**
   * Whether the range is verified and in memory. If the range has left the page cache, the
   * verifications of its neighbours end: the kernel is about to read those bytes ahead.
   */
  public boolean isServable(int position, int length, long nowMs) throws IOException {
    if (recent.covers(position, nowMs)) {
      return true;
    }
    if (!isVerified(position, length, nowMs)) {
      int end = position + length;
      int reach = (int) Math.min(Integer.MAX_VALUE, (long) end + KERNEL_READ_AHEAD_BYTES);
      if (verified.overlap(end, reach, nowMs) && !file().isResident(position, length)) {
        verified.invalidate(position, reach);
      }
      return false;
    }
    boolean isResident = file().isResident(position, length);
    if (!isResident) {
      verified.invalidate(0, Integer.MAX_VALUE);
    }
    return isResident;
  }

  /** Some batch is damaged, so everything that is written has to be verified before a read. */
  public void distrust() {
    recent.forget();
    verified.clear();
  }

  // ---- closing

  /**
   * @param nowMs monotonic
   */
  public void used(long nowMs) {
    usedAtMs = nowMs;
  }

  /**
   * Closes the file and releases what can be loaded again, if neither was used since {@code
   * sinceMs}.
   */
  public void closeIfIdle(long sinceMs, boolean active) {
    if (pinned || usedAtMs >= sinceMs) {
      return;
    }
    close();
    verified.clear();
    if (!active) {
      if (indexer != null) {
        summary = indexer.summary();
        indexer = null;
      }
      aborted = Optional.empty();
    }
  }

  /**
   * Keeps the file and the index from now on: the file names are about to belong to another
   * segment.
   *
   * @param opened the file, owned by this segment from now on
   * @param loadedAborts empty if they can't be read
   */
  public void pin(
      DiskFile opened, Indexed loaded, Optional<List<AbortedTransaction>> loadedAborts) {
    if (file == null) {
      file = opened;
    } else {
      opened.release();
    }
    if (indexer == null) {
      install(loaded);
    }
    if (aborted.isEmpty()) {
      loadedAborts.ifPresent(this::installAborted);
    }
    pinned = true;
  }

  /** The file names remain its own after all. */
  public void unpin() {
    pinned = false;
    if (file != null) {
      trackFile();
    }
  }

  /** Releases this segment's reference to the file; responses that are being sent keep it open. */
  public void close() {
    if (file != null) {
      file.release();
      file = null;
    }
  }
}
