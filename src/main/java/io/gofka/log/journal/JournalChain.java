package io.gofka.log.journal;

import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Where the entries of one partition lie in a journal. An entry of another branch, or one that
 * begins before the end of its predecessor, follows a truncation, and voids all earlier entries. An
 * entry that begins later follows a sync of the segments.
 */
public final class JournalChain {
  /** Gets entries in the order of their offsets. */
  public interface Visitor {
    void visit(JournalEntry entry, ByteBuf batches) throws IOException;
  }

  private final IntFunction<String> fileNames;
  // Position and file of each entry with batches: a journal can have millions of entries.
  private int[] places = new int[4];
  private int count;
  private long branch;
  private long unbrokenFrom;
  private long endOffset;

  JournalChain(IntFunction<String> fileNames) {
    this.fileNames = fileNames;
  }

  void add(JournalEntry entry, int file, int position) {
    if (entry.branch() != branch || entry.fromOffset() < endOffset) {
      count = 0;
    }
    if (count == 0 || entry.fromOffset() != endOffset) {
      unbrokenFrom = entry.fromOffset();
    }
    branch = entry.branch();
    endOffset = entry.endOffset();
    if (entry.sizeBytes() > 0) {
      if (count == places.length) {
        places = Arrays.copyOf(places, count + count / 2);
      }
      places[count++] = position * JournalFormat.FILES + file;
    }
  }

  public long branch() {
    return branch;
  }

  /** The chain has all records from this offset to its end. */
  public long unbrokenFrom() {
    return unbrokenFrom;
  }

  /** The log was durable up to this offset. */
  public long endOffset() {
    return endOffset;
  }

  /** Visits the entries that end after the offset. Blocks. */
  void readAfter(Disk disk, long offset, Visitor visitor) throws IOException {
    try (DiskFile first = disk.open(fileNames.apply(fileOf(0)));
        DiskFile last = disk.open(fileNames.apply(fileOf(Math.max(0, count - 1))))) {
      int from = count;
      while (from > 0 && header(from - 1, first, last).endOffset() > offset) {
        from--;
      }
      for (int i = from; i < count; i++) {
        JournalEntry entry = header(i, first, last);
        visitor.visit(entry, read(i, first, last, JournalEntry.BYTES, entry.sizeBytes()));
      }
    }
  }

  private JournalEntry header(int index, DiskFile first, DiskFile last) throws IOException {
    return JournalEntry.read(read(index, first, last, 0, JournalEntry.BYTES));
  }

  private ByteBuf read(int index, DiskFile first, DiskFile last, int skipped, int length)
      throws IOException {
    DiskFile file = fileOf(index) == fileOf(0) ? first : last;
    return JournalFormat.read(file, places[index] / JournalFormat.FILES + skipped, length);
  }

  private int fileOf(int index) {
    return places[index] % JournalFormat.FILES;
  }

  /** Whether the chain has all records of the log, so that it can replace a lost folder. */
  public boolean hasWholeLog() {
    return hasBatches() && unbrokenFrom == 0;
  }

  public boolean hasBatches() {
    return count > 0;
  }
}
