package io.gofka.system.browser;

import static io.gofka.support.Hang.LIMIT_MS;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * What a cluster has after years: many topics and groups, and long names without a place to break.
 * The records are dead letters. A group has a member and a transaction is open until this is
 * closed.
 */
final class Crowd implements AutoCloseable {
  static final String TOPIC = name("Topic", 85);
  static final String LONGEST_TOPIC = name("Topic", 249);
  static final String GROUP = name("Group", 249);
  static final String STOPPED_GROUP = name("Stopped", 200);
  static final String USER = name("User", 120);

  private static final String CLIENT_ID = name("Client", 200);

  private final Map<String, Object> connection;
  private final KafkaProducer<String, String> producer;
  private final KafkaConsumer<String, String> member;

  Crowd(Map<String, Object> connection, int topics, int groups)
      throws ExecutionException, InterruptedException {
    this.connection = connection;
    try (Admin admin =
        Admin.create(with("request.timeout.ms", LIMIT_MS, "default.api.timeout.ms", LIMIT_MS))) {
      createTopics(admin, topics);
      producer =
          new KafkaProducer<>(
              with("transactional.id", name("Transaction", 200), "transaction.timeout.ms", 900_000),
              new StringSerializer(),
              new StringSerializer());
      producer.initTransactions();
      write();
      producer.commitTransaction();
      member =
          new KafkaConsumer<>(
              with("group.id", GROUP, "auto.offset.reset", "earliest"),
              new StringDeserializer(),
              new StringDeserializer());
      member.subscribe(List.of(TOPIC, LONGEST_TOPIC));
      Await.until("the group reads", () -> !member.poll(Duration.ofMillis(50)).isEmpty());
      member.commitSync();
      write();
      producer.commitTransaction();
      write();
      producer.flush();
      createGroups(admin, groups);
      var entity = new ClientQuotaEntity(Map.of("user", USER, "client-id", CLIENT_ID));
      var limit = new ClientQuotaAlteration.Op("producer_byte_rate", 1e9);
      admin
          .alterClientQuotas(List.of(new ClientQuotaAlteration(entity, List.of(limit))))
          .all()
          .get();
    }
  }

  /** It begins with a capital, so that lists in the order of names have it on their first page. */
  private static String name(String kind, int length) {
    return (kind + "_eu_west_order_fulfilment".repeat(10)).substring(0, length);
  }

  private Map<String, Object> with(String key, Object value, String otherKey, Object otherValue) {
    Map<String, Object> settings = new HashMap<>(connection);
    settings.putAll(Map.of("client.id", CLIENT_ID, key, value, otherKey, otherValue));
    return settings;
  }

  private static void createTopics(Admin admin, int count)
      throws ExecutionException, InterruptedException {
    List<NewTopic> topics = new ArrayList<>();
    topics.add(new NewTopic(TOPIC, Optional.of(3), Optional.empty()));
    topics.add(new NewTopic(LONGEST_TOPIC, Optional.of(3), Optional.empty()));
    for (int i = 0; i < count; i++) {
      topics.add(new NewTopic("topic-%04d".formatted(i), Optional.of(1), Optional.empty()));
    }
    admin.createTopics(topics).all().get();
  }

  private static void createGroups(Admin admin, int count)
      throws ExecutionException, InterruptedException {
    var offsets = Map.of(new TopicPartition(LONGEST_TOPIC, 0), new OffsetAndMetadata(0));
    List<KafkaFuture<Void>> commits = new ArrayList<>();
    commits.add(admin.alterConsumerGroupOffsets(STOPPED_GROUP, offsets).all());
    for (int i = 0; i < count; i++) {
      commits.add(admin.alterConsumerGroupOffsets("group-%04d".formatted(i), offsets).all());
      if (i % 100 == 0) { // A call's timeout also runs while the call waits in the client.
        commits.get(commits.size() - 1).get();
      }
    }
    KafkaFuture.allOf(commits.toArray(KafkaFuture<?>[]::new)).get();
  }

  private void write() {
    producer.beginTransaction();
    String value = "{\"%s\": \"%s\"}".formatted(name("field", 100), name("value", 200));
    Map<String, String> headers =
        Map.of(
            name("header", 100),
            name("text", 100),
            "dead-letter-topic",
            TOPIC,
            "dead-letter-partition",
            "0",
            "dead-letter-offset",
            "0");
    for (String topic : List.of(TOPIC, LONGEST_TOPIC)) {
      var record = new ProducerRecord<>(topic, 0, name("key", 200), value);
      headers.forEach((key, text) -> record.headers().add(key, text.getBytes(UTF_8)));
      producer.send(record);
    }
  }

  @Override
  public void close() {
    member.close();
    producer.abortTransaction();
    producer.close();
  }
}
