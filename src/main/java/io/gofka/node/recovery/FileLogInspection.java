package io.gofka.node.recovery;

import io.gofka.common.Counts;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.JournalContent;
import io.gofka.log.journal.JournalScan;
import io.gofka.log.partition.JournalReplay;
import io.gofka.log.partition.JournaledFolders;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogDirectory.PartitionFolder;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.Span;
import io.gofka.log.shard.replication.WatermarkCheckpoint;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.recovery.Inspection.FirstBatch;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The logs of a stopped broker, for a recovery of the metadata. Each log is opened as at a start,
 * and synced: the plan relies on its records.
 *
 * @param unusableFolders damaged, or without a topic id
 * @param strayFolders with their offsets, for people
 */
record FileLogInspection(
    List<InspectedLog> logs,
    List<String> unusableFolders,
    List<FirstBatch> firstBatches,
    List<String> strayFolders) {
  /** A log's last upload usually ends in one of its last leader epochs. */
  private static final int MAX_COMPARED_EPOCHS = 16;

  private record Place(
      Disk disk, JournalContent journal, PartitionFolder folder, long highWatermark) {}

  /**
   * Blocks on the disks.
   *
   * @param directories with the partitions' folders
   * @param assigned the node's replicas according to its own metadata, if it still has that
   */
  static FileLogInspection of(
      List<Disk> directories, List<TopicIdPartition> assigned, long timestampMs)
      throws IOException {
    SortedMap<String, Place> places = new TreeMap<>();
    SortedSet<String> unusable = new TreeSet<>();
    for (Disk disk : directories) {
      JournalContent journal = JournalScan.read(disk);
      restoreFolders(disk, journal, assigned);
      Map<TopicPartition, Long> watermarks = WatermarkCheckpoint.readAll(disk);
      for (PartitionFolder folder : LogDirectory.open(disk, (topic, index) -> true).folders()) {
        if (folder.topicId().isEmpty()) {
          unusable.add(folder.name());
          continue;
        }
        long watermark =
            watermarks.getOrDefault(new TopicPartition(folder.topic(), folder.partition()), 0L);
        // An interrupted move between directories leaves two folders.
        places.merge(
            folder.name() + " " + folder.topicId().get(),
            new Place(disk, journal, folder, watermark),
            (one, other) -> one.folder().moves() >= other.folder().moves() ? one : other);
      }
    }
    List<InspectedLog> logs = new ArrayList<>();
    List<FirstBatch> firstBatches = new ArrayList<>();
    for (Place place : places.values()) {
      try {
        logs.add(inspect(place, timestampMs, firstBatches::add));
      } catch (LogCorruptException damaged) {
        unusable.add(place.folder().name());
      }
    }
    for (Disk disk : directories) {
      disk.syncFolder(Disk.ROOT);
    }
    return new FileLogInspection(logs, List.copyOf(unusable), firstBatches, strays(directories));
  }

  private static void restoreFolders(
      Disk disk, JournalContent journal, List<TopicIdPartition> assigned) throws IOException {
    for (TopicIdPartition partition : assigned) {
      JournaledFolders.restore(disk, journal, partition);
    }
    for (PartitionFolder folder : LogDirectory.open(disk, (topic, index) -> true).folders()) {
      JournaledFolders.identify(disk, journal, folder, Optional.empty());
    }
  }

  private static List<String> strays(List<Disk> directories) throws IOException {
    List<String> strays = new ArrayList<>();
    for (Disk disk : directories) {
      for (SetAsideFolder folder : SetAsideFolder.list(disk)) {
        long offsets = folder.note().endOffset() - folder.note().startOffset();
        if (folder.kind() == SetAsideFolder.Kind.KEPT) {
          strays.add(folder.name() + " (" + Counts.of(offsets, "offset") + ")");
        }
      }
    }
    return strays;
  }

  private static InspectedLog inspect(
      Place place, long timestampMs, Consumer<FirstBatch> onFirstBatch) throws IOException {
    PartitionFolder folder = place.folder();
    var partition =
        new TopicIdPartition(folder.topicId().orElseThrow(), folder.topic(), folder.partition());
    String idFile = LogFiles.in(folder.name(), LogFiles.PARTITION_METADATA);
    PartitionLog log =
        JournalReplay.openAndSync(place.disk(), partition, place.journal(), timestampMs);
    try {
      long start = log.logStartOffset();
      long end = log.comparableEndOffset(place.highWatermark());
      List<OffsetAndEpoch> epochs =
          log.epochStarts().stream().filter(epoch -> epoch.offset() < end).toList();
      for (long offset : firstOffsets(start, epochs)) {
        firstBatchFrom(place.disk(), log, offset).ifPresent(onFirstBatch);
      }
      return new InspectedLog(
          partition,
          place.disk().lastWrittenMs(idFile),
          start,
          end,
          Math.max(start, Math.min(place.highWatermark(), end)),
          epochs);
    } finally {
      log.closeFiles();
    }
  }

  private static SortedSet<Long> firstOffsets(long logStartOffset, List<OffsetAndEpoch> epochs) {
    SortedSet<Long> offsets = new TreeSet<>(List.of(logStartOffset));
    epochs.stream()
        .skip(Math.max(0, epochs.size() - MAX_COMPARED_EPOCHS))
        .forEach(epoch -> offsets.add(Math.max(logStartOffset, epoch.offset())));
    return offsets;
  }

  private static Optional<FirstBatch> firstBatchFrom(Disk disk, PartitionLog log, long offset)
      throws IOException {
    for (Segment segment : log.segments()) {
      if (segment.sizeBytes() == 0 || segment.endOffset() <= offset) {
        continue;
      }
      if (log.compaction().mayHaveChanged(segment)) {
        break; // Each replica compacts by itself, so the batch may differ between equal logs.
      }
      try (DiskFile file = disk.open(segment.path())) {
        return firstBatchIn(log, segment, file, offset);
      }
    }
    return Optional.empty();
  }

  /** Empty if the batch is damaged: its offset or CRC would make equal logs look diverged. */
  private static Optional<FirstBatch> firstBatchIn(
      PartitionLog log, Segment segment, DiskFile file, long offset) throws IOException {
    SegmentCheck check = log.reader().check(segment);
    List<FirstBatch> found = new ArrayList<>();
    long next = Math.max(offset, segment.baseOffset());
    // An offset in a gap belongs to the span before the batch.
    while (found.isEmpty() && next < segment.endOffset()) {
      Span span = spanWith(check, file, next);
      if (!span.isIntact()) {
        break;
      }
      span.read(
          file,
          segment.path(),
          batch -> {
            if (found.isEmpty() && batch.nextOffset() > offset) {
              long first = Math.max(offset, batch.baseOffset());
              found.add(new FirstBatch(log.partition(), first, batch.crc()));
            }
          });
      next = span.offsets().endOffset();
    }
    return found.stream().findFirst();
  }

  private static Span spanWith(SegmentCheck check, DiskFile file, long offset) throws IOException {
    return check.run(file, new OffsetRange(offset, offset + 1), 1).stream()
        .filter(span -> span.offsets().endOffset() > offset)
        .findFirst()
        .orElseThrow();
  }
}
