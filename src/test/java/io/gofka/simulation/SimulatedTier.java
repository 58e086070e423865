package io.gofka.simulation;

import io.gofka.common.Clock;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.tier.LazyBucket;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.TierVerticle;
import io.gofka.log.tier.read.RemoteReadsVerticle;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.platform.bus.Address;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.config.RemoteRequests;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.simulation.TierWorkload.Situation;
import io.netty.buffer.ByteBuf;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * What a simulated broker has for its bucket in one life: a real {@link TierVerticle}, and a real
 * {@link RemoteReadsVerticle} with a small cache.
 */
final class SimulatedTier {
  /** Of the verticle's clock, so that a deleted folder is forgotten after five minutes. */
  private static final int CLOCK_SPEED = 12;

  /** Half a minute of the simulation. */
  static final DeleteDelay DELETE_DELAY = new DeleteDelay(CLOCK_SPEED * 30_000);

  private static final BrokerConfig SETTINGS =
      BrokerConfig.of(
          Map.of(
              "remote.log.storage.system.enable",
              "true",
              "gofka.remote.bucket",
              "simulated",
              "remote.log.reader.threads",
              "3"));

  private final TierWorkload workload;
  private final SimulatedBroker broker;
  private final SimulatedBucket bucket;
  private final int life;
  private final LazyBucket lazy;
  private final long cacheBytes;
  private final RemoteReadsVerticle reads;
  private final List<ByteBuf> served = new ArrayList<>();
  private int downloads;

  SimulatedTier(TierWorkload workload, SimulatedBroker broker) {
    this.workload = workload;
    this.broker = broker;
    this.bucket = workload.bucket();
    this.life = broker.incarnation();
    this.cacheBytes = 8_000L << (3 * broker.world().between(0, 2));
    var config =
        new RemoteConfig(
            "b",
            "r",
            Optional.empty(),
            "",
            "",
            false,
            RemoteRequests.DEFAULT,
            cacheBytes,
            1,
            3,
            500);
    this.reads =
        new RemoteReadsVerticle(
            broker.services().bus(), workload.idOf(broker), SETTINGS, config, bucket, broker);
    Clock fast =
        new Clock() {
          @Override
          public long nowMs() {
            return CLOCK_SPEED * broker.nowMs();
          }

          @Override
          public long timestampMs() {
            return broker.timestampMs();
          }
        };
    MetadataServices services = broker.services();
    lazy = new LazyBucket(() -> bucket);
    services.loop().runPoolsBy((pool, work) -> bucket.work(broker, work));
    services
        .loop()
        .start(
            new TierVerticle(
                services.bus(),
                workload.idOf(broker),
                0,
                new LogShards(1),
                lazy,
                fast,
                broker.world().random().split()));
    SimulatedLoop readers = new SimulatedLoop(broker, 0);
    readers.runPoolsBy((pool, work) -> download(work));
    readers.start(reads);
    services.bus().observe(this::onRequest);
  }

  /** In a later turn of this life. */
  private <T> Consumer<T> later(long micros, Consumer<T> callback) {
    Consumer<T> noticed = callback.andThen(any -> workload.onTouched(broker));
    return result ->
        broker.world().after(micros, () -> broker.later(life, () -> noticed.accept(result)));
  }

  // ---- uploads

  SimulatedShard.Tier ofShard() {
    return new SimulatedShard.Tier(lazy, workload.pieceBytes());
  }

  void call(Callable<Object> work, Promise<Object> done) {
    Consumer<AsyncResult<Object>> ended = later(bucket.delayMicros(), done::handle);
    bucket.work(broker, work).onComplete(ended::accept);
  }

  void transfer(Callable<Object> work, Promise<Object> done) {
    workload.maybeStrikeWithin(broker, Situation.FAULT_DURING_AN_UPLOAD, 0.02);
    call(work, done);
  }

  // ---- reads

  private void onRequest(Address<?, ?> address, Object asked, Future<?> answer) {
    if (address.equals(LogAddresses.LOG_READ_LAST_META)) {
      answer.onSuccess(
          meta -> {
            broker.trace("has the last meta of %s", asked);
            workload.maybeStrikeWithin(broker, Situation.FAULT_DURING_AN_ADOPTION, 0.3);
          });
    } else if (asked instanceof TierUpdate update) {
      workload.history(update.partition()).onProposed(update);
    } else if (address.equals(LogAddresses.LOG_READ_REMOTE)) {
      served.removeIf(bytes -> bytes.refCnt() == 0);
      ((List<?>) answer.result())
          .stream()
              .map(result -> ((Result) result).records())
              .filter(ByteBuf::isReadable)
              .forEach(served::add);
      checkCache();
    }
  }

  private Future<Object> download(Callable<Object> work) {
    Promise<Object> done = Promise.promise();
    downloads++;
    bucket
        .work(broker, work)
        .onComplete(
            ended -> {
              downloads--;
              done.handle(ended);
              checkCache();
            });
    return done.future();
  }

  /** One manifest or meta may exceed its part of the cache; a manifest's size is guessed first. */
  private void checkCache() {
    long oversized = downloads > 0 ? TierObjects.FIRST_GET_BYTES : workload.largestIndexBytes();
    long limit = cacheBytes + Math.max(0, oversized - cacheBytes / 8);
    if (reads.usedBytes() > limit) {
      throw new Violation(
          "the cache keeps its limit",
          "%s uses %d bytes of %d".formatted(broker.name(), reads.usedBytes(), cacheBytes));
    }
  }

  /** Frees the memory of a process that has ended; returns how many answers still held some. */
  int close() {
    reads.stop();
    int held = 0;
    for (ByteBuf bytes : served) {
      if (bytes.refCnt() > 0) {
        held++;
        bytes.release(bytes.refCnt());
      }
    }
    return held;
  }
}
