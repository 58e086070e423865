package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The producer snapshots of one log: {@code <offset>.producers} has the state of all batches before
 * that offset. Used by the log's owner; its tasks run on a worker.
 */
final class LogSnapshots {
  /** One more than needed, in case the newest is unreadable. */
  static final int KEPT = 2;

  /**
   * In the stamp of a snapshot that lacks the open transactions. It holds only where the log
   * begins: with their records before it, their aborts would be missed. {@link LogTier} lets a log
   * begin there only if the bucket has the markers of the transactions that span that offset.
   */
  private static final String PARTIAL = " partial";

  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;
  private final List<Long> offsets;
  private final Set<Long> knownComplete = new HashSet<>();
  // Paths of snapshots; used by workers only.
  private final Set<String> failedSyncs = new HashSet<>(0);
  private long writtenOffset;
  private Predicate<Long> kept = offset -> false;
  private BooleanSupplier synced = () -> false;

  LogSnapshots(Disk disk, String folder, TopicIdPartition partition, List<Long> offsets) {
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
    this.offsets = new ArrayList<>(offsets);
    this.writtenOffset = offsets.isEmpty() ? 0 : offsets.get(offsets.size() - 1);
  }

  /**
   * Recovery finds these producers without the segments below the returned offset. That is the
   * offset of the newest complete snapshot, which is behind when a full disk has prevented later
   * snapshots.
   */
  long coveredEndOffset(ProducerState producers) {
    return producers.size() == 0 ? Long.MAX_VALUE : writtenOffset;
  }

  /**
   * These stay besides the newest. A tiered log keeps those where its segments begin: after a
   * truncation, it can't rebuild the state from batches that are only in the bucket.
   */
  void keepAlso(Predicate<Long> offset) {
    kept = offset;
  }

  /**
   * A tiered log syncs its snapshots: its segments may be deleted soon afterwards, and then a power
   * failure would take the only state of their producers.
   */
  void syncWhile(BooleanSupplier tiered) {
    synced = tiered;
  }

  /** The offset of the newest snapshot that isn't behind {@code offset}; 0 if there is none. */
  long newestUpTo(long offset) {
    return offsets.stream().filter(each -> each <= offset).reduce(0L, Math::max);
  }

  boolean existsAt(long offset) {
    return offsets.contains(offset);
  }

  /**
   * Whether the snapshot at {@code offset} has the open transactions. A snapshot from before the
   * log's recovery is read for this, because it may be partial or damaged.
   */
  boolean isCompleteAt(long offset) {
    if (existsAt(offset) && !knownComplete.contains(offset) && readsAsComplete(offset)) {
      knownComplete.add(offset);
    }
    return knownComplete.contains(offset);
  }

  /** Changes no state, so a worker may call it. */
  boolean readsAsComplete(long offset) {
    String name = LogFiles.name(offset, LogFiles.PRODUCERS);
    try {
      return disk.readStart(LogFiles.in(folder, name), LogFiles.MAX_SIDE_FILE_BYTES)
          .flatMap(file -> Stamp.fromBinary(partition, name, file))
          .isPresent();
    } catch (IOException unreadable) {
      return false; // In doubt, the log keeps its records.
    }
  }

  /** Empty if the snapshot is missing, partial or damaged; for a worker. */
  Optional<List<ActiveProducer>> producersAt(long offset) throws IOException {
    String name = LogFiles.name(offset, LogFiles.PRODUCERS);
    return DerivedFiles.read(disk, LogFiles.in(folder, name), LogFiles.MAX_SIDE_FILE_BYTES)
        .flatMap(file -> Stamp.fromBinary(partition, name, file))
        .flatMap(content -> ProducerState.decode(content, Long.MAX_VALUE, new ProducerMemory(0)))
        .map(ProducerState::describe);
  }

  /** Whether there is no snapshot at {@code offset} yet. */
  boolean isStale(long offset) {
    return offsets.isEmpty() || offsets.get(offsets.size() - 1) != offset;
  }

  /**
   * The task that writes a snapshot and then removes the oldest; the snapshot counts when the task
   * is done.
   */
  DiskTask take(long offset, byte[] content) {
    List<Long> old = new ArrayList<>(offsets.subList(0, Math.max(0, offsets.size() - KEPT + 1)));
    old.remove(offset);
    old.removeIf(kept);
    return new Taking(offset, content, old);
  }

  /**
   * The task that makes a snapshot at {@code offset} durable, for a tiered log that will begin
   * there. It has none, or an unsynced one, where a segment began before it was tiered, or where a
   * crash or a failure came in between: then it gets what the producers still remember of the
   * batches before.
   */
  DiskTask secure(long offset, ProducerState producers) {
    byte[] current = producers.encode();
    ProducerMemory memory = producers.memory().forWorker();
    int at = Collections.binarySearch(offsets, offset);
    if (at < 0) {
      offsets.add(-at - 1, offset);
    }
    return () -> {
      String name = LogFiles.name(offset, LogFiles.PRODUCERS);
      Optional<byte[]> stored =
          DerivedFiles.read(disk, LogFiles.in(folder, name), LogFiles.MAX_SIDE_FILE_BYTES)
              .filter(file -> content(partition, name, file, true).isPresent());
      disk.replace(
          LogFiles.in(folder, name),
          stored.orElseGet(
              () -> Stamp.binary(partition, name + PARTIAL, before(offset, current, memory))));
    };
  }

  /**
   * The task that syncs the existing snapshots on which a log that begins at {@code offset}
   * depends: the snapshot there, and the newest. They may be from before the log was tiered. Unlike
   * {@link #secure}, the task creates no file. The caller has to sync the folder.
   */
  DiskTask syncExisting(long offset) {
    List<Long> needed = Stream.of(offset, writtenOffset).distinct().toList();
    return () -> {
      List<String> names = disk.list(folder);
      for (long each : needed) {
        if (names.contains(LogFiles.name(each, LogFiles.PRODUCERS))) {
          sync(LogFiles.producers(folder, each));
        }
      }
    };
  }

  /**
   * After a failed sync, the next sync succeeds without the content, unless it is written again.
   */
  private synchronized void sync(String path) throws IOException {
    DiskFile file = disk.open(path);
    try {
      if (failedSyncs.contains(path)) {
        byte[] content = disk.readStart(path, LogFiles.MAX_SIDE_FILE_BYTES).orElse(new byte[0]);
        file.write(Unpooled.wrappedBuffer(content), 0, content.length, 0);
      }
      failedSyncs.add(path);
      file.sync();
      failedSyncs.remove(path);
    } finally {
      file.release();
    }
  }

  private static byte[] before(long offset, byte[] current, ProducerMemory memory) {
    ProducerState state = ProducerState.decode(current, Long.MAX_VALUE, memory).orElseThrow();
    state.keepBefore(offset);
    byte[] content = state.encode();
    state.release();
    return content;
  }

  private final class Taking implements DiskTask {
    private final long offset;
    private final byte[] content;
    private final List<Long> old;
    private final boolean replaces;

    Taking(long offset, byte[] content, List<Long> old) {
      this.offset = offset;
      this.content = content;
      this.old = old;
      // A failed write must not destroy the snapshot that is already at this offset.
      this.replaces = synced.getAsBoolean() || (offset > 0 && offset == writtenOffset);
    }

    @Override
    public void run() throws IOException {
      String name = LogFiles.name(offset, LogFiles.PRODUCERS);
      byte[] stamped = Stamp.binary(partition, name, content);
      if (replaces) {
        disk.replaceEventually(LogFiles.producers(folder, offset), stamped);
      } else {
        disk.write(LogFiles.producers(folder, offset), stamped);
      }
      for (long gone : old) {
        disk.delete(LogFiles.producers(folder, gone));
      }
    }

    @Override
    public void done() {
      offsets.removeAll(old);
      offsets.remove(offset);
      offsets.add(offset);
      old.forEach(knownComplete::remove);
      knownComplete.add(offset);
      writtenOffset = offset;
    }
  }

  /** The snapshot that recovery continues from. */
  record Found(long offset, ProducerState state) {}

  /**
   * The newest valid snapshot between {@code firstOffset} and {@code endOffset}, or the empty state
   * at the beginning. Removes damaged snapshots and those outside the range.
   *
   * @param offsets of the existing snapshots, ascending; removed ones are taken out of the list
   * @param firstOffset start of the log's first segment. Older snapshots can't be used: the records
   *     after them are deleted, including markers, and their transactions would stay open forever
   * @param nowMs wall clock
   */
  static Found load(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      List<Long> offsets,
      long firstOffset,
      long endOffset,
      long nowMs,
      ProducerMemory memory)
      throws IOException {
    for (int i = offsets.size() - 1; i >= 0; i--) {
      long offset = offsets.get(i);
      String file = LogFiles.producers(folder, offset);
      String name = LogFiles.name(offset, LogFiles.PRODUCERS);
      Optional<ProducerState> state =
          offset < firstOffset || offset > endOffset
              ? Optional.empty()
              : DerivedFiles.read(disk, file, LogFiles.MAX_SIDE_FILE_BYTES)
                  .flatMap(bytes -> content(partition, name, bytes, offset == firstOffset))
                  .flatMap(content -> ProducerState.decode(content, nowMs, memory));
      if (state.isPresent()) {
        return new Found(offset, state.get());
      }
      disk.delete(file);
      offsets.remove(i);
    }
    return new Found(0, new ProducerState(memory));
  }

  private static Optional<byte[]> content(
      TopicIdPartition partition, String name, byte[] file, boolean logBeginsThere) {
    return Stamp.fromBinary(partition, name, file)
        .or(
            () ->
                logBeginsThere
                    ? Stamp.fromBinary(partition, name + PARTIAL, file)
                    : Optional.empty());
  }
}
