package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.value.Codecs;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Windows;
import io.gofka.streams.task.TimeHeader;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Partitioning;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which rows a stream sees. Keys are digits, and each value begins with a key. Maps that are
 * changed in the order of time tell the right rows.
 */
@ExtendWith(QuietLogs.class)
@InLongRuns
class JoinOrderTest {
  private static final Seeds SEEDS = Seeds.of(1, 2, 50).sharedBy(34);
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");
  private static final Topic<String, String> PRICES = Topic.ofStrings("prices");
  private static final Topic<String, String> MAKERS = Topic.ofStrings("makers");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final long YESTERDAY_MS = SimulatedCluster.timestampMs(0) - 86_400_000;

  /** An order, with the tables at its time. */
  private record Order(
      String key,
      String value,
      Map<String, String> prices,
      Map<String, String> makers,
      List<String> earlier) {
    Long earlierOrdersThatNameItsKey() {
      long count = earlier.stream().filter(other -> key.equals(named(other))).count();
      return count == 0 ? null : count;
    }
  }

  private static String named(String value) {
    return value == null ? null : value.substring(0, 1);
  }

  private static String both(String value, Object row) {
    return value + " " + row;
  }

  private static KeyedStream<String, String> moved(
      KeyedStream<String, String> stream, String name) {
    return stream.withCodec(TEXT).keyBy(name, JoinOrderTest::named, TEXT);
  }

  private static KeyedStream<String, String> join(
      KeyedStream<String, String> stream, Table<String, ?> table) {
    return stream.leftJoin(table, JoinOrderTest::both);
  }

  private static Table<String, String> withMakers(
      Table<String, String> left, Table<String, String> right) {
    return left.leftJoin("made", right, JoinOrderTest::named, JoinOrderTest::both, TEXT);
  }

  private static String withMaker(String price, Map<String, String> makers) {
    return price == null ? null : both(price, makers.get(named(price)));
  }

  @Test
  void streamBehindKeyBy() {
    history(
        app -> join(moved(app.stream(ORDERS), "by"), app.table(PRICES)),
        (order, last) -> order.prices().get(named(order.value())));
  }

  private static boolean hasLowMaker(String price) {
    return price != null && price.charAt(0) < '2';
  }

  private static String failingForLowMakers(String price, String maker) {
    if (hasLowMaker(price)) {
      throw new IllegalArgumentException(price);
    }
    return both(price, maker);
  }

  @Test
  void skippedFailuresLeaveNoOutdatedRowInAJoinOfADelayedTable() {
    SEEDS.forEach(
        seed -> {
          var trial =
              new Trial(
                  seed,
                  app -> {
                    app.onFailure(FailurePolicy.skip().retries(0));
                    // Prices that name the maker 0 have no foreign key, and get no answer.
                    var made =
                        app.table(PRICES)
                            .leftJoin(
                                "made",
                                app.table(MAKERS),
                                price -> price.startsWith("0") ? null : named(price),
                                JoinOrderTest::failingForLowMakers,
                                TEXT);
                    made.changes().map(change -> Long.parseLong("never a number"));
                    join(app.stream(ORDERS), made).to(OUT);
                  });
          List<String> expected = new ArrayList<>();
          for (int i = 0; i < 60; i++) {
            trial.change(i, YESTERDAY_MS + trial.world.between(0, 60_000));
          }
          for (int key = 0; key < 8; key++) {
            trial.send(ORDERS, "" + key, "o" + key, YESTERDAY_MS + 100_000);
            String price = trial.prices.get("" + key);
            expected.add(
                both("o" + key, hasLowMaker(price) ? null : withMaker(price, trial.makers)));
          }
          trial.expectAmongFaults(expected);
        });
  }

  @Test
  void bothSidesBehindTwoTopics() {
    history(
        app ->
            join(
                moved(app.stream(ORDERS), "by").repartition("again"),
                app.table(PRICES).repartition("a").repartition("b")),
        (order, last) -> order.prices().get(named(order.value())));
  }

  @Test
  void lookupTableBehindARepartitionIsReadToItsEndFirst() {
    history(
        app -> join(app.stream(ORDERS), app.lookupTable(PRICES).repartition("fitted")),
        (order, last) -> last.get(order.key()));
  }

  @Test
  void tableOfGroups() {
    history(
        app ->
            join(
                app.stream(ORDERS),
                app.table(PRICES)
                    .aggregateBy("n", JoinOrderTest::named, TEXT, Aggregate.count())
                    .filter(count -> count > 0)),
        (order, last) -> {
          long count =
              order.prices().values().stream()
                  .filter(price -> order.key().equals(named(price)))
                  .count();
          return count == 0 ? null : count;
        });
  }

  @Test
  void tableJoinedByForeignKeyBesideItsLeftTable() {
    history(
        app -> {
          var prices = app.table(PRICES);
          return join(join(app.stream(ORDERS), prices), withMakers(prices, app.table(MAKERS)));
        },
        (order, last) ->
            both(
                order.prices().get(order.key()),
                withMaker(order.prices().get(order.key()), order.makers())));
  }

  @Test
  void tableJoinedWithItselfByForeignKeyAndMoved() {
    history(
        app -> {
          var prices = app.table(PRICES);
          return join(app.stream(ORDERS), withMakers(prices, prices).repartition("fitted"));
        },
        (order, last) -> withMaker(order.prices().get(order.key()), order.prices()));
  }

  @Test
  void lookupTableJoinedWithATableByForeignKey() {
    history(
        app -> join(app.stream(ORDERS), withMakers(app.lookupTable(PRICES), app.table(MAKERS))),
        (order, last) -> withMaker(last.get(order.key()), order.makers()));
  }

  @Test
  void sameTableBeforeAndBehindKeyBy() {
    history(
        app -> {
          var prices = app.table(PRICES);
          return join(moved(join(app.stream(ORDERS), prices), "by"), prices);
        },
        (order, last) ->
            both(order.prices().get(order.key()), order.prices().get(named(order.value()))));
  }

  /** Values end with the second of their timestamp. */
  private static String youngPrice(Order order, String key) {
    String price = order.prices().get(key);
    return price != null
            && Integer.parseInt(order.value().substring(2)) - Integer.parseInt(price.substring(2))
                < 9
        ? price
        : null;
  }

  @Test
  void tableWithATimeToLiveBeforeAndBehindKeyBy() {
    history(
        app -> {
          var prices = app.idleAfter(Duration.ofMillis(1)).table(PRICES, ofSeconds(9));
          return join(moved(join(app.stream(ORDERS), prices), "by"), prices);
        },
        (order, last) ->
            both(youngPrice(order, order.key()), youngPrice(order, named(order.value()))));
  }

  @Test
  void processorThatReadsAQuietTableWithATimeToLive() {
    history(
        app -> {
          var prices = app.idleAfter(Duration.ofMillis(1)).table(PRICES, ofSeconds(9));
          return moved(app.stream(ORDERS), "by")
              .process(
                  "reads",
                  TEXT,
                  List.of(prices),
                  (order, key) -> key.emit(both(order, key.row(prices))));
        },
        (order, last) -> youngPrice(order, named(order.value())));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void streamThatIsMergedWithACopyInAnotherNumberOfPartitions(int partitions) {
    history(
        app -> {
          var orders = app.stream(ORDERS);
          var copies = moved(orders.filter(order -> order.endsWith("1")), "copies");
          app.partitions("copies", partitions);
          var all = orders.filter(order -> !order.endsWith("1")).merge(copies);
          return join(moved(all, "by"), app.table(PRICES));
        },
        (order, last) -> order.prices().get(named(order.value())));
  }

  @Test
  void streamBehindCalls() {
    history(
        app ->
            join(
                app.stream(ORDERS).mapAsync(8, order -> Uni.createFrom().item(order)),
                app.table(PRICES)),
        (order, last) -> order.prices().get(order.key()));
  }

  @Test
  void streamThatJoinsItsOwnAggregateSeesAllEarlierRecordsAndIsNotLate() {
    history(
        app -> {
          var orders = app.stream(ORDERS).grace(Duration.ZERO);
          var counts =
              orders.keyBy("by", JoinOrderTest::named, TEXT).aggregate("n", Aggregate.count());
          var joined = join(orders.map(String::strip), counts);
          return joined.merge(
              joined.aggregate("w", Windows.tumbling(ofSeconds(1)), Aggregate.count()).late());
        },
        (order, last) -> order.earlierOrdersThatNameItsKey());
  }

  @Test
  void streamBehindCallsThatJoinsItsOwnAggregateKeepsItsOrigin() {
    history(
        app -> {
          var orders = app.stream(ORDERS);
          return join(
                  orders.mapAsync(2, order -> Uni.createFrom().item(order)),
                  moved(orders, "by").aggregate("n", Aggregate.count()))
              .mapWithOrigin((origin, value) -> both(value, origin.topic()));
        },
        (order, last) -> both("" + order.earlierOrdersThatNameItsKey(), ORDERS.name()));
  }

  /** Changes an order that comes before the timer of the previous order of its key. */
  private static final class AfterItsTimer implements Processor<String, String, Long, String> {
    @Override
    public void onRecord(String order, KeyContext<String, Long, String> key) {
      key.emit(key.state() == null ? order : order + " before the timer");
      key.setState(1L);
      key.setTimer("next", key.timestamp().plusMillis(1));
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, String> key) {
      key.setState(null);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "before the timers", "before the aggregate"})
  void timersFireBeforeLaterRecordsOfAStreamThatJoinsItsOwnAggregate(String calls) {
    Function<String, Uni<String>> call = order -> Uni.createFrom().item(order);
    history(
        app -> {
          var orders = app.stream(ORDERS);
          var moved = moved(orders, "by");
          return join(
              (calls.equals("before the timers") ? orders.mapAsync(2, call) : orders)
                  .process("timers", Codec.int64(), new AfterItsTimer()),
              (calls.equals("before the aggregate") ? moved.mapAsync(2, call) : moved)
                  .aggregate("n", Aggregate.count()));
        },
        (order, last) -> order.earlierOrdersThatNameItsKey());
  }

  @Test
  void streamThatJoinsItsOwnAggregateWaitsAlsoWithACodecThatOnlyReads() {
    var onlyRead =
        Topic.of(ORDERS.name(), TEXT, Codecs.<String>of(TEXT::decode, value -> new byte[0]));
    history(
        app -> {
          var orders = app.stream(onlyRead).grace(Duration.ZERO).filter(order -> !order.isEmpty());
          return orders.leftJoin(
              moved(orders, "by").aggregate("n", Aggregate.count()), JoinOrderTest::both);
        },
        (order, last) -> order.earlierOrdersThatNameItsKey());
  }

  private static final class Bean {
    String order;

    static Bean of(String order) {
      var bean = new Bean();
      bean.order = order;
      return bean;
    }

    @Override
    public String toString() {
      return order;
    }
  }

  private static Object mostlyPlain(String order) {
    return order.endsWith("7") ? new AtomicReference<>(order) : order;
  }

  private static KeyedStream<String, String> withOwnCount(
      KeyedStream<String, ?> orders, UnaryOperator<KeyedStream<String, String>> then) {
    return orders.leftJoin(
        then.apply(moved(orders.map(Object::toString), "by")).aggregate("n", Aggregate.count()),
        (order, count) -> both(order.toString(), count));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bean", "not plain", "some not plain", "not plain behind a topic"})
  void valuesWithoutACodecSeeAllEarlierRecords(String kind) {
    Function<String, Object> compute =
        switch (kind) {
          case "bean" -> Bean::of;
          case "some not plain" -> JoinOrderTest::mostlyPlain;
          default -> StringBuilder::new;
        };
    history(
        app -> {
          var orders = app.stream(ORDERS);
          return withOwnCount(
              (kind.endsWith("topic") ? orders.repartition("first") : orders).map(compute),
              moved -> moved);
        },
        (order, last) -> order.earlierOrdersThatNameItsKey());
  }

  @Test
  void liveValuesThatAreNotPlainGoOnAtAnyRate() {
    SEEDS.forEach(
        seed -> {
          var trial =
              new Trial(
                  seed,
                  app ->
                      withOwnCount(app.stream(ORDERS).map(StringBuilder::new), by -> by).to(OUT));
          trial.start();
          trial.pass(20 * SECONDS);
          for (int i = 0; i < 100; i++) {
            trial.send(ORDERS, trial.anyKey(), trial.anyKey(), trial.wallClockMs());
            trial.pass(trial.world.between(0, trial.world.chance(0.2) ? 3_000 : 30) * MILLIS);
          }
          trial.pass(5 * SECONDS);
          assertEquals(100, trial.output.size());
        });
  }

  @Test
  void valuesWithoutACodecSeeAllEarlierRecordsBehindThreeTopics() {
    history(
        app ->
            withOwnCount(
                app.stream(ORDERS).map(JoinOrderTest::mostlyPlain),
                by -> by.repartition("second").repartition("third")),
        (order, last) -> order.earlierOrdersThatNameItsKey());
  }

  private static KeyedStream<String, String> mergedWithTwoCopies(Streams app, boolean isFixed) {
    var orders = app.stream(ORDERS);
    var few = moved(orders.filter(order -> order.endsWith("1")), "few");
    var many = moved(orders.filter(order -> order.endsWith("2")), "many");
    app.partitions("few", 1);
    var rest = orders.filter(order -> !order.endsWith("1") && !order.endsWith("2"));
    var all = (isFixed ? rest.repartition("rest") : rest).merge(few).merge(many);
    return join(moved(all, "by"), app.table(PRICES));
  }

  @Test
  void taskThatHasNoStateForItsWaitingRecordsIsRefusedUntilTheyAreRepartitioned() {
    Streams app = Streams.named(Shop.NAME);
    mergedWithTwoCopies(app, false);
    var refused =
        assertThrows(GofkaException.Refused.class, () -> TestDriver.start(app, Instant.EPOCH));
    assertTrue(
        refused.getMessage().contains("Add .repartition(name) between filter and merge"),
        refused.getMessage());

    history(
        fixed -> mergedWithTwoCopies(fixed, true),
        (order, last) -> order.prices().get(named(order.value())));
  }

  @Test
  void skippedRecordLeavesTheQueueOfItsJoin() {
    history(
        app -> {
          var orders = app.onFailure(FailurePolicy.skip().retries(0)).stream(ORDERS);
          return orders
              .flatMap(order -> List.of("", order))
              .withCodec(TEXT)
              .leftJoin(
                  moved(orders, "by").aggregate("n", Aggregate.count()),
                  (order, count) -> {
                    if (order.isEmpty()) {
                      throw new IllegalArgumentException("empty");
                    }
                    return both(order, count);
                  });
        },
        (order, last) -> order.earlierOrdersThatNameItsKey());
  }

  @Test
  void recordsDoNotOvertakeOpenCallsOnTheirWayIntoTheQueueOfAJoin() {
    history(
        app -> {
          var orders =
              app.stream(ORDERS).mapAsync(8, order -> Uni.createFrom().item(order)).withCodec(TEXT);
          return join(
                  orders.merge(app.stream(PRICES)),
                  moved(orders, "by").aggregate("n", Aggregate.count()))
              .filter(value -> value.contains("o"));
        },
        (order, last) -> order.earlierOrdersThatNameItsKey());
  }

  @Test
  void liveRecordThatJoinsItsOwnAggregateIsPromptAndDoesNotSeeItself() {
    var trial =
        new Trial(
            1,
            app -> {
              var orders = app.stream(ORDERS);
              join(orders, moved(orders, "by").aggregate("n", Aggregate.count())).to(OUT);
            });
    trial.start();
    trial.pass(20 * SECONDS);
    List<String> expected = new ArrayList<>();

    for (String result : List.of("1 null", "1 1", "1 2")) {
      trial.send(ORDERS, "1", "1", trial.wallClockMs());
      trial.pass(500 * MILLIS);
      expected.add(result);
      assertEquals(expected, trial.output);
      trial.pass(2 * SECONDS);
    }
  }

  @Test
  void streamMergedWithItsOwnRecordsFromARepartitionTopic() {
    history(
        app -> {
          var orders = app.stream(ORDERS);
          return join(
              orders
                  .filter(order -> order.endsWith("1"))
                  .merge(orders.filter(order -> !order.endsWith("1")).repartition("again")),
              app.table(PRICES));
        },
        (order, last) -> order.prices().get(order.key()));
  }

  @Test
  void aggregateWithGraceAndATimeToLiveBeforeAndBehindKeyBy() {
    history(
        app -> {
          var prices =
              app.streamWithTombstones(PRICES)
                  .grace(ofSeconds(20))
                  .map(price -> price.orElse(""))
                  .withCodec(TEXT)
                  .aggregate("last", Aggregate.last(), ofSeconds(9))
                  .filter(price -> !price.isEmpty());
          return join(moved(join(app.stream(ORDERS), prices), "by"), prices);
        },
        (order, last) ->
            both(youngPrice(order, order.key()), youngPrice(order, named(order.value()))));
  }

  @Test
  void recordsThatWaitAreNotLateForAWindow() {
    history(
        app -> {
          var joined =
              join(moved(app.stream(ORDERS).grace(Duration.ZERO), "by"), app.table(PRICES));
          return joined.merge(
              joined.aggregate("w", Windows.tumbling(ofSeconds(1)), Aggregate.count()).late());
        },
        (order, last) -> order.prices().get(named(order.value())));
  }

  @Test
  void rowsWithTimestampsOutOfOrderEndAsTheyWereWritten() {
    SEEDS.forEach(
        seed -> {
          var trial =
              new Trial(
                  seed,
                  app ->
                      join(
                              app.stream(ORDERS),
                              withMakers(
                                  app.table(PRICES).repartition("fitted"), app.table(MAKERS)))
                          .to(OUT));
          for (int i = 0; i < 100; i++) {
            trial.change(i, YESTERDAY_MS + trial.world.between(0, 1_000));
          }
          List<String> expected = new ArrayList<>();
          for (int key = 0; key < 8; key++) {
            trial.send(ORDERS, "" + key, "" + key, YESTERDAY_MS + 2_000);
            expected.add(both("" + key, withMaker(trial.prices.get("" + key), trial.makers)));
          }
          trial.expectAmongFaults(expected);
        });
  }

  @Test
  void liveRecordsAreNeitherStoredNorDelayedByAQuietTable() {
    var trial =
        new Trial(
            1,
            app ->
                join(moved(app.stream(ORDERS), "by"), app.table(PRICES).repartition("fitted"))
                    .to(OUT));
    trial.send(PRICES, "1", "price", YESTERDAY_MS);
    trial.start();
    trial.pass(20 * SECONDS);
    long stored = trial.offsetsOf(".waiting.");

    for (int i = 1; i <= 20; i++) {
      trial.send(ORDERS, "" + i, "1", trial.wallClockMs());
      trial.pass(300 * MILLIS);
      assertEquals(i, trial.output.stream().filter("1 price"::equals).count());
    }
    assertEquals(stored, trial.offsetsOf(".waiting."));
  }

  @Test
  void steadyFlowOfOlderOrdersDoesNotStarveAnOrder() {
    expectOrderAmidSteadyFlow(
        ORDERS, app -> join(moved(app.stream(ORDERS), "by"), app.table(PRICES)));
  }

  @Test
  void steadyFlowOfOlderRowsBehindTwoTopicsDoesNotStarveAnOrder() {
    expectOrderAmidSteadyFlow(
        PRICES,
        app ->
            join(
                app.stream(ORDERS),
                app.table(PRICES)
                    .aggregateBy("n", JoinOrderTest::named, TEXT, Aggregate.count())
                    .repartition("fitted")));
  }

  @Test
  void steadyFlowOfOlderRowsWithAForeignKeyDoesNotStarveAnOrder() {
    expectOrderAmidSteadyFlow(
        PRICES, app -> join(app.stream(ORDERS), withMakers(app.table(PRICES), app.table(MAKERS))));
  }

  @Test
  void steadyFlowOfOlderRowsDoesNotKeepAWindowOpen() {
    expectOrderAmidSteadyFlow(
        PRICES,
        app ->
            join(
                app.idleAfter(ofSeconds(1)).stream(ORDERS)
                    .grace(Duration.ZERO)
                    .aggregate("w", Windows.tumbling(ofSeconds(1)), Aggregate.last())
                    .results()
                    .map(window -> window.value()),
                app.table(PRICES)
                    .aggregateBy("n", JoinOrderTest::named, TEXT, Aggregate.count())
                    .repartition("fitted")));
  }

  /** The flow is a day behind the order, and so dense that no task is ever at its input's end. */
  private static void expectOrderAmidSteadyFlow(
      Topic<String, String> busy, Function<Streams, KeyedStream<String, String>> program) {
    var trial =
        new Trial(1, app -> program.apply(app).filter(value -> value.startsWith("1today")).to(OUT));
    trial.start();
    trial.pass(20 * SECONDS);
    for (int i = 0; i < 5_000 && trial.output.isEmpty(); i++) {
      trial.send(busy, trial.anyKey(), i % 2 + "r" + i, YESTERDAY_MS + i);
      if (i == 500) {
        trial.send(ORDERS, "1", "1today", trial.wallClockMs());
      }
      trial.pass(4 * MILLIS);
    }
    assertEquals(1, trial.output.size());
  }

  /** Returns a table whose rows have passed two joins and three repartition topics. */
  private static Table<String, Long> behindTwoJoins(
      Streams app, KeyedStream<String, String> orders) {
    var counts = moved(orders, "by").aggregate("n", Aggregate.count());
    var joined = join(moved(join(orders, counts), "joined"), app.table(PRICES));
    joined.to(OUT);
    var totals = moved(joined, "again").aggregate("totals", Aggregate.count());
    // With these joins all versions have the same inputs and changelogs, and so share the tasks.
    totals.join("both", counts, Long::sum, Codec.int64());
    join(app.stream(MAKERS), totals);
    return totals;
  }

  @Test
  void versionsWithAndWithoutAJoinDoNotWaitForEachOther() {
    var trial =
        new Trial(
            1,
            app -> {
              var orders = app.stream(ORDERS);
              join(orders, behindTwoJoins(app, orders));
            });
    Streams next = Streams.named(Shop.NAME);
    behindTwoJoins(next, next.stream(ORDERS));
    trial.startBeside(next);
    trial.pass(60 * SECONDS);

    for (int i = 0; i < 40; i++) {
      trial.send(ORDERS, trial.anyKey(), trial.anyKey() + "o" + i, YESTERDAY_MS + i);
    }
    trial.pass(120 * SECONDS);

    assertEquals(40, trial.output.size());
    assertEquals(2, trial.instances.running().size());
  }

  /** With this seed, the former owner restores the bounds of a queue without its first item. */
  @Test
  void formerOwnerThatRunsOnPartOfANewerQueueDoesNotStop() {
    var trial =
        new Trial(
            50,
            app -> {
              var orders = app.stream(ORDERS);
              join(orders, moved(orders, "by").aggregate("n", Aggregate.count())).to(OUT);
            });
    Machine former = trial.instances.all().get(0);
    Machine later = trial.instances.all().get(1);
    trial.cluster.faults().begin();
    for (int i = 0; i < 10; i++) {
      trial.send(ORDERS, trial.anyKey(), trial.anyKey() + "o" + i, YESTERDAY_MS + i);
    }
    later.start(process -> Description.of(trial.app).finish());
    trial.pass(20 * SECONDS);
    later.crash();
    trial.pass(20 * SECONDS);
    former.start(process -> Description.of(trial.app).finish());
    Machine.Life paused = former.life().orElseThrow();
    for (int i = 0; i < 100_000 && !paused.running.status().toString().contains("restoring"); i++) {
      trial.pass(MILLIS);
    }
    trial.pass(trial.world.between(0, 10) * MILLIS);
    paused.process.pause(40 * SECONDS);
    later.start(process -> Description.of(trial.app).finish());
    trial.pass(35 * SECONDS);
    for (int i = 10; i < 300; i++) {
      trial.send(ORDERS, trial.anyKey(), trial.anyKey() + "o" + i, YESTERDAY_MS + i);
    }
    trial.pass(10 * SECONDS);
    trial.cluster.faults().end();
    trial.pass(60 * SECONDS);

    assertEquals(300, trial.output.size());
    assertEquals(2, trial.instances.running().size());
  }

  @Test
  void idleApplicationClosesItsWindowOnTimeAndWritesNextToNothing() {
    var trial =
        new Trial(
            1,
            app ->
                moved(app.idleAfter(ofSeconds(10)).stream(ORDERS).grace(ofSeconds(5)), "by")
                    .aggregate("w", Windows.tumbling(ofMinutes(2)), Aggregate.count())
                    .results()
                    .map(window -> "" + window.value())
                    .to(OUT));
    trial.start();
    for (int round = 1; round <= 2; round++) {
      trial.send(ORDERS, "1", "1", trial.wallClockMs());
      // Grace, idleAfter, two fetches of 900 ms and two commits.
      trial.pass((120_000 - trial.wallClockMs() % 120_000 + 17_500) * MILLIS);
      assertEquals(round, trial.output.size());

      long before = trial.offsetsOf(".repartition");
      trial.pass(600 * SECONDS);
      long added = trial.offsetsOf(".repartition") - before;
      assertTrue(added < 200, added + " offsets in ten minutes");
    }
  }

  /**
   * @param row what an order is joined with, given also the last prices
   */
  private static void history(
      Function<Streams, KeyedStream<String, String>> program,
      BiFunction<Order, Map<String, String>, Object> row) {
    SEEDS.forEach(
        seed -> {
          var trial = new Trial(seed, app -> program.apply(app).to(OUT));
          List<Order> orders = new ArrayList<>();
          for (int i = 0; i < 80; i++) {
            trial.change(i, YESTERDAY_MS + 1_000L * i);
            var order =
                new Order(
                    trial.anyKey(),
                    trial.anyKey() + "o" + i,
                    new HashMap<>(trial.prices),
                    new HashMap<>(trial.makers),
                    orders.stream().map(Order::value).toList());
            trial.send(ORDERS, order.key(), order.value(), YESTERDAY_MS + 1_000L * i + i % 2);
            orders.add(order);
          }
          trial.expectAmongFaults(
              orders.stream()
                  .map(order -> both(order.value(), row.apply(order, trial.prices)))
                  .toList());
        });
  }

  private static final class Trial {
    private static final int PARTITIONS = 3;

    final World world;
    final Map<String, String> prices = new HashMap<>();
    final Map<String, String> makers = new HashMap<>();
    final List<String> output = new ArrayList<>();
    private Streams app = Streams.named(Shop.NAME);
    private final SimulatedCluster cluster;
    private final Instances instances;

    Trial(long seed, Consumer<Streams> program) {
      world = new World(seed, false, 3_000_000);
      cluster = new SimulatedCluster(world, new Faults(world), this::onCommitted);
      instances = new Instances(cluster);
      List.of(ORDERS, PRICES, MAKERS, OUT)
          .forEach(topic -> cluster.create(topic.name(), PARTITIONS, Map.of()));
      program.accept(app);
      instances.add(0, true, 2, false);
      instances.add(0, true, 2, true);
    }

    private void onCommitted(StoredRecord record) {
      if (record.topic().equals(OUT.name())) {
        assertEquals(
            List.of(),
            record.headers().stream()
                .filter(each -> !each.name().equals(TimeHeader.NAME))
                .toList());
        output.add(TEXT.decode(record.value()));
      }
    }

    String anyKey() {
      return "" + world.between(0, 7);
    }

    void change(int number, long timestampMs) {
      boolean isPrice = world.chance(0.7);
      String key = anyKey();
      String value = world.chance(0.2) ? null : anyKey() + "r" + number;
      (isPrice ? prices : makers).put(key, value);
      send(isPrice ? PRICES : MAKERS, key, value, timestampMs);
    }

    void send(Topic<String, String> topic, String key, String value, long timestampMs) {
      EncodedRecord record =
          RecordToSend.of(value == null ? topic.tombstone(key) : topic.record(key, value))
              .encode(timestampMs);
      int partition = Partitioning.of(record, PARTITIONS).orElseThrow();
      cluster.log(new TopicPartition(topic.name(), partition)).append(record, null);
    }

    void start() {
      instances.all().stream()
          .filter(machine -> machine.life().isEmpty())
          .forEach(machine -> machine.start(process -> Description.of(app).finish()));
    }

    /** Starts the first instance with the program, and the second with another version. */
    void startBeside(Streams version) {
      instances.all().get(0).start(process -> Description.of(app).finish());
      pass(20 * SECONDS);
      instances.all().get(1).start(process -> Description.of(version).finish());
    }

    void pass(long micros) {
      world.runUntil(world.nowMicros() + micros);
    }

    long wallClockMs() {
      return SimulatedCluster.timestampMs(world.nowMicros());
    }

    long offsetsOf(String partOfName) {
      return cluster.logs().stream()
          .filter(log -> log.partition().topic().contains(partOfName))
          .mapToLong(log -> log.ends().highWatermark())
          .sum();
    }

    /** An instance may crash whenever waiting records have been written. */
    void expectAmongFaults(List<String> expected) {
      cluster.faults().begin();
      for (int i = 0; i < 400 && output.size() < expected.size(); i++) {
        start();
        long stored = offsetsOf(".waiting.");
        pass(50 * MILLIS);
        if (offsetsOf(".waiting.") > stored && world.chance(0.3)) {
          instances.running().stream()
              .skip(world.between(0, 1))
              .findFirst()
              .ifPresent(Machine::crash);
        }
      }
      cluster.faults().end();
      Run.settle(
          world,
          () -> {
            start();
            return Optional.of(output.size() + " results")
                .filter(any -> output.size() < expected.size());
          });
      assertEquals(expected.stream().sorted().toList(), output.stream().sorted().toList());
      instances.closeAll();
    }
  }
}
