package io.gofka.log.tier.verify;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;

/** Checks objects on workers of its own, so that neither uploads nor consumers wait for a check. */
public final class VerifyVerticle extends BusVerticle {
  /** Errors: KAFKA_STORAGE_ERROR; THROTTLING_QUOTA_EXCEEDED while too many pages wait. */
  public static final Address<VerifyQuery, VerifiedPage> VERIFY_PAGE =
      new Address<>("tier.verify-page");

  /** Enough to list the largest partition, or to download one piece through a slow network. */
  public static final int MAX_PAGE_MS = 600_000;

  private static final int THREADS = 2;
  private static final int MAX_PENDING_PAGES = 16;

  private final Bucket bucket;
  private final Clock clock;
  private WorkerExecutor workers;
  private int pendingPages;

  public VerifyVerticle(Bus bus, Bucket bucket, Clock clock) {
    super(bus);
    this.bucket = bucket;
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    workers = vertx.createSharedWorkerExecutor("tier-verify", THREADS, MAX_PAGE_MS, MILLISECONDS);
    return handlers.serve(VERIFY_PAGE, this::verify);
  }

  private Future<VerifiedPage> verify(VerifyQuery query) {
    if (pendingPages >= MAX_PENDING_PAGES) {
      throw new ApiException(
          ErrorCode.THROTTLING_QUOTA_EXCEEDED,
          "Too many checks are running. Try again after them.");
    }
    pendingPages++;
    return workers.executeBlocking(() -> check(query), false).andThen(done -> pendingPages--);
  }

  private VerifiedPage check(VerifyQuery query) {
    try {
      return new PartitionCheck(bucket, query, clock::nowMs).run();
    } catch (BucketException failed) {
      throw new ApiException(ErrorCode.KAFKA_STORAGE_ERROR, failed.getMessage());
    }
  }
}
