package io.gofka.system.reactive;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.fresh;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.producer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.ConsumerEvent;
import io.gofka.client.Delivery;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.GroupDetails;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Prometheus;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.reactive.ConsumerProgram.Step;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Consumers of our own client: what they promise about records, whatever happens to them. */
@SuppressWarnings("FutureReturnValueIgnored") // A flush waits for what was sent.
class ClientConsumerIT {
  private static final int PARTITIONS = 6;
  private static final int KEYS = 40;
  private static final int SLOW_RECORDS = 8;

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("client-consumer"));

  private static Admin admin;
  private static Gofka kafka;

  @BeforeAll
  static void connect() {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
    kafka = Gofka.connect(FIXTURE.bootstrap());
  }

  @AfterAll
  static void disconnect() {
    kafka.close();
    admin.close();
  }

  private static Topic<String, String> topicWith(int records) throws Exception {
    String name = fresh("orders");
    createTopic(admin, name, PARTITIONS, Map.of());
    fill(name, records);
    return Topic.ofStrings(name);
  }

  /** Returns the number of records. */
  private static int fill(String name, int records) {
    try (var producer = producer(FIXTURE.bootstrap(), Map.of())) {
      for (int i = 0; i < records; i++) {
        producer.send(new ProducerRecord<>(name, "key" + i % KEYS, "v" + i));
      }
      producer.flush();
    }
    return records;
  }

  private static Map<Integer, Long> committed(String group) throws Exception {
    var offsets = get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
    Map<Integer, Long> committed = new HashMap<>();
    offsets.forEach((partition, offset) -> committed.put(partition.partition(), offset.offset()));
    return committed;
  }

  private static void awaitAllCommitted(String group, long records) {
    Await.until(
        "all is committed",
        () -> committed(group).values().stream().mapToLong(offset -> offset).sum() == records);
  }

  @Test
  void killedProcessSkipsNothingAndRepeatsOnlyWhatWasNotCommitted() throws Exception {
    int records = 10_000;
    Topic<String, String> topic = topicWith(records);
    String group = fresh("billing");
    Set<String> handled = new HashSet<>();
    for (int kill = 0; kill < 2; kill++) {
      Map<Integer, Long> from = committed(group);
      try (var process = ConsumerProgram.start(FIXTURE.bootstrap(), topic.name(), group)) {
        Await.until("offsets are committed", () -> !committed(group).equals(from));
        long lines = lines(process);
        records += fill(topic.name(), 500); // The process may have handled all earlier records.

        Await.until("more records are handled", () -> lines(process) > lines + 500);
        process.kill();
        check(ConsumerProgram.steps(process), from, committed(group), handled);
      }
      records += fill(topic.name(), 500);
    }
    Map<Integer, Long> from = committed(group);
    try (var process = ConsumerProgram.start(FIXTURE.bootstrap(), topic.name(), group)) {
      awaitAllCommitted(group, records);
      check(ConsumerProgram.steps(process), from, committed(group), handled);
    }
    assertEquals(records, handled.size());
  }

  private static long lines(ForkedProcess process) {
    return process.out().lines().count();
  }

  private static void check(
      List<Step> steps, Map<Integer, Long> from, Map<Integer, Long> to, Set<String> handled) {
    Map<String, Step> running = new HashMap<>();
    Map<String, Long> lastOfKey = new HashMap<>();
    for (Step step : steps) {
      String place = step.partition() + "@" + step.offset();
      if (step.begins()) {
        assertEquals(null, running.put(step.key(), step), "two handlers at once for a key");
        assertTrue(running.size() <= ConsumerProgram.HANDLERS, "too many handlers at once");
        Long before = lastOfKey.put(step.key(), step.offset());
        assertTrue(before == null || before < step.offset(), place + " after " + before);
        assertTrue(
            step.offset() >= from.getOrDefault(step.partition(), 0L), place + " was committed");
      } else {
        running.remove(step.key());
        handled.add(place);
      }
    }
    to.forEach(
        (partition, offset) -> {
          for (long passed = 0; passed < offset; passed++) {
            assertTrue(handled.contains(partition + "@" + passed), "skipped: " + passed);
          }
        });
  }

  private static String place(KafkaRecord<?, ?> record) {
    return record.partition() + "@" + record.offset();
  }

  @Test
  @InLongRuns
  void memberThatLeavesFinishesAndCommitsItsConcurrentHandlers() throws Exception {
    String group = fresh("billing");
    var running = new CountDownLatch(4);
    var mayFinish = new CountDownLatch(1);
    var member =
        kafka
            .consume(topicWith(4))
            .group(group, Position.earliest())
            .concurrency(4)
            .startBlocking(
                record -> {
                  running.countDown();
                  mayFinish.await();
                });
    Await.until("all handlers run", () -> running.getCount() == 0);

    var closing = new Thread(member::close);
    closing.start();
    Await.until("close() waits", () -> closing.getState() != Thread.State.RUNNABLE);
    mayFinish.countDown();
    closing.join();

    assertEquals(4, committed(group).values().stream().mapToLong(offset -> offset).sum());
  }

  /** Without concurrency, where no record is done before an earlier record of its partition. */
  @Test
  @InLongRuns
  void memberThatLeavesFinishesItsRecordsSoThatNoneComesTwice() throws Exception {
    var records = new AtomicInteger(3_000);
    Topic<String, String> topic = topicWith(records.get());
    String group = fresh("billing");
    Collection<String> first = new ConcurrentLinkedQueue<>();
    Collection<String> second = new ConcurrentLinkedQueue<>();
    var consumer = kafka.consume(topic).group(group, Position.earliest());
    var leaving = consumer.startBlocking(record -> handleSlowly(record, first));
    Await.until("the first member works", () -> first.size() > 100);
    var staying = consumer.startBlocking(record -> handleSlowly(record, second));
    Await.until(
        "the second member works",
        () -> {
          if (records.get() - first.size() - second.size() < 1_000) {
            records.addAndGet(fill(topic.name(), 1_000));
          }
          return second.size() > 100;
        });
    leaving.close();
    awaitAllCommitted(group, records.get());
    staying.close();
    assertEquals(
        GroupDetails.Type.CONSUMER, kafka.admin().groupDetails(group).await().atMost(LIMIT).type());
    assertEquals(records.get(), first.size() + second.size());
    first.addAll(second);
    assertEquals(records.get(), Set.copyOf(first).size());
  }

  /** The coordinator gives it the assignment from before, without a rebalance. */
  @Test
  @InLongRuns
  void staticMemberThatComesBackFindsNewPartitionsAndForgetsOldTopics() throws Exception {
    String group = fresh("billing");
    Topic<String, String> orders = topicWith(100);
    Topic<String, String> bills = topicWith(100);
    runStatic(group, orders, 100);
    kafka.admin().ensurePartitions(orders.name(), PARTITIONS + 2).await().atMost(LIMIT);
    kafka.send(orders.record("added").partition(PARTITIONS + 1)).await().atMost(LIMIT);
    runStatic(group, orders, 1);
    runStatic(group, bills, 100);
  }

  /** Handles so many records of this topic, and no other. */
  private static void runStatic(String group, Topic<String, String> topic, int records) {
    Collection<String> topics = new ConcurrentLinkedQueue<>();
    var consumer =
        kafka
            .consume(topic)
            .group(group, Position.earliest())
            .instanceId("i1")
            .startBlocking(record -> topics.add(record.topic()));
    Await.until("all is handled", () -> topics.size() >= records);
    consumer.close();
    assertEquals(Collections.nCopies(records, topic.name()), List.copyOf(topics));
  }

  private static void handleSlowly(KafkaRecord<?, ?> record, Collection<String> handled)
      throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(new SplittableRandom(place(record).hashCode()).nextInt(5));
    handled.add(place(record));
  }

  @Test
  @InLongRuns
  void poisonRecordBecomesADeadLetterWhileOthersGoOn() throws Exception {
    Topic<String, String> topic = topicWith(500);
    String group = fresh("billing");
    Topic<String, String> dead = Topic.ofStrings(fresh("dead"));
    createTopic(admin, dead.name());
    Set<String> handled = ConcurrentHashMap.newKeySet();
    var consumer =
        kafka
            .consume(topic)
            .group(group, Position.earliest())
            .onFailure(FailurePolicy.deadLetter(dead.name()).retries(2))
            .start(
                record ->
                    record.value().equals("v123")
                        ? Uni.createFrom().failure(new IllegalStateException("poison"))
                        : Uni.createFrom().item(handled.add(record.value())));
    awaitAllCommitted(group, 500);
    assertEquals(499, handled.size());
    consumer.close();
    var letter =
        KafkaClients.readAll(FIXTURE.bootstrap(), new TopicPartition(dead.name(), 0), 1).get(0);
    assertEquals("v123", letter.value());
    assertEquals("key" + 123 % KEYS, letter.key());
    assertEquals(
        topic.name(), new String(letter.headers().lastHeader("dead-letter-topic").value(), UTF_8));
    assertEquals(
        "java.lang.IllegalStateException: poison",
        new String(letter.headers().lastHeader("dead-letter-reason").value(), UTF_8));
  }

  @Test
  @Needs(Need.GOFKA_AS_BROKER)
  @InLongRuns
  void slowSubscriberStaysInItsGroupAndGetsEverything() throws Exception {
    Topic<String, String> topic = topicWith(2_000);
    String group = fresh("alerts");
    List<ConsumerEvent> events = new CopyOnWriteArrayList<>();
    Set<String> handled = ConcurrentHashMap.newKeySet();
    var held = new ConcurrentLinkedQueue<UniEmitter<? super Void>>();
    try (var patient =
        Gofka.builder(FIXTURE.bootstrap())
            .properties(Map.of("session.timeout.ms", Hang.LIMIT_MS, "heartbeat.interval.ms", 500))
            .connect()) {
      patient.consume(topic).group(group, Position.earliest()).onEvent(events::add).stream()
          .onItem()
          .transformToUniAndConcatenate(
              delivery ->
                  (handled.size() < SLOW_RECORDS
                          ? Uni.createFrom().<Void>emitter(held::add)
                          : Uni.createFrom().voidItem())
                      .replaceWith(delivery)
                      .invoke(() -> handled.add(place(delivery.item())))
                      .invoke(Delivery::ack))
          .subscribe()
          .with(delivery -> {});
      for (int i = 0; i < SLOW_RECORDS; i++) {
        Await.until("the subscriber holds a record", () -> !held.isEmpty());
        long before = answeredHeartbeats();
        Await.slowlyUntil(() -> "heartbeats go on", () -> answeredHeartbeats() >= before + 2);
        held.remove().complete(null);
      }
      awaitAllCommitted(group, 2_000);
      assertEquals(2_000, handled.size());
      assertEquals(1, events.size(), events::toString);
    }
  }

  /** Counts the heartbeats of all classic groups. */
  private static long answeredHeartbeats() throws Exception {
    String series = "gofka_requests_total{api=\"Heartbeat\"} ";
    return Prometheus.get(URI.create(FIXTURE.broker().httpAddress()).getAuthority(), "/metrics")
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToLong(line -> Long.parseLong(line.substring(series.length())))
        .sum();
  }

  @Test
  @InLongRuns
  void consumerGoesOnWhenItsBrokerIsBackAndSkipsNothing() throws Exception {
    int records = 4_000;
    Topic<String, String> topic = topicWith(records);
    String group = fresh("billing");
    Set<String> handled = ConcurrentHashMap.newKeySet();
    var consumer =
        kafka
            .consume(topic)
            .group(group, Position.earliest())
            .concurrency(4)
            .startBlocking(record -> handleSlowly(record, handled));
    Await.until("the consumer works", () -> handled.size() > 500);
    FIXTURE.broker().kill();
    FIXTURE.broker().start();
    awaitAllCommitted(group, records);
    consumer.close();
    assertEquals(records, handled.size());
  }

  @Test
  @InLongRuns
  void consumerWaitsUntilItsDeletedTopicIsThereAgain() throws Exception {
    Topic<String, String> topic = topicWith(1);
    Set<String> handled = ConcurrentHashMap.newKeySet();
    Set<Object> revoked = ConcurrentHashMap.newKeySet();
    RunningConsumer consumer =
        kafka
            .consume(topic)
            .group(fresh("patient"), Position.earliest())
            .onEvent(
                event -> {
                  if (event instanceof ConsumerEvent.Revoked away) {
                    revoked.addAll(away.partitions());
                  }
                })
            .start(
                record -> {
                  handled.add(record.value());
                  return Uni.createFrom().voidItem();
                });
    Await.until("the record is handled", () -> handled.contains("v0"));

    get(admin.deleteTopics(List.of(topic.name())).all());
    Await.until("the partitions are given away", () -> revoked.size() == PARTITIONS);
    createTopic(admin, topic.name(), PARTITIONS, Map.of());
    kafka.send(topic.record("key", "of the new topic")).await().atMost(LIMIT);

    Await.until("it goes on", () -> handled.contains("of the new topic"));
    consumer.close();
  }

  @Test
  @InLongRuns
  void batchesHoldRecordsOfSeveralPartitions() throws Exception {
    Topic<String, String> topic = topicWith(1_000);
    String group = fresh("archive");
    Collection<Integer> sizes = new ConcurrentLinkedQueue<>();
    var consumer =
        kafka
            .consume(topic)
            .group(group, Position.earliest())
            .batches(300, Duration.ofMillis(200))
            .startBlocking(batch -> sizes.add(batch.size()));
    awaitAllCommitted(group, 1_000);
    consumer.close();
    assertEquals(1_000, sizes.stream().mapToInt(size -> size).sum());
    assertTrue(sizes.size() <= 10, () -> "sizes " + sizes);
  }
}
