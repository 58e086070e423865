package io.gofka.log.shard;

import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.tier.Uploader;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Loop;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The {@link ShardTier} of a broker with a bucket. */
final class BucketTier implements ShardTier {
  private final Uploader uploader;
  private final ShardUploads uploads;
  private final ShardRemoteReads reads;

  BucketTier(LogShard shard, Loop loop) {
    this.uploader = shard.resources().uploads().orElseThrow();
    this.uploads = new ShardUploads(shard, loop, uploader);
    this.reads = new ShardRemoteReads(shard, loop, uploads::of);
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
    uploads.confirmations().maybeAsk(partition);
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
