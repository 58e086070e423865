package io.gofka.log.tier;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusHandlers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads the metas that replicas adopt, on workers of its own: a bucket that hangs must not delay
 * the disks. Shards repeat what fails.
 */
public final class LastMetaVerticle extends VerticleBase {
  private static final int THREADS = 4;

  /** Further requests are refused. */
  private static final int MAX_WAITING = 1_000;

  /** Above the bucket's deadlines, so that Vert.x doesn't warn. */
  private static final long MAX_WORK_MINUTES = 60;

  private final BusHandlers handlers;
  private final Bucket bucket;
  private WorkerExecutor workers;
  private int waiting;

  public LastMetaVerticle(Bus bus, Bucket bucket) {
    this.handlers = new BusHandlers(bus);
    this.bucket = bucket;
  }

  @Override
  public Future<?> start() {
    workers =
        vertx.createSharedWorkerExecutor(
            "tier-last-meta", THREADS, MAX_WORK_MINUTES, TimeUnit.MINUTES);
    return handlers.serve(LogAddresses.LOG_READ_LAST_META, this::serve);
  }

  @Override
  public Future<?> stop() {
    return handlers.withdraw().eventually(() -> workers.close());
  }

  private Future<PieceMeta> serve(TierPointer pointer) {
    if (waiting >= MAX_WAITING) {
      return Future.failedFuture(failure("Too many replicas are waiting for the bucket."));
    }
    waiting++;
    return workers.executeBlocking(() -> read(bucket, pointer), false).andThen(done -> waiting--);
  }

  /**
   * Blocks.
   *
   * @throws ApiException KAFKA_STORAGE_ERROR
   */
  public static PieceMeta read(Bucket bucket, TierPointer pointer) {
    try {
      ObjectKey key = ObjectKey.parse(pointer.manifest()).orElseThrow(() -> mismatch(pointer));
      Manifest manifest = TierObjects.manifest(bucket, key);
      List<Piece> last = manifest.from(pointer.endOffset() - 1);
      if (last.isEmpty() || manifest.endOffset() != pointer.endOffset()) {
        throw mismatch(pointer);
      }
      Piece piece = last.get(0);
      PieceMeta meta = TierObjects.meta(bucket, piece);
      // Recovery would drop a snapshot that it can't read, and begin without producers.
      meta.producerState(piece.metaKey(), 0, new ProducerMemory(0)).release();
      return meta;
    } catch (BucketException failed) {
      throw failure(failed.getMessage());
    }
  }

  private static ApiException mismatch(TierPointer pointer) {
    return failure(
        "The object " + pointer.manifest() + " lists no upload up to " + pointer.endOffset() + ".");
  }

  private static ApiException failure(String sentence) {
    return new ApiException(ErrorCode.KAFKA_STORAGE_ERROR, sentence);
  }
}
