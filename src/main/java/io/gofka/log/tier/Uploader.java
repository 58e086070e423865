package io.gofka.log.tier;

import io.gofka.log.message.LogAddresses;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * A shard's access to the bucket and to the controller, for uploads. Its workers never delay the
 * disks' workers, and all shards of a node share them.
 *
 * @param whyUploadsWait present until this broker has marked the bucket; a leader puts nothing
 *     meanwhile. The sentence is empty unless there is a problem to show.
 * @param retentionCheckMs {@code log.retention.check.interval.ms}
 */
public record Uploader(
    Loop loop,
    Bucket bucket,
    Supplier<Optional<String>> whyUploadsWait,
    long retentionCheckMs,
    IntSupplier pieceBytes) {
  public static final Pool CALLS = Pool.parallel("tier-calls", 8);
  public static final Pool TRANSFERS = Pool.parallel("tier-uploads", 4);

  public interface Work<T> {
    T run(Bucket bucket) throws IOException;
  }

  /** Runs short calls, which don't wait for pieces. */
  public <T> void call(Work<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    loop.work(CALLS, () -> work.run(bucket), done, failed);
  }

  /** Runs the upload of a piece. */
  public <T> void transfer(Work<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    loop.work(TRANSFERS, () -> work.run(bucket), done, failed);
  }

  /** Asks the controller. After a failure, the change may be made or not. */
  public void update(TierUpdate update, Runnable accepted, Consumer<Throwable> failed) {
    loop.ask(LogAddresses.TIER_UPDATE, update, done -> accepted.run(), failed);
  }
}
