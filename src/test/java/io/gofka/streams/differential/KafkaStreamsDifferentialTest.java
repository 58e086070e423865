package io.gofka.streams.differential;

import static io.gofka.streams.differential.Event.IN;
import static io.gofka.streams.differential.Event.OUT;
import static io.gofka.streams.differential.Event.TABLE;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.differential.Program.Run;
import io.gofka.streams.differential.StreamTwin.Join;
import io.gofka.streams.differential.StreamTwin.Maker;
import io.gofka.support.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives seeded input to the test drivers of Kafka Streams and of Gofka, and compares the output.
 * With more disorder than a test allows, the two differ by design.
 */
@ExtendWith(QuietDriver.class)
class KafkaStreamsDifferentialTest {
  private static final Seeds SEEDS = Seeds.of(1, 8, 30).sharedBy(11);

  /** In a chain, nothing may be late for Kafka Streams. */
  private static final int LONG_GRACE_MS = 10_000;

  @TempDir Path folder;

  private static void forSeeds(Consumer<Random> test) {
    // Neighbouring seeds would begin with almost the same numbers.
    SEEDS.forEach(seed -> test.accept(new Random(seed * 0x9e3779b97f4a7c15L)));
  }

  @Test
  void tumblingAndHoppingWindowsHaveTheSameResultsWithAnyDisorder() {
    forSeeds(random -> checkFixedWindows(random, true));
  }

  @Test
  void tumblingAndHoppingWindowsHaveTheSameUpdatesWithAnyDisorder() {
    forSeeds(random -> checkFixedWindows(random, false));
  }

  private void checkFixedWindows(Random random, boolean results) {
    Maker maker = maker(random.nextInt(8), Values::inOrder);
    int sizeMs = 1 + random.nextInt(12);
    int everyMs = random.nextBoolean() ? sizeMs : 1 + random.nextInt(sizeMs);
    int disorderMs = random.nextBoolean() ? maker.graceMs() : random.nextInt(25);
    Program program =
        results
            ? program(maker, maker.hoppingResults(sizeMs, everyMs), Comparison.MULTISET)
            : program(
                maker,
                maker.hoppingUpdates(sizeMs, everyMs),
                Comparison.SEQUENCE_WITHOUT_TIMESTAMPS);
    program.check(
        Event.random(random, program.topics(), disorderMs),
        disorderMs <= maker.graceMs() ? Run.ALL : Run.ONE_PARTITION);
  }

  @Test
  void sessionsAreTheSame() {
    forSeeds(
        random -> {
          Maker maker = maker(1 + random.nextInt(12), Values::inOrder);
          checkBelowTheGrace(random, maker, maker.sessions(1 + random.nextInt(8)));
        });
  }

  @Test
  void slidingWindowsThatEndAtARecordAreTheSame() {
    forSeeds(
        random -> {
          Maker maker = maker(1 + random.nextInt(12), Values::inAnyOrder);
          checkBelowTheGrace(random, maker, maker.sliding(1 + random.nextInt(12)));
        });
  }

  @Test
  void joinsOfStreamsAreTheSame() {
    forSeeds(
        random -> {
          for (Join join : Join.values()) {
            Maker maker = maker(1 + random.nextInt(12), Values::inOrder);
            StreamTwin twin = maker.streamJoin(join, random.nextInt(8), random.nextInt(8));
            checkBelowTheGrace(
                random,
                maker,
                new StreamTwin(
                    twin.name(),
                    twin.topics(),
                    twin.ours(),
                    twin.theirs(),
                    (input, output) -> withoutEarlyReports(output)));
          }
        });
  }

  /** Kafka Streams may report a record as without a partner, and join it later. */
  private static List<Event> withoutEarlyReports(List<Event> output) {
    Set<String> joined =
        output.stream()
            .filter(event -> !event.value().contains("null"))
            .flatMap(event -> Stream.of(event.value().split("\\+")))
            .collect(Collectors.toSet());
    return output.stream()
        .filter(event -> !joined.contains(event.value().replaceAll("\\+null|null\\+", "")))
        .toList();
  }

  private void checkBelowTheGrace(Random random, Maker maker, StreamTwin twin) {
    Program program = program(maker, twin, Comparison.MULTISET);
    program.check(Event.random(random, program.topics(), maker.graceMs() - 1), Run.ALL);
  }

  @Test
  void joinsOfAStreamWithATableAreTheSame() {
    forSeeds(
        random -> {
          Maker maker = maker(0, Values::inOrder);
          Program program =
              program(maker, maker.tableJoin(random.nextBoolean()), Comparison.SEQUENCE);
          List<Event> input =
              Event.random(random, program.topics(), 20).stream()
                  .map(event -> random.nextInt(10) > 0 ? event : event.result(null).in(IN))
                  .toList();
          program.check(input, Run.ALL);
        });
  }

  @Test
  void joinsOfTablesAreTheSame() {
    forSeeds(
        random -> check(random, TableTwin.byKey("x", any(random)), Comparison.CHANGES_PER_KEY));
  }

  @Test
  void joinsByAForeignKeyAreTheSame() {
    forSeeds(
        random ->
            check(
                random,
                TableTwin.byForeignKey("x", random.nextBoolean()),
                Comparison.CHANGES_PER_KEY));
  }

  @Test
  void aggregatesOfRowsAreTheSame() {
    forSeeds(random -> check(random, TableTwin.aggregateBy("x"), Comparison.CHANGES_PER_KEY));
  }

  @Test
  void chainsOfTablesEndWithTheSameRows() {
    forSeeds(
        random ->
            check(
                random,
                IntStream.range(0, 2 + random.nextInt(3))
                    .mapToObj(place -> anyTableTwin(random, "x" + place))
                    .reduce(TableTwin::then)
                    .orElseThrow(),
                Comparison.LAST_ROWS));
  }

  /** Whether there is an empty group depends on rows that were there only in passing. */
  private static TableTwin anyTableTwin(Random random, String id) {
    return switch (random.nextInt(5)) {
      case 0 -> TableTwin.byKey(id, any(random));
      case 1 -> TableTwin.byForeignKey(id, random.nextBoolean());
      case 2 -> TableTwin.aggregateBy(id).then(TableTwin.filter(sum -> !sum.equals("0")));
      case 3 -> TableTwin.filter(row -> Values.number(row, 3) > 0);
      default -> TableTwin.mapAndRepartition(id);
    };
  }

  private void check(Random random, TableTwin twin, Comparison comparison) {
    List<String> topics = with(TABLE, twin.topics());
    new Program(
            twin.name(),
            topics,
            app ->
                twin.ours().apply(app, app.table(Topic.ofStrings(TABLE))).to(Topic.ofStrings(OUT)),
            input ->
                new KafkaStreamsRun(folder)
                    .output(
                        builder ->
                            twin.theirs().apply(builder, builder.table(TABLE)).toStream().to(OUT),
                        topics,
                        input),
            comparison)
        .check(Event.random(random, topics, 20), Run.ALL);
  }

  /**
   * Our chain is one application whose only grace is at its sources. Kafka Streams runs each
   * operator by itself, on the sorted output of the one before.
   */
  @Test
  void chainsOfStreamsAreTheSame() {
    forSeeds(
        random -> {
          int graceMs = random.nextInt(8);
          List<Maker> makers =
              IntStream.range(0, 2 + random.nextInt(3))
                  .mapToObj(at -> new Maker("x" + at, graceMs, LONG_GRACE_MS, Values::inAnyOrder))
                  .toList();
          List<StreamTwin> chain = makers.stream().map(each -> anyTwin(random, each)).toList();
          List<String> topics =
              with(IN, chain.stream().flatMap(twin -> twin.topics().stream()).toList());
          // What a record sees of a table that changes depends on how long it takes to get there.
          List<Event> input =
              Event.random(random, with(IN, topics), graceMs).stream()
                  .sorted(Comparator.comparing(event -> !event.topic().startsWith(TABLE)))
                  .toList();
          new Program(
                  "grace " + graceMs + ", " + chain.stream().map(StreamTwin::name).toList(),
                  topics,
                  app -> {
                    KeyedStream<String, String> stream = makers.get(0).source(app, IN);
                    for (StreamTwin twin : chain) {
                      stream = twin.ours().apply(app, stream).withCodec(Codec.string());
                    }
                    stream.to(Topic.ofStrings(OUT));
                  },
                  events -> oneAfterTheOther(chain, events),
                  Comparison.MULTISET)
              .check(input, Run.ALL);
        });
  }

  private static StreamTwin anyTwin(Random random, Maker maker) {
    int sizeMs = 2 + random.nextInt(8);
    return switch (random.nextInt(10)) {
      case 0 -> maker.hoppingResults(sizeMs, random.nextBoolean() ? sizeMs : sizeMs / 2);
      case 1 -> maker.sessions(sizeMs);
      case 2 -> maker.sliding(sizeMs);
      case 3 -> maker.streamJoin(any(random), random.nextInt(6), random.nextInt(6));
      case 4 -> maker.tableJoin(random.nextBoolean());
      case 5 -> maker.merge();
      case 6 -> maker.flatMapAndCall();
      case 7 -> maker.sortedCount();
      default -> maker.keyBy();
    };
  }

  private List<Event> oneAfterTheOther(List<StreamTwin> chain, List<Event> input) {
    List<Event> stream = input.stream().filter(event -> event.topic().equals(IN)).toList();
    for (StreamTwin twin : chain) {
      List<Event> next = new ArrayList<>(stream.stream().map(event -> event.in(IN)).toList());
      input.stream().filter(event -> twin.topics().contains(event.topic())).forEach(next::add);
      next.sort(
          Comparator.comparingLong(
              event -> event.topic().startsWith(TABLE) ? 0 : event.timestampMs()));
      stream = theirs(twin, next);
    }
    return stream;
  }

  private static Maker maker(int graceMs, BinaryOperator<String> add) {
    return new Maker("x", graceMs, graceMs, add);
  }

  private static Join any(Random random) {
    return List.of(Join.values()).get(random.nextInt(Join.values().length));
  }

  private static List<String> with(String first, List<String> others) {
    return Stream.concat(Stream.of(first), others.stream()).toList();
  }

  private Program program(Maker maker, StreamTwin twin, Comparison comparison) {
    return new Program(
        "grace " + maker.graceMs() + ", " + twin.name(),
        with(IN, twin.topics()),
        app -> twin.ours().apply(app, maker.source(app, IN)).to(Topic.ofStrings(OUT)),
        input -> theirs(twin, input),
        comparison);
  }

  private List<Event> theirs(StreamTwin twin, List<Event> input) {
    return twin.agreed()
        .apply(
            input,
            new KafkaStreamsRun(folder)
                .output(
                    builder -> twin.theirs().apply(builder, builder.stream(IN)).to(OUT),
                    with(IN, twin.topics()),
                    input));
  }
}
