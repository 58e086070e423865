package io.gofka.system.share;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.valuesOf;
import static io.gofka.system.ShareQueue.EXPLICIT;
import static io.gofka.system.ShareQueue.POLL;
import static io.gofka.system.ShareQueue.accept;
import static io.gofka.system.ShareQueue.acknowledge;
import static io.gofka.system.ShareQueue.atMost;
import static io.gofka.system.ShareQueue.commit;
import static io.gofka.system.ShareQueue.deliveries;
import static io.gofka.system.ShareQueue.next;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.support.Alone;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka's share consumer gets from one broker. */
@InLongRuns
@Alone // A member must renew its lock within the lock duration.
class ShareConsumerIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          ShareQueue.quick(BrokerSettings.named("share-consumer"))
              .with("log.cleaner.backoff.ms", "100"));

  private final ShareQueue queue = new ShareQueue(FIXTURE.bootstrap());

  @AfterEach
  void close() {
    queue.close();
  }

  // ---- acknowledgements and locks

  @Test
  void nextPollAcceptsImplicitly() throws Exception {
    queue.create(Map.of()).send("a", "b");
    var member = queue.member(Map.of());
    assertEquals(List.of("a#1", "b#1"), deliveries(next(member)));
    queue.send("c");
    assertEquals(List.of("c#1"), deliveries(next(member)));
    queue.awaitStartOffset(2);

    assertEquals(Optional.empty(), commit(member));
    queue.awaitStartOffset(3);
  }

  @Test
  void closingSendsTheAcknowledgementsAndReleasesTheRest() throws Exception {
    queue.create(Map.of()).send("a", "b", "c");
    var leaving = queue.member(EXPLICIT);
    leaving.acknowledge(next(leaving).get(1), ACCEPT);
    leaving.close();

    assertEquals(List.of("a", "c"), valuesOf(accept(queue.member(EXPLICIT), 2)));
    queue.awaitStartOffset(3);
  }

  @Test
  void recordsOfAKilledMemberComeAgainBeforeTheirLocksExpire() throws Exception {
    queue.create(Map.of()).send("a", "b", "c");
    assertEquals(
        List.of("a#1", "b#1", "c#1"), HoldingMember.takeAndDie(FIXTURE.bootstrap(), queue.name));

    assertEquals(List.of("a#2", "b#2", "c#2"), deliveries(accept(queue.member(EXPLICIT), 3)));
  }

  @Test
  void recordWithAnExpiredLockGoesToAnotherMemberAndTheLateAcceptIsRefused() throws Exception {
    queue.create(Map.of()).set("share.record.lock.duration.ms", "1000").send("a");
    var slow = queue.member(EXPLICIT);
    var held = next(slow);
    assertEquals(Optional.of(1000), slow.acquisitionLockTimeoutMs());

    assertEquals(List.of("a#2"), deliveries(next(queue.member(EXPLICIT))));
    slow.acknowledge(held.get(0), ACCEPT);
    assertInstanceOf(InvalidRecordStateException.class, commit(slow).orElseThrow());
  }

  @ParameterizedTest(name = "with commitSync: {0}")
  @ValueSource(booleans = {true, false})
  void renewedRecordStaysLockedBeyondTheLockDuration(boolean commits) throws Exception {
    Duration lock = Duration.ofSeconds(4);
    queue.create(Map.of()).set("share.record.lock.duration.ms", "" + lock.toMillis()).send("a");
    var member = queue.member(EXPLICIT);
    var held = next(member);
    var other = queue.member(EXPLICIT);

    long end = System.nanoTime() + lock.plusSeconds(1).toNanos();
    while (System.nanoTime() < end) {
      member.acknowledge(held.get(0), RENEW);
      if (commits) {
        assertEquals(Optional.empty(), commit(member));
      }
      held.clear(); // The client returns a renewed record from a poll that begins after the answer.
      Await.until(
          "the record is renewed",
          () -> {
            member.poll(POLL).forEach(held::add);
            return !held.isEmpty();
          });
      assertEquals(List.of("a#1"), deliveries(held));
      assertEquals(0, other.poll(POLL).count());
    }
    acknowledge(member, held, record -> ACCEPT);
    queue.awaitStartOffset(1);
  }

  @Test
  void recordIsGivenUpAtTheDeliveryLimit() throws Exception {
    queue.create(Map.of()).set("share.delivery.count.limit", "3").send("poison");
    var member = queue.member(EXPLICIT);
    for (int count = 1; count <= 3; count++) {
      var records = next(member);
      assertEquals(List.of("poison#" + count), deliveries(records));
      acknowledge(member, records, record -> RELEASE);
    }
    queue.send("next");
    assertEquals(List.of("next#1"), deliveries(accept(member, 1)));
    queue.awaitStartOffset(2);
  }

  @Test
  void onlyRecordLimitSplitsABatch() throws Exception {
    queue.create(Map.of()).send("a", "b", "c", "d", "e");
    assertEquals(List.of("a", "b"), valuesOf(next(queue.member(atMost(2)))));

    queue.awaitStartOffset(0);
    var byBatch =
        queue.member(Map.of("share.acknowledgement.mode", "explicit", "max.poll.records", "1"));
    assertEquals(List.of("c#1", "d#1", "e#1"), deliveries(accept(byBatch, 3)));
  }

  // ---- what is in the log

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
  void compressedBatchIsDeliveredInParts(String codec) throws Exception {
    queue.create(Map.of());
    var settings = Map.of("compression.type", codec, "linger.ms", "10000");
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), settings)) {
      KafkaClients.send(producer, queue.partition(), KafkaClients.values("v", 100));
    }
    assertEquals(KafkaClients.values("v", 100), valuesOf(accept(queue.member(atMost(30)), 100)));
    queue.awaitStartOffset(100);
  }

  @Test
  void readCommittedSkipsAbortedRecordsAndStopsAtAnOpenTransaction() throws Exception {
    queue.create(Map.of()).set("share.isolation.level", "read_committed");
    try (var producer = transactional()) {
      write(producer, "aborted");
      producer.abortTransaction();
      write(producer, "committed");
      producer.commitTransaction();
      write(producer, "open, then aborted");
      queue.send("behind it");

      var member = queue.member(EXPLICIT);
      assertEquals(List.of("committed#1"), deliveries(accept(member, 1)));
      assertEquals(0, member.poll(POLL.multipliedBy(5)).count());
      producer.abortTransaction();
      assertEquals(List.of("behind it#1"), deliveries(accept(member, 1)));
      queue.send("last");
      assertEquals(List.of("last#1"), deliveries(accept(member, 1)));
      queue.awaitStartOffset(8); // Five records and three markers.
    }
  }

  @Test
  void readUncommittedDeliversAbortedRecordsButNoMarkers() throws Exception {
    queue.create(Map.of()).set("share.isolation.level", "read_uncommitted");
    try (var producer = transactional()) {
      write(producer, "aborted");
      producer.abortTransaction();
      write(producer, "open");
      assertEquals(List.of("aborted", "open"), valuesOf(accept(queue.member(EXPLICIT), 2)));
      queue.awaitStartOffset(3);
    }
  }

  private Producer<String, String> transactional() {
    var producer =
        KafkaClients.producer(FIXTURE.bootstrap(), Map.of("transactional.id", queue.name));
    producer.initTransactions();
    return producer;
  }

  private void write(Producer<String, String> producer, String value) throws Exception {
    producer.beginTransaction();
    KafkaClients.send(producer, queue.partition(), List.of(value));
  }

  @Test
  void offsetsThatCompactionRemovedDoNotHoldTheGroupBack() throws Exception {
    queue.create(
        Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
    long now = System.currentTimeMillis();
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of("linger.ms", "10000"))) {
      // Gaps at the start of the log, inside a batch, at the end of one, and between two.
      List<String> batches = List.of("xy", "axbx", "xy", "cxy", "z");
      for (int i = 0; i < batches.size(); i++) {
        for (String key : batches.get(i).split("")) {
          long timestamp = now - 10_000 + i * 1_000L; // Each batch begins a segment.
          producer.send(new ProducerRecord<>(queue.name, 0, timestamp, key, key + i));
        }
        producer.flush();
      }
    }
    List<String> kept = List.of("a1", "b1", "c3", "x3", "y3", "z4");
    Await.until(
        "the log is compacted",
        () ->
            valuesOf(KafkaClients.readAll(FIXTURE.bootstrap(), queue.partition(), kept.size()))
                .equals(kept));

    assertEquals(kept, valuesOf(accept(queue.member(atMost(2)), kept.size())));
    queue.awaitStartOffset(12);
  }

  @Test
  void groupGoesOnBehindDeletedRecords() throws Exception {
    queue.create(Map.of()).send("a");
    var member = queue.member(EXPLICIT);
    accept(member, 1);
    queue.send("b", "c", "d");
    get(
        queue
            .admin
            .deleteRecords(Map.of(queue.partition(), RecordsToDelete.beforeOffset(3)))
            .all());

    assertEquals(List.of("d#1"), deliveries(accept(member, 1)));
    queue.awaitStartOffset(4);
  }

  // ---- where a group starts

  @Test
  void newGroupStartsAtTheEndByDefault() throws Exception {
    KafkaClients.createTopic(queue.admin, queue.name);
    queue.send("old");
    var member = queue.member(EXPLICIT);
    var got = new ArrayList<ConsumerRecord<String, String>>();
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
      Await.until(
          "a record comes",
          () -> {
            KafkaClients.send(producer, queue.partition(), List.of("new"));
            member.poll(POLL).forEach(got::add);
            return !got.isEmpty();
          });
    }
    assertEquals("new", got.get(0).value());
  }

  @Test
  void newGroupStartsByDuration() throws Exception {
    queue.create(Map.of()).set("share.auto.offset.reset", "by_duration:PT1H");
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
      for (int minutes : List.of(120, 30, 0)) {
        long timestamp = System.currentTimeMillis() - Duration.ofMinutes(minutes).toMillis();
        producer.send(new ProducerRecord<>(queue.name, 0, timestamp, null, "" + minutes)).get();
      }
    }
    assertEquals(List.of("30", "0"), valuesOf(accept(queue.member(EXPLICIT), 2)));
  }

  @Test
  void acceptedRecordsComeAgainAfterTheOffsetIsReset() throws Exception {
    queue.create(Map.of()).send("a", "b", "c");
    var member = queue.member(EXPLICIT);
    accept(member, 3);
    member.close();
    Map<TopicPartition, Long> reset = Map.of(queue.partition(), 1L);
    get(queue.admin.alterShareGroupOffsets(queue.name, reset).all());

    assertEquals(List.of("b#1", "c#1"), deliveries(accept(queue.member(EXPLICIT), 2)));
  }

  @Test
  void memberGoesOnWithATopicThatWasCreatedAgain() throws Exception {
    queue.create(Map.of()).send("a", "b");
    var member = queue.member(EXPLICIT);
    accept(member, 2);
    get(queue.admin.deleteTopics(List.of(queue.name)).all());
    queue.create(Map.of()).send("c");

    assertEquals(List.of("c#1"), deliveries(accept(member, 1)));
  }
}
