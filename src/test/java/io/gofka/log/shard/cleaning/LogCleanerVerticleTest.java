package io.gofka.log.shard.cleaning;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.CleanerLimits;
import io.gofka.log.message.FindDirtiestLog.DirtyLog;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.Images;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which logs are cleaned, and when; the shards are test doubles. */
class LogCleanerVerticleTest {
  private static final int BROKER = 1;

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final Context context = vertx.getOrCreateContext();
  private final LogShards shards = new LogShards(2);
  // Of each shard, on the context: what needs cleaning, the dirtiest first.
  private final List<Deque<DirtyLog>> dirty = List.of(new ArrayDeque<>(), new ArrayDeque<>());
  private final LinkedBlockingQueue<CleanLog> begun = new LinkedBlockingQueue<>();
  private final LinkedBlockingQueue<Integer> looks = new LinkedBlockingQueue<>();
  private boolean refuses;

  @BeforeEach
  void serve() throws Exception {
    onContext(
        () -> {
          bus.serve(
              ImageAddresses.METADATA_IMAGE, query -> Future.succeededFuture(ClusterImage.EMPTY));
          for (int shard = 0; shard < shards.count(); shard++) {
            Deque<DirtyLog> own = dirty.get(shard);
            int number = shard;
            bus.serve(
                LogAddresses.LOG_FIND_DIRTIEST.at(shard),
                query -> {
                  looks.add(number);
                  return Future.succeededFuture(Optional.ofNullable(own.peek()));
                });
            bus.serve(
                LogAddresses.LOG_CLEAN.at(shard),
                request -> {
                  own.poll();
                  begun.add(request);
                  return Future.succeededFuture(!refuses);
                });
          }
          return true;
        });
  }

  private <T> T onContext(Callable<T> action) throws Exception {
    Promise<T> done = Promise.promise();
    context.runOnContext(
        v -> {
          try {
            done.complete(action.call());
          } catch (Exception failure) {
            done.fail(failure);
          }
        });
    return await(done.future());
  }

  private void start(int threads, long backoffMs) throws Exception {
    start(
        Map.of(
            "log.cleaner.threads", Integer.toString(threads),
            "log.cleaner.backoff.ms", Long.toString(backoffMs)));
  }

  private void start(Map<String, String> settings) throws Exception {
    BrokerConfig config = BrokerConfig.of(settings);
    await(vertx.deployVerticle(new LogCleanerVerticle(bus, shards, BROKER, config)));
  }

  /** A partition of that shard. */
  private TopicIdPartition partitionOf(int shard, int number) {
    for (long id = 1; ; id++) {
      TopicIdPartition found = new TopicIdPartition(new UUID(number, id), "topic" + id, 0);
      if (shards.of(found) == shard) {
        return found;
      }
    }
  }

  private TopicIdPartition dirty(int shard, int number, double ratio) throws Exception {
    TopicIdPartition partition = partitionOf(shard, number);
    onContext(() -> dirty.get(shard).add(new DirtyLog(partition, ratio)));
    return partition;
  }

  private CleanLog next() throws InterruptedException {
    return begun.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private void end(CleanLog cleaning) {
    bus.announce(LogAddresses.LOG_CLEANING_ENDED, new CleanLog.Ended(cleaning.partition()));
  }

  @Test
  void dirtiestOfAllShardsIsFirst() throws Exception {
    TopicIdPartition second = dirty(0, 1, 0.6);
    TopicIdPartition first = dirty(1, 2, 0.9);
    start(1, 5);
    CleanLog begun = next();
    assertEquals(first, begun.partition());
    end(begun);
    assertEquals(second, next().partition());
  }

  @Test
  void noMoreAreCleanedAtATimeThanThereAreThreads() throws Exception {
    dirty(0, 1, 0.9);
    dirty(1, 2, 0.8);
    dirty(0, 3, 0.7);
    start(2, 5);
    CleanLog one = next();
    next();
    assertEquals(2, one.limits().threads());
    assertNull(begun.peek(), "a third while two are under way");
    assertEquals(1, onContext(() -> dirty.get(0).size() + dirty.get(1).size()));
    end(one);
    next();
  }

  @Test
  void eachCleaningGetsItsShareOfTheMemoryAndTheRateOfAll() throws Exception {
    dirty(0, 1, 0.9);
    start(
        Map.of(
            "log.cleaner.threads", "2",
            "log.cleaner.backoff.ms", "5",
            "log.cleaner.dedupe.buffer.size", "4194304",
            "log.cleaner.io.max.bytes.per.second", "12345"));
    CleanerLimits limits = next().limits();
    assertEquals(2 << 20, limits.keyBytes());
    assertEquals(12345, limits.throttle().bytesPerSecond());
  }

  @Test
  void cleaningThatIsRefusedTakesNoThread() throws Exception {
    onContext(() -> refuses = true);
    dirty(0, 1, 0.9);
    start(1, 5);
    next();
    dirty(1, 2, 0.9);
    next();
  }

  @Test
  void logsAreLookedAtAgainAfterTheBackoffAndThatCanChange() throws Exception {
    start(1, 3_600_000);
    onContext(
        () -> {
          ClusterImage image =
              Images.configured(
                  ClusterImage.EMPTY,
                  ConfigResource.ALL_BROKERS,
                  Map.of("log.cleaner.backoff.ms", "5"));
          bus.announce(
              ImageAddresses.METADATA_CHANGED,
              new ImageChange(image, List.of(), List.of(), Set.of(ConfigResource.ALL_BROKERS)));
          return true;
        });
    TopicIdPartition found = dirty(0, 1, 0.9);
    assertEquals(found, next().partition());
  }

  /** The shards stop right after the cleaner: a request to them would fail, with a warning. */
  @Test
  void answerThatComesAfterTheStopStartsNoCleaning() throws Exception {
    Promise<Void> asked = Promise.promise();
    Promise<Optional<DirtyLog>> answer = Promise.promise();
    await(onContext(() -> bus.withdraw(LogAddresses.LOG_FIND_DIRTIEST.at(0))));
    onContext(
        () ->
            bus.serve(
                LogAddresses.LOG_FIND_DIRTIEST.at(0),
                query -> {
                  asked.tryComplete();
                  return answer.future();
                }));
    BrokerConfig config = BrokerConfig.of(Map.of("log.cleaner.backoff.ms", "1"));
    LogCleanerVerticle cleaner = new LogCleanerVerticle(bus, new LogShards(1), BROKER, config);
    await(onContext(() -> cleaner.deploy(context)));
    await(asked.future());
    await(onContext(() -> cleaner.undeploy(context)));

    TopicIdPartition partition = new TopicIdPartition(new UUID(1, 1), "t", 0);
    onContext(() -> answer.tryComplete(Optional.of(new DirtyLog(partition, 1))));

    // All of them run on this context, where a message takes at most one turn.
    for (int turn = 0; turn < 10; turn++) {
      assertTrue(onContext(begun::isEmpty));
    }
  }
}
