package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.shard.SimulatedShard.Batch;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Reads a partition's batches from a disk's journal by its documented format, without Gofka's code.
 */
final class StoredJournal {
  private static final int PAGE_BYTES = 4096;
  private static final int BLOCK_HEADER_BYTES = 32;

  /** A batch, and the leader epoch of the record before it; -1 if that is unknown. */
  record Entry(Batch batch, int previousEpoch) {}

  private StoredJournal() {}

  /** The batches since the log's last truncation, in order. */
  static List<Entry> of(MemoryDisk disk, TopicIdPartition id) {
    return in(List.of("journal.saved"), disk, id)
        .or(() -> in(List.of("journal.0", "journal.1"), disk, id))
        .orElse(List.of());
  }

  /** Empty if the files have no entry of the partition. */
  private static Optional<List<Entry>> in(
      List<String> files, MemoryDisk disk, TopicIdPartition id) {
    List<Entry> entries = new ArrayList<>();
    boolean hasEntry = false;
    long lastBranch = 0;
    long lastEnd = 0;
    for (ByteBuf block : neededBlocks(disk, files)) {
      while (block.isReadable()) {
        boolean isOwn = new UUID(block.readLong(), block.readLong()).equals(id.topicId());
        isOwn &= block.readInt() == id.partition();
        long branch = block.readLong();
        long from = block.readLong();
        int previousEpoch = block.readInt();
        long end = block.readLong();
        ByteBuf batches = block.readSlice(block.readInt());
        if (isOwn) {
          if (branch != lastBranch || from < lastEnd) {
            entries.clear();
          }
          hasEntry = true;
          lastBranch = branch;
          lastEnd = end;
          add(batches, previousEpoch, entries);
        }
      }
    }
    List<Entry> valid = lastBranch < branchOf(disk, id) ? List.of() : entries;
    return hasEntry ? Optional.of(valid) : Optional.empty();
  }

  private static void add(ByteBuf batches, int firstPreviousEpoch, List<Entry> entries) {
    int previousEpoch = firstPreviousEpoch;
    for (int at = 0; at < batches.writerIndex(); ) {
      var batch = new RecordBatch(batches, at);
      entries.add(new Entry(Batch.of(batch), previousEpoch));
      previousEpoch = batch.partitionLeaderEpoch();
      at += batch.sizeInBytes();
    }
  }

  private static long branchOf(MemoryDisk disk, TopicIdPartition id) {
    return disk.read(id + "/branch", Integer.MAX_VALUE).stream()
        .flatMap(text -> new String(text, StandardCharsets.UTF_8).lines())
        .filter(line -> line.matches("\\d+"))
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(0);
  }

  private static List<ByteBuf> neededBlocks(MemoryDisk disk, List<String> files) {
    TreeMap<Long, ByteBuf> blocks = new TreeMap<>();
    Set<Long> salts = new HashSet<>();
    for (String name : files) {
      ByteBuf file = Unpooled.wrappedBuffer(disk.read(name, Integer.MAX_VALUE).orElse(new byte[0]));
      if (file.writerIndex() >= PAGE_BYTES) {
        salts.add(file.getLong(8));
        addBlocks(file, blocks);
      }
    }
    return blocks.isEmpty() || salts.size() > 1
        ? List.of()
        : List.copyOf(blocks.tailMap(blocks.lastEntry().getValue().getLong(24)).values());
  }

  private static void addBlocks(ByteBuf file, Map<Long, ByteBuf> blocks) {
    for (int at = PAGE_BYTES; at + BLOCK_HEADER_BYTES <= file.writerIndex(); at += PAGE_BYTES) {
      int length = file.getInt(at + 12);
      if (file.getLong(at) == file.getLong(8)
          && length >= BLOCK_HEADER_BYTES
          && length <= file.writerIndex() - at) {
        var crc = new CRC32C();
        crc.update(file.nioBuffer(at + 12, length - 12));
        if ((int) crc.getValue() == file.getInt(at + 8)) {
          blocks.put(file.getLong(at + 16), file.slice(at, length).readerIndex(BLOCK_HEADER_BYTES));
        }
      }
    }
  }
}
