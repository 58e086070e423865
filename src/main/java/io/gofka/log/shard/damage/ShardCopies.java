package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.aside.FolderCopy;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.CopyRules.LogFacts;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.Removals;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.Span;
import io.gofka.log.shard.opening.UnopenedCopy;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardAborts;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives other replicas the batches that they need for a repair. Any readable replica answers,
 * whatever its role: the asking replica checks that both have the same history.
 */
public final class ShardCopies {
  /** A replica that can't tell must not pass for a replica without damage. */
  private static final Source UNREADABLE = new Source(0, 0, 0, 0, true, 0);

  private final PartitionTable table;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardAborts aborts;
  private final List<Disk> logDirectories;

  ShardCopies(
      PartitionTable table,
      ShardWork work,
      ShardFailures failures,
      ShardAborts aborts,
      List<Disk> logDirectories) {
    this.logDirectories = logDirectories;
    this.table = table;
    this.work = work;
    this.failures = failures;
    this.aborts = aborts;
  }

  public void copy(CopyBatches request, Consumer<Copy> reply) {
    Optional<ShardPartition> unopened =
        table
            .partition(request.partition())
            .filter(each -> each.state() == LogState.UNOPENED && each.isPlaced());
    if (request.hasUnknownEnd() && unopened.isPresent()) {
      Disk disk = unopened.get().directory().disk();
      work.inOrder(
          () -> UnopenedCopy.from(disk, request.partition(), request.startOffset()),
          reply,
          failure -> reply.accept(Copy.none(request.startOffset(), UNREADABLE)));
    } else if (request.hasUnknownEnd()) {
      copy(request, CopyBatches.MAX_BYTES, copy -> extendIntoEpoch(request, copy, reply));
    } else {
      copy(request, CopyBatches.MAX_BYTES, reply);
    }
  }

  /**
   * An unopened log can join two copies only within a leader epoch. So a copy that ends with an
   * epoch, as at the end of a segment, gets the following batches too.
   */
  private void extendIntoEpoch(CopyBatches request, Copy copy, Consumer<Copy> reply) {
    long end = copy.endOffset();
    if (logWith(request, copy)
        .filter(log -> end < log.batchesEndOffset() && log.epochAt(end) != log.epochAt(end - 1))
        .isEmpty()) {
      reply.accept(copy);
      return;
    }
    copy(
        CopyBatches.from(request.partition(), end),
        CopyBatches.MAX_BYTES - copy.batches().readableBytes(),
        next -> {
          if (next.covers(end) && logWith(request, copy).isPresent()) {
            ByteBuf both = Unpooled.copiedBuffer(copy.batches(), next.batches());
            extendIntoEpoch(
                request,
                new Copy(
                    copy.startOffset(), next.endOffset(), both, next.leaderEpoch(), next.source()),
                reply);
          } else {
            reply.accept(copy);
          }
        });
  }

  /** Empty if the copy has no batch, or if a truncation has given the log another history. */
  private Optional<PartitionLog> logWith(CopyBatches request, Copy copy) {
    return table
        .partition(request.partition())
        .filter(partition -> copy.batches().isReadable() && isReadable(partition))
        .map(ShardPartition::log)
        .filter(log -> CopyRules.hasSameHistory(LogFacts.of(log), copy));
  }

  void copy(CopyBatches request, int maxBytes, Consumer<Copy> reply) {
    Optional<ShardPartition> found = table.partition(request.partition()).filter(this::isReadable);
    if (request.isFromSetAside()) {
      Copy none = Copy.none(request.startOffset(), UNREADABLE);
      work.unordered(
          () -> FolderCopy.find(logDirectories, request).orElse(none),
          reply,
          failure -> reply.accept(none));
    } else if (found.isEmpty()) {
      reply.accept(Copy.none(request.startOffset(), UNREADABLE));
    } else if (request.emptiesAborted()) {
      long offset = Math.max(request.startOffset(), found.get().log().logStartOffset());
      aborts.load(found.get(), offset, () -> read(found.get(), request, maxBytes, reply));
    } else {
      read(found.get(), request, maxBytes, reply);
    }
  }

  private boolean isReadable(ShardPartition partition) {
    return table.isReadable(partition) && !partition.isBeingTruncated();
  }

  private void read(
      ShardPartition partition, CopyBatches request, int maxBytes, Consumer<Copy> reply) {
    Runnable refuse = () -> reply.accept(Copy.none(request.startOffset(), UNREADABLE));
    if (!isReadable(partition)) {
      refuse.run();
      return;
    }
    PartitionLog log = partition.log();
    // Before the read: a later state could claim a compaction that the bytes haven't had.
    Source source = sourceOf(log);
    // Batches below the log start help as long as they exist, but some may be missing.
    long first = Math.max(request.startOffset(), log.segments().get(0).baseOffset());
    long start = Math.max(first, log.logStartOffset());
    long available = request.emptiesAborted() ? decidedEndOffset(log) : log.batchesEndOffset();
    long end = Math.min(request.endOffset(), available);
    if (end <= start) {
      reply.accept(Copy.none(request.endOffset(), source));
      return;
    }
    Segment segment = log.reader().segmentFor(start);
    if (segment.baseOffset() >= end || segment.sizeBytes() == 0) {
      reply.accept(copyOf(log, start, end, Unpooled.EMPTY_BUFFER, source));
      return;
    }
    var offsets = new OffsetRange(first, Math.min(end, segment.endOffset()));
    Optional<List<AbortedTransaction>> aborted =
        request.emptiesAborted()
            ? abortedIn(log, start, offsets.endOffset())
            : Optional.of(List.of());
    Reading reading;
    try {
      reading =
          new Reading(
              log.reader().check(segment), segment.file().retain(), offsets, aborted, maxBytes);
    } catch (IOException failure) {
      failures.onReadFailure(partition, failure);
      refuse.run();
      return;
    }
    work.unordered(
        partition,
        reading::run,
        damage -> {
          failures.onDamage(partition, segment, damage);
          boolean needsAborted = aborted.isEmpty() && reading.endOffset <= start;
          if (isReadable(partition) && partition.log() == log && !needsAborted) {
            Source now = source.withDamage(!log.damage().isEmpty());
            reply.accept(
                damage.stream()
                    .filter(range -> reading.endOffset <= start && range.contains(start))
                    .findFirst()
                    .map(range -> Copy.none(range.endOffset(), now))
                    .orElseGet(() -> copyOf(log, start, reading.endOffset, reading.batches, now)));
          } else {
            refuse.run();
          }
        },
        refuse);
  }

  /**
   * Empty if the aborted transactions couldn't be loaded, as when an index and earlier batches are
   * damaged.
   */
  private static Optional<List<AbortedTransaction>> abortedIn(
      PartitionLog log, long start, long end) {
    return log.reader().abortsToLoad(start, end).isEmpty()
        ? Optional.of(log.reader().aborted(start, end))
        : Optional.empty();
  }

  /**
   * The outcome of each transaction below this offset is known. The high watermark is no limit: a
   * restarted replica lacks the high watermark until it follows again, which may have to wait for
   * the asking leader's repair.
   */
  private static long decidedEndOffset(PartitionLog log) {
    long unstable = log.producers().firstUnstableOffset().orElse(Long.MAX_VALUE);
    long known = Math.max(log.lastStableOffset(), log.compaction().firstDirtyOffset());
    return Math.max(known, Math.min(unstable, log.batchesEndOffset()));
  }

  private static Source sourceOf(PartitionLog log) {
    Removals removals = log.compaction().removals();
    return new Source(
        log.compaction().firstDirtyOffset(),
        removals.expiredEndOffset(),
        removals.replacingEndOffset(),
        removals.givenUpEndOffset(),
        !log.damage().isEmpty(),
        log.compaction().segmentsHash());
  }

  private static Copy copyOf(PartitionLog log, long start, long end, ByteBuf bytes, Source source) {
    long proven = source.provenEndOffset(end);
    int epoch = proven <= log.logEndOffset() ? log.epochAt(proven - 1) : LeaderEpochs.NONE;
    return new Copy(start, end, bytes, epoch, source);
  }

  /** The work of a worker; it releases the file. */
  private static final class Reading {
    private final SegmentCheck check;
    private final DiskFile file;
    private final OffsetRange offsets;
    // If the aborted transactions are unknown, the copy ends before the first transactional record.
    private final Optional<List<AbortedTransaction>> aborted;
    private final int maxBytes;
    private final ByteBuf batches = Unpooled.buffer();
    private long endOffset;

    Reading(
        SegmentCheck check,
        DiskFile file,
        OffsetRange offsets,
        Optional<List<AbortedTransaction>> aborted,
        int maxBytes) {
      this.check = check;
      this.file = file;
      this.offsets = offsets;
      this.aborted = aborted;
      this.maxBytes = maxBytes;
      // A gap before the segment needs no intact batch.
      this.endOffset = Math.max(offsets.startOffset(), check.segment().baseOffset());
    }

    /** Returns the damage that it has met. */
    List<OffsetRange> run() throws IOException {
      try (file) {
        List<Span> spans = check.run(file, offsets, CopyBatches.USUAL_BYTES);
        Optional<Span> first =
            spans.stream()
                .filter(span -> span.offsets().endOffset() > offsets.startOffset())
                .findFirst()
                .filter(Span::isIntact);
        if (first.isPresent()) {
          endOffset = Math.min(offsets.endOffset(), first.get().offsets().endOffset());
          first.get().read(file, check.segment().path(), this::add);
        } else {
          check.correct(file, offsets.startOffset()).ifPresent(this::add);
        }
        return Span.damageOf(spans);
      }
    }

    private void add(SegmentCheck.Corrected corrected) {
      endOffset = Math.min(offsets.endOffset(), corrected.endOffset());
      corrected.batches().forEach(this::add);
    }

    private void add(RecordBatch batch) {
      if (batch.nextOffset() <= offsets.startOffset() || batch.baseOffset() >= endOffset) {
        return;
      }
      boolean mayBeAborted =
          batch.isTransactional() && !batch.isControl() && batch.recordsCount() > 0;
      if (batch.nextOffset() > endOffset
          || (mayBeAborted && aborted.isEmpty())
          || batch.sizeInBytes() > maxBytes - batches.readableBytes()) {
        endOffset = Math.max(offsets.startOffset(), batch.baseOffset());
      } else if (aborted.orElse(List.of()).stream().anyMatch(it -> it.contains(batch))) {
        BatchThinning.writeEmpty(batch, batches);
      } else {
        batches.writeBytes(batch.bytes(), batch.start(), batch.sizeInBytes());
      }
    }
  }
}
