package io.gofka.log.journal;

import static io.gofka.log.journal.JournalFormat.BLOCK_HEADER_BYTES;
import static io.gofka.log.journal.JournalFormat.PAGE_BYTES;

import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.JournalContent.LogKey;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the file with the entries of the logs that can't be synced, so that the journal can go on
 * without these logs. All methods block; one worker at a time.
 */
final class SavedEntries {
  private static final String NAME = LogFiles.SAVED_ENTRIES;
  private static final String UNFINISHED = NAME + Disk.TEMPORARY;
  private static final int BLOCK_BYTES = 1 << 20;

  private final Disk disk;
  private final JournalContent found;
  // The logs that the file was written for; empty if the disk may have anything.
  private Optional<Set<LogKey>> written;
  private volatile long sizeBytes;

  SavedEntries(Disk disk, JournalContent found) throws IOException {
    this.disk = disk;
    this.found = found;
    List<String> names = disk.list(Disk.ROOT);
    this.sizeBytes = names.contains(NAME) ? disk.size(NAME) : 0;
    this.written =
        Stream.of(NAME, UNFINISHED, LogFiles.SAVED_ENTRIES_IN_USE).anyMatch(names::contains)
            ? Optional.empty()
            : Optional.of(Set.of());
  }

  /** Doesn't block. */
  long sizeBytes() {
    return sizeBytes;
  }

  /**
   * Afterwards, the file durably has the entries of just these logs, or is gone if there are none.
   * The start's content forgets all other logs.
   *
   * @param journalBytes the size of all the journal's files, which the new file can't exceed
   */
  void keepOnly(Set<LogKey> logs, long salt, long journalBytes) throws IOException {
    if (has(logs)) {
      found.keepOnly(logs);
      return;
    }
    written = Optional.empty();
    disk.delete(UNFINISHED);
    if (logs.isEmpty()) {
      delete();
    } else if (disk.refusesWrites(journalBytes)) {
      throw new IOException("the disk is full or read-only");
    } else {
      replace(logs, salt);
    }
    disk.syncFolder(Disk.ROOT);
    written = Optional.of(logs);
  }

  boolean has(Set<LogKey> logs) {
    return written.equals(Optional.of(logs));
  }

  private void delete() throws IOException {
    found.keepOnly(Set.of());
    disk.delete(LogFiles.SAVED_ENTRIES_IN_USE);
    disk.syncFolder(Disk.ROOT);
    disk.delete(NAME);
    sizeBytes = 0;
  }

  private void replace(Set<LogKey> logs, long salt) throws IOException {
    boolean isDamaged;
    try (DiskFile file = disk.openToWrite(UNFINISHED)) {
      JournalContent source = JournalScan.read(disk);
      isDamaged = source.isDamaged();
      // A missing first block passes the damage on to every later start.
      var blocks = new Blocks(file, salt, isDamaged ? 1 : 0);
      for (LogKey log : logs) {
        Optional<JournalChain> chain = source.chain(log);
        if (chain.isPresent()) {
          copy(log, chain.get(), blocks);
        }
      }
      blocks.endBlock();
      blocks.endBlock(); // An empty block ends the file.
      file.sync();
    }
    JournalContent copy = JournalScan.readSaved(disk, UNFINISHED);
    if (copy.isDamaged() && !isDamaged) {
      throw new IOException("the disk has damaged " + UNFINISHED);
    }
    found.moveTo(copy, () -> disk.rename(UNFINISHED, NAME));
    sizeBytes = copy.sizeBytes();
    disk.syncFolder(Disk.ROOT);
    disk.open(LogFiles.SAVED_ENTRIES_IN_USE).release();
  }

  private void copy(LogKey log, JournalChain chain, Blocks blocks) throws IOException {
    if (chain.hasBatches()) {
      chain.readAfter(disk, -1, blocks::add);
    }
    long end = chain.endOffset();
    blocks.add(
        new JournalEntry(log.topicId(), log.partition(), chain.branch(), end, -1, end, 0),
        Unpooled.EMPTY_BUFFER);
  }

  private static final class Blocks {
    private final DiskFile file;
    private final long salt;
    private ByteBuf block = JournalFormat.newBlock();
    private long sequence;
    private int position = PAGE_BYTES;

    Blocks(DiskFile file, long salt, long firstSequence) throws IOException {
      this.file = file;
      this.salt = salt;
      this.sequence = firstSequence;
      file.write(Unpooled.wrappedBuffer(JournalFormat.header(salt)), 0, PAGE_BYTES, 0);
    }

    void add(JournalEntry entry, ByteBuf batches) throws IOException {
      int used = block.writerIndex();
      if (used > BLOCK_HEADER_BYTES && used + entry.sizeBytes() > BLOCK_BYTES) {
        endBlock();
      }
      entry.write(block);
      block.writeBytes(batches, 0, entry.sizeBytes());
    }

    void endBlock() throws IOException {
      JournalFormat.seal(block, salt, sequence++, 0);
      if (position + block.writerIndex() > JournalFormat.MAX_READ_BYTES) {
        throw new IOException("the logs that can't be synced have too many entries for " + NAME);
      }
      file.write(block, 0, block.writerIndex(), position);
      position += block.writerIndex();
      block = JournalFormat.newBlockIn(block);
    }
  }
}
