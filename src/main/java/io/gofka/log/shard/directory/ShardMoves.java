package io.gofka.log.shard.directory;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.message.MoveLogs;
import io.gofka.log.message.MoveLogs.Move;
import io.gofka.log.message.MoveLogs.Moved;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogDirectory.PartitionFolder;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.cleaning.SegmentHolds;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Moves logs of a shard from one log directory to another, one at a time: several at once would
 * copy no faster, and the slower a move, the longer the source keeps segments that retention has
 * deleted. A move that can't catch up with the writes lets the others go first. A move starts again
 * when its log is truncated meanwhile, when its disk fails for a while, and after a stop or crash.
 * On the shard's thread.
 */
public final class ShardMoves {
  /**
   * Target directories remembered for logs that don't exist yet; the oldest one is dropped first.
   */
  static final int MAX_PREFERENCES = 10_000;

  private final PartitionTable table;
  private final Loop loop;
  private final SegmentHolds holds;
  private final ShardDirectories directories;
  private final ShardFolders folders;
  private final ShardSetAside setAside;
  private final LogMove.Factory logMoves;
  private final Map<TopicPartition, LogDirectory> preferences = new LinkedHashMap<>();
  private final Map<ShardPartition, LogMove> moves = new HashMap<>();
  private final ArrayDeque<LogMove> waiting = new ArrayDeque<>();
  private Optional<LogMove> underWay = Optional.empty();

  public ShardMoves(
      PartitionTable table,
      Loop loop,
      SegmentHolds holds,
      ShardDirectories directories,
      ShardFolders folders,
      ShardSetAside setAside,
      LogMove.Factory logMoves) {
    this.table = table;
    this.loop = loop;
    this.holds = holds;
    this.directories = directories;
    this.folders = folders;
    this.setAside = setAside;
    this.logMoves = logMoves;
  }

  public List<Moved> move(MoveLogs request) {
    return request.moves().stream().map(each -> new Moved(each.partition(), move(each))).toList();
  }

  private ErrorCode move(Move move) {
    try {
      LogDirectory target = target(move.directory());
      Optional<ShardPartition> partition = table.partition(move.partition());
      if (partition.isEmpty()) {
        prefer(move.partition(), target);
        return table.isElsewhere(move.partition())
            ? ErrorCode.REPLICA_NOT_AVAILABLE
            : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
      }
      begin(partition.get(), target);
      return ErrorCode.NONE;
    } catch (ApiException refused) {
      return refused.errorCode();
    }
  }

  private LogDirectory target(String name) {
    if (!directories.isKnown(name)) {
      throw new ApiException(ErrorCode.LOG_DIR_NOT_FOUND, "there is no log directory " + name);
    }
    return directories
        .named(name)
        .filter(directories::isUsable)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.KAFKA_STORAGE_ERROR, "log directory " + name + " can't be used"));
  }

  private void prefer(TopicPartition partition, LogDirectory target) {
    preferences.remove(partition);
    preferences.put(partition, target);
    if (preferences.size() > MAX_PREFERENCES) {
      preferences.remove(preferences.keySet().iterator().next());
    }
  }

  /** The log directory requested for a new log; removed by this call. */
  public Optional<LogDirectory> preferred(TopicIdPartition partition) {
    return Optional.ofNullable(preferences.remove(partition.topicPartition()));
  }

  private void begin(ShardPartition partition, LogDirectory target) {
    table.checkWritable(partition);
    if (partition.state() != LogState.SERVING) {
      throw new ApiException(
          ErrorCode.REPLICA_NOT_AVAILABLE, partition.id() + " is still being opened");
    }
    LogMove current = moves.get(partition);
    if (current != null
        && !current.isCancelled()
        && current.target().name().equals(target.name())) {
      return;
    }
    cancel(partition);
    if (partition.isIn(target) && !isUnderWay(partition)) {
      // A current move to another directory may be too far to be cancelled; then the log is moved
      // back afterwards.
      return;
    }
    if (!partition.log().isOnDisk() && !partition.appends().isWriting()) {
      if (!isFree(partition, target)) {
        throw new ApiException(
            ErrorCode.KAFKA_STORAGE_ERROR,
            "an old copy of " + partition.id() + " can't be removed from " + target.name());
      }
      createIn(partition, target);
      return;
    }
    add(partition, target);
  }

  /** Changes the log directory of a partition without records. */
  private void createIn(ShardPartition partition, LogDirectory directory) {
    directories.removed(partition.directory());
    partition.place(directory);
    directories.added(directory);
    partition.replaceLog(partition.newLog(loop.timestampMs()));
  }

  private void add(ShardPartition partition, LogDirectory target) {
    LogMove next = logMoves.create(this, partition, target);
    next.remember();
    moves.put(partition, next);
    waiting.add(next);
    startNext();
  }

  /** After the start: starts the moves again that the last stop interrupted. */
  public void resume() {
    for (LogDirectory target : directories.all()) {
      for (PartitionFolder future : target.futures()) {
        Optional<ShardPartition> moved =
            future
                .topicId()
                .map(id -> new TopicIdPartition(id, future.topic(), future.partition()))
                .flatMap(table::partition);
        if (moved.isPresent() && moved.get().state() != LogState.SERVING) {
          continue; // Left to the next start.
        }
        if (moved.isPresent() && !moved.get().log().isOnDisk()) {
          setAside.keep(moved.get(), future.name(), target, SetAsideReason.UNFINISHED_MOVE);
          continue;
        }
        moved
            .filter(partition -> !partition.isIn(target) && !moves.containsKey(partition))
            .ifPresent(partition -> add(partition, target));
        folders.discard(target, future.name());
      }
    }
  }

  private boolean isFree(ShardPartition partition, LogDirectory target) {
    return folders.isFree(target, LogDirectory.folderOf(partition.id()));
  }

  /** Starts the first waiting move that can be made now; the others keep their order. */
  private void startNext() {
    if (underWay.isPresent() || table.isStopping()) {
      return;
    }
    underWay = waiting.stream().filter(this::canBeMade).findFirst();
    underWay.ifPresent(
        next -> {
          waiting.remove(next);
          holds.afterRelease(next.partition().id(), next::start);
        });
  }

  private boolean canBeMade(LogMove move) {
    ShardPartition partition = move.partition();
    return partition.state() == LogState.SERVING
        && !partition.isBeingTruncated()
        && isFree(partition, move.target());
  }

  // ---- results of moves

  /** The move has ended, successfully or not. */
  void ended(LogMove ended) {
    // Another move of the same partition may have replaced it.
    moves.remove(ended.partition(), ended);
    underWay = Optional.empty();
    startNext();
  }

  /** The log has changed or can't be written now: the move has to start again. */
  void startAgain(LogMove interrupted) {
    underWay = Optional.empty();
    add(interrupted.partition(), interrupted.target());
  }

  /** Whether another move can start now: then this one continues after the others. */
  boolean letOthersGoFirst(LogMove move) {
    if (waiting.stream().noneMatch(this::canBeMade)) {
      return false;
    }
    waiting.add(move);
    underWay = Optional.empty();
    startNext();
    return true;
  }

  public Optional<LogMove> of(ShardPartition partition) {
    return Optional.ofNullable(moves.get(partition));
  }

  /** Whether the log is being copied; compaction must not replace its segments then. */
  public boolean isUnderWay(ShardPartition partition) {
    return underWay.filter(move -> move.partition() == partition).isPresent();
  }

  /**
   * The log is about to be truncated: what was copied of it is useless. Waiting moves continue
   * after the truncation.
   */
  public void interrupt(ShardPartition partition) {
    of(partition)
        .filter(move -> move.hasBegun() || isUnderWay(partition))
        .ifPresent(LogMove::interrupt);
  }

  /**
   * A log has been truncated, or is served again, or an old copy was removed: a move may have
   * waited for that.
   */
  public void proceed() {
    startNext();
  }

  /** The log stays in its directory, or is deleted. */
  public void cancel(ShardPartition partition) {
    LogMove move = moves.get(partition);
    if (move == null) {
      return;
    }
    move.cancel();
    if (waiting.remove(move)) {
      moves.remove(partition);
      move.removeCopy();
    }
  }
}
