package io.gofka.client.send;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.observe.MicrometerMeters;
import io.gofka.client.observe.Observer;
import io.gofka.client.observe.Tracer;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.record.compression.Compression;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The producer with real connections, to nodes that do what the test says. */
class ProducerTest {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");
  private static final int BUFFER_BYTES = 100_000;

  private final Vertx vertx = Vertx.vertx();
  private final StoringNodes stored = new StoringNodes();
  private ScriptedCluster nodes;
  private Observer observer = Observer.NONE;
  private ClientLoop loop;
  private Producer producer;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 2, stored);
    nodes.create("orders", 1);
    stored.name(nodes.topicId("orders"), "orders");
    producer = producer(Compression.NONE, Hang.NEVER_MS);
  }

  @AfterEach
  void stop() throws Exception {
    TestLoop.await(vertx.close());
  }

  private Producer producer(Compression compression, int deliveryTimeoutMs) {
    var context = ((VertxInternal) vertx).createEventLoopContext();
    loop = new ClientLoop(vertx, context, Optional.empty(), observer);
    var cluster =
        new Cluster(
            loop,
            nodes.addresses(),
            new ClientSettings("gofka", Hang.NEVER_MS, Hang.NEVER_MS, 5, 1_000, 100 << 20));
    return new Producer(
        cluster, new SendSettings(5, 16_384, BUFFER_BYTES, 50_000, deliveryTimeoutMs, compression));
  }

  private static List<NewRecord> records(int count) {
    return IntStream.range(0, count).mapToObj(i -> ORDERS.record("value " + i)).toList();
  }

  private static List<String> values(int count) {
    return IntStream.range(0, count).mapToObj(i -> "value " + i).toList();
  }

  private static <T> CompletableFuture<T> begin(Uni<T> uni) {
    return uni.subscribeAsCompletionStage();
  }

  @Test
  void sendDoesNothingUntilSomebodySubscribesAndSendsAgainForEachSubscriber() {
    Uni<SentRecord> send = producer.send(ORDERS.record("key", "value 0"));
    assertEquals(0, send.await().atMost(LIMIT).offset());
    SentRecord second = send.await().atMost(LIMIT);

    assertEquals(
        new TopicPartition("orders", 0), new TopicPartition(second.topic(), second.partition()));
    assertEquals(1, second.offset());
    assertEquals(List.of("value 0", "value 0"), stored.values("orders", 0));
  }

  /** Metadata has topic ids since Kafka 2.8. */
  @Test
  void topicsAreNamedWhileTheClusterIsUpgraded() {
    nodes.offer(ApiKey.METADATA, 0, 9);
    producer.send(ORDERS.record("value 0")).await().atMost(LIMIT);
    assertEquals(12, nodes.received(ApiKey.PRODUCE).get(0).asked().version());
    assertEquals(List.of("value 0"), stored.values("orders", 0));
  }

  @Test
  void recordsOfManySendsTravelTogether() throws Exception {
    List<CompletableFuture<SentRecord>> sent =
        TestLoop.await(
            loop.call( // In one turn of the loop, so that linger.ms cannot expire in between.
                () ->
                    Future.succeededFuture(
                        records(500).stream()
                            .map(record -> begin(producer.send(record)))
                            .toList())));

    for (int i = 0; i < sent.size(); i++) {
      assertEquals(i, sent.get(i).get().offset());
    }
    assertEquals(values(500), stored.values("orders", 0));
    assertTrue(nodes.received(ApiKey.PRODUCE).size() < 50, "not one request for each record");
  }

  @Test
  void arrayMayBeUsedAgainOnceItsRecordIsOnItsWay() {
    var bytes = Topic.of("orders", Codec.bytes(), Codec.bytes());
    byte[] value = {'a'};
    var first = begin(producer.send(bytes.record(value)));
    value[0] = 'b';
    var second = begin(producer.send(bytes.record(value)));

    CompletableFuture.allOf(first, second).join();
    assertEquals(List.of("a", "b"), stored.values("orders", 0));
  }

  @Test
  void answersComeOnTheContextThatSubscribed() throws Exception {
    Context own = ((VertxInternal) vertx).createEventLoopContext();
    var seen = new CompletableFuture<Context>();

    own.runOnContext(
        v ->
            producer
                .send(ORDERS.record("value"))
                .subscribe()
                .with(sent -> seen.complete(Vertx.currentContext()), seen::completeExceptionally));

    assertSame(own, seen.get());
  }

  @Test
  void recordGoesToTheNewLeaderWhenTheOldOneRefusesIt() {
    producer.send(ORDERS.record("value 0")).await().atMost(LIMIT);
    nodes.lead(new TopicPartition("orders", 0), 2);
    stored.refusals.add(ErrorCode.NOT_LEADER_OR_FOLLOWER);

    producer.send(ORDERS.record("value 1")).await().atMost(LIMIT);

    var received = nodes.received(ApiKey.PRODUCE);
    assertEquals(2, received.get(received.size() - 1).nodeId());
    assertEquals(values(2), stored.values("orders", 0));
  }

  @Test
  void recordThatIsSentAgainCountsAsOneRetryAndOneRecord() {
    var registry = new SimpleMeterRegistry();
    observer = new Observer(new MicrometerMeters(registry), Tracer.NONE, "shop");
    producer = producer(Compression.NONE, Hang.NEVER_MS);
    stored.refusals.add(ErrorCode.NOT_ENOUGH_REPLICAS);

    producer.send(ORDERS.record("value 0")).await().atMost(LIMIT);

    assertEquals(1, registry.get("gofka.client.send.retries").counter().count());
    assertEquals(1, registry.get("gofka.client.send.records").counter().count());
    assertEquals(0, registry.get("gofka.client.send.failures").counter().count());
  }

  @Test
  void brokersFromVersion21OnAreEnough() {
    nodes.offer(ApiKey.PRODUCE, 0, 7);
    nodes.offer(ApiKey.METADATA, 0, 7);
    nodes.offer(ApiKey.INIT_PRODUCER_ID, 0, 1);

    assertEquals(0, producer.send(ORDERS.record("value")).await().atMost(LIMIT).offset());
    assertEquals(7, nodes.received(ApiKey.PRODUCE).get(0).asked().version());
  }

  @Test
  void zstdIsRefusedWhereTheBrokerDoesNotKnowIt() {
    nodes.offer(ApiKey.PRODUCE, 0, 6);
    producer =
        producer(Compression.of(io.gofka.protocol.record.compression.Codec.ZSTD), Hang.NEVER_MS);

    var refused =
        assertThrows(
            GofkaException.Refused.class,
            () -> producer.send(ORDERS.record("value")).await().atMost(LIMIT));
    assertTrue(refused.getMessage().contains("compression.type"), refused.getMessage());
  }

  /** Large requests are compressed on another thread, and small ones behind them aren't faster. */
  @Test
  void compressedRequestsOfAllSizesKeepTheirOrder() {
    producer =
        producer(Compression.of(io.gofka.protocol.record.compression.Codec.GZIP), Hang.NEVER_MS);
    String large = "x".repeat(45_000);
    List<String> values =
        IntStream.range(0, 300).mapToObj(i -> i + (i % 10 < 3 ? large : "")).toList();

    Multi<NewRecord> records = Multi.createFrom().iterable(values).map(ORDERS::record);
    producer.sendAll(records).collect().asList().await().atMost(LIMIT);

    assertEquals(values, stored.values("orders", 0));
  }

  @Test
  @InCi
  void recordWithoutAnswerFailsWhenItsTimeIsOver() {
    producer = producer(Compression.NONE, 10_000); // The answered records must make it, too.
    producer.send(ORDERS.record("value 0")).await().atMost(LIMIT);
    stored.silent = true;

    var late =
        assertThrows(
            GofkaException.Unavailable.class,
            () -> producer.send(ORDERS.record("value 1")).await().atMost(LIMIT));
    assertTrue(late.outcomeUnknown());
    stored.speak();
    assertEquals(2, producer.send(ORDERS.record("value 2")).await().atMost(LIMIT).offset());
  }

  @Test
  void errorInUsersCodeFailsOnlyItsOwnRecord() {
    producer.send(ORDERS.record("value 0")).await().atMost(LIMIT);
    Topic<String, String> badPartitioner = ORDERS.partitionedBy((key, partitions) -> fail("no"));
    var badCodec =
        Topic.of("orders", Codec.string(), Codec.string().map(text -> text, x -> fail()));
    NewRecord unplaceable = badPartitioner.record("key", "x");
    NewRecord unwritable = badCodec.record("key", "x");

    for (NewRecord bad : List.of(unplaceable, unwritable)) {
      assertThrows(GofkaException.BadData.class, () -> producer.send(bad).await().atMost(LIMIT));
      Multi<NewRecord> stream = Multi.createFrom().items(ORDERS.record("value"), bad);
      assertThrows(
          GofkaException.BadData.class,
          () -> producer.sendAll(stream).collect().asList().await().atMost(LIMIT));
    }
    assertEquals(3, producer.send(ORDERS.record("value")).await().atMost(LIMIT).offset());
  }

  @Test
  void streamIsCancelledWhenItsSubscriberThrows() {
    var cancelled = new CompletableFuture<Void>();
    producer
        .sendAll(
            Multi.createFrom()
                .iterable(records(10_000))
                .onCancellation()
                .invoke(() -> cancelled.complete(null)))
        .subscribe()
        .withSubscriber(
            new MultiSubscriber<SentRecord>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
              }

              @Override
              public void onItem(SentRecord sent) {
                throw new IllegalStateException("a mistake in the subscriber");
              }

              @Override
              public void onFailure(Throwable cause) {}

              @Override
              public void onCompletion() {}
            });

    cancelled.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Test
  void sendsWithoutALimitAreRefusedAtOnceBeforeTheyFillTheHeap() {
    stored.silent = true;
    NewRecord record = ORDERS.record("x".repeat(49_000));
    long most = Runtime.getRuntime().maxMemory() / 49_000 / 4;

    CompletableFuture<SentRecord> last = begin(producer.send(record));
    for (long i = 0; i < most && !last.isDone(); i++) {
      last = begin(producer.send(record));
    }
    var refused = assertThrows(CompletionException.class, last::join).getCause();
    assertInstanceOf(GofkaException.Unavailable.class, refused);
    assertTrue(refused.getMessage().contains("sendAll"), refused.getMessage());
  }

  @Test
  void streamIsAnsweredInItsOrder() {
    List<SentRecord> sent =
        producer
            .sendAll(Multi.createFrom().iterable(records(5_000)))
            .collect()
            .asList()
            .await()
            .atMost(LIMIT);

    assertEquals(
        LongStream.range(0, 5_000).boxed().toList(),
        sent.stream().map(SentRecord::offset).toList());
    assertEquals(values(5_000), stored.values("orders", 0));
  }

  @Test
  void streamIsTakenOnlyWhileTheBufferHasRoom() {
    stored.silent = true;
    AtomicInteger taken = new AtomicInteger();
    byte[] value = new byte[1_000];
    var topic = Topic.of("orders", Codec.bytes(), Codec.bytes());

    var count =
        begin(
            producer
                .sendAll(
                    Multi.createFrom()
                        .range(0, 1_000)
                        .map(i -> topic.record(value))
                        .invoke(taken::incrementAndGet))
                .collect()
                .asList());
    Await.until("a request is there", () -> !stored.unanswered.isEmpty());

    assertTrue(taken.get() * value.length <= BUFFER_BYTES, taken + " records were taken");
    assertFalse(count.isDone());
    stored.speak();
    assertEquals(1_000, count.join().size());
  }

  @Test
  void firstFailureEndsTheStream() {
    AtomicInteger taken = new AtomicInteger();
    List<NewRecord> records = new ArrayList<>(records(10));
    records.add(ORDERS.record("x".repeat(60_000)));
    var answers = new ArrayList<SentRecord>();
    var cancelled = new CompletableFuture<Void>();

    var refused =
        assertThrows(
            GofkaException.Refused.class,
            () ->
                producer
                    .sendAll(
                        Multi.createBy()
                            .concatenating()
                            .streams(
                                Multi.createFrom().iterable(records),
                                Multi.createFrom().<NewRecord>nothing())
                            .invoke(taken::incrementAndGet)
                            .onCancellation()
                            .invoke(() -> cancelled.complete(null)))
                    .invoke(answers::add)
                    .onItem()
                    .ignoreAsUni()
                    .await()
                    .atMost(LIMIT));

    assertEquals(Optional.of("MESSAGE_TOO_LARGE"), refused.code());
    assertEquals(10, answers.size());
    assertEquals(11, taken.get());
    assertTrue(cancelled.isDone(), "the stream is cancelled");
  }

  @Test
  void closingSendsWhatIsBuffered() throws Exception {
    records(100).forEach(producer::sendAndForget);

    TestLoop.await(producer.close(Hang.NEVER_MS));

    assertEquals(values(100), stored.values("orders", 0));
    assertThrows(IllegalStateException.class, () -> producer.sendAndForget(ORDERS.record("x")));
    assertThrows(
        IllegalStateException.class, () -> producer.send(ORDERS.record("x")).await().atMost(LIMIT));
  }

  @Test
  void closingFromAnotherThreadLeavesTheRecordsToTheEventLoop() throws Exception {
    producer.send(ORDERS.record("value 0")).await().atMost(LIMIT); // The partitions are known.
    var placedOn = new CompletableFuture<Thread>();
    var watched =
        ORDERS.partitionedBy(
            (key, partitions) -> {
              placedOn.complete(Thread.currentThread());
              return 0;
            });
    var blocked = new CompletableFuture<Thread>();
    var released = new CompletableFuture<Void>();
    loop.run(
        () -> {
          blocked.complete(Thread.currentThread());
          released.join();
        });
    Thread eventLoop = blocked.get();

    Future<Void> closed;
    try {
      producer.sendAndForget(watched.record("key", "value 1"));
      closed = producer.close(Hang.NEVER_MS);
    } finally {
      released.complete(null);
    }

    assertEquals(eventLoop, placedOn.get());
    TestLoop.await(closed);
    assertEquals(values(2), stored.values("orders", 0));
  }

  @Test
  void closingGivesUpAfterItsTime() throws Exception {
    stored.silent = true;
    var sent = begin(producer.send(ORDERS.record("value")));

    TestLoop.await(producer.close(100));

    var failure = assertThrows(CompletionException.class, sent::join);
    assertTrue(failure.getCause() instanceof GofkaException.Unavailable);
  }
}
