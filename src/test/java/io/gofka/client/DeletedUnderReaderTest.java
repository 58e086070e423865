package io.gofka.client;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.client.Position.offset;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's clients write and delete the records that a client without settings reads. */
@InCi
class DeletedUnderReaderTest {
  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  /** In each partition; much more than a reader fetches ahead. */
  private static final int RECORDS = 2_000;

  private static final int DELETED = RECORDS - 10;

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final Gofka kafka =
      Gofka.builder(NODE.address()).instrument(MicrometerMetrics.of(meters)).connect();

  @AfterEach
  void close() {
    kafka.close();
  }

  private static Topic<String, String> fill(String name, int partitions) throws Exception {
    NODE.admin().createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
    try (var producer = NODE.producer(Map.of())) {
      for (int i = 0; i < partitions * RECORDS; i++) {
        producer.send(new ProducerRecord<>(name, i % partitions, null, "v".repeat(2_000)));
      }
    }
    return Topic.ofStrings(name);
  }

  private static org.apache.kafka.common.TopicPartition partition(Topic<?, ?> topic, int number) {
    return new org.apache.kafka.common.TopicPartition(topic.name(), number);
  }

  private static void delete(Topic<?, ?> topic, int partition, long before) throws Exception {
    var wanted = Map.of(partition(topic, partition), RecordsToDelete.beforeOffset(before));
    NODE.admin().deleteRecords(wanted).all().get();
  }

  private static <T> AssertSubscriber<T> takeOne(Multi<T> records) {
    return records.subscribe().withSubscriber(AssertSubscriber.create(1)).awaitItems(1, Hang.LIMIT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readFailsAndNamesAllDeletedOffsetsThatItHasNotGiven(boolean hasEnd) throws Exception {
    var topic = fill("read-" + hasEnd, 2);
    var reader =
        takeOne(hasEnd ? kafka.read(topic, earliest(), latest()) : kafka.read(topic, earliest()));
    delete(topic, 0, DELETED);
    delete(topic, 1, DELETED);

    reader.request(Long.MAX_VALUE).awaitFailure(Hang.LIMIT);

    var failure = assertInstanceOf(GofkaException.Refused.class, reader.getFailure());
    assertEquals(Optional.of("OFFSET_OUT_OF_RANGE"), failure.code());
    for (int number : List.of(0, 1)) {
      long given = reader.getItems().stream().filter(it -> it.partition() == number).count();
      String named =
          "offsets %s to %s of %s-%s".formatted(given, DELETED - 1, topic.name(), number);
      assertTrue(failure.getMessage().contains(named), named + " in: " + failure.getMessage());
    }
  }

  @Test
  void onlyOffsetsOfTheRangeAreNamed() throws Exception {
    var topic = fill("part", 1);
    var reader = takeOne(kafka.read(topic, earliest(), offset(1_500)));
    delete(topic, 0, RECORDS);

    reader.request(Long.MAX_VALUE).awaitFailure(Hang.LIMIT);

    reader.assertFailedWith(
        GofkaException.Refused.class,
        "offsets %s to 1499 of part-0.".formatted(reader.getItems().size()));
  }

  @Test
  void deletionOfRecordsThatWereReadIsNoFailure() throws Exception {
    var topic = fill("behind", 1);
    delete(topic, 0, 5);
    var reader = takeOne(kafka.read(topic, offset(0), latest()));
    delete(topic, 0, 6);

    reader.request(Long.MAX_VALUE).awaitCompletion(Hang.LIMIT);

    assertEquals(RECORDS - 5, reader.getItems().size());
  }

  @Test
  void rangeOfATopicThatIsCreatedAgainFails() throws Exception {
    var topic = fill("again", 1);
    var reader = takeOne(kafka.read(topic, earliest(), latest()));
    NODE.admin().deleteTopics(List.of("again")).all().get();
    NODE.admin().createTopics(List.of(new NewTopic("again", 1, (short) 1))).all().get();

    reader.request(Long.MAX_VALUE).awaitFailure(Hang.LIMIT);

    reader.assertFailedWith(GofkaException.Refused.class, "again-0 has lost its records");
  }

  @Test
  void groupGoesOnAndTellsAndCountsWhatItHasMissed() throws Exception {
    var topic = fill("grouped", 1);
    var committed = Map.of(partition(topic, 0), new OffsetAndMetadata(7));
    NODE.admin().alterConsumerGroupOffsets("billing", committed).all().get();
    delete(topic, 0, DELETED);
    List<ConsumerEvent> events = new CopyOnWriteArrayList<>();

    var member =
        kafka.consume(topic).group("billing", latest()).onEvent(events::add).stream()
            .invoke(Delivery::ack)
            .map(delivery -> delivery.item().offset())
            .subscribe()
            .withSubscriber(AssertSubscriber.create(Long.MAX_VALUE))
            .awaitItems(RECORDS - DELETED, Hang.LIMIT);

    assertEquals(LongStream.range(DELETED, RECORDS).boxed().toList(), member.getItems());
    assertEquals(DELETED - 7, meters.get("gofka.client.consumer.missed").counter().count());
    var missed = new ConsumerEvent.Missed(new TopicPartition("grouped", 0), 7, DELETED);
    Await.until(events::toString, () -> events.contains(missed));
  }
}
