package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.MovableClock;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a node does when its clock is moved on. */
@InCi
class MachineClockTest {
  private static final TopicPartition PARTITION = new TopicPartition("records", 0);

  private final MovableClock clock = new MovableClock();

  @RegisterExtension
  final TestNode node =
      new TestNode(Machine.inMemory(clock, 2, 64 << 20))
          .with("kafka.group.initial.rebalance.delay.ms", 0)
          .with("kafka.group.min.session.timeout.ms", 1000);

  private KafkaProducer<String, String> producer;

  @BeforeEach
  void connect() {
    producer = node.producer(Map.of());
  }

  private void advance(Duration duration) throws Exception {
    clock.advance(duration).toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private void createTopic(int partitions, Map<String, String> configs) throws Exception {
    NewTopic topic = new NewTopic(PARTITION.topic(), partitions, (short) 1).configs(configs);
    node.admin().createTopics(List.of(topic)).all().get();
  }

  private void send(String key, String value) throws Exception {
    producer.send(new ProducerRecord<>(PARTITION.topic(), 0, key, value)).get();
  }

  private long firstOffset() throws Exception {
    var offsets = node.admin().listOffsets(Map.of(PARTITION, OffsetSpec.earliest()));
    return offsets.partitionResult(PARTITION).get().offset();
  }

  @Test
  void recordsExpireByTheTimeThatPassedSinceTheyWereWritten() throws Exception {
    createTopic(1, Map.of("retention.ms", "3600000"));
    send("a", "1");
    advance(Duration.ofMinutes(59));
    assertEquals(0, firstOffset());
    advance(Duration.ofMinutes(2));
    assertEquals(1, firstOffset());
    send("a", "2"); // Its producer's clock shows an hour less than the node's.
    advance(Duration.ofMinutes(59));
    assertEquals(1, firstOffset());
    advance(Duration.ofMinutes(2));
    assertEquals(2, firstOffset());
  }

  @Test
  void segmentsRollAndAreCompactedWhenTheirTimeHasCome() throws Exception {
    createTopic(
        1,
        Map.of(
            "cleanup.policy", "compact",
            "segment.ms", "3600000",
            "min.compaction.lag.ms", "7200000",
            "min.cleanable.dirty.ratio", "0.01"));
    for (int i = 0; i < 10; i++) {
      send("a", "" + i);
    }
    advance(Duration.ofMinutes(61));
    send("b", "closes the segment");
    advance(Duration.ofMinutes(61));
    try (var consumer = node.consumer(Map.of())) {
      consumer.assign(List.of(PARTITION));
      Await.until(
          "only the last record of each key is left",
          () -> {
            consumer.seekToBeginning(List.of(PARTITION));
            var found = consumer.poll(Hang.LIMIT).records(PARTITION);
            return !found.isEmpty() && found.get(0).value().equals("9");
          });
    }
  }

  @Test
  void offsetOfAStoppedGroupLastsAsLongAsItsRecord() throws Exception {
    createTopic(1, Map.of("retention.ms", "" + Duration.ofDays(30).toMillis()));
    send("a", "1");
    commit("group", 1);
    commit("witness", 0);
    node.admin().deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(1))).all().get();
    advance(Duration.ofDays(6));
    send("a", "2");

    advance(Duration.ofDays(29));
    Await.until("the offset of a deleted record is gone", () -> committed("witness").isEmpty());
    assertEquals(Set.of(PARTITION), committed("group"));

    advance(Duration.ofDays(2));
    assertEquals(2, firstOffset());
    advance(Duration.ofMinutes(10));
    Await.until("the offset is gone", () -> committed("group").isEmpty());
  }

  private void commit(String group, long offset) throws Exception {
    var offsets = Map.of(PARTITION, new OffsetAndMetadata(offset));
    node.admin().alterConsumerGroupOffsets(group, offsets).all().get();
  }

  private Set<TopicPartition> committed(String group) throws Exception {
    return node.admin()
        .listConsumerGroupOffsets(group)
        .partitionsToOffsetAndMetadata()
        .get()
        .keySet();
  }

  private KafkaConsumer<String, String> member(String instance) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("auto.offset.reset", "earliest");
    settings.put("group.id", "group");
    settings.put("group.instance.id", instance); // Such a member doesn't leave when it is closed.
    settings.put("session.timeout.ms", 300_000);
    settings.put("heartbeat.interval.ms", 300);
    settings.put("client.id", instance);
    var member = node.consumer(settings);
    member.subscribe(List.of(PARTITION.topic()));
    return member;
  }

  private static double heartbeats(KafkaConsumer<?, ?> member) {
    return member.metrics().values().stream()
        .filter(metric -> metric.metricName().name().equals("heartbeat-total"))
        .mapToDouble(metric -> (double) metric.metricValue())
        .sum();
  }

  /** Lets a second member die and moves the clock. Returns the living member's id from before. */
  private String outliveAnotherMember(KafkaConsumer<?, ?> living) throws Exception {
    try (var dying = member("dying")) {
      Await.until(
          "both have a partition, and send heartbeats",
          () -> {
            living.poll(Duration.ofMillis(50));
            dying.poll(Duration.ofMillis(50));
            return living.assignment().size() == 1
                && dying.assignment().size() == 1
                && heartbeats(dying) > 1;
          });
    }
    String memberId = living.groupMetadata().memberId();
    advance(Duration.ofMinutes(10));
    Await.until(
        "the living member has both partitions",
        () -> {
          living.poll(Duration.ofMillis(50));
          return living.assignment().size() == 2;
        });
    return memberId;
  }

  @Test
  void partitionsOfADeadMemberGoToTheLivingMember() throws Exception {
    createTopic(2, Map.of());
    try (var living = member("living")) {
      outliveAnotherMember(living);
    }
  }

  /** After the clock has moved, the living member must send a heartbeat in real time. */
  @Test
  @InLongRuns
  void sessionsOfDeadMembersEndAndThoseOfLivingOnesGoOn() throws Exception {
    createTopic(2, Map.of());
    try (var living = member("living")) {
      String memberId = outliveAnotherMember(living);
      assertEquals(
          memberId, living.groupMetadata().memberId(), "it never had to join as a new member");
      advance(Duration.ofMinutes(10));
      producer.send(new ProducerRecord<>(PARTITION.topic(), 0, "a", "1")).get();
      Await.until("the record is read", () -> !living.poll(Duration.ofMillis(50)).isEmpty());
      living.commitSync();
    }
  }
}
