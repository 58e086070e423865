package io.gofka.log.tier;

import io.gofka.platform.bucket.Bucket;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a shard needs to upload. Callbacks run on the shard's thread, never within the call. The
 * workers are none of those that wait for disks.
 */
public interface UploadHost {
  interface Work<T> {
    T run(Bucket bucket) throws IOException;
  }

  /** Runs short calls, which don't wait for pieces. */
  <T> void call(Work<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /** Runs the upload of a piece. */
  <T> void transfer(Work<T> work, Consumer<T> done, Consumer<Throwable> failed);

  /** Asks the controller. After a failure, the change may be made or not. */
  void update(TierUpdate update, Runnable accepted, Consumer<Throwable> failed);

  /** {@code log.retention.check.interval.ms} */
  long retentionCheckMs();

  /**
   * Present until this broker has marked the bucket; a leader puts nothing meanwhile. The sentence
   * is empty unless there is a problem to show.
   */
  default Optional<String> whyUploadsWait() {
    return Optional.empty();
  }

  default int pieceBytes() {
    return TieredPartition.PIECE_BYTES;
  }
}
