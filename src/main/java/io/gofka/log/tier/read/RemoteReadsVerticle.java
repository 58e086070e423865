package io.gofka.log.tier.read;

import io.gofka.common.Clock;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.VertxLoop;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.BiConsumer;

/**
 * Runs a broker's {@link RemoteReads}, with workers of its own: a bucket that hangs must not delay
 * the disks.
 */
public final class RemoteReadsVerticle extends ImageVerticle {
  private final EffectiveConfigs effective;
  private final Clock clock;
  private final Bucket bucket;
  private RemoteConfig config;
  private VertxLoop loop;
  private RemoteReads reads;

  /**
   * @param configured with a bucket, before any dynamic settings
   */
  public RemoteReadsVerticle(
      Bus bus, int brokerId, BrokerConfig configured, Bucket bucket, Clock clock) {
    this(bus, brokerId, configured, RemoteConfig.of(configured).orElseThrow(), bucket, clock);
  }

  /**
   * @param initial decides the size of the cache, which simulations make smaller than the setting
   *     allows
   */
  public RemoteReadsVerticle(
      Bus bus,
      int brokerId,
      BrokerConfig configured,
      RemoteConfig initial,
      Bucket bucket,
      Clock clock) {
    super(bus);
    this.effective = new EffectiveConfigs(configured, brokerId);
    this.clock = clock;
    this.config = initial;
    this.bucket = bucket;
  }

  @Override
  public Future<?> start() {
    loop = new VertxLoop(context, bus, clock);
    reads = new RemoteReads(bucket, () -> config, loop);
    return Future.all(
        followMetadata(),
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
    return super.stop().eventually(() -> loop.close());
  }

  @Override
  protected void onImage(ClusterImage image) {
    config = RemoteConfig.of(effective.broker(image)).orElseThrow();
  }

  /** The memory that the cache uses now. */
  public long usedBytes() {
    return reads.usedBytes();
  }

  private <Q, R> Future<Void> serve(Address<Q, R> address, BiConsumer<Q, Promise<R>> handler) {
    return handlers.serve(
        address,
        asked -> {
          Promise<R> reply = Promise.promise();
          handler.accept(asked, reply);
          return reply.future();
        });
  }
}
