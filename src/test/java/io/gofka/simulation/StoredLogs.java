package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.PartitionMetadata;
import io.gofka.log.shard.SimulatedShard.Batch;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads what the disks hold of one partition, without the code that opens logs. */
final class StoredLogs {
  private static final String WATERMARKS = "replication-offset-checkpoint";

  /** The batches of a file up to the first damage. */
  private record Segment(List<Batch> batches, boolean torn, long newestMs) {}

  private final TopicPartition partition;
  private final Supplier<TopicIdPartition> id;

  /** A disk never changes an array, so a file is parsed only after a write. */
  @SuppressWarnings("UndefinedEquals") // The key is the very array.
  private final Map<byte[], Segment> parsed = new WeakHashMap<>();

  StoredLogs(TopicPartition partition, Supplier<TopicIdPartition> id) {
    this.partition = partition;
    this.id = id;
  }

  String folder() {
    return partition.topic() + "-" + partition.partition();
  }

  /** The paths of the replica's segments, in order. */
  List<String> segments(MemoryDisk disk) {
    return files(disk, folder()::equals);
  }

  /**
   * The replica's log up to its first gap: a recovery can't tell what follows from a torn write.
   * The journal continues it.
   *
   * @param fromOffset earlier batches are left out
   * @param deletable earlier batches may be missing
   */
  List<Batch> log(MemoryDisk disk, long fromOffset, long deletable) {
    List<Batch> log = new ArrayList<>();
    long next = -1;
    int lastEpoch = -1;
    for (String file : segments(disk)) {
      long base = Long.parseLong(file.substring(file.indexOf('/') + 1, file.lastIndexOf('.')));
      if (base > Math.max(next, deletable)) {
        break;
      }
      Segment segment = parse(disk, file);
      next = Math.max(next, base);
      for (Batch batch : segment.batches()) {
        next = batch.nextOffset();
        lastEpoch = batch.leaderEpoch();
        log.add(batch);
      }
      if (segment.torn()) {
        break;
      }
    }
    for (StoredJournal.Entry entry : StoredJournal.of(disk, id.get())) {
      Batch batch = entry.batch();
      boolean fits =
          Math.min(lastEpoch, entry.previousEpoch()) < 0 || lastEpoch == entry.previousEpoch();
      boolean followsDeletion = batch.baseOffset() > next && batch.baseOffset() <= deletable;
      if ((batch.baseOffset() == next && fits) || followsDeletion) {
        next = batch.nextOffset();
        lastEpoch = batch.leaderEpoch();
        log.add(batch);
      }
    }
    log.removeIf(batch -> batch.nextOffset() <= fromOffset);
    return log;
  }

  /** The batches that are in kept folders. */
  List<Batch> stray(MemoryDisk disk) {
    return batches(disk, name -> name.endsWith("-stray"));
  }

  /** The batches that are set aside, also only for a while. */
  List<Batch> aside(MemoryDisk disk) {
    return batches(disk, name -> name.endsWith("-stray") || name.endsWith("-aside"));
  }

  /** The batches of the log, and those in all folders that aren't being deleted. */
  List<Batch> anywhere(MemoryDisk disk, long deletable) {
    List<Batch> inFolders = batches(disk, name -> !name.endsWith("-delete"));
    return Stream.concat(inFolders.stream(), log(disk, 0, deletable).stream()).toList();
  }

  /** The highest timestamp in one of the partition's folders. */
  OptionalLong newestMs(MemoryDisk disk, String folder) {
    return files(disk, folder::equals).stream()
        .mapToLong(file -> parse(disk, file).newestMs())
        .filter(timestampMs -> timestampMs >= 0)
        .max();
  }

  boolean isWhole(MemoryDisk disk, String folder) {
    return files(disk, folder::equals).stream().noneMatch(file -> parse(disk, file).torn());
  }

  boolean hasTopicId(MemoryDisk disk, TopicIdPartition id) {
    return disk.read(LogFiles.in(folder(), LogFiles.PARTITION_METADATA), Integer.MAX_VALUE)
        .filter(content -> Arrays.equals(content, PartitionMetadata.encode(id)))
        .isPresent();
  }

  /** 0 if none is stored. */
  long highWatermark(MemoryDisk disk) {
    String key = partition.topic() + " " + partition.partition() + " ";
    byte[] text = disk.read(WATERMARKS, Integer.MAX_VALUE).orElse(new byte[0]);
    return new String(text, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.matches(key + "\\d+"))
        .mapToLong(line -> Long.parseLong(line.substring(key.length())))
        .findFirst()
        .orElse(0);
  }

  private List<Batch> batches(MemoryDisk disk, Predicate<String> folders) {
    return files(disk, folders).stream()
        .flatMap(file -> parse(disk, file).batches().stream())
        .toList();
  }

  private List<String> files(MemoryDisk disk, Predicate<String> folders) {
    return disk.files(LogFiles.SEGMENT).stream()
        .filter(file -> file.startsWith(folder()))
        .filter(file -> folders.test(file.substring(0, file.indexOf('/'))))
        .toList();
  }

  private Segment parse(MemoryDisk disk, String file) {
    return parsed.computeIfAbsent(disk.content(file), StoredLogs::parse);
  }

  private static Segment parse(byte[] content) {
    List<Batch> batches = new ArrayList<>();
    long newestMs = RecordBatch.NO_TIMESTAMP;
    int at = 0;
    while (content.length - at >= RecordBatch.HEADER_BYTES) {
      RecordBatch batch = new RecordBatch(Unpooled.wrappedBuffer(content), at);
      int size = batch.sizeInBytes();
      boolean follows =
          batches.isEmpty() || batches.get(batches.size() - 1).nextOffset() == batch.baseOffset();
      if (size < RecordBatch.HEADER_BYTES
          || size > content.length - at
          || !follows
          || batch.magic() != RecordBatch.MAGIC
          || !batch.crcMatches()) {
        break;
      }
      batches.add(Batch.of(batch));
      newestMs = Math.max(newestMs, batch.maxTimestamp());
      at += size;
    }
    return new Segment(batches, at < content.length, newestMs);
  }
}
