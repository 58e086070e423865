package io.gofka.log.partition;

import io.gofka.common.HeapShare;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.JournalChain;
import io.gofka.log.journal.JournalContent;
import io.gofka.log.journal.JournalEntry;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.ReserveUse;
import io.gofka.protocol.record.BatchValidator;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordsRefusedException;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Appends to a recovered log what only the journal still has. For the worker that has opened the
 * log. The appended records are not synced.
 */
public final class JournalReplay {
  private static final Logger LOG = Loggers.of(JournalReplay.class);

  private final PartitionLog log;
  private final JournalContent journal;
  private final long timestampMs;
  private final long nowMs;
  private boolean hasAppended;
  // The journal's batch that ends at the log's end.
  private Optional<Last> expected = Optional.empty();
  // The file for batches that don't continue the log.
  private Optional<String> kept = Optional.empty();
  private long keptBytes;

  /** What is compared of the log's last batch. */
  private record Last(int leaderEpoch, long crc) {
    static Last of(RecordBatch batch) {
      return new Last(batch.partitionLeaderEpoch(), batch.crc());
    }
  }

  private JournalReplay(PartitionLog log, JournalContent journal, long timestampMs, long nowMs) {
    this.log = log;
    this.journal = journal;
    this.timestampMs = timestampMs;
    this.nowMs = nowMs;
  }

  /**
   * Afterwards, the log is shorter than its chain only after damage, or if the chain is outdated.
   */
  public static void run(PartitionLog log, JournalContent journal, long timestampMs, long nowMs)
      throws IOException {
    Optional<JournalChain> chain = journal.chain(log.partition());
    if (chain.isPresent()) {
      new JournalReplay(log, journal, timestampMs, nowMs).replay(chain.get());
    }
  }

  private void replay(JournalChain chain) throws IOException {
    if (chain.branch() < log.branch()) {
      return;
    }
    if (chain.hasBatches() && log.logEndOffset() < chain.endOffset()) {
      long fromOffset = log.logEndOffset();
      log.replaying(true);
      // A full disk must not keep the log closed: only an open log frees space.
      ReserveUse.withAll(
          () -> journal.readAfter(log.disk(), log.partition(), fromOffset - 1, this::onEntry));
      log.replaying(false);
      log.durability().onReplayed(log.logEndOffset() - fromOffset);
      finish();
    }
    if (log.logEndOffset() < chain.endOffset()) {
      log.durability().onReplayEndedEarly();
    }
  }

  /**
   * Opens a log that this broker doesn't serve, with all its acknowledged records, and syncs it.
   * The caller closes its files.
   */
  public static PartitionLog openAndSync(
      Disk disk, TopicIdPartition partition, JournalContent journal, long timestampMs)
      throws IOException {
    PartitionLog log =
        LogRecovery.of(
                disk, LogDirectory.folderOf(partition), partition, LogConfig.DEFAULT, timestampMs)
            .restoredFrom(() -> Long.MAX_VALUE, 0)
            .openLog(0, ProducerMemory.ofHeap(HeapShare.HEAP_BYTES));
    try {
      run(log, journal, timestampMs, 0);
      log.flush().run();
      return log;
    } catch (IOException | RuntimeException failure) {
      log.closeFiles();
      throw failure;
    }
  }

  private void onEntry(JournalEntry entry, ByteBuf bytes) throws IOException {
    List<RecordBatch> batches = split(bytes);
    int first = (int) batches.stream().filter(it -> it.nextOffset() <= log.logEndOffset()).count();
    if (first > 0) {
      expected = Optional.of(Last.of(batches.get(first - 1)));
    }
    if (first == batches.size()) {
      return;
    }
    if (kept.isPresent() || !continuesLog(entry, batches.get(first))) {
      keep(entry, bytes);
      return;
    }
    while (first < batches.size()) {
      first += append(batches.subList(first, batches.size()));
    }
    hasAppended = true;
  }

  /** A second read can give other bytes than the scan has checked. */
  private static List<RecordBatch> split(ByteBuf bytes) throws IOException {
    try {
      List<RecordBatch> batches = BatchValidator.batches(bytes);
      if (batches.stream().allMatch(RecordBatch::crcMatches)) {
        return batches;
      }
    } catch (RecordsRefusedException incomplete) {
      throw new IOException("an entry of the journal has changed since the start", incomplete);
    }
    throw new IOException("a batch in the journal has changed since the start");
  }

  private boolean continuesLog(JournalEntry entry, RecordBatch next) throws IOException {
    if (next.baseOffset() != log.logEndOffset()
        || next.partitionLeaderEpoch() < log.latestEpoch()) {
      return false;
    }
    Optional<Last> last = hasAppended ? Optional.empty() : lastBatch();
    if (last.isEmpty()) {
      return true;
    }
    // A single node that has run without the journal may have other records in the same epoch.
    if (expected.isPresent() && !log.compaction().mayHaveTakenUpTo(log.logEndOffset())) {
      return last.equals(expected);
    }
    int epoch = expected.map(Last::leaderEpoch).orElse(entry.previousEpoch());
    return epoch == LeaderEpochs.NONE || epoch == last.get().leaderEpoch();
  }

  /** Empty if no readable batch ends at the log's end. */
  private Optional<Last> lastBatch() throws IOException {
    Optional<Segment> segment = log.lastWritten();
    if (segment.isEmpty() || log.logStartOffset() == log.logEndOffset()) {
      return Optional.empty();
    }
    Span end = Span.around(log.logEndOffset() - 1, segment.get());
    try (DiskFile file = segment.get().openAnother();
        var scanner =
            new BatchScanner(
                file,
                end.from(),
                end.to(),
                end.offsets().startOffset(),
                BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next()) {
        if (scanner.header().nextOffset() == log.logEndOffset()) {
          return Optional.of(Last.of(scanner.header()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns how many of the batches fit into the segment. */
  private int append(List<RecordBatch> batches) throws IOException {
    LogAppend append = log.beginWithOffsets(batches, timestampMs);
    try {
      runDiskTasks();
      append.write();
      log.commit(append, timestampMs, nowMs);
    } finally {
      append.close();
    }
    runDiskTasks();
    return append.batches().size();
  }

  private void runDiskTasks() throws IOException {
    List<DiskTask> tasks = log.takeDiskTasks();
    for (int i = 0; i < tasks.size(); i++) {
      try {
        tasks.get(i).run();
      } catch (IOException | RuntimeException failure) {
        tasks.subList(i, tasks.size()).forEach(DiskTask::discard);
        throw failure;
      }
      tasks.get(i).done();
    }
  }

  private void keep(JournalEntry entry, ByteBuf batches) throws IOException {
    if (kept.isEmpty()) {
      if (!log.isOnDisk()) {
        log.makeFolder();
      }
      String name = LogFiles.name(entry.fromOffset(), LogFiles.UNREPLAYED);
      kept = Optional.of(LogFiles.in(log.folder(), name));
    }
    try (DiskFile file = log.disk().open(kept.get())) {
      file.write(batches, 0, batches.writerIndex(), keptBytes);
    }
    keptBytes += batches.writerIndex();
  }

  private void finish() throws IOException {
    if (kept.isEmpty()) {
      return;
    }
    try (DiskFile file = log.disk().open(kept.get())) {
      file.sync();
    }
    log.disk().syncFolder(log.folder());
    journal.onBatchesKept();
    LOG.error(
        "{}: the journal has batches that don't continue the log at offset {}. They are kept as {}. Either the disk has damaged earlier records, or the log has gone on without the journal, as under 0.5.0",
        log.partition(),
        log.logEndOffset(),
        kept.get());
  }
}
