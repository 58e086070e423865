package io.gofka.metadata.raft.storage;

import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;

/** Reads the entries of a segment, up to the end or the first invalid one. */
final class SegmentReader {
  private static final int WINDOW_BYTES = 256 * 1024;

  private final String name;
  private final DiskFile file;
  private final long size;
  private ByteBuffer window = ByteBuffer.allocate(0);
  private long windowStart;
  private EntryFormat format;
  private long position;
  private long nextIndex;
  private long lastTerm;

  /**
   * @param name for messages
   * @param baseIndex index of its first entry
   * @param lastTerm of the entry before it
   */
  SegmentReader(String name, DiskFile file, long baseIndex, long lastTerm) throws IOException {
    this.name = name;
    this.file = file;
    this.size = file.size();
    this.nextIndex = baseIndex;
    this.lastTerm = lastTerm;
  }

  /**
   * Reads the start of the file. Must be called first.
   *
   * @return the format of its entries; empty when a crash interrupted the creation of the file, so
   *     that it has no entries
   */
  Optional<EntryFormat> format() throws IOException {
    for (EntryFormat known : EntryFormat.values()) {
      int length = (int) Math.min(size, known.magicBytes());
      if (read(0, length).equals(known.magic().limit(length))) {
        if (length < known.magicBytes()) {
          return Optional.empty();
        }
        format = known;
        position = length;
        return Optional.of(known);
      }
    }
    // The file's size may have reached the disk before its content, which is then undefined.
    if (size <= EntryFormat.VERSION_2.magicBytes()) {
      return Optional.empty();
    }
    throw new LogDamagedException(
        name + " is not a metadata log: it has a wrong header at position 0");
  }

  /** Position after the entries read so far. */
  long position() {
    return position;
  }

  /** The index that the next entry must have. */
  long nextIndex() {
    return nextIndex;
  }

  long lastTerm() {
    return lastTerm;
  }

  /** Number of bytes after the entries read so far. */
  long remaining() {
    return size - position;
  }

  /**
   * The next entry; empty at the end of the valid entries. Incomplete entries that were never
   * acknowledged may follow.
   *
   * @throws LogDamagedException when acknowledged entries follow
   */
  Optional<LogEntry> next() throws IOException {
    Optional<EntryFormat.Decoded> decoded = at(position);
    if (decoded.isEmpty()) {
      refuseIfMoreWasOnDisk();
      return Optional.empty();
    }
    LogEntry entry = decoded.get().entry();
    if (entry.index() != nextIndex || entry.term() < lastTerm) {
      throw new LogDamagedException(
          String.format(
              Locale.ROOT,
              "%s holds entry %d of term %d at position %d, where entry %d of term %d or later"
                  + " belongs",
              name,
              entry.index(),
              entry.term(),
              position,
              nextIndex,
              lastTerm));
    }
    position += decoded.get().sizeBytes();
    nextIndex = entry.index() + 1;
    lastTerm = entry.term();
    return Optional.of(entry);
  }

  /**
   * Detects whether the invalid entry was acknowledged. Valid entries after it are not sufficient
   * as proof, because entries of one flush may reach the disk in any order. But if one of them
   * records that the invalid one was already on disk, the file is damaged.
   */
  private void refuseIfMoreWasOnDisk() throws IOException {
    for (long at = position + 1; at <= size - format.overheadBytes(); at++) {
      Optional<EntryFormat.Decoded> decoded = at(at);
      if (decoded.isPresent() && decoded.get().flushedIndex() >= nextIndex) {
        throw new LogDamagedException(
            String.format(
                Locale.ROOT,
                "%s is damaged at position %d: entry %d was on disk there, as entry %d at position"
                    + " %d says",
                name,
                position,
                nextIndex,
                decoded.get().entry().index(),
                at));
      }
    }
  }

  private Optional<EntryFormat.Decoded> at(long at) throws IOException {
    if (at > size - format.overheadBytes()) {
      return Optional.empty();
    }
    int length = read(at, EntryFormat.PREFIX_BYTES).getInt(0);
    if (!format.isLength(length) || length > size - at - EntryFormat.PREFIX_BYTES) {
      return Optional.empty();
    }
    return format.decode(read(at, EntryFormat.PREFIX_BYTES + length));
  }

  /** Reads bytes that the file is known to have. The result is valid until the next read. */
  private ByteBuffer read(long from, int length) throws IOException {
    if (from < windowStart || from + length > windowStart + window.limit()) {
      fill(from, length);
    }
    return window.slice((int) (from - windowStart), length);
  }

  private void fill(long from, int length) throws IOException {
    int wanted = (int) Math.min(size - from, Math.max(length, WINDOW_BYTES));
    if (window.capacity() < wanted) {
      window = ByteBuffer.allocate(wanted);
    }
    window.clear().limit(wanted);
    windowStart = from;
    try {
      file.read(window, from);
    } catch (IOException failure) {
      throw LogDamagedException.unreadable(name, failure);
    }
    if (window.hasRemaining()) {
      throw new IOException(name + " has become shorter than " + size + " bytes while it was read");
    }
    window.flip();
  }
}
