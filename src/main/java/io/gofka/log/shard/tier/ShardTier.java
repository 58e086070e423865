package io.gofka.log.shard.tier;

import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.tier.Uploader;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * All that a shard asks of tiered storage. {@link BucketTier} implements it, or {@link
 * NoBucketTier} on a broker without a bucket. Confined to the shard's thread.
 */
public interface ShardTier {
  boolean hasBucket();

  /**
   * Starts, continues or ends uploads after a change of the partition's role, folder or pointer.
   */
  void updateUploads(ShardPartition partition);

  /** Looks for the objects of uploaded records, if the log waits for that to delete the records. */
  void maybeConfirm(ShardPartition partition);

  /** Asks the controller until the pointer has that start, or the leadership ends. */
  void raiseStart(ShardPartition partition, long offset);

  /**
   * Gets the cached records of each part, and starts to download the missing records. The caller
   * releases the records.
   */
  void read(ReadRemote request, Consumer<List<Result>> found);

  /**
   * Waits for downloads. The records stay in the cache for {@link #read}, because the fetch may
   * have ended meanwhile.
   *
   * @param ended true when a part has records or a failure; false after {@code
   *     remote.fetch.max.wait.ms}
   */
  void await(ReadRemote request, Consumer<Boolean> ended);

  /**
   * Searches the bucket by timestamp.
   *
   * @param again called if the search has to be repeated with a newer pointer
   */
  void find(FindRemote asked, Consumer<Optional<Found>> found, Runnable again, Runnable failed);

  /** Gets the index and producer state of the last uploaded piece. */
  void readLastMeta(TierPointer pointer, Consumer<PieceMeta> found, Consumer<Throwable> failed);

  /** Runs requests to the bucket on a worker. Requires {@link #hasBucket}. */
  <T> void call(Uploader.Work<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /** The tiered partitions that the shard leads. */
  List<MeasureTiers.Partition> measure();

  /** Cancels the uploads, without waiting for the bucket. */
  void stop();
}
