package io.gofka.log.tier.read;

import io.gofka.common.Clock;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusHandlers;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs a broker's {@link RemoteReads}, with workers of its own: a bucket that hangs must not delay
 * the disks.
 */
public final class RemoteReadsVerticle extends VerticleBase {
  /** Above the bucket's deadlines, so that Vert.x doesn't warn. */
  private static final long MAX_WORK_MINUTES = 60;

  private final Bus bus;
  private final BusHandlers handlers;
  private final EffectiveConfigs effective;
  private final Clock clock;
  private final RemoteReads reads;
  private RemoteConfig config;
  private WorkerExecutor workers;

  /**
   * @param configured with a bucket, before any dynamic settings
   */
  public RemoteReadsVerticle(
      Bus bus, int brokerId, BrokerConfig configured, Bucket bucket, Clock clock) {
    this.bus = bus;
    this.handlers = new BusHandlers(bus);
    this.effective = new EffectiveConfigs(configured, brokerId);
    this.clock = clock;
    this.config = RemoteConfig.of(configured).orElseThrow();
    this.reads = new RemoteReads(bucket, () -> config, new Host());
  }

  @Override
  public Future<?> start() {
    workers = openWorkers();
    return Future.all(
        bus.listen(ImageAddresses.METADATA_CHANGED, change -> onImage(change.image()))
            .compose(
                v -> bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
            .onSuccess(this::onImage),
        serve(LogAddresses.LOG_READ_REMOTE, (asked, reply) -> reply.complete(reads.read(asked))),
        serve(LogAddresses.LOG_AWAIT_REMOTE, (asked, reply) -> reads.await(asked, reply::complete)),
        serve(
            LogAddresses.LOG_FIND_REMOTE,
            (asked, reply) -> reads.find(asked, reply::complete, reply::fail)),
        serve(
            LogAddresses.LOG_READ_LAST_META,
            (asked, reply) -> reads.lastMeta(asked, reply::complete, reply::fail)));
  }

  @Override
  public Future<?> stop() {
    reads.close();
    return handlers.withdraw().eventually(() -> workers.close());
  }

  private void onImage(ClusterImage image) {
    config = RemoteConfig.of(effective.broker(image)).orElseThrow();
    // Running downloads keep the pool that they have begun in.
    WorkerExecutor before = workers;
    workers = openWorkers();
    before.close();
  }

  /** A pool exists while somebody has it open. */
  private WorkerExecutor openWorkers() {
    int threads = config.readerThreads();
    return vertx.createSharedWorkerExecutor(
        "remote-reads-" + threads, threads, MAX_WORK_MINUTES, TimeUnit.MINUTES);
  }

  /** A shard on this loop calls directly, but timers and workers must belong to this context. */
  private <Q, R> Future<Void> serve(Address<Q, R> address, BiConsumer<Q, Promise<R>> handler) {
    return handlers.serve(
        address,
        asked -> {
          Promise<R> reply = Promise.promise();
          ContextInternal own = (ContextInternal) context;
          ContextInternal before = own.beginDispatch();
          try {
            handler.accept(asked, reply);
          } finally {
            own.endDispatch(before);
          }
          return reply.future();
        });
  }

  private final class Host implements RemoteReads.Host {
    @Override
    public long nowMs() {
      return clock.nowMs();
    }

    @Override
    public <T> void work(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
      WorkerExecutor pool = openWorkers();
      pool.executeBlocking(work, false)
          .andThen(ended -> pool.close())
          .onComplete(
              result -> context.runOnContext(v -> done.accept(result)),
              failure -> context.runOnContext(v -> failed.accept(failure)));
    }

    @Override
    public void after(long delayMs, Runnable action) {
      vertx.setTimer(delayMs, id -> action.run());
    }
  }
}
