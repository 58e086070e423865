package io.gofka.log.partition;

import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches with offsets and a position in a segment, which are not part of the log yet. {@link
 * PartitionLog#begin} creates the append, {@link PartitionLog#extend} may add more batches, {@link
 * #write} writes all of them at once, and {@link PartitionLog#commit} makes them part of the log.
 * Until then, no other append to this log may begin.
 */
public final class LogAppend {
  /** Buffers in one write; the kernel's limit. */
  static final int MAX_PARTS = 1024;

  /** Maximum size of one write, unless its first part alone is larger. */
  static final int MAX_BYTES = 8 << 20;

  /** What has to be done before the file can be written. */
  interface Preparation {
    void run() throws IOException;
  }

  private final Segment segment;
  private final int position;
  private final int leaderEpoch;
  private final Preparation preparation;
  private List<RecordBatch> batches;
  private List<ByteBuf> parts = List.of();
  private int sizeBytes;
  // Null while the segment's file is not open: opening may block, so it is left to the writing
  // thread.
  private DiskFile file;
  private boolean openedHere;
  private boolean lent;

  /**
   * @param batches with their offsets; they may lie in several buffers
   * @param segment to which they are appended
   */
  LogAppend(
      List<RecordBatch> batches,
      int sizeBytes,
      int leaderEpoch,
      Segment segment,
      Preparation preparation)
      throws IOException {
    this.batches = batches;
    this.sizeBytes = sizeBytes;
    this.leaderEpoch = leaderEpoch;
    this.segment = segment;
    this.position = segment.sizeBytes();
    this.preparation = preparation;
    this.file = segment.isOpen() ? segment.file().retain() : null;
    if (contiguousEnd(batches, 0) < batches.size()) {
      this.batches = new ArrayList<>(batches);
      this.parts = contiguousParts(batches);
    }
  }

  private static List<ByteBuf> contiguousParts(List<RecordBatch> batches) {
    List<ByteBuf> found = new ArrayList<>();
    int from = 0;
    while (from < batches.size()) {
      int end = contiguousEnd(batches, from);
      List<RecordBatch> part = batches.subList(from, end);
      RecordBatch last = batches.get(end - 1);
      found.add(bytes(part, last.start() + last.sizeInBytes() - part.get(0).start()));
      from = end;
    }
    return found;
  }

  /** The index after the batches that follow each other in one buffer, from {@code from} on. */
  @SuppressWarnings("ReferenceEquality") // Buffers with equal content are still two buffers.
  private static int contiguousEnd(List<RecordBatch> batches, int from) {
    for (int i = from + 1; i < batches.size(); i++) {
      RecordBatch before = batches.get(i - 1);
      RecordBatch batch = batches.get(i);
      if (batch.bytes() != before.bytes()
          || batch.start() != before.start() + before.sizeInBytes()) {
        return i;
      }
    }
    return batches.size();
  }

  /** Appends more batches, from a buffer of their own. */
  void add(List<RecordBatch> more, int moreBytes) {
    if (parts.isEmpty()) {
      parts = new ArrayList<>();
      parts.add(bytes(batches, sizeBytes));
      batches = new ArrayList<>(batches);
    }
    parts.add(bytes(more, moreBytes));
    batches.addAll(more);
    sizeBytes += moreBytes;
  }

  private static ByteBuf bytes(List<RecordBatch> batches, int sizeBytes) {
    RecordBatch first = batches.get(0);
    return first.bytes().slice(first.start(), sizeBytes);
  }

  /** Whether this many more bytes fit into the same write. */
  boolean hasRoomFor(int moreBytes) {
    return parts.size() < MAX_PARTS && sizeBytes + (long) moreBytes <= MAX_BYTES;
  }

  public List<RecordBatch> batches() {
    return batches;
  }

  /**
   * The bytes of the batches, in the order of their offsets; a caller that keeps any of them has to
   * retain it.
   */
  public List<ByteBuf> parts() {
    return parts.isEmpty() ? List.of(bytes(batches, sizeBytes)) : parts;
  }

  public int sizeBytes() {
    return sizeBytes;
  }

  public Segment segment() {
    return segment;
  }

  int position() {
    return position;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  /** Offset of the first record. */
  public long baseOffset() {
    return batches.get(0).baseOffset();
  }

  /** The first offset after the last record. */
  public long endOffset() {
    return batches.get(batches.size() - 1).nextOffset();
  }

  /** Whether compaction has removed records from these batches, or between them. */
  boolean hasGaps() {
    long records = 0;
    for (int i = 0; i < batches.size(); i++) {
      records += batches.get(i).recordsCount();
    }
    return records < endOffset() - baseOffset();
  }

  /** Whether the file is open, so that writing can begin at once. */
  public boolean isOpen() {
    return file != null;
  }

  /**
   * A worker is going to write, at an unknown time. Only a limited number of appends may keep their
   * file open until then; the others open it again.
   */
  public void waitForWorker() {
    if (file != null) {
      lent = segment.lend();
      if (!lent) {
        close();
      }
    }
  }

  /** Writes to the page cache; may block. Any thread may call this, one at a time. */
  public void write() throws IOException {
    if (file == null) {
      segment.requireRoom();
      preparation.run();
      file = segment.openAnother();
      openedHere = true;
      if (file.size() > position) {
        file.truncate(position); // Bytes left by a failed append.
      }
    }
    if (parts.isEmpty()) {
      RecordBatch first = batches.get(0);
      file.write(first.bytes(), first.start(), sizeBytes, position);
    } else {
      file.write(parts, position);
    }
  }

  /** After a failure: whether the file is longer than before. */
  boolean hasLeftBytes() throws IOException {
    return segment.sizeOnDisk() > position;
  }

  /** Truncates the file to its length before the write, durably. */
  void cutOff() throws IOException {
    // Opened again: after a failed sync, later syncs of the same file handle prove nothing.
    DiskFile other = segment.openAnother();
    try {
      other.truncate(position);
      segment.syncs().syncTruncation(other);
    } finally {
      other.release();
    }
  }

  /**
   * Ends the write. If it opened the file, the file stays open until the log takes it over, or is
   * closed when too many are open.
   */
  public void letGo() {
    if (openedHere && !lent && file != null) {
      lent = segment.lend();
      if (!lent) {
        close();
      }
    }
  }

  /** The log takes over the open file. */
  void handOver() {
    if (file != null) {
      segment.opened(file);
    }
    close();
  }

  /** Releases the file: it will not be written, or the result of the write is unknown. */
  public void close() {
    if (lent) {
      lent = false;
      segment.giveBack();
    }
    if (file != null) {
      file.release();
      file = null;
    }
  }
}
