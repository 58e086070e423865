package io.gofka.streams.differential;

import static io.gofka.streams.differential.Event.IN;
import static io.gofka.streams.differential.Event.OUT;
import static io.gofka.streams.differential.Event.TABLE;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Windows;
import io.gofka.streams.differential.Program.Run;
import io.gofka.support.Seeds;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Compares what Kafka Streams doesn't have with loops that compute the same. */
@ExtendWith(QuietDriver.class)
class PlainLoopsDifferentialTest {
  private static final Seeds SEEDS = Seeds.of(1, 12, 12).sharedBy(6);
  private static final Topic<String, String> OUTPUT = Topic.ofStrings(OUT);

  private static void forSeeds(Consumer<Random> test) {
    SEEDS.forEach(seed -> test.accept(new Random(seed * 0x9e3779b97f4a7c15L)));
  }

  private static KeyedStream<String, String> source(Streams app, int graceMs) {
    return app.stream(Topic.ofStrings(IN)).grace(ofMillis(graceMs));
  }

  @Test
  void sortedHoldsEachRecordUntilTimeHasPassedIt() {
    forSeeds(
        random -> {
          int graceMs = random.nextInt(8);
          int disorderMs = random.nextBoolean() ? graceMs : 20;
          List<Event> input = Event.random(random, List.of(IN), disorderMs);
          sorted(graceMs, Comparison.SEQUENCE).check(input, Run.ONE_PARTITION);
          if (disorderMs <= graceMs) {
            sorted(graceMs, Comparison.SEQUENCE_PER_KEY).check(input, Run.ALL);
          }
        });
  }

  private static Program sorted(int graceMs, Comparison comparison) {
    return new Program(
        "grace " + graceMs + ", sorted",
        List.of(IN),
        app -> source(app, graceMs).sorted("x").to(OUTPUT),
        input -> {
          List<Event> held = new ArrayList<>();
          List<Event> output = new ArrayList<>();
          long timeMs = 0;
          for (Event event : Event.closed(input, List.of(IN))) {
            timeMs = Math.max(timeMs, event.timestampMs() - graceMs);
            held.sort(Comparator.comparingLong(Event::timestampMs).thenComparing(Event::key));
            while (!held.isEmpty() && held.get(0).timestampMs() < timeMs) {
              output.add(held.remove(0));
            }
            (event.timestampMs() < timeMs ? output : held).add(event.in(OUT));
          }
          return output.stream().filter(Event::counts).toList();
        },
        comparison);
  }

  /** Counts the records of a key, and sets, moves and cancels its timers by their values. */
  private static final class Timers implements Processor<String, String, Long, String> {
    static String name(String value) {
      return "t" + Values.number(value, 2);
    }

    static boolean cancels(String value) {
      return Values.number(value, 7) == 0;
    }

    /** May be in the past. */
    static long delayMs(String value) {
      return Values.number(value, 19) - 4L;
    }

    @Override
    public void onRecord(String value, KeyContext<String, Long, String> key) {
      key.setState(key.state() == null ? 1 : key.state() + 1);
      key.emit(value + " is number " + key.state());
      if (cancels(value)) {
        key.cancelTimer(name(value));
      } else {
        key.setTimer(name(value), key.timestamp().plusMillis(delayMs(value)));
      }
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, String> key) {
      key.emit(name + " after " + key.state());
      if (name.equals("t0")) {
        key.setState(null);
        key.setTimer("t1", key.timestamp().plusMillis(3));
      }
    }
  }

  /** What {@link Timers} does, with a list. */
  private static final class TimersInALoop {
    private final Map<String, Long> counts = new HashMap<>();
    private final List<Event> timers = new ArrayList<>();
    private final List<Event> output = new ArrayList<>();
    private long timeMs;

    List<Event> run(List<Event> input, int graceMs) {
      for (Event event : Event.closed(input, List.of(IN))) {
        fireUpTo(event.timestampMs() - graceMs);
        String value = event.value();
        output.add(event.result(value + " is number " + counts.merge(event.key(), 1L, Long::sum)));
        cancel(event.key(), Timers.name(value));
        if (!Timers.cancels(value)) {
          set(event.key(), Timers.name(value), event.timestampMs() + Timers.delayMs(value));
        }
        fireUpTo(timeMs);
      }
      return output.stream().filter(Event::counts).toList();
    }

    private void cancel(String key, String name) {
      timers.removeIf(timer -> timer.key().equals(key) && timer.value().equals(name));
    }

    private void set(String key, String name, long atMs) {
      timers.add(new Event(OUT, key, name, atMs));
      timers.sort(
          Comparator.comparingLong(Event::timestampMs)
              .thenComparing(Event::key)
              .thenComparing(Event::value));
    }

    private void fireUpTo(long untilMs) {
      while (!timers.isEmpty() && timers.get(0).timestampMs() <= Math.max(timeMs, untilMs)) {
        Event timer = timers.remove(0);
        long atMs = Math.max(timeMs, timer.timestampMs());
        String text = timer.value() + " after " + counts.get(timer.key());
        output.add(new Event(OUT, timer.key(), text, atMs));
        if (timer.value().equals("t0")) {
          counts.remove(timer.key());
          cancel(timer.key(), "t1");
          set(timer.key(), "t1", atMs + 3);
        }
      }
      timeMs = Math.max(timeMs, untilMs);
    }
  }

  @Test
  void timersFireWhenTimeReachesThem() {
    forSeeds(
        random -> {
          int graceMs = random.nextInt(8);
          new Program(
                  "grace " + graceMs + ", process",
                  List.of(IN),
                  app -> source(app, graceMs).process("x", Codec.int64(), new Timers()).to(OUTPUT),
                  input -> new TimersInALoop().run(input, graceMs),
                  Comparison.SEQUENCE)
              .check(Event.random(random, List.of(IN), 15), Run.ONE_PARTITION);
        });
  }

  /** The timestamps differ, since the order of equal ones from several partitions is open. */
  @Test
  void processBehindKeyByAndSortedSeesWhatOneOrderedPartitionWouldShow() {
    forSeeds(
        random -> {
          List<Event> input = new ArrayList<>();
          for (Event event : Event.random(random, List.of(IN), 6)) {
            if (input.stream().noneMatch(other -> other.timestampMs() == event.timestampMs())) {
              input.add(event);
            }
          }
          new Program(
                  "keyBy, sorted, process",
                  List.of(IN),
                  app ->
                      source(app, 6)
                          .keyBy("moved", Values::key, Codec.string())
                          .sorted("sorted")
                          .process("x", Codec.int64(), new Timers())
                          .to(OUTPUT),
                  events ->
                      new TimersInALoop()
                          .run(
                              events.stream()
                                  .map(
                                      e ->
                                          new Event(
                                              IN,
                                              Values.key(e.value()),
                                              e.value(),
                                              e.timestampMs()))
                                  .sorted(Comparator.comparingLong(Event::timestampMs))
                                  .toList(),
                              0),
                  Comparison.SEQUENCE_PER_KEY)
              .check(input, Run.ALL);
        });
  }

  @Test
  void globalTableIsJoinedAsAMapWouldBe() {
    forSeeds(
        random -> {
          boolean isLeft = random.nextBoolean();
          List<String> topics = List.of(IN, TABLE);
          new Program(
                  isLeft ? "leftJoin" : "join",
                  topics,
                  app -> {
                    var table = app.globalTable(Topic.ofStrings(TABLE));
                    (isLeft
                            ? source(app, 0).leftJoin(table, Values::keyOrNull, Values::pair)
                            : source(app, 0).join(table, Values::keyOrNull, Values::pair))
                        .to(OUTPUT);
                  },
                  input -> {
                    Map<String, String> rows = new HashMap<>();
                    List<Event> output = new ArrayList<>();
                    for (Event event : input) {
                      if (event.topic().equals(TABLE)) {
                        rows.put(event.key(), event.value());
                      } else if (isLeft || rows.get(Values.keyOrNull(event.value())) != null) {
                        String row = rows.get(Values.keyOrNull(event.value()));
                        output.add(event.result(Values.pair(event.value(), row)));
                      }
                    }
                    return output;
                  },
                  Comparison.SEQUENCE)
              .check(Event.random(random, topics, 20), Run.ALL);
        });
  }

  @Test
  void callsWithRandomDelaysGiveWhatMapGives() {
    forSeeds(
        random -> {
          int concurrency = 1 + random.nextInt(4);
          new Program(
                  "mapAsync " + concurrency,
                  List.of(IN),
                  app ->
                      source(app, 3)
                          .flatMap(value -> List.of(value + "x", value + "y"))
                          .withCodec(Codec.string())
                          .sorted("bursts")
                          .mapAsync(concurrency, value -> delayed(value, random.nextInt(300)))
                          .process("x", Codec.int64(), new Timers())
                          .to(OUTPUT),
                  input ->
                      new TimersInALoop()
                          .run(
                              input.stream()
                                  .sorted(
                                      Comparator.comparingLong(Event::timestampMs)
                                          .thenComparing(Event::key))
                                  .flatMap(
                                      e ->
                                          List.of(
                                              e.result(e.value() + "x"), e.result(e.value() + "y"))
                                              .stream())
                                  .toList(),
                              0),
                  Comparison.SEQUENCE_PER_KEY)
              .check(
                  Event.random(random, List.of(IN), 3),
                  List.of(new Run(1, true), new Run(5, false)));
        });
  }

  private static Uni<String> delayed(String value, int delayMicros) {
    return Uni.createFrom()
        .completionStage(
            () ->
                CompletableFuture.supplyAsync(
                    () -> value,
                    CompletableFuture.delayedExecutor(
                        delayMicros, TimeUnit.MICROSECONDS, Runnable::run)));
  }

  /** Around changes of the clocks: at two, at midnight, by half an hour, and by a whole day. */
  @Test
  void dailyWindowsAreTheDaysOfTheCalendar() {
    List<String> places =
        List.of(
            "Europe/Berlin 2025-03-28",
            "Europe/Berlin 2025-10-24",
            "America/Sao_Paulo 2018-11-02",
            "America/Havana 2025-10-31",
            "Australia/Lord_Howe 2025-04-04",
            "Pacific/Apia 2011-12-28");
    forSeeds(
        random -> {
          String[] place = places.get(random.nextInt(places.size())).split(" ");
          ZoneId zone = ZoneId.of(place[0]);
          Streams app = Streams.named("app");
          source(app, 0)
              .aggregate("x", Windows.daily(zone), Aggregate.count())
              .results()
              .map(day -> day.key() + " " + day.start() + " " + day.end() + " " + day.value())
              .to(OUTPUT);
          var driver = TestDriver.start(app, Instant.parse("2026-01-01T00:00:00Z"));
          Map<String, Integer> counts = new TreeMap<>();
          Instant at = LocalDate.parse(place[1]).atStartOfDay(zone).toInstant();
          for (int i = 0; i < 100; i++) {
            at = at.plus(Duration.ofMinutes(30L * (1 + random.nextInt(4))));
            Instant timestamp = at.minusMillis(random.nextInt(2));
            String key = Event.KEYS.get(random.nextInt(2));
            driver.send(Topic.ofStrings(IN).record(key, "v").timestamp(timestamp));
            counts.merge(key + " " + dayAround(timestamp, zone), 1, Integer::sum);
          }
          driver.advance(Duration.ofMinutes(1));

          assertEquals(
              counts.entrySet().stream().map(day -> day.getKey() + " " + day.getValue()).toList(),
              driver.take(OUTPUT).stream().map(day -> day.value()).sorted().toList());
        });
  }

  /** Walks in steps of half an hour until the date changes. */
  private static String dayAround(Instant timestamp, ZoneId zone) {
    Duration step = Duration.ofMinutes(30);
    LocalDate date = LocalDate.ofInstant(timestamp, zone);
    Instant start = timestamp.minusMillis(timestamp.toEpochMilli() % step.toMillis());
    Instant end = start;
    while (LocalDate.ofInstant(start.minus(step), zone).equals(date)) {
      start = start.minus(step);
    }
    while (LocalDate.ofInstant(end, zone).equals(date)) {
      end = end.plus(step);
    }
    return start + " " + end;
  }
}
