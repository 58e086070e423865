package io.gofka.log.shard.work;

import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.partition.AbortedRebuild;
import io.gofka.log.partition.AbortedTransactions;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Loads the aborted transactions of segments into memory for read_committed reads. Usually there
 * are none to load: a log without aborted transactions has nothing on disk or in memory, and those
 * of the active segment are in memory already.
 */
public final class ShardAborts {
  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;

  public ShardAborts(PartitionTable table, Loop loop, ShardWork work, ShardFailures failures) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
  }

  /** What has to be loaded for one partition, up to the highest offset where the read can end. */
  public record Missing(ShardPartition partition, List<Part> parts, long endOffset) {}

  /** A segment and the number of aborted transactions according to its index. */
  private record Part(Segment segment, int count) {}

  /** The result of a worker: empty when the index is damaged. */
  private record Loaded(
      ShardPartition partition, Segment segment, Optional<List<AbortedTransaction>> aborted) {}

  /** What has to be loaded before the request can be answered. */
  public List<Missing> missing(ReadRecords request) {
    if (request.isolationLevel() != IsolationLevel.READ_COMMITTED) {
      return List.of();
    }
    List<Missing> missing = new ArrayList<>();
    for (PartitionRead read : request.partitions()) {
      table
          .partition(read.partition())
          .filter(partition -> table.isReadable(partition) && partition.mayLoadFor(request))
          .ifPresent(partition -> addMissing(partition, read.fetchOffset(), missing));
    }
    return missing;
  }

  private static void addMissing(ShardPartition partition, long fetchOffset, List<Missing> to) {
    PartitionLog log = partition.log();
    long visibleEnd = log.lastStableOffset();
    if (fetchOffset < log.logStartOffset() || fetchOffset >= visibleEnd) {
      return;
    }
    long endOffset = Math.min(visibleEnd, log.reader().segmentFor(fetchOffset).endOffset());
    List<Segment> segments = log.reader().abortsToLoad(fetchOffset, endOffset);
    if (!segments.isEmpty()) {
      List<Part> parts =
          segments.stream().map(segment -> new Part(segment, segment.abortedCount())).toList();
      to.add(new Missing(partition, parts, endOffset));
    }
  }

  /**
   * Loads them.
   *
   * @param then called in any case; what could not be loaded is still missing
   */
  public void load(List<Missing> missing, Runnable then) {
    List<Runnable> failed = new ArrayList<>();
    work.unordered(
        () -> {
          List<Loaded> loaded = new ArrayList<>();
          for (Missing each : missing) {
            try {
              load(each, loaded);
            } catch (IOException failure) {
              failed.add(() -> failures.onReadFailure(each.partition(), failure));
            }
          }
          return loaded;
        },
        loaded -> {
          failed.forEach(Runnable::run);
          install(loaded, then);
        },
        failure -> then.run());
  }

  /** Loads those of the segment in which a read at that offset begins, if any are missing. */
  public void load(ShardPartition partition, long offset, Runnable then) {
    List<Missing> missing = new ArrayList<>();
    addMissing(partition, offset, missing);
    if (missing.isEmpty()) {
      then.run();
    } else {
      load(missing, then);
    }
  }

  /** On a worker thread. */
  private static void load(Missing missing, List<Loaded> to) throws IOException {
    for (Part part : missing.parts()) {
      Optional<List<AbortedTransaction>> aborted =
          part.segment().loadAborted(missing.partition().id(), part.count());
      to.add(new Loaded(missing.partition(), part.segment(), aborted));
      if (aborted.isEmpty() || AbortedTransactions.decides(aborted.get(), missing.endOffset())) {
        return; // Most transactions are short: later segments are rarely needed.
      }
    }
  }

  private void install(List<Loaded> loaded, Runnable then) {
    Runnable next = then;
    for (Loaded each : loaded) {
      if (each.aborted().isPresent()) {
        each.segment().installAborted(each.aborted().get(), loop.nowMs());
      } else if (each.partition().isOpen()) {
        Runnable afterwards = next;
        next = () -> rebuild(each.partition(), each.segment(), afterwards);
      }
    }
    next.run();
  }

  private void rebuild(ShardPartition partition, Segment segment, Runnable then) {
    AbortedRebuild rebuild = partition.log().reader().rebuildAborts(segment);
    work.inOrder(
        rebuild::run,
        aborted -> {
          segment.installAborted(aborted, loop.nowMs());
          then.run();
        },
        failure -> {
          failures.onReadFailure(partition, failure);
          then.run();
        });
  }
}
