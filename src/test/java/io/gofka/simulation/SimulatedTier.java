package io.gofka.simulation;

import io.gofka.common.Clock;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.tier.LazyBucket;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.TierVerticle;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.read.RemoteReads;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Address;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.config.RemoteRequests;
import io.gofka.simulation.TierWorkload.Situation;
import io.netty.buffer.ByteBuf;
import io.vertx.core.AsyncResult;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What a simulated broker has for its bucket in one life: a real {@link TierVerticle}, and real
 * {@link RemoteReads} with a small cache.
 */
final class SimulatedTier implements RemoteReads.Host {
  /** Of the verticle's clock, so that a deleted folder is forgotten after five minutes. */
  private static final int CLOCK_SPEED = 12;

  /** Half a minute of the simulation. */
  static final DeleteDelay DELETE_DELAY = new DeleteDelay(CLOCK_SPEED * 30_000);

  private final TierWorkload workload;
  private final SimulatedBroker broker;
  private final SimulatedBucket bucket;
  private final int life;
  private final LazyBucket lazy;
  private final long cacheBytes;
  private final RemoteReads reads;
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
    this.reads = new RemoteReads(bucket, () -> config, this);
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
    serve(
        LogAddresses.LOG_READ_LAST_META,
        (asked, reply) -> readLastMeta(asked, reply::complete, reply::fail));
    serve(LogAddresses.LOG_READ_REMOTE, (asked, reply) -> read(asked, reply::complete));
    serve(LogAddresses.LOG_AWAIT_REMOTE, (asked, reply) -> await(asked, reply::complete));
    serve(
        LogAddresses.LOG_FIND_REMOTE, (asked, reply) -> find(asked, reply::complete, reply::fail));
  }

  private <Q, R> void serve(Address<Q, R> address, BiConsumer<Q, Promise<R>> handler) {
    broker
        .services()
        .bus()
        .serve(
            address,
            asked -> {
              Promise<R> reply = Promise.promise();
              handler.accept(asked, reply);
              return reply.future();
            });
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

  private void readLastMeta(
      TierPointer asked, Consumer<PieceMeta> found, Consumer<Throwable> failed) {
    Consumer<PieceMeta> adopt =
        meta -> {
          broker.trace("has the last meta of %s", asked);
          workload.maybeStrikeWithin(broker, Situation.FAULT_DURING_AN_ADOPTION, 0.3);
          found.accept(meta);
        };
    reads.lastMeta(asked, later(0, adopt), later(0, failed));
  }

  private void read(ReadRemote asked, Consumer<List<Result>> read) {
    List<Result> results = reads.read(asked);
    served.removeIf(bytes -> bytes.refCnt() == 0);
    results.stream().map(Result::records).filter(ByteBuf::isReadable).forEach(served::add);
    checkCache();
    later(0, read).accept(results);
  }

  private void await(ReadRemote asked, Consumer<Boolean> ended) {
    reads.await(asked, later(0, ended));
  }

  private void find(FindRemote asked, Consumer<Optional<Found>> found, Consumer<Throwable> failed) {
    reads.find(asked, later(0, found), later(0, failed));
  }

  @Override
  public long nowMs() {
    return broker.nowMs();
  }

  @Override
  public <T> void work(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    downloads++;
    bucket
        .work(broker, work)
        .onComplete(
            ended -> {
              downloads--;
              try {
                if (ended.succeeded()) {
                  done.accept(ended.result());
                } else {
                  failed.accept(ended.cause());
                }
              } catch (RuntimeException bug) {
                throw new Violation("reads don't throw", broker.name() + ": " + bug, bug);
              }
              checkCache();
            });
  }

  @Override
  public void after(long delayMs, Runnable action) {
    broker.afterMs(delayMs, action);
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
    reads.close();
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
