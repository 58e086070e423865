package io.gofka.chaos.traffic;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.client.TopicPartition;
import io.gofka.common.Clock;
import io.gofka.node.TestVertx;
import io.gofka.support.Seeds;
import io.gofka.system.process.Await;
import io.gofka.testing.GofkaCluster;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The checker among unclean elections between two replicas. */
class CheckerElectionsTest {
  private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);
  private static final Seeds SEEDS = Seeds.of(5, 200, 3);

  /** Two logs of record numbers; the reader goes back to where they part, as the client does. */
  private static final class Run {
    private final Checker checker = new Checker();
    private List<Long> led = new ArrayList<>();
    private List<Long> away = new ArrayList<>();
    private final List<Long> seen = new ArrayList<>();
    private long numbers;
    private long nowMs;

    void step(SplittableRandom random) {
      switch (random.nextInt(12)) {
        case 0 -> away = new ArrayList<>(led);
        case 1 -> {
          List<Long> former = led;
          led = away;
          away = former;
        }
        case 2, 3, 4 -> send();
        case 5 -> ask();
        default -> read(random.nextInt(4));
      }
    }

    void send() {
      checker.onSent("shop", numbers, "orders", nowMs);
      checker.onAcked("shop", numbers, ORDERS_0, led.size(), nowMs);
      led.add(numbers++);
    }

    void read(int most) {
      while (seen.size() > led.size() || !seen.equals(led.subList(0, seen.size()))) {
        seen.remove(seen.size() - 1);
      }
      for (int i = 0; i < most && seen.size() < led.size(); i++) {
        checker.onRead("shop", led.get(seen.size()), ORDERS_0, seen.size());
        seen.add(led.get(seen.size()));
      }
    }

    void ask() {
      nowMs += 1_000;
      Map<TopicPartition, Long> asked = checker.late(nowMs);
      asked.putAll(checker.quiet());
      asked.forEach((partition, next) -> checker.onRange(partition, next, 0, led.size(), nowMs));
    }
  }

  @Test
  void exactlyTheRecordsThatTheLastLogLacksAreLost() {
    long lost = 0;
    for (long seed : SEEDS) {
      SplittableRandom random = new SplittableRandom(seed);
      Run run = new Run();
      for (int step = 0; step < 300; step++) {
        run.step(random);
      }
      run.read(Integer.MAX_VALUE);
      for (long waitedMs = 0; waitedMs < 3 * Checker.SHORT_MS; waitedMs += 1_000) {
        run.ask();
      }
      assertEquals(run.numbers - run.led.size(), run.checker.lost(), "seed " + seed);
      assertEquals(0, run.checker.duplicates(), "seed " + seed);
      lost += run.checker.lost();
    }
    if (SEEDS.isFullSample()) {
      assertTrue(lost > SEEDS.count(), "hardly anything was lost");
    }
  }

  @Test
  void recordsThatARealClusterLosesAfterTheyWereReadAreCounted() {
    Vertx vertx = TestVertx.create();
    Context loop = vertx.getOrCreateContext();
    Checker checker = new Checker();
    try (GofkaCluster cluster = GofkaCluster.builder().nodes(2).start();
        Gofka client = Gofka.connect(cluster.bootstrap())) {
      cluster.createTopic(
          "orders",
          1,
          Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1"));
      var shell = new CheckShell(settings -> Gofka.connect(cluster.bootstrap()), checker);
      Supplier<Boolean> allRead =
          () -> {
            shell.tick(Set.of("orders"), name -> Optional.of(new UUID(1, 1)));
            return checker.unread() == 0;
          };
      int leader = cluster.leader("orders", 0);
      int follower = 3 - leader;
      send(client, loop, checker, 0, 3);
      cluster.awaitReplicated();
      cluster.kill(follower);
      send(client, loop, checker, 3, 8);
      Await.until("all records are read", () -> on(loop, allRead));

      cluster.kill(leader);
      cluster.restart(follower);
      send(client, loop, checker, 8, 10);

      Await.until("5 records are lost", () -> on(loop, () -> allRead.get() && checker.lost() == 5));
      assertEquals(0, on(loop, checker::duplicates));
      on(loop, shell::close).await();
    } finally {
      vertx.close().await();
    }
  }

  private static void send(Gofka client, Context loop, Checker checker, long from, long to) {
    Topic<String, String> orders = Topic.of("orders", Codec.string(), Codec.string());
    for (long next = from; next < to; next++) {
      long number = next;
      long atMs = Clock.SYSTEM.timestampMs();
      loop.runOnContext(begun -> checker.onSent("shop", number, "orders", atMs));
      var record =
          orders
              .record("order")
              .header(ProducerShell.RUN, "shop")
              .header(ProducerShell.NUMBER, Long.toString(number));
      SentRecord sent = client.send(record).await().atMost(LIMIT);
      loop.runOnContext(
          begun -> checker.onAcked("shop", number, ORDERS_0, sent.offset(), Clock.SYSTEM.nowMs()));
    }
  }

  private static <T> T on(Context loop, Supplier<T> step) {
    return CompletableFuture.supplyAsync(step, task -> loop.runOnContext(begun -> task.run()))
        .join();
  }
}
