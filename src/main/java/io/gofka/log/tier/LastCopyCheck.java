package io.gofka.log.tier;

import io.gofka.common.ApiException;
import io.gofka.log.partition.PartitionLog;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.util.Optional;

/**
 * Asks the bucket for a log's uploaded records before a replica gives up the whole log. The result
 * is a sentence that names a lost object: the log may then be the last copy.
 */
public record LastCopyCheck(TierPointer pointer, long fromOffset, long toOffset)
    implements Uploader.Work<Optional<String>> {
  /** Empty if the log has no uploaded records. */
  public static Optional<LastCopyCheck> of(PartitionLog log, TierPointer pointer) {
    long from = Math.max(log.logStartOffset(), pointer.startOffset());
    long to = Math.min(log.logEndOffset(), pointer.endOffset());
    return from < to ? Optional.of(new LastCopyCheck(pointer, from, to)) : Optional.empty();
  }

  @Override
  public Optional<String> run(Bucket bucket) {
    try {
      return ObjectCheck.confirm(bucket, pointer, fromOffset, toOffset)
          .loss()
          .map(ObjectCheck.Loss::sentence);
    } catch (BucketException | ApiException failure) {
      if (!TierObjects.isLost(failure)) {
        throw failure;
      }
      return Optional.of(failure.getMessage());
    }
  }
}
