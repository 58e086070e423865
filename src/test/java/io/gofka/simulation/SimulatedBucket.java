package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.Bucket.Depth;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.simulation.TierHistory.Entry;
import io.gofka.streams.query.Page;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * A bucket with faults: outages, calls that hang, lost answers, PUTs and DELETEs that land long
 * after they have failed, stale listings, and damaged reads. Also the workers that call it.
 */
final class SimulatedBucket implements Bucket {
  /** Longer than the minute after which leaders delete orphans. */
  private static final long MAX_LATE_MICROS = 90 * World.SECONDS;

  private static final long MAX_HANG_MICROS = 30 * World.SECONDS;

  private final World world;
  private final MemoryBucket objects;
  private final MemoryBucket stale = new MemoryBucket();
  private final Map<String, byte[]> everPut = new HashMap<>();
  private final Consumer<String> beforeDelete;
  private final long staleMicros;
  private final int pageSize;
  private double faultProbability;
  private long downUntilMicros;
  private long hangsUntilMicros;
  private long lastLandingMicros;
  private boolean isOnWorker;

  SimulatedBucket(World world, MemoryBucket objects, Consumer<String> beforeDelete) {
    this.world = world;
    this.objects = objects;
    this.beforeDelete = beforeDelete;
    this.staleMicros = world.between(1, MAX_LATE_MICROS);
    this.pageSize = world.chance(0.5) ? 7 : Integer.MAX_VALUE;
    this.faultProbability = 0.015 * world.between(0, 3);
  }

  /** What it has, without faults. */
  MemoryBucket objects() {
    return objects;
  }

  /** All calls fail for so long, or hang. */
  void strike(long micros) {
    if (world.chance(0.5)) {
      downUntilMicros = world.nowMicros() + micros;
    } else {
      hangsUntilMicros = world.nowMicros() + micros;
    }
  }

  void heal() {
    faultProbability = 0;
    downUntilMicros = 0;
    hangsUntilMicros = 0;
  }

  /** Whether a call that has failed is still to take effect. */
  boolean hasLateCalls() {
    return world.nowMicros() <= lastLandingMicros;
  }

  // ---- workers

  /** The time that a request or an answer takes. */
  long delayMicros() {
    long hang = world.chance(faultProbability) ? world.between(1, MAX_HANG_MICROS) : 0;
    long rest = Math.min(MAX_HANG_MICROS, hangsUntilMicros - world.nowMicros());
    return Math.max(hang, rest) + world.about(20 * World.MILLIS);
  }

  /** Runs work as a whole, some time later, unless the process has ended. */
  <T> Future<T> work(SimulatedProcess process, Callable<T> work) {
    Promise<T> done = Promise.promise();
    process.afterwards(
        delayMicros(),
        () -> {
          Future<T> result;
          isOnWorker = true;
          try {
            result = Future.succeededFuture(work.call());
          } catch (BucketException | ApiException | IOException failed) {
            process.trace("a worker fails: %s", failed.getMessage());
            result = Future.failedFuture(failed);
          } catch (Exception bug) {
            Violation.rethrow();
            throw new Violation("workers don't throw", process.name() + ": " + bug, bug);
          }
          isOnWorker = false;
          result.onComplete(done);
        });
    return done.future();
  }

  // ---- calls

  private void reach() {
    if (!isOnWorker) {
      throw new Violation("no event loop waits for the bucket", "it is called without a worker");
    }
    if (world.nowMicros() < downUntilMicros || world.chance(faultProbability)) {
      throw new BucketException("The bucket can't be reached.");
    }
  }

  private void change(String what, Consumer<MemoryBucket> change, Runnable before) {
    Runnable land =
        () -> {
          world.trace("bucket: " + what);
          world.note(what.hashCode());
          before.run();
          change.accept(objects);
          world.after(staleMicros, () -> change.accept(stale));
        };
    reach();
    if (world.chance(faultProbability)) {
      long lateMicros = world.between(1, MAX_LATE_MICROS);
      lastLandingMicros = Math.max(lastLandingMicros, world.nowMicros() + lateMicros);
      world.after(lateMicros, land);
      throw new BucketException("The request is held up.");
    }
    land.run();
    if (world.chance(faultProbability)) {
      throw new BucketException("The answer is lost.");
    }
  }

  @Override
  public void put(String key, Source source, long position, int length, byte[] md5)
      throws IOException {
    MemoryBucket body = new MemoryBucket();
    body.put(key, source, position, length, md5);
    if (!Arrays.equals(md5, everPut.computeIfAbsent(key, any -> md5))) {
      throw new Violation("an object never changes", key);
    }
    change("put " + key, to -> to.put(key, body.bytes(key)), () -> {});
  }

  @Override
  public void delete(String key) {
    change("delete " + key, to -> to.delete(key), () -> beforeDelete.accept(key));
  }

  @Override
  public long get(String key, long position, ByteBuffer target) {
    reach();
    int first = target.position();
    long size = objects.get(key, position, target);
    if (world.chance(faultProbability)) {
      int at = (int) world.between(first, target.position() - 1);
      target.put(at, (byte) (target.get(at) ^ 1 << world.between(0, 7)));
    }
    return size;
  }

  @Override
  public Page list(String prefix, Depth depth, String token) {
    reach();
    Page page = (world.chance(5 * faultProbability) ? stale : objects).list(prefix, depth, token);
    List<Entry> all = page.objects();
    return depth == Depth.ALL && all.size() > pageSize
        ? new Page(all.subList(0, pageSize), List.of(), all.get(pageSize).key())
        : page;
  }
}
