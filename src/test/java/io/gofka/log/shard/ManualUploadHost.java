package io.gofka.log.shard;

import io.gofka.log.tier.UploadHost;
import io.gofka.platform.bucket.Bucket;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Short calls run with the shard's other work; pieces and updates wait for the test. */
final class ManualUploadHost implements UploadHost {
  final Deque<Runnable> transfers = new ArrayDeque<>();
  final Deque<Runnable> updates = new ArrayDeque<>();
  int pieceBytes = 1 << 20;

  private final ManualShardHost host;
  private final Bucket bucket;
  private final Consumer<TierUpdate> controller;

  /**
   * @param controller throws to refuse
   */
  ManualUploadHost(ManualShardHost host, Bucket bucket, Consumer<TierUpdate> controller) {
    this.host = host;
    this.bucket = bucket;
    this.controller = controller;
  }

  @Override
  public <T> void call(Work<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    host.work(ShardPools.of(0).reads(), () -> work.run(bucket), done, failed);
  }

  @Override
  public <T> void transfer(Work<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    transfers.add(() -> call(work, done, failed));
  }

  @Override
  public void update(TierUpdate update, Runnable accepted, Consumer<Throwable> failed) {
    Work<TierUpdate> ask =
        unused -> {
          controller.accept(update);
          return update;
        };
    updates.add(() -> call(ask, done -> accepted.run(), failed));
  }

  @Override
  public long retentionCheckMs() {
    return 1_000;
  }

  @Override
  public int pieceBytes() {
    return pieceBytes;
  }
}
