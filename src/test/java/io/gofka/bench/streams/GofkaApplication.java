package io.gofka.bench.streams;

import static io.gofka.bench.streams.Workload.CALL;
import static io.gofka.bench.streams.Workload.GRACE;
import static io.gofka.bench.streams.Workload.HOP;
import static io.gofka.bench.streams.Workload.WINDOW;
import static io.gofka.streams.Aggregate.count;
import static io.gofka.streams.Aggregate.last;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.InstanceBuilder;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import io.smallrye.mutiny.Uni;
import java.time.Duration;

/** The workloads in Gofka Streams. */
final class GofkaApplication {
  private static final Codec<Event> EVENTS =
      new Codec<>() {
        @Override
        public byte[] encode(Event event) {
          return event.encode();
        }

        @Override
        public Event decode(byte[] bytes) {
          return Event.decode(bytes);
        }
      };

  private final Application run;
  private final Streams app;

  private GofkaApplication(Application run) {
    this.run = run;
    this.app = Streams.named(run.name).idleAfter(Duration.ofDays(1));
  }

  static AutoCloseable start(Application run) {
    Gofka kafka = Gofka.connect(run.bootstrap);
    InstanceBuilder instance =
        new GofkaApplication(run)
            .describe()
            .on(kafka)
            .instanceId("only")
            .parallelism(Application.THREADS);
    if (System.getenv(Application.FIXED_INTERVAL) != null) {
      instance = instance.commitEvery(Application.COMMIT_INTERVAL);
    }
    (run.isOnHeap ? instance : instance.stateIn(run.stateFolder))
        .start()
        .closed()
        .subscribe()
        .with(closed -> {}, Application::fail);
    return kafka;
  }

  private Streams describe() {
    Topic<Long, Event> persons = topic(Auctions.persons(run.input), EVENTS);
    Topic<Long, Event> events = topic(run.name, EVENTS);
    Topic<Long, Long> numbers = topic(run.name, Codec.int64());
    switch (run.workload) {
      case CONVERT -> input().filter(Event::isWatched).map(Event::inEuros).to(events);
      case TABLE_JOIN -> input().join(app.table(persons), Event::soldBy).to(events);
      case TUMBLING -> countIn(Windows.tumbling(WINDOW));
      case COUNT, COUNT_FEW -> input().aggregate("counts", count()).to(numbers);
      case FOREIGN_KEY ->
          app.table(topic(run.input, EVENTS))
              .join("sold", app.table(persons), this::sellerOf, Event::soldBy, EVENTS)
              .to(events);
      case HOPPING -> countIn(Windows.hopping(WINDOW, HOP));
      case SESSIONS -> countIn(Windows.session(WINDOW));
      case JOIN ->
          input()
              .grace(GRACE)
              .join("soon", app.stream(persons).grace(GRACE), Within.of(WINDOW), Event::soldBy)
              .to(events);
      case CALLS ->
          input()
              .mapAsync(
                  256, bid -> Uni.createFrom().item(bid.inEuros()).onItem().delayIt().by(CALL))
              .to(events);
      case LAST_VALUE ->
          input().aggregate("last", last()).map(Event::price, Codec.int64()).to(numbers);
      case COPY -> input().to(events);
      case KEY_BY -> byBidder().to(events);
      case KEY_BY_TWICE -> byBidder().keyBy("by-auction", Event::auction, Codec.int64()).to(events);
      case KEY_BY_AND_JOIN ->
          byBidder().leftJoin(app.table(persons), (bid, bidder) -> bid).to(events);
    }
    return app;
  }

  private KeyedStream<Long, Event> byBidder() {
    return input().keyBy("by-bidder", Event::person, Codec.int64());
  }

  private long sellerOf(Event auction) {
    run.onRecord();
    return auction.person();
  }

  private void countIn(Windows windows) {
    input()
        .grace(GRACE)
        .aggregate("counts", windows, count())
        .results()
        .map(window -> Results.ofWindow(window.start().toEpochMilli(), window.value()))
        .to(topic(run.name, Codec.string()));
  }

  private KeyedStream<Long, Event> input() {
    return app.stream(topic(run.input, EVENTS)).peek((key, event) -> run.onRecord());
  }

  private static <V> Topic<Long, V> topic(String name, Codec<V> values) {
    return Topic.of(name, Codec.int64(), values);
  }
}
