package io.gofka.log.tier;

import io.gofka.common.ApiException;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.tier.ObjectCheck.Confirmation;
import io.gofka.log.tier.ObjectCheck.Loss;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.util.Optional;

/**
 * Finds which uploaded records a replica may remove from its disk; for a worker.
 *
 * <p>A replica must not forget a transaction that is open at the bucket's end. A truncation or a
 * crash may take its marker, and only a leader that knows the transaction writes the marker again.
 * So the replica keeps the transaction's records, or a complete producer snapshot where it begins.
 *
 * @param fromOffset the first offset on the disk that is not deleted
 * @param toOffset where the replica wants to begin
 * @param memory for this worker alone
 */
public record RemovalCheck(
    TierPointer pointer, long fromOffset, long toOffset, ProducerMemory memory)
    implements Uploader.Work<RemovalCheck.Result> {
  /**
   * @param endOffset the bucket has the records before it
   * @param openOffset where the first transaction begins that is open at the bucket's end, at least
   *     the pointer's start; {@link Long#MAX_VALUE} without such a transaction
   * @param loss of the first piece that the bucket can't confirm
   */
  public record Result(long endOffset, long openOffset, Optional<Loss> loss) {}

  /** Throws for a lost manifest. */
  @Override
  public Result run(Bucket bucket) {
    Manifest manifest =
        TierObjects.manifest(bucket, ObjectKey.parse(pointer.manifest()).orElseThrow());
    Confirmation confirmed = ObjectCheck.confirm(bucket, manifest, fromOffset, toOffset);
    long end = confirmed.endOffset();
    long openOffset = Long.MAX_VALUE;
    if (end > fromOffset) {
      ProducerState producers = lastProducers(bucket, manifest, end);
      for (ActiveProducer producer : producers.describe()) {
        long id = producer.producerId();
        long firstOffset = producer.transactionFirstOffset();
        if (firstOffset >= 0
            && producers.mayHaveBatchIn(id, pointer.startOffset(), Long.MAX_VALUE)) {
          openOffset = Math.min(openOffset, Math.max(pointer.startOffset(), firstOffset));
        }
      }
    }
    return new Result(end, openOffset, confirmed.loss());
  }

  /**
   * If the last meta is lost, the last confirmed meta takes its place: it has every transaction
   * that began before the confirmed end and is open later.
   */
  private ProducerState lastProducers(Bucket bucket, Manifest manifest, long confirmedEndOffset) {
    try {
      return producersAfter(bucket, manifest, Math.min(manifest.endOffset(), pointer.endOffset()));
    } catch (BucketException | ApiException failure) {
      if (!TierObjects.isLost(failure)) {
        throw failure;
      }
      return producersAfter(bucket, manifest, confirmedEndOffset);
    }
  }

  private ProducerState producersAfter(Bucket bucket, Manifest manifest, long endOffset) {
    Piece piece = manifest.from(endOffset - 1).get(0);
    return TierObjects.meta(bucket, piece).producerState(piece.metaKey(), Long.MAX_VALUE, memory);
  }
}
