package io.gofka.system.reactive;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Sender;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Transactions of the reactive client. {@code -Dgofka.transaction.version=1} lowers the feature
 * first, for the older protocol.
 */
@InLongRuns
class ReactiveTransactionsIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("reactive-transactions")
              .with("transaction.state.log.num.partitions", "2"));

  private final String id = KafkaClients.fresh("shop");
  private Gofka kafka;
  private Topic<Integer, Integer> input;
  private Topic<Integer, Integer> output;

  @BeforeAll
  static void chooseVersion() throws Exception {
    Integer level = Integer.getInteger("gofka.transaction.version");
    if (level != null) {
      try (var admin = KafkaClients.admin(FIXTURE.bootstrap())) {
        var lower = new FeatureUpdate(level.shortValue(), FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        KafkaClients.get(admin.updateFeatures(Map.of("transaction.version", lower)).all());
        Await.until(
            "the broker has the level",
            () -> {
              var range =
                  KafkaClients.get(admin.describeFeatures().featureMetadata())
                      .finalizedFeatures()
                      .get("transaction.version");
              return (range == null ? 0 : range.maxVersionLevel()) == level;
            });
      }
    }
  }

  @BeforeEach
  void connect() {
    kafka = connect(Map.of());
    input = topic("input");
    output = topic("output");
  }

  private static Gofka connect(Map<String, ?> properties) {
    return Gofka.builder(FIXTURE.bootstrap()).properties(properties).connect();
  }

  @AfterEach
  void close() {
    kafka.close();
  }

  private Topic<Integer, Integer> topic(String prefix) {
    String name = KafkaClients.fresh(prefix);
    await(kafka.admin().ensureTopic(name, 2));
    return Topic.of(name, Codec.int32(), Codec.int32());
  }

  private static Throwable failure(CompletableFuture<?> result) {
    return assertThrows(
            ExecutionException.class, () -> result.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
        .getCause();
  }

  private Uni<?> write(Sender sender, Topic<Integer, Integer> topic, int from, int to) {
    return sender
        .sendAll(Multi.createFrom().range(from, to).map(i -> topic.record(i % 7, i)))
        .collect()
        .asList();
  }

  private Uni<?> commit(Gofka client, int from, int to) {
    return client.transaction(id, tx -> write(tx, output, from, to).replaceWithVoid());
  }

  private List<Integer> committed(Topic<Integer, Integer> topic) {
    return await(kafka.read(topic, earliest(), latest()).map(KafkaRecord::value).collect().asList())
        .stream()
        .sorted()
        .toList();
  }

  /** Markers may follow the answer to a commit, so readers may see the records a little later. */
  private void assertCommitted(List<Integer> expected, Topic<Integer, Integer> topic) {
    Await.until(
        () -> expected.size() + " records are committed, not " + committed(topic).size(),
        () -> Set.copyOf(committed(topic)).containsAll(expected));
    assertEquals(expected, committed(topic));
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  /** A transaction that has stored records, and goes on when the test says so. */
  private CompletableFuture<Void> leaveOpen(Gofka client, CompletableFuture<Void> goOn)
      throws Exception {
    var stored = new CompletableFuture<Void>();
    CompletableFuture<Void> result =
        client
            .transaction(
                id,
                tx ->
                    write(tx, output, 100, 110)
                        .invoke(() -> stored.complete(null))
                        .chain(() -> Uni.createFrom().completionStage(goOn)))
            .subscribeAsCompletionStage();
    stored.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    return result;
  }

  @Test
  void onlyTransactionsWhoseWorkSucceedsAreRead() throws Exception {
    await(commit(kafka, 0, 10));

    var mistake = new IllegalArgumentException("no stock");
    Uni<Object> failing =
        kafka.transaction(
            id, tx -> write(tx, output, 100, 110).chain(() -> Uni.createFrom().failure(mistake)));
    assertSame(mistake, failure(failing.subscribeAsCompletionStage()));

    leaveOpen(kafka, new CompletableFuture<>()).cancel(true);

    Uni<Void> recovering =
        kafka.transaction(
            id,
            tx ->
                write(tx, output, 100, 110)
                    .chain(() -> tx.send(output.record(1, 1).partition(99)))
                    .replaceWithVoid()
                    .onFailure()
                    .recoverWithNull());
    assertInstanceOf(
        GofkaException.Refused.class, failure(recovering.subscribeAsCompletionStage()));

    await(Uni.combine().all().unis(commit(kafka, 10, 20), commit(kafka, 20, 30)).discardItems());
    assertCommitted(range(0, 30), output);
  }

  @Test
  void sendsThatTheWorkDoesNotWaitForAreCommittedButLaterOnesAreRefused() {
    Sender escaped =
        await(
            kafka.transaction(
                id,
                tx -> {
                  tx.send(output.record(0, 0)).subscribe().with(sent -> {});
                  return Uni.createFrom().item(tx);
                }));

    assertThrows(IllegalStateException.class, () -> await(escaped.send(output.record(1, 1))));
    assertCommitted(List.of(0), output);
  }

  @Test
  void successorAbortsTheOpenTransactionAndFencesItsPredecessorForGood() throws Exception {
    var goOn = new CompletableFuture<Void>();
    CompletableFuture<Void> open = leaveOpen(kafka, goOn);
    try (Gofka successor = connect(Map.of())) {
      await(commit(successor, 0, 5));
      goOn.complete(null);

      assertInstanceOf(GofkaException.Fenced.class, failure(open));
      assertThrows(GofkaException.Fenced.class, () -> await(commit(kafka, 200, 205)));
      await(commit(successor, 5, 10));
    }
    assertCommitted(range(0, 10), output);
  }

  @Test
  void transactionThatTakesTooLongIsAbortedAndTheIdStaysUsable() throws Exception {
    try (Gofka hasty = connect(Map.of("transaction.timeout.ms", 10_000))) {
      var late =
          assertInstanceOf(
              GofkaException.Unavailable.class,
              failure(leaveOpen(hasty, new CompletableFuture<>())));

      assertFalse(late.outcomeUnknown());
      assertTrue(late.getMessage().contains("transaction.timeout.ms"), late.getMessage());
      await(commit(hasty, 0, 5));
    }
    assertCommitted(range(0, 5), output);
  }

  @Test
  void timeoutAboveTheBrokersLimitStopsTheConsumerWithTheRemedy() {
    try (Gofka slow = connect(Map.of("transaction.timeout.ms", Integer.MAX_VALUE))) {
      RunningConsumer consumer =
          slow.consume(input)
              .group(id, earliest())
              .startTransactional((record, tx) -> tx.send(output.record(0, 0)));

      var refused = assertThrows(GofkaException.Refused.class, () -> await(consumer.closed()));
      assertTrue(refused.getMessage().contains("transaction.max.timeout.ms"), refused.getMessage());
    }
  }

  @Test
  void handlersThatFailAfterSendingLeaveEachOutputAndDeadLetterOnce() {
    Topic<Integer, Integer> dead = topic("dead");
    await(write(kafka, input, 0, 100));
    var failsOnce = new AtomicBoolean(true);

    kafka
        .consume(input)
        .group(id, earliest())
        .concurrency(4)
        .onFailure(FailurePolicy.deadLetter(dead.name()).retries(1))
        .startTransactional(
            (record, tx) ->
                tx.send(output.record(record.key(), record.value()))
                    .invoke(
                        () -> {
                          if (record.value() == 99
                              || (record.value() == 20 && failsOnce.getAndSet(false))) {
                            throw new IllegalArgumentException("not " + record.value());
                          }
                        }));

    Await.until(
        "all offsets are committed",
        () -> !committed(dead).isEmpty() && await(kafka.admin().lag(id)).records() == 0);
    assertCommitted(range(0, 99), output);
    assertCommitted(List.of(99), dead);
  }

  @Test
  void membersThatComeAndGoWriteEachOutputOnce() {
    var written = new AtomicInteger();
    try (Gofka client = connect(Map.of("heartbeat.interval.ms", 100))) {
      RunningConsumer previous = null;
      for (int member = 0; member < 5; member++) {
        var own = new AtomicInteger();
        RunningConsumer next =
            client
                .consume(input)
                .group(id, earliest())
                .concurrency(3)
                .batches(5, Duration.ofMillis(10))
                .startTransactional(
                    (records, tx) -> {
                      own.incrementAndGet();
                      return tx.sendAll(
                              Multi.createFrom()
                                  .iterable(records)
                                  .map(record -> output.record(record.key(), record.value())))
                          .collect()
                          .asList();
                    });
        Await.until(
            "the new member works",
            () -> {
              await(write(kafka, input, written.get(), written.addAndGet(20)));
              return own.get() > 0;
            });
        if (previous != null) {
          previous.close();
        }
        previous = next;
      }
      assertCommitted(range(0, written.get()), output);
    }
  }
}
