package io.gofka.log.shard.directory;

import static java.util.stream.Collectors.toSet;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogRecovery;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.MoveCount;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.PartitionMetadata;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.append.ShardAppends;
import io.gofka.log.shard.directory.LogCopy.Last;
import io.gofka.log.shard.directory.LogCopy.Part;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardLimits;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.log.shard.work.ThrottledTransfer;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.UnreadableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;

/**
 * Moves one log to another log directory while it is written and read.
 *
 * <ol>
 *   <li>Its segments are copied in chunks to a folder {@code *.<id>-future} in the target
 *       directory, until little is left; the copies are verified ({@link LogCopy}) and synced.
 *   <li>Appends wait. State in memory is made durable as at a clean stop, the rest is copied and
 *       verified with all other files of the log, and everything is synced. The copy gets a higher
 *       {@link MoveCount}.
 *   <li>The copy is renamed to the partition's folder name, durably; then the original is renamed.
 *   <li>The log is opened in the target directory, and appends continue.
 * </ol>
 *
 * <p>After a crash before the third step, the original exists together with a future folder, from
 * which the next start knows that the move has to start again. After a crash later, one or two
 * complete folders with the same records exist, and the move count tells which one to keep.
 *
 * <p>When records are written faster than they may be copied, a move would never end. Then the
 * moves waiting behind it go first ({@link ShardMoves#letOthersGoFirst}), and it continues
 * afterwards.
 *
 * <p>On the shard's thread; blocking work is left to the workers.
 */
public final class LogMove {
  private static final Logger LOG = Loggers.of(LogMove.class);

  /** Copied at a time, so that other work on the same worker can run in between. */
  static final int CHUNK_BYTES = 4 << 20;

  /** When no more than this is left, appends wait while the rest is copied. */
  static final int REST_BYTES = 1 << 20;

  /**
   * After this many rounds of syncing newly copied data, appends have to wait even if more is left.
   */
  static final int MAX_ROUNDS = 20;

  /** Creates a move that reports its end to {@code moves}. */
  public interface Factory {
    LogMove create(ShardMoves moves, ShardPartition partition, LogDirectory target);
  }

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardLimits limits;
  private final TransferThrottles throttles;
  private final ShardLeading leading;
  private final ShardAppends appends;
  private final ShardDirectories directories;
  private final ShardFolders folders;
  private final ShardMoves moves;
  private final ShardPartition partition;
  private final LogDirectory target;
  private final String folder;
  private final String future;
  private LogDirectory source;
  private PartitionLog log;
  private LogCopy copy;
  private MoveTurn turn;
  private final IdentityHashMap<Segment, Integer> copied = new IdentityHashMap<>();
  private final IdentityHashMap<Segment, Integer> synced = new IdentityHashMap<>();
  private int rounds;
  private boolean begun;
  private boolean cancelled;
  private boolean interrupted;

  public LogMove(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardLimits limits,
      TransferThrottles throttles,
      ShardLeading leading,
      ShardAppends appends,
      ShardDirectories directories,
      ShardFolders folders,
      ShardMoves moves,
      ShardPartition partition,
      LogDirectory target,
      UUID uniqueId) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.limits = limits;
    this.throttles = throttles;
    this.leading = leading;
    this.appends = appends;
    this.directories = directories;
    this.folders = folders;
    this.moves = moves;
    this.partition = partition;
    this.target = target;
    this.folder = LogDirectory.folderOf(partition.id());
    this.future = LogDirectory.future(folder, uniqueId);
    lookAtOriginal();
  }

  private void lookAtOriginal() {
    source = partition.directory();
    log = partition.log();
    copy = new LogCopy(partition.id(), source.disk(), target.disk(), future);
    beginTurn();
  }

  private void beginTurn() {
    turn = new MoveTurn(log.sizeBytes(), loop.nowMs());
  }

  ShardPartition partition() {
    return partition;
  }

  public LogDirectory target() {
    return target;
  }

  /** Bytes copied so far. */
  public long copiedBytes() {
    return log.segments().stream().mapToLong(this::copiedOf).sum();
  }

  /** How many offsets the copy is behind, at least. */
  public long offsetLag() {
    for (Segment segment : log.segments()) {
      if (copiedOf(segment) < segment.sizeBytes()) {
        return log.logEndOffset() - segment.baseOffset();
      }
    }
    return 0;
  }

  /** The log stays in its directory, unless the move can no longer be stopped. */
  void cancel() {
    cancelled = true;
  }

  boolean isCancelled() {
    return cancelled;
  }

  /** The log is being changed: what was copied of it is useless. */
  void interrupt() {
    interrupted = true;
  }

  /** Whether anything may have been copied. */
  boolean hasBegun() {
    return begun;
  }

  /** Creates the folder of the copy, from which the next start knows of the move. */
  void remember() {
    work.inOrder(
        this::createFuture,
        done -> {},
        failure ->
            LOG.warn(
                "{}: the move to {} will not resume after a restart: {}",
                partition.id(),
                target.name(),
                failure.toString()));
  }

  /** On a worker thread. */
  private boolean createFuture() throws IOException {
    target.disk().createFolder(future);
    target
        .disk()
        .write(
            LogFiles.in(future, LogFiles.PARTITION_METADATA),
            PartitionMetadata.encode(partition.id()));
    return true;
  }

  /** Begins the move, or continues it after others went first. */
  void start() {
    if (!begun) {
      lookAtOriginal(); // The log may have changed since the move was requested.
    }
    if (isOver()) {
      giveUp(new IOException("the move was cancelled or interrupted"));
      return;
    }
    if (partition.isIn(target)) {
      moves.ended(this);
      removeCopy();
      return;
    }
    if (begun) {
      beginTurn();
      step();
      return;
    }
    begun = true;
    LOG.info("{}: moving from {} to {}", partition.id(), source.name(), target.name());
    // In order: earlier tasks may still create the new folder, or remove an old folder.
    work.inOrder(
        () -> {
          if (target.disk().isFolder(folder)) {
            throw new IOException(target.name() + " already has a folder " + folder);
          }
          return createFuture();
        },
        done -> step(),
        this::giveUp);
  }

  private boolean isOver() {
    return cancelled || table.isStopping() || isInterrupted();
  }

  /** Whether the move can't continue, though it may still be wanted. */
  private boolean isInterrupted() {
    return interrupted || partition.state() != LogState.SERVING || partition.log() != log;
  }

  private int copiedOf(Segment segment) {
    int bytes = copied.getOrDefault(segment, 0);
    return bytes > segment.sizeBytes() ? 0 : bytes;
  }

  private void step() {
    if (isOver()) {
      giveUp(new IOException("the move was cancelled or interrupted"));
      return;
    }
    long left = 0;
    Optional<Segment> next = Optional.empty();
    for (Segment segment : log.segments()) {
      int rest = segment.sizeBytes() - copiedOf(segment);
      left += rest;
      if (rest > 0 && next.isEmpty()) {
        next = Optional.of(segment);
      }
    }
    try {
      if (left > REST_BYTES && rounds < MAX_ROUNDS) {
        if (!turn.isOver(loop.nowMs()) || !letOthersGoFirst(left)) {
          copy(next.orElseThrow());
        }
      } else if (rounds < MAX_ROUNDS && syncMore()) {
        rounds++;
      } else {
        partition.appends().whenNotWriting(this::holdAppends);
      }
    } catch (IOException failure) {
      giveUp(failure);
    }
  }

  /** Logs why the move doesn't end. Returns whether another move goes first. */
  private boolean letOthersGoFirst(long leftBytes) {
    LOG.warn(
        "{}: the move to {} doesn't keep up with the writes: {} bytes are left after {} were"
            + " copied, {} bytes per second. See replica.alter.log.dirs.io.max.bytes.per.second",
        partition.id(),
        target.name(),
        leftBytes,
        turn.copiedBytes(),
        turn.bytesPerSecond(loop.nowMs()));
    beginTurn();
    return moves.letOthersGoFirst(this);
  }

  /**
   * Deletes copies of segments that have been removed from the log meanwhile: a move may take long,
   * and they would occupy space until its end.
   */
  private void removeCopiesOfRemoved() {
    List<Segment> removed = copied.keySet().stream().filter(Segment::isRemoved).toList();
    if (removed.isEmpty()) {
      return;
    }
    removed.forEach(copied::remove);
    removed.forEach(synced::remove);
    Set<Long> there = log.segments().stream().map(Segment::baseOffset).collect(toSet());
    for (Segment segment : removed) {
      // Compaction replaces a segment by another one with the same base offset; its copy overwrites
      // this file.
      if (!there.contains(segment.baseOffset())) {
        folders.delete(target, LogFiles.segment(future, segment.baseOffset()));
      }
    }
  }

  private void copy(Segment segment) throws IOException {
    removeCopiesOfRemoved();
    int from = copiedOf(segment);
    int chunkBytes = throttles.piece(TransferThrottles.Side.MOVING, CHUNK_BYTES);
    int to = Math.min(segment.sizeBytes(), from + chunkBytes);
    Part part = new Part(segment, segment.file().retain(), from, to);
    work.unordered(
        () -> {
          try {
            copy.copy(part);
          } finally {
            part.file().release();
          }
          return true;
        },
        done -> {
          copied.put(segment, to);
          synced.remove(segment);
          turn.onCopied(to - from);
          boolean waits =
              ThrottledTransfer.hold(
                  loop,
                  throttles,
                  TransferThrottles.Side.MOVING,
                  to - from,
                  () -> !isOver(),
                  this::step);
          if (!waits) {
            step();
          }
        },
        this::giveUp);
  }

  /** Syncs copied data that isn't synced yet; false when there is none. */
  private boolean syncMore() {
    List<Segment> toSync = new ArrayList<>();
    for (Segment segment : log.segments()) {
      if (copiedOf(segment) > 0 && synced.getOrDefault(segment, 0) < copiedOf(segment)) {
        toSync.add(segment);
      }
    }
    if (toSync.isEmpty()) {
      return false;
    }
    List<Long> baseOffsets = toSync.stream().map(Segment::baseOffset).toList();
    work.unordered(
        () -> {
          for (long baseOffset : baseOffsets) {
            copy.sync(baseOffset);
          }
          return true;
        },
        done -> {
          toSync.forEach(segment -> synced.put(segment, copiedOf(segment)));
          step();
        },
        this::giveUp);
    return true;
  }

  // ---- while appends wait

  /** Called when no write is in progress; from now on, waiting appends also wait for the move. */
  private void holdAppends() {
    if (isOver()) {
      giveUp(new IOException("the move was cancelled or interrupted"));
      return;
    }
    if (partition.appends().isWriting()) {
      partition.appends().whenNotWriting(this::holdAppends); // Another write has started meanwhile.
      return;
    }
    partition.appends().beginWriting();
    work.runDiskTasks(partition);
    Optional<DiskTask> seal;
    try {
      seal = log.close();
    } catch (IOException failure) {
      goOn();
      giveUp(failure);
      return;
    }
    if (seal.isEmpty() && partition.diskTasks().isEmpty()) {
      finish();
      return;
    }
    // After all earlier disk tasks, syncs above all.
    work.doInOrder(
        partition,
        seal.orElse(() -> {}),
        this::finish,
        // In a later turn, when the partition refuses writes: then the move starts again.
        () ->
            loop.soon(
                () -> {
                  goOn();
                  giveUp(new IOException("the log could not be made durable"));
                }));
  }

  private void goOn() {
    partition.held(false);
    partition.appends().endWriting();
    work.goOn(partition);
    appends.proceed(partition);
  }

  /** The result of the last step. */
  private enum Reached {
    ORIGINAL_STAYS,
    UNKNOWN,
    COPY_STAYS
  }

  private record Outcome(
      Reached reached, Optional<PartitionLog> opened, Optional<Exception> failure) {}

  private void finish() {
    if (isOver()) {
      goOn();
      giveUp(new IOException("the move was cancelled or interrupted"));
      return;
    }
    partition.held(true);
    List<Last> rest = new ArrayList<>();
    try {
      for (Segment segment : log.segments()) {
        int from = copiedOf(segment);
        Part part = new Part(segment, segment.file().retain(), from, segment.sizeBytes());
        rest.add(new Last(part, segment.summary().headerHash(), segment.writtenMs()));
      }
    } catch (IOException failure) {
      release(rest);
      goOn();
      giveUp(failure);
      return;
    }
    work.inOrder(
        () -> {
          try {
            return switchOver(rest);
          } finally {
            release(rest);
          }
        },
        this::ended,
        bug -> {
          partition.held(false);
          partition.appends().endWriting();
          failures.onBug(partition, bug);
          moves.ended(this);
        });
  }

  private static void release(List<Last> rest) {
    rest.forEach(each -> each.rest().file().release());
  }

  /** On the worker thread. */
  private Outcome switchOver(List<Last> rest) {
    try {
      copy.complete(rest);
      open(future).closeFiles(); // A copy that can't be opened must not replace the original.
    } catch (IOException failure) {
      return new Outcome(Reached.ORIGINAL_STAYS, Optional.empty(), Optional.of(failure));
    }
    try {
      target.disk().rename(future, folder);
      target.disk().syncFolder(Disk.ROOT); // Until then the original must not be removed.
    } catch (IOException failure) {
      boolean untouched = target.disk().isFolder(future);
      return new Outcome(
          untouched ? Reached.ORIGINAL_STAYS : Reached.UNKNOWN,
          Optional.empty(),
          Optional.of(failure));
    }
    try {
      return new Outcome(Reached.COPY_STAYS, Optional.of(open(folder)), Optional.empty());
    } catch (LogCorruptException damaged) {
      return new Outcome(Reached.UNKNOWN, Optional.empty(), Optional.of(damaged));
    } catch (IOException failure) {
      return new Outcome(Reached.COPY_STAYS, Optional.empty(), Optional.of(failure));
    }
  }

  private PartitionLog open(String folderOnTarget) throws IOException {
    TopicIdPartition id = partition.id();
    return LogRecovery.open(
        target.disk(),
        folderOnTarget,
        id,
        partition.config(),
        loop.timestampMs(),
        partition.jitter(),
        limits.producers().forWorker());
  }

  private void ended(Outcome outcome) {
    if (outcome.reached() == Reached.ORIGINAL_STAYS) {
      goOn();
      giveUp(outcome.failure().orElseThrow());
      return;
    }
    try {
      leaveOriginal(outcome);
    } finally {
      moves.ended(this); // Only now: the next move may be of the same log.
    }
  }

  private void leaveOriginal(Outcome outcome) {
    if (partition.isGone()) {
      outcome.opened().ifPresent(PartitionLog::closeFiles);
      // The original is removed together with the partition.
      folders.discard(target, folder);
      partition.appends().endWriting();
      return;
    }
    if (outcome.reached() == Reached.UNKNOWN) {
      partition.held(false);
      partition.appends().endWriting();
      failures.onLocationUnknown(
          partition,
          "a move to "
              + target.name()
              + " has failed, the next start finds out which copy is valid: "
              + outcome.failure().orElseThrow());
      return;
    }
    folders.discard(source, folder);
    directories.removed(source);
    directories.added(target);
    partition.place(target);
    partition.diskTasks().discard();
    if (outcome.opened().isEmpty()) {
      partition.held(false);
      partition.appends().endWriting();
      failures.onReopenFailed(partition, outcome.failure().orElseThrow());
      return;
    }
    serve(outcome.opened().get());
  }

  private void serve(PartitionLog opened) {
    long startOffset = log.logStartOffset();
    log.takeDiskTasks().forEach(DiskTask::discard);
    partition.replaceLog(opened);
    failures.onOpened(partition);
    if (startOffset > opened.logStartOffset()) {
      opened.deleteBefore(startOffset);
    }
    LOG.info("{}: moved from {} to {}", partition.id(), source.name(), target.name());
    partition.held(false);
    partition.appends().endWriting();
    work.runDiskTasks(partition);
    leading.onLogChanged(partition);
    appends.proceed(partition);
  }

  private void giveUp(Throwable why) {
    boolean again =
        isInterrupted()
            && !cancelled
            && !table.isStopping()
            && partition.state() != LogState.OFFLINE;
    if (again) {
      LOG.info("{}: the move to {} starts again", partition.id(), target.name());
    } else if (isOver()) {
      LOG.info("{}: not moved to {}: {}", partition.id(), target.name(), why.toString());
    } else {
      LOG.error(
          "{}: failed to move from {} to {}, it stays in its directory: {}",
          partition.id(),
          source.name(),
          target.name(),
          why.toString());
    }
    if (again) {
      moves.startAgain(this);
    } else {
      moves.ended(this);
    }
    removeCopy();
    if (why instanceof LogCorruptException || why instanceof UnreadableException) {
      failures.onSuspicion(partition);
    }
  }

  /**
   * For a move that will not continue and has no work in progress. When the node stops, the copy
   * stays, so that the move starts again after the next start.
   */
  void removeCopy() {
    folders.discard(target, future);
  }
}
