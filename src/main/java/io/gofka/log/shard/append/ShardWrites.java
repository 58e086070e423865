package io.gofka.log.shard.append;

import io.gofka.common.Loggers;
import io.gofka.log.disk.DiskPace;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.WriteBack;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.LogWrite;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Writes to the logs of a shard. Usually this is a short copy to the page cache on the shard's own
 * thread. A worker does it while the disk is slow ({@link DiskPace}) or syncing, and when too many
 * files would have to be opened. {@link ShardSyncs} then makes the records durable.
 */
public final class ShardWrites {
  private static final Logger LOG = Loggers.of(ShardWrites.class);

  /** Files opened for writing in one turn of the event loop; a worker opens further ones. */
  public static final int MAX_OPENED_ON_LOOP = 20;

  /** Writes in one task of a worker: each change of threads costs as much as several writes. */
  private static final int WRITTEN_AT_ONCE = 64;

  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final DiskPace pace;
  private final ShardSyncs syncs;
  private final Supplier<List<WriteBack>> writeBack;
  private final Consumer<ShardPartition> afterWrite;
  private boolean lookDue;
  private int opened;
  // By log directory: a disk that hangs must not hold up the writes to another disk.
  private Map<String, List<Deferred>> deferred = new LinkedHashMap<>();

  /** A write that is left to a worker. */
  private record Deferred(ShardPartition partition, LogWrite write) {}

  /**
   * @param afterWrite lets waiting appends go on, after a write that has ended in a later turn
   */
  public ShardWrites(
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      DiskPace pace,
      ShardSyncs syncs,
      Supplier<List<WriteBack>> writeBack,
      Consumer<ShardPartition> afterWrite) {
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.pace = pace;
    this.syncs = syncs;
    this.writeBack = writeBack;
    this.afterWrite = afterWrite;
  }

  /** Whether the disk is so slow that worker threads write. */
  public boolean isDiskSlow() {
    return pace.isSlow(loop.nowMs());
  }

  /** For how long the oldest append has been waiting for a worker's write or sync. */
  public long longestWaitMs() {
    return pace.longestWriteMs(loop.nowMs());
  }

  /**
   * Writes. The caller has called {@code AppendQueue.beginWriting}; this class ends the write, and
   * then reports the result to {@code write}.
   */
  public void write(ShardPartition partition, LogWrite write) {
    if (partition.state() != LogState.SERVING
        || !write.log().mustWaitForDurability(write.append())) {
      writeNow(partition, write);
      return;
    }
    work.doInOrder(
        partition,
        () -> {}, // Runs after everything that makes earlier records durable.
        () -> {
          writeNow(partition, write);
          afterWrite.accept(partition);
        },
        // In a later turn, when the partition refuses writes.
        () ->
            loop.soon(
                () -> {
                  refuse(partition, write);
                  afterWrite.accept(partition);
                }));
  }

  private static void refuse(ShardPartition partition, LogWrite write) {
    partition.appends().endWriting();
    if (partition.isGone()) {
      write.onGone();
    } else {
      write.onFailed();
    }
  }

  private void writeNow(ShardPartition partition, LogWrite write) {
    if (partition.state() != LogState.SERVING) {
      refuse(partition, write); // The disk has failed while the write was prepared.
      return;
    }
    lookLater();
    if (hasOpenedEnough(write)) {
      writeLater(partition, write);
      return;
    }
    LogAppend append = write.append();
    if (pace.avoidsLoop(loop.nowMs())) {
      append.waitForWorker();
      writeOnWorker(List.of(new Deferred(partition, write)), false);
      return;
    }
    if (write.log().isDiskSyncing()) {
      append.waitForWorker();
      writeLater(partition, write);
      return;
    }
    try {
      long fromMs = loop.nowMs();
      append.write();
      long nowMs = loop.nowMs();
      pace.onLoopWrite(partition.id(), append.sizeBytes(), fromMs, nowMs);
      write.log().commit(append, write.timestampMs(), nowMs);
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
      undo(partition, write);
      return;
    } catch (RuntimeException | Error bug) {
      // The state of the log is uncertain: the partition goes offline.
      failures.onBug(partition, bug);
      undo(partition, write);
      return;
    }
    endWritten(partition, write);
  }

  private void endWritten(ShardPartition partition, LogWrite write) {
    syncs.onCommitted(partition, write.append());
    partition.appends().endWriting();
    work.runDiskTasks(partition);
    if (partition.config().flushMs() != Long.MAX_VALUE
        && write.log().flushedOffset() < write.log().logEndOffset()) {
      work.flushLater(partition);
    }
    try {
      write.onWritten();
      // The appends of other partitions must not be lost because of it.
    } catch (RuntimeException | Error bug) {
      failures.onBug(partition, bug);
    }
    syncs.maybeSync(partition);
  }

  /**
   * Whether the write's file has to be opened or created, and enough others were in this turn.
   * Opening one file is quick; a request to thousands of partitions would block the event loop.
   */
  private boolean hasOpenedEnough(LogWrite write) {
    if (write.append().isOpen()) {
      return false;
    }
    if (opened == 0) {
      loop.soon(() -> opened = 0);
    }
    opened++;
    return opened > MAX_OPENED_ON_LOOP;
  }

  private void writeLater(ShardPartition partition, LogWrite write) {
    if (deferred.isEmpty()) {
      // Counted as work in progress: a stop has to wait for it, to sync what it writes.
      work.soon(this::writeTogether);
    }
    deferred
        .computeIfAbsent(partition.directoryName(), _ -> new ArrayList<>())
        .add(new Deferred(partition, write));
  }

  /** Distributes the writes of this turn over the workers. */
  private void writeTogether() {
    Collection<List<Deferred>> directories = deferred.values();
    deferred = new LinkedHashMap<>();
    for (List<Deferred> all : directories) {
      for (int from = 0; from < all.size(); from += WRITTEN_AT_ONCE) {
        writeOnWorker(all.subList(from, Math.min(all.size(), from + WRITTEN_AT_ONCE)), true);
      }
    }
  }

  /**
   * @param mayWait whether the writes may have to wait for a sync or for their files
   */
  private void writeOnWorker(List<Deferred> some, boolean mayWait) {
    DiskPace.Write underWay = pace.begin(loop.nowMs(), mayWait);
    work.write(
        () -> some.stream().map(each -> write(each.write().append())).toList(),
        results -> {
          pace.end(underWay, loop.nowMs());
          for (int i = 0; i < some.size(); i++) {
            ended(some.get(i), results.get(i));
          }
        },
        bug -> {
          pace.end(underWay, loop.nowMs());
          some.forEach(each -> ended(each, Optional.of(bug)));
        });
  }

  /** On a worker thread. Returns the failure, so that it doesn't affect the other writes. */
  private static Optional<Throwable> write(LogAppend append) {
    try {
      append.write();
      append.letGo();
      return Optional.empty();
    } catch (IOException | RuntimeException | Error failure) {
      return Optional.of(failure);
    }
  }

  private void ended(Deferred ended, Optional<Throwable> failure) {
    if (failure.isPresent()) {
      failures.onFailure(ended.partition(), failure.get());
      undo(ended.partition(), ended.write());
    } else {
      onWritten(ended.partition(), ended.write());
      afterWrite.accept(ended.partition());
    }
  }

  /** Checks the kernel's write-back regularly while there are writes. */
  private void lookLater() {
    if (!lookDue) {
      lookDue = true;
      loop.after(
          DiskPace.LOOK_EVERY_MS,
          () ->
              loop.work(
                  work.pools().writes(),
                  writeBack::get,
                  seen -> {
                    lookDue = false;
                    pace.onWriteBack(seen, loop.nowMs());
                  },
                  failure -> lookDue = false));
    }
  }

  private void onWritten(ShardPartition partition, LogWrite write) {
    boolean counts = partition.state() == LogState.SERVING && partition.log() == write.log();
    if (counts) {
      try {
        write.log().commit(write.append(), write.timestampMs(), loop.nowMs());
      } catch (RuntimeException | Error bug) {
        failures.onBug(partition, bug);
        counts = false;
      }
    }
    if (counts) {
      endWritten(partition, write);
    } else {
      undo(partition, write); // Records before it may be lost.
    }
  }

  /**
   * The write must not become part of the log. Its appends are answered only after its bytes are
   * removed from the file; otherwise the next start would recover complete batches from them.
   */
  private void undo(ShardPartition partition, LogWrite write) {
    if (partition.isGone()) {
      refuse(partition, write);
      return;
    }
    if (partition.log() != write.log()) {
      end(partition, write::onOutcomeUnknown); // The file with that name may be another one now.
      return;
    }
    DiskTask undoing = write.log().durability().removeFailedAppend(write.append());
    work.write(
        () -> {
          undoing.run();
          return true;
        },
        done -> {
          refuse(partition, write);
          afterWrite.accept(partition);
        },
        failure -> {
          LOG.warn(
              "{}: records of a failed write may reappear after the next start, because they"
                  + " can't be removed from {} now: {}",
              partition.id(),
              write.append().segment().path(),
              failure.toString());
          end(partition, write::onOutcomeUnknown);
          afterWrite.accept(partition);
        });
  }

  private static void end(ShardPartition partition, Runnable outcome) {
    partition.appends().endWriting();
    outcome.run();
  }
}
