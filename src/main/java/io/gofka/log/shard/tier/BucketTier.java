package io.gofka.log.shard.tier;

import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardAborts;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.log.tier.Uploader;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Loop;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The {@link ShardTier} of a broker with a bucket. */
public final class BucketTier implements ShardTier {
  private final Uploader uploader;
  private final ShardUploads uploads;
  private final ShardConfirmations confirmations;
  private final ShardRemoteReads reads;

  /**
   * @param onConfirmed deletes the local records that the bucket has just confirmed
   */
  public BucketTier(
      PartitionTable table,
      Loop loop,
      ShardFailures failures,
      TransferThrottles throttles,
      ShardAborts aborts,
      Uploader uploader,
      RandomGenerator random,
      Consumer<ShardPartition> onConfirmed) {
    this.uploader = uploader;
    this.uploads = new ShardUploads(table, loop, failures, throttles, aborts, uploader, random);
    this.confirmations =
        new ShardConfirmations(table, loop, onConfirmed, uploads, uploader, random);
    this.reads = new ShardRemoteReads(table, loop, uploads::of);
  }

  @Override
  public boolean hasBucket() {
    return true;
  }

  @Override
  public void updateUploads(ShardPartition partition) {
    uploads.update(partition);
  }

  @Override
  public void maybeConfirm(ShardPartition partition) {
    confirmations.maybeAsk(partition);
  }

  @Override
  public void raiseStart(ShardPartition partition, long offset) {
    uploads.raiseStart(partition, offset);
  }

  @Override
  public void read(ReadRemote request, Consumer<List<Result>> found) {
    reads.read(request, found);
  }

  @Override
  public void await(ReadRemote request, Consumer<Boolean> ended) {
    reads.await(request, ended);
  }

  @Override
  public void find(
      FindRemote asked, Consumer<Optional<Found>> found, Runnable again, Runnable failed) {
    reads.find(asked, found, again, failed);
  }

  @Override
  public void readLastMeta(
      TierPointer pointer, Consumer<PieceMeta> found, Consumer<Throwable> failed) {
    reads.readLastMeta(pointer, found, failed);
  }

  @Override
  public <T> void call(Uploader.Work<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    uploader.call(work, done, failed);
  }

  @Override
  public List<MeasureTiers.Partition> measure() {
    return uploads.measure();
  }

  @Override
  public void stop() {
    uploads.stop();
  }
}
