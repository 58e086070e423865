package io.gofka.system.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.admin.PlannedReset;
import io.gofka.common.TopicPartition;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.FailingConsumer;
import io.gofka.system.KafkaClients;
import io.gofka.system.Shell;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.tools.lag.LagAdmin;
import io.gofka.tools.lag.NextRecord;
import io.gofka.tools.lag.NextRecord.Kind;
import io.gofka.tools.lag.SkipTarget;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Finds and skips the record at which a group stands. Kafka's clients write, commit and judge. */
@InLongRuns
class LagIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(BrokerSettings.named("lag").with("log.cleaner.backoff.ms", "200"));

  private static Admin admin;
  private static Gofka gofka;
  private static LagAdmin lags;

  @BeforeAll
  static void connect() {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
    gofka = Gofka.connect(FIXTURE.bootstrap());
    lags = new LagAdmin(gofka);
  }

  @AfterAll
  static void close() {
    gofka.close();
    admin.close();
  }

  private static <T> T await(Uni<T> answer) {
    return answer.await().atMost(Hang.LIMIT);
  }

  private static void send(Producer<String, String> producer, String topic, String... values) {
    for (String value : values) {
      producer.send(new ProducerRecord<>(topic, 1, value, value));
    }
    producer.flush();
  }

  private static org.apache.kafka.common.TopicPartition second(String topic) {
    return new org.apache.kafka.common.TopicPartition(topic, 1);
  }

  private static void commit(String group, String topic, long offset) throws Exception {
    KafkaClients.get(
        admin
            .alterConsumerGroupOffsets(group, Map.of(second(topic), new OffsetAndMetadata(offset)))
            .all());
  }

  private static long committed(String group, String topic) throws Exception {
    return KafkaClients.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
        .get(second(topic))
        .offset();
  }

  private static NextRecord next(long from) {
    var partition = new TopicPartition("paid", 1);
    return await(lags.nextRecords(Map.of(partition, from))).get(partition);
  }

  private static Uni<PlannedReset> skip(long from, long offset) {
    return lags.planSkip("books", new SkipTarget(new TopicPartition("paid", 1), from, offset));
  }

  private static void assertRefused(String why, Uni<?> request) {
    String message = assertThrows(GofkaException.Refused.class, () -> await(request)).getMessage();
    assertTrue(message.contains(why), message);
  }

  @Test
  void onlyTheNamedRecordIsSkippedAmongTransactions() throws Exception {
    KafkaClients.createTopic(admin, "paid", 2, Map.of());
    try (var producer =
        KafkaClients.producer(
            FIXTURE.bootstrap(),
            Map.of("transactional.id", "till", "transaction.timeout.ms", "900000"))) {
      producer.initTransactions();
      producer.beginTransaction();
      send(producer, "paid", "0");
      producer.commitTransaction();
      producer.beginTransaction();
      send(producer, "paid", "2");
      producer.abortTransaction();
      producer.beginTransaction();
      send(producer, "paid", "4", "5", "6");
      producer.commitTransaction();
      Await.until("only a marker is left", () -> next(7).kind() == Kind.NONE);
      producer.beginTransaction();
      send(producer, "paid", "8", "9");
      KafkaClients.createTopic(admin, "other", 2, Map.of());
      commit("books", "other", 0);
      assertTrue(await(skip(0, 0)).toString().contains("It has no offset there yet"));
      commit("books", "paid", 1);

      assertEquals(new NextRecord(Kind.RECORD, 4, OptionalLong.of(2)), next(1));
      NextRecord held = next(7);
      assertEquals(List.of(Kind.OPEN_TRANSACTION, 8L), List.of(held.kind(), held.offset()));
      assertEquals(OptionalLong.empty(), held.abortedOffset());
      assertEquals("till", held.transaction().orElseThrow().transactionalId().orElseThrow());
      assertEquals(new NextRecord(Kind.RECORD, 9), next(9));
      assertRefused("the next record is at offset 4", skip(1, 1));
      assertRefused("an open transaction begins, at offset 8", skip(1, 8));
      assertRefused("has not committed offsets 4 to 5", skip(5, 6));

      PlannedReset outdated = await(skip(2, 2));
      await(await(skip(4, 4)).apply());
      assertRefused("since the preview", outdated.apply());
      assertRefused("already past offset 4", skip(4, 4));
      assertEquals(5, committed("books", "paid"));
      await(await(skip(5, 6)).apply());
      assertEquals(7, committed("books", "paid"));
    }
  }

  @Test
  void printedCommandsShowAndSkipTheRecordAtWhichAConsumerFails() throws Exception {
    Shell shell = new Shell(FIXTURE.bootstrap());
    KafkaClients.createTopic(admin, "orders", 2, Map.of());
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
      send(producer, "orders", "before", "poison", "after");
    }
    String why;
    try (var consumer = new FailingConsumer(FIXTURE.bootstrap(), "billing", "orders")) {
      Await.until("the consumer has begun", () -> !consumer.processed().isEmpty());
      why = shell.out("gofka groups why billing");
      assertTrue(why.startsWith("billing is stuck at offset 1 of orders-1."), why);
      var target = new SkipTarget(new TopicPartition("orders", 1), 1, 1);
      assertRefused("has running members", await(lags.planSkip("billing", target)).apply());
    }
    assertTrue(shell.out(commandAfter("see:", why)).contains("poison"));
    shell.out(commandAfter("skip:", why) + " --yes");
    try (var consumer = new FailingConsumer(FIXTURE.bootstrap(), "billing", "orders")) {
      Await.until("the consumer goes on", () -> !consumer.processed().isEmpty());
      assertEquals(List.of("after"), consumer.processed());
    }
  }

  @Test
  void recordAfterAGapOfCompactionIsSkipped() throws Exception {
    KafkaClients.createTopic(
        admin,
        "table",
        2,
        Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0"));
    var partition = new TopicPartition("table", 1);
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
      send(producer, "table", "read", "key", "key", "key");
      Await.until(
          "offsets 1 and 2 are compacted away",
          () -> {
            send(producer, "table", "rolls the segment");
            return await(lags.nextRecords(Map.of(partition, 1L))).get(partition).offset() == 3;
          });
    }
    commit("cache", "table", 1);
    assertRefused(
        "the next record is at offset 3", lags.planSkip("cache", new SkipTarget(partition, 1, 1)));
    await(await(lags.planSkip("cache", new SkipTarget(partition, 3, 3))).apply());
    assertEquals(4, committed("cache", "table"));
  }

  private static String commandAfter(String label, String text) {
    return text.substring(text.indexOf(label) + label.length()).lines().findFirst().orElseThrow();
  }

  @Test
  void allTopicsOfAGroupAreResetAtOnce() throws Exception {
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
      for (String topic : List.of("left", "right")) {
        KafkaClients.createTopic(admin, topic, 2, Map.of());
        send(producer, topic, "a", "b");
        commit("both", topic, 2);
      }
    }
    String out =
        new Shell(FIXTURE.bootstrap())
            .out("gofka groups --reset-offsets --group both --all-topics --to-earliest --execute");
    assertTrue(out.contains("left-1") && out.contains("right-1"), out);
    assertEquals(List.of(0L, 0L), List.of(committed("both", "left"), committed("both", "right")));
  }
}
