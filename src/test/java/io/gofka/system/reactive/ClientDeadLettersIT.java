package io.gofka.system.reactive;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.fresh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.ConfigResource;
import io.gofka.client.ConsumerBuilder;
import io.gofka.client.ConsumerEvent;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.smallrye.mutiny.Uni;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which records our own client gives up, and what becomes of their dead letters. */
@InLongRuns
class ClientDeadLettersIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("client-dead-letters")
              .with("share.coordinator.state.topic.replication.factor", "1")
              .with("share.coordinator.state.topic.min.isr", "1")
              .with("group.share.min.heartbeat.interval.ms", "200")
              .with("group.share.heartbeat.interval.ms", "200")
              .with("group.consumer.min.heartbeat.interval.ms", "200")
              .with("group.consumer.heartbeat.interval.ms", "200"));

  enum Kind {
    GROUP,
    QUEUE,
    TRANSACTIONAL
  }

  private static Admin admin;

  private final String prefix = fresh("shop");
  private final Topic<String, String> orders = Topic.ofStrings(prefix + ".orders");
  private final Topic<String, String> dead = Topic.ofStrings(prefix + ".dead");
  private final Gofka kafka = Gofka.connect(FIXTURE.bootstrap());
  private final Set<String> handled = ConcurrentHashMap.newKeySet();
  private final List<ConsumerEvent> events = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void connect() {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
  }

  @AfterAll
  static void disconnect() {
    admin.close();
  }

  @AfterEach
  void close() {
    kafka.close();
  }

  private void create(Map<String, String> settingsOfDead) throws Exception {
    createTopic(admin, orders.name(), 1, Map.of());
    createTopic(admin, dead.name(), 1, settingsOfDead);
  }

  private void send(Topic<String, String> to, String key, String value) {
    kafka.send(to.record(key, value)).await().atMost(LIMIT);
  }

  private List<KafkaRecord<String, String>> read(Topic<String, String> topic) {
    return kafka.read(topic, earliest(), latest()).collect().asList().await().atMost(LIMIT);
  }

  private List<KafkaRecord<String, String>> awaitLetters(Topic<String, String> topic, int count) {
    return kafka
        .read(topic, earliest())
        .select()
        .first(count)
        .collect()
        .asList()
        .await()
        .atMost(LIMIT);
  }

  private ConsumerBuilder<KafkaRecord<String, String>> wholeShop() {
    Pattern names = Pattern.compile(Pattern.quote(prefix) + "\\..*");
    return kafka.consume(names, Codec.string(), Codec.string());
  }

  private void start(
      Kind kind,
      ConsumerBuilder<KafkaRecord<String, String>> consumer,
      Topic<String, String> letters,
      Consumer<KafkaRecord<String, String>> handler) {
    String name = fresh("billing");
    var described =
        consumer
            .onFailure(FailurePolicy.deadLetter(letters.name()).retries(0))
            .onEvent(events::add);
    switch (kind) {
      case GROUP -> described.group(name, earliest()).startBlocking(handler::accept);
      case TRANSACTIONAL ->
          described
              .group(name, earliest())
              .startTransactional((record, tx) -> Uni.createFrom().item(record).invoke(handler));
      case QUEUE -> {
        kafka
            .admin()
            .ensureSettings(
                ConfigResource.group(name), Map.of("share.auto.offset.reset", "earliest"))
            .await()
            .atMost(LIMIT);
        described.queue(name).startBlocking(handler::accept);
      }
    }
  }

  private void handleUnlessPoison(KafkaRecord<String, String> record) {
    if (record.value().contains("poison") || record.key().contains("poison")) {
      throw new IllegalStateException("poison");
    }
    handled.add(record.value());
  }

  private void awaitHandled(String... values) {
    Await.until(() -> "only " + handled, () -> handled.containsAll(List.of(values)));
  }

  @ParameterizedTest
  @EnumSource
  void recordsWaitForACodecWhoseRegistryIsAway(Kind kind) throws Exception {
    create(Map.of());
    send(orders, "a", "first");
    send(orders, "b", "second");
    var refusals = new AtomicInteger(3);
    Codec<String> codec =
        Codec.string()
            .map(
                text -> {
                  if (refusals.getAndDecrement() > 0) {
                    throw new UncheckedIOException(new ConnectException("Connection refused"));
                  }
                  return text;
                },
                text -> text);

    var consumer = kafka.consume(Topic.of(orders.name(), Codec.string(), codec));
    start(kind, consumer, dead, this::handleUnlessPoison);

    Await.until("all is done", () -> handled.size() + read(dead).size() >= 2);
    assertEquals(Set.of("first", "second"), handled);
    assertEquals(List.of(), read(dead));
  }

  @ParameterizedTest
  @EnumSource
  void patternLeavesOutItsOwnTopicForDeadLetters(Kind kind) throws Exception {
    create(Map.of());
    send(orders, "a", "poison");
    send(orders, "b", "good");

    start(kind, wholeShop(), dead, this::handleUnlessPoison);

    awaitHandled("good");
    assertEquals("poison", awaitLetters(dead, 1).get(0).value());
    assertFalse(events.toString().contains(dead.name()), events::toString);
  }

  @ParameterizedTest
  @EnumSource
  void letterDoesNotCircleBetweenTwoConsumers(Kind kind) throws Exception {
    create(Map.of());
    Topic<String, String> second = Topic.ofStrings(prefix + ".dead-2");
    createTopic(admin, second.name(), 1, Map.of());
    send(orders, "a", "poison");

    start(kind, wholeShop(), dead, this::handleUnlessPoison);
    start(kind, wholeShop(), second, this::handleUnlessPoison);

    // Each has the record, and the other one's letter of it.
    awaitLetters(dead, 2);
    awaitLetters(second, 2);
    Await.until(
        "both have failed at all that they can read",
        () -> events.stream().filter(ConsumerEvent.Failed.class::isInstance).count() >= 6);
    send(dead, "b", "last of one");
    send(second, "b", "last of two");
    awaitHandled("last of one", "last of two");
    kafka.close();
    try (var reader = Gofka.connect(FIXTURE.bootstrap())) {
      for (var topic : List.of(dead, second)) {
        var all = reader.read(topic, earliest(), latest()).collect().asList().await().atMost(LIMIT);
        assertEquals(3, all.size(), all::toString);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void letterThatIsTooLargeIsStoredWithoutWhatDoesNotFit(Kind kind) throws Exception {
    create(Map.of("max.message.bytes", "2000"));
    send(orders, "a", "poison" + "x".repeat(3_000));
    send(orders, "poison" + "x".repeat(3_000), "small");
    send(orders, "c", "good");

    start(kind, kafka.consume(orders), dead, this::handleUnlessPoison);

    awaitHandled("good");
    for (var letter : awaitLetters(dead, 2)) {
      boolean isFirst = letter.header("dead-letter-offset").orElseThrow().equals("0");
      assertEquals(isFirst ? "a" : "", letter.key());
      assertEquals("", letter.value());
      assertEquals(
          Optional.of(isFirst ? "value" : "key,value,headers"),
          letter.header("dead-letter-omitted"));
    }
  }

  @Test
  void letterAboveTheClientsOwnLimitIsStoredWithoutItsValue() throws Exception {
    create(Map.of());
    send(orders, "a", "poison" + "x".repeat(100_000));
    var limit = Map.<String, Object>of("max.request.size", 50_000);
    try (var small = Gofka.builder(FIXTURE.bootstrap()).properties(limit).connect()) {
      start(Kind.TRANSACTIONAL, small.consume(orders), dead, this::handleUnlessPoison);

      var letter = awaitLetters(dead, 1).get(0);
      assertEquals(Optional.of("value"), letter.header("dead-letter-omitted"));
      assertTrue(letter.header("dead-letter-reason").orElseThrow().contains("poison"));
    }
  }
}
