package io.gofka.bench.streams;

import static io.gofka.bench.streams.Workload.CALL;
import static io.gofka.bench.streams.Workload.GRACE;
import static io.gofka.bench.streams.Workload.HOP;
import static io.gofka.bench.streams.Workload.WINDOW;

import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** The workloads in Kafka Streams, with its default settings but for those below. */
public final class KafkaApplication {
  /** The default serde of values. */
  public static final class Events extends Serdes.WrapperSerde<Event> {
    public Events() {
      super(
          (topic, event) -> event == null ? null : event.encode(),
          (topic, bytes) -> bytes == null ? null : Event.decode(bytes));
    }
  }

  private final Application run;
  private final StreamsBuilder builder = new StreamsBuilder();

  private KafkaApplication(Application run) {
    this.run = run;
  }

  static AutoCloseable start(Application run) {
    var settings = new Properties();
    settings.put("application.id", run.name);
    settings.put("bootstrap.servers", run.bootstrap);
    settings.put("send.buffer.bytes", -1); // The kernel's choice, as in Gofka Streams.
    settings.put("receive.buffer.bytes", -1);
    settings.put("group.instance.id", "only");
    settings.put("processing.guarantee", "exactly_once_v2");
    settings.put("commit.interval.ms", Application.COMMIT_INTERVAL.toMillis());
    settings.put("num.stream.threads", Application.THREADS);
    settings.put("state.dir", run.stateFolder.toString());
    settings.put("default.key.serde", Serdes.LongSerde.class);
    settings.put("default.value.serde", Events.class);
    if (run.isOnHeap) {
      settings.put(
          "dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
    }
    var streams = new KafkaStreams(new KafkaApplication(run).describe().build(), settings);
    streams.setUncaughtExceptionHandler(
        failure -> {
          Application.fail(failure);
          return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
    streams.start();
    return streams;
  }

  private StreamsBuilder describe() {
    String persons = Auctions.persons(run.input);
    switch (run.workload) {
      case CONVERT ->
          input().filter((key, bid) -> bid.isWatched()).mapValues(Event::inEuros).to(run.name);
      case TABLE_JOIN ->
          input().join(builder.<Long, Event>table(persons), Event::soldBy).to(run.name);
      case COUNT, COUNT_FEW ->
          input().groupByKey().count().toStream().to(run.name, of(Serdes.Long()));
      case FOREIGN_KEY ->
          builder
              .<Long, Event>table(run.input)
              .join(builder.<Long, Event>table(persons), this::sellerOf, Event::soldBy)
              .toStream()
              .to(run.name);
      case HOPPING, TUMBLING ->
          results(
              input()
                  .groupByKey()
                  .windowedBy(
                      TimeWindows.ofSizeAndGrace(WINDOW, GRACE)
                          .advanceBy(run.workload == Workload.HOPPING ? HOP : WINDOW))
                  .count(Materialized.with(Serdes.Long(), Serdes.Long())));
      case SESSIONS ->
          results(
              input()
                  .groupByKey()
                  .windowedBy(SessionWindows.ofInactivityGapAndGrace(WINDOW, GRACE))
                  .count(Materialized.with(Serdes.Long(), Serdes.Long())));
      case JOIN ->
          input()
              .join(
                  builder.<Long, Event>stream(persons),
                  Event::soldBy,
                  JoinWindows.ofTimeDifferenceAndGrace(WINDOW, GRACE))
              .to(run.name);
      case CALLS -> input().mapValues(KafkaApplication::call).to(run.name);
      case LAST_VALUE ->
          input()
              .groupByKey()
              .reduce((earlier, later) -> later)
              .toStream()
              .mapValues(Event::price)
              .to(run.name, of(Serdes.Long()));
      case COPY -> input().to(run.name);
      case KEY_BY -> byBidder().to(run.name);
      case KEY_BY_TWICE ->
          byBidder().selectKey((key, bid) -> bid.auction()).repartition().to(run.name);
      case KEY_BY_AND_JOIN ->
          byBidder()
              .leftJoin(builder.<Long, Event>table(persons), (bid, bidder) -> bid)
              .to(run.name);
    }
    return builder;
  }

  private KStream<Long, Event> byBidder() {
    return input().selectKey((key, bid) -> bid.person()).repartition();
  }

  private Long sellerOf(Event auction) {
    run.onRecord();
    return auction.person();
  }

  private static Event call(Event bid) {
    LockSupport.parkNanos(CALL.toNanos());
    return bid.inEuros();
  }

  private void results(KTable<Windowed<Long>, Long> counts) {
    counts
        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
        .toStream()
        .filter((window, bids) -> bids != null)
        .map(
            (window, bids) ->
                KeyValue.pair(window.key(), Results.ofWindow(window.window().start(), bids)))
        .to(run.name, of(Serdes.String()));
  }

  private KStream<Long, Event> input() {
    return builder.<Long, Event>stream(run.input).peek((key, event) -> run.onRecord());
  }

  private static <V> Produced<Long, V> of(Serde<V> values) {
    return Produced.with(Serdes.Long(), values);
  }
}
