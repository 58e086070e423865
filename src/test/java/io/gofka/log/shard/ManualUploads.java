package io.gofka.log.shard;

import io.gofka.log.message.LogAddresses;
import io.gofka.log.tier.Uploader;
import io.gofka.platform.bucket.Bucket;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Short calls run with the shard's other work; pieces and updates wait for the test. */
public final class ManualUploads {
  public final Deque<Runnable> transfers;
  final Deque<Runnable> updates = new ArrayDeque<>();
  public int pieceBytes = 1 << 20;

  /**
   * @param controller throws to refuse
   */
  ManualUploads(ManualShardHost host, Bucket bucket, Consumer<TierUpdate> controller) {
    this.transfers = host.transfers;
    host.uploads =
        Optional.of(new Uploader(host, bucket, Optional::empty, 1_000, () -> pieceBytes));
    host.serveAtOnce(
        LogAddresses.TIER_UPDATE,
        (update, accepted, failed) -> {
          Callable<Void> decide =
              () -> {
                controller.accept(update);
                return null;
              };
          updates.add(() -> host.work(Uploader.CALLS, decide, accepted, failed));
        });
  }
}
