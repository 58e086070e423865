package io.gofka.log.journal;

import static io.gofka.log.journal.JournalFormat.FILES;
import static io.gofka.log.journal.JournalFormat.PAGE_BYTES;

import io.gofka.common.Loggers;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.JournalFormat.BlockHeader;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.slf4j.Logger;

/**
 * Reads the files of a journal; for a worker. The block with the highest sequence number says which
 * blocks are needed. All others are left over from a file's earlier use.
 */
public final class JournalScan implements AutoCloseable {
  private static final Logger LOG = Loggers.of(JournalScan.class);

  private record Found(int file, int position, BlockHeader header) {}

  private final Disk disk;
  private final IntFunction<String> fileNames;
  private final Map<Integer, DiskFile> files = new TreeMap<>();
  private final NavigableMap<Long, Found> blocks = new TreeMap<>();
  private final Map<JournalContent.LogKey, JournalChain> chains = new HashMap<>();

  private JournalScan(Disk disk, IntFunction<String> fileNames) {
    this.disk = disk;
    this.fileNames = fileNames;
  }

  public static JournalContent read(Disk disk) throws IOException {
    List<String> names = disk.list(Disk.ROOT);
    JournalContent content;
    try (var scan = new JournalScan(disk, JournalFormat::name)) {
      content = scan.readBothFiles(names);
    }
    if (names.contains(LogFiles.SAVED_ENTRIES)) {
      content.add(readSaved(disk, LogFiles.SAVED_ENTRIES));
    } else if (names.contains(LogFiles.SAVED_ENTRIES_IN_USE)) {
      content.add(new JournalContent(Map.of(), false, true, 0));
    }
    if (content.isDamaged()) {
      LOG.error(
          "The journal in {} is damaged, or lacks a file. If only the process has ended, no record is lost. After a power failure, acknowledged records may be missing on this broker. See `gofka doctor`",
          disk.description());
    }
    return content;
  }

  /** Reads the file of {@link SavedEntries}. The chains expect it under its final name. */
  static JournalContent readSaved(Disk disk, String name) throws IOException {
    try (var scan = new JournalScan(disk, _ -> LogFiles.SAVED_ENTRIES)) {
      scan.files.put(0, disk.open(name));
      Set<Long> salts = new TreeSet<>();
      scan.addSalt(0, salts);
      boolean isWhole =
          !salts.isEmpty() && scan.readBlocks(salts.iterator().next()) && scan.isLastBlockEmpty();
      return new JournalContent(scan.chains, isWhole, !isWhole, disk.size(name));
    }
  }

  private boolean isLastBlockEmpty() {
    return !blocks.isEmpty()
        && blocks.lastEntry().getValue().header().length() == JournalFormat.BLOCK_HEADER_BYTES;
  }

  @Override
  public void close() {
    files.values().forEach(DiskFile::release);
  }

  private JournalContent readBothFiles(List<String> names) throws IOException {
    Set<Long> salts = new TreeSet<>();
    long sizeBytes = 0;
    for (int file = 0; file < FILES; file++) {
      if (names.contains(JournalFormat.name(file))) {
        files.put(file, disk.open(JournalFormat.name(file)));
        sizeBytes += files.get(file).size();
        addSalt(file, salts);
      }
    }
    boolean wasInUse = names.contains(LogFiles.JOURNAL_IN_USE);
    if ((files.isEmpty() && !wasInUse) || salts.size() > 1) {
      return new JournalContent(Map.of(), !files.isEmpty(), false, sizeBytes);
    }
    boolean isWhole = !salts.isEmpty() && readBlocks(salts.iterator().next());
    // A crash while the files are created leaves only the first one, without blocks.
    boolean lacksFile =
        files.size() < FILES && (wasInUse || !blocks.isEmpty() || !files.containsKey(0));
    boolean isDamaged = !isWhole || lacksFile;
    return new JournalContent(chains, isWhole && files.size() == FILES, isDamaged, sizeBytes);
  }

  private void addSalt(int file, Set<Long> salts) throws IOException {
    try {
      JournalFormat.salt(files.get(file)).ifPresent(salts::add);
    } catch (UnreadableException badSector) {
      // The other file has the same salt.
    }
  }

  /** Returns whether all needed blocks are there. */
  private boolean readBlocks(long salt) throws IOException {
    for (int file : files.keySet()) {
      findBlocks(file, salt);
    }
    if (blocks.isEmpty()) {
      return true;
    }
    BlockHeader last = blocks.lastEntry().getValue().header();
    long missing = last.sequence() + 1 - last.firstNeeded();
    for (Found needed : blocks.tailMap(last.firstNeeded()).values()) {
      Optional<ByteBuf> block = blockAt(needed.file(), needed.position(), salt);
      if (block.isPresent()) {
        addEntries(block.get(), needed);
        missing--;
      }
    }
    return missing == 0;
  }

  private void findBlocks(int file, long salt) throws IOException {
    long size = Math.min(files.get(file).size(), JournalFormat.MAX_READ_BYTES);
    int position = PAGE_BYTES;
    while (position < size) {
      Optional<BlockHeader> header = blockAt(file, position, salt).map(JournalFormat::headerOf);
      if (header.isPresent()) {
        blocks.put(header.get().sequence(), new Found(file, position, header.get()));
      }
      position += JournalFormat.padded(header.map(BlockHeader::length).orElse(PAGE_BYTES));
    }
  }

  private Optional<ByteBuf> blockAt(int file, int position, long salt) throws IOException {
    try {
      return JournalFormat.blockAt(files.get(file), position, salt);
    } catch (UnreadableException badSector) {
      return Optional.empty();
    }
  }

  private void addEntries(ByteBuf block, Found at) {
    while (block.isReadable()) {
      int position = at.position() + block.readerIndex();
      JournalEntry entry = JournalEntry.read(block);
      block.skipBytes(entry.sizeBytes());
      chains
          .computeIfAbsent(
              new JournalContent.LogKey(entry.topicId(), entry.partition()),
              _ -> new JournalChain(fileNames))
          .add(entry, at.file(), position);
    }
  }
}
