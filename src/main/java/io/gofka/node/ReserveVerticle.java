package io.gofka.node;

import io.gofka.common.Loggers;
import io.gofka.platform.disk.FileReserve;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Restores the reserved space on each disk, at the start and at an interval: a disk that was full
 * accepts records again as soon as there is free space, without a restart.
 */
final class ReserveVerticle extends VerticleBase {
  private static final Logger LOG = Loggers.of(ReserveVerticle.class);

  private final Set<FileReserve> reserves;
  private final long intervalMs;

  /** The common pool would start one more thread at each interval, until it has all of them. */
  private WorkerExecutor workers;

  ReserveVerticle(Set<FileReserve> reserves, long intervalMs) {
    this.reserves = reserves;
    this.intervalMs = intervalMs;
  }

  @Override
  public Future<?> start() {
    workers = vertx.createSharedWorkerExecutor("disk-reserve", Math.max(1, reserves.size()));
    reserves.forEach(
        reserve -> {
          if (reserve.isUsed()) {
            LOG.warn("{}", reserve);
          }
          new Upkeep(reserve).start();
        });
    return Future.succeededFuture();
  }

  /** One attempt at a time: a disk that doesn't answer blocks one thread, not all. */
  private final class Upkeep {
    private final FileReserve reserve;
    private Future<Void> attempt = Future.succeededFuture();

    Upkeep(FileReserve reserve) {
      this.reserve = reserve;
    }

    void start() {
      maybeRestore();
      vertx.setPeriodic(intervalMs, id -> maybeRestore());
    }

    private void maybeRestore() {
      if (attempt.isComplete()) {
        attempt = workers.executeBlocking(this::restore, false);
      }
    }

    private Void restore() {
      try {
        reserve.restore();
      } catch (IOException full) {
        LOG.debug("The disk is still full", full);
      }
      return null;
    }
  }
}
