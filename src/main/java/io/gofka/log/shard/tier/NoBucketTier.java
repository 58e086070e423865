package io.gofka.log.shard.tier;

import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.tier.Uploader;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Loop;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The {@link ShardTier} of a broker without a bucket, which uploads nothing. If the broker leads a
 * tiered partition anyway, reads below the local start fail and are logged.
 */
public final class NoBucketTier implements ShardTier {
  private final ShardRemoteReads reads;

  public NoBucketTier(PartitionTable table, Loop loop) {
    this.reads = new ShardRemoteReads(table, loop, id -> Optional.empty());
  }

  @Override
  public boolean hasBucket() {
    return false;
  }

  @Override
  public void updateUploads(ShardPartition partition) {}

  @Override
  public void maybeConfirm(ShardPartition partition) {}

  @Override
  public void raiseStart(ShardPartition partition, long offset) {}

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
    throw new IllegalStateException("this broker has no bucket");
  }

  @Override
  public List<MeasureTiers.Partition> measure() {
    return List.of();
  }

  @Override
  public void stop() {}
}
