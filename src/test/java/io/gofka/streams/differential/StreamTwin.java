package io.gofka.streams.differential;

import static java.time.Duration.ofMillis;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Window;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/**
 * An operator on a stream, in both libraries.
 *
 * @param topics those that it reads besides the stream
 * @param agreed from the input and the output of Kafka Streams, makes what both must have
 */
record StreamTwin(
    String name,
    List<String> topics,
    BiFunction<Streams, KeyedStream<String, String>, KeyedStream<String, String>> ours,
    BiFunction<StreamsBuilder, KStream<String, String>, KStream<String, String>> theirs,
    BinaryOperator<List<Event>> agreed) {
  private static final Grouped<String, String> TEXTS =
      Grouped.with(Serdes.String(), Serdes.String());

  StreamTwin(
      String name,
      List<String> topics,
      BiFunction<Streams, KeyedStream<String, String>, KeyedStream<String, String>> ours,
      BiFunction<StreamsBuilder, KStream<String, String>, KStream<String, String>> theirs) {
    this(name, topics, ours, theirs, (input, output) -> output);
  }

  enum Join {
    INNER,
    LEFT,
    OUTER
  }

  /**
   * Makes the twins for one place in a chain.
   *
   * @param id the name of what they store
   * @param graceMs of our sources
   * @param theirGraceMs of the windows of Kafka Streams
   */
  record Maker(String id, int graceMs, int theirGraceMs, BinaryOperator<String> add) {
    KeyedStream<String, String> source(Streams app, String topic) {
      return app.stream(Topic.ofStrings(topic)).grace(ofMillis(graceMs));
    }

    private Aggregate<String, String> aggregate() {
      return Aggregate.mergeable(Codec.string(), () -> "", add, add);
    }

    private KeyedStream<String, String> results(KeyedStream<String, String> in, Windows windows) {
      return in.aggregate(id, windows, aggregate()).results().map(StreamTwin::text);
    }

    private KTable<Windowed<String>, String> hopping(
        KStream<String, String> in, int sizeMs, int everyMs) {
      return in.groupByKey(TEXTS)
          .windowedBy(
              TimeWindows.ofSizeAndGrace(ofMillis(sizeMs), ofMillis(theirGraceMs))
                  .advanceBy(ofMillis(everyMs)))
          .aggregate(() -> "", (key, value, all) -> add.apply(all, value));
    }

    StreamTwin hoppingResults(int sizeMs, int everyMs) {
      return new StreamTwin(
          "results of windows of " + sizeMs + " every " + everyMs,
          List.of(),
          (app, in) -> results(in, Windows.hopping(ofMillis(sizeMs), ofMillis(everyMs))),
          (builder, in) -> whenClosed(hopping(in, sizeMs, everyMs), -1));
    }

    StreamTwin hoppingUpdates(int sizeMs, int everyMs) {
      return new StreamTwin(
          "updates of windows of " + sizeMs + " every " + everyMs,
          List.of(),
          (app, in) ->
              in.aggregate(id, Windows.hopping(ofMillis(sizeMs), ofMillis(everyMs)), aggregate())
                  .updates()
                  .map(StreamTwin::text),
          (builder, in) -> texts(hopping(in, sizeMs, everyMs), -1));
    }

    StreamTwin sessions(int gapMs) {
      return new StreamTwin(
          "sessions with a gap of " + gapMs,
          List.of(),
          (app, in) -> results(in, Windows.session(ofMillis(gapMs))),
          (builder, in) ->
              whenClosed(
                  in.groupByKey(TEXTS)
                      .windowedBy(
                          SessionWindows.ofInactivityGapAndGrace(
                              ofMillis(gapMs), ofMillis(theirGraceMs)))
                      .aggregate(
                          () -> "",
                          (key, value, all) -> add.apply(all, value),
                          (key, earlier, later) -> add.apply(earlier, later)),
                  0));
    }

    /** Kafka Streams also has the windows that begin after a record. */
    StreamTwin sliding(int sizeMs) {
      return new StreamTwin(
          "sliding windows of " + sizeMs,
          List.of(),
          (app, in) -> results(in, Windows.sliding(ofMillis(sizeMs))),
          (builder, in) ->
              whenClosed(
                  in.groupByKey(TEXTS)
                      .windowedBy(
                          SlidingWindows.ofTimeDifferenceAndGrace(
                              ofMillis(sizeMs), ofMillis(theirGraceMs)))
                      .aggregate(() -> "", (key, value, all) -> add.apply(all, value)),
                  0),
          (input, output) -> {
            Set<Event> ends =
                input.stream().map(event -> event.result("")).collect(Collectors.toSet());
            return output.stream().filter(window -> ends.contains(window.result(""))).toList();
          });
    }

    StreamTwin streamJoin(Join join, int beforeMs, int afterMs) {
      String topic = "side-" + id;
      Within within = new Within(ofMillis(beforeMs), ofMillis(afterMs));
      JoinWindows windows =
          JoinWindows.ofTimeDifferenceAndGrace(ofMillis(beforeMs), ofMillis(theirGraceMs))
              .after(ofMillis(afterMs));
      return new StreamTwin(
          join + " join of streams, " + beforeMs + " before to " + afterMs + " after",
          List.of(topic),
          (app, in) ->
              switch (join) {
                case INNER -> in.join(id, source(app, topic), within, Values::pair);
                case LEFT -> in.leftJoin(id, source(app, topic), within, Values::pair);
                case OUTER -> in.outerJoin(id, source(app, topic), within, Values::pair);
              },
          (builder, in) -> {
            KStream<String, String> side = builder.stream(topic);
            return switch (join) {
              case INNER -> in.join(side, Values::pair, windows);
              case LEFT -> in.leftJoin(side, Values::pair, windows);
              case OUTER -> in.outerJoin(side, Values::pair, windows);
            };
          });
    }

    StreamTwin tableJoin(boolean isLeft) {
      String topic = Event.TABLE + "-" + id;
      return new StreamTwin(
          (isLeft ? "LEFT" : "INNER") + " join with a table",
          List.of(topic),
          (app, in) ->
              isLeft
                  ? in.leftJoin(app.table(Topic.ofStrings(topic)), Values::pair)
                  : in.join(app.table(Topic.ofStrings(topic)), Values::pair),
          (builder, in) -> {
            KTable<String, String> table = builder.table(topic);
            return isLeft ? in.leftJoin(table, Values::pair) : in.join(table, Values::pair);
          });
    }

    StreamTwin keyBy() {
      return new StreamTwin(
          "keyBy",
          List.of(),
          (app, in) -> in.keyBy(id, Values::key, Codec.string()),
          (builder, in) -> in.selectKey((key, value) -> Values.key(value)));
    }

    StreamTwin merge() {
      String topic = "side-" + id;
      return new StreamTwin(
          "merge",
          List.of(topic),
          (app, in) -> in.merge(source(app, topic)),
          (builder, in) -> in.merge(builder.stream(topic)));
    }

    /** Makes none, one or two records of each. */
    StreamTwin flatMapAndCall() {
      return new StreamTwin(
          "flatMap, filter, mapAsync",
          List.of(),
          (app, in) ->
              in.flatMap(value -> List.of(value + "x", value + "y"))
                  .filter(value -> Values.number(value, 3) > 0)
                  .mapAsync(2, value -> Uni.createFrom().item(value + "!")),
          (builder, in) ->
              in.flatMapValues(value -> List.of(value + "x", value + "y"))
                  .filter((key, value) -> Values.number(value, 3) > 0)
                  .mapValues(value -> value + "!"));
    }

    /** Kafka Streams must be given its input in the order of the timestamps. */
    StreamTwin sortedCount() {
      return new StreamTwin(
          "sorted, count, changes",
          List.of(),
          (app, in) ->
              in.sorted(id + "-sorted")
                  .aggregate(id, Aggregate.count())
                  .changes()
                  .map(change -> change.after().toString()),
          (builder, in) ->
              in.groupByKey(TEXTS).count().toStream().mapValues(count -> count.toString()));
    }
  }

  private static String text(Window<String, String> window) {
    return Values.window(
        window.start().toEpochMilli(), window.end().toEpochMilli(), window.value());
  }

  /** By {@code suppress}: {@code onWindowClose} loses windows when the stores are in memory. */
  private static KStream<String, String> whenClosed(
      KTable<Windowed<String>, String> windows, int fromEndMs) {
    return texts(
        windows.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())),
        fromEndMs);
  }

  /**
   * @param fromEndMs where the timestamp of our result is
   */
  private static KStream<String, String> texts(
      KTable<Windowed<String>, String> windows, int fromEndMs) {
    return windows
        .toStream()
        .filter((window, value) -> value != null)
        .process(
            () ->
                new ContextualProcessor<Windowed<String>, String, String, String>() {
                  @Override
                  public void process(Record<Windowed<String>, String> record) {
                    var window = record.key().window();
                    context()
                        .forward(
                            new Record<>(
                                record.key().key(),
                                Values.window(window.start(), window.end(), record.value()),
                                window.end() + fromEndMs));
                  }
                });
  }
}
