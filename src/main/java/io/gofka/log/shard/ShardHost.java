package io.gofka.log.shard;

import io.gofka.common.ErrorCode;
import io.gofka.common.HeapShare;
import io.gofka.log.disk.WriteBack;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.LogDirState;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.IsrChange;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.ReplicasUnusable;
import io.gofka.log.replication.CopyThrottles;
import io.gofka.log.tier.UploadHost;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Loop;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The environment of a {@link LogShard}. All methods are called on the shard's thread, and all
 * callbacks run on it, never within the call itself. Only the clocks may be read on any thread.
 */
public interface ShardHost extends Loop {
  /** Runs work on a worker thread, after all work given to this method before. */
  <T> void inOrder(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /** Runs work on a worker thread, possibly in parallel with other work. */
  <T> void unordered(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /**
   * Inflates records on a worker thread, in parallel with other work, and without delaying reads.
   */
  default <T> void inflate(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    unordered(work, done, failed);
  }

  /** Writes or syncs on a worker thread, in parallel with other work and other writes. */
  <T> void write(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /** The maximum size of the node's heap. */
  default long heapBytes() {
    return HeapShare.HEAP_BYTES;
  }

  /** Whether writes may have to wait for a disk; not if all files are in memory. */
  default boolean hasDisk() {
    return true;
  }

  /**
   * How much data the kernel has yet to write back, for each log directory; to be called on a
   * worker.
   */
  List<WriteBack> writeBack();

  /**
   * Runs compaction work on a worker thread that nothing else waits for.
   *
   * @param threads number of threads that all shards of the node share for this
   */
  <T> void cleaning(int threads, Callable<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /**
   * Deletes files on a worker thread that nothing else waits for: a large file takes long. Work
   * that has not started when the node stops is left to the next start, without a callback.
   */
  <T> void removing(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /** Blocks the calling worker thread; not for the shard's own thread. */
  void pause(long durationMs);

  /**
   * Passes on a result that may come on any thread. The default suits a host with a single thread.
   */
  default <T> void whenDone(CompletionStage<T> result, Consumer<T> done) {
    result.thenAccept(value -> soon(() -> done.accept(value)));
  }

  /** The state of the log directories has changed. */
  void onDirectories(LogDirState.Changed states);

  /** The replicas that can't be used now because of their disks. */
  void onUnusable(ReplicasUnusable replicas);

  /**
   * No log directory is expected to recover: the node should stop. May be called repeatedly.
   *
   * @param why a sentence for the log
   */
  void onAllDirectoriesBroken(String why);

  /**
   * Sends messages to the leader's broker, after all earlier ones; dropped when there is no stream.
   */
  void toLeader(int leaderId, List<FollowerMessage> messages);

  /**
   * Sends messages to a follower's broker, after all earlier ones.
   *
   * @param written called when they are sent; until then the records are needed
   * @param lost called instead when there is no stream
   */
  void toFollower(int followerId, List<LeaderMessage> messages, Runnable written, Runnable lost);

  /**
   * Proposes ISR changes to the controllers.
   *
   * @param answered called with one result for each change, in the same order
   * @param failed called when it is unknown whether the changes were made
   */
  void changeIsrs(
      List<IsrChange> changes, Consumer<List<ErrorCode>> answered, Consumer<Throwable> failed);

  /**
   * Asks the coordinator of a transaction about partitions.
   *
   * @param answered always called, with one result for each partition
   */
  void askTransactionCoordinator(PartitionsInTransaction asked, Consumer<List<ErrorCode>> answered);

  /**
   * Reads the meta of the pointer's last piece from the bucket, without any of the workers above.
   * Ends within a deadline.
   */
  void readLastMeta(TierPointer asked, Consumer<PieceMeta> found, Consumer<Throwable> failed);

  /** What the cache of the bucket has; downloads of the rest begin. */
  void readRemote(
      ReadRemote asked, Consumer<List<ReadRemote.Result>> read, Consumer<Throwable> failed);

  /**
   * @param ended always called: with true when one part has records or a failure
   */
  void awaitRemote(ReadRemote asked, Consumer<Boolean> ended);

  /** Searches the bucket. Ends within a deadline. */
  void findRemote(
      FindRemote asked, Consumer<Optional<FindOffsets.Found>> found, Consumer<Throwable> failed);

  /** Empty on a broker without a bucket. Called once. */
  default Optional<UploadHost> uploads() {
    return Optional.empty();
  }

  /** How many of these bytes to copy at once; see {@link CopyThrottles#piece}. */
  default int piece(CopyThrottles.Side side, int bytes) {
    return bytes;
  }

  /** Reserves bytes of this broker's replication quota; see {@link CopyThrottles#reserve}. */
  default long reserve(CopyThrottles.Side side, long bytes) {
    return 0; // No throttles are shared with other shards by default.
  }

  /** How long these bytes have to wait at the current rate; see {@link CopyThrottles#waitMs}. */
  default long waitMs(CopyThrottles.Side side, long place) {
    return 0;
  }

  /** A new unique id. */
  UUID unique();
}
