package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.LIMIT;
import static io.gofka.system.KafkaClients.get;

import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/** The source or the target of a mirror: its brokers, and Kafka's clients for them. */
final class Side implements AutoCloseable {
  /** What a consumer sees of a record, but for the leader epoch. */
  record Seen(
      int partition, long offset, String timestamp, String key, String value, String headers) {
    static Seen of(ConsumerRecord<String, String> record) {
      return new Seen(
          record.partition(),
          record.offset(),
          record.timestampType() + " " + record.timestamp(),
          record.key(),
          record.value(),
          record.headers().toString());
    }
  }

  private final List<Broker> nodes;
  private final Map<String, String> login;
  private Admin admin;

  /** Brokers that have not been started, and the properties that their clients need. */
  Side(Iterable<? extends Broker> nodes, Map<String, String> login) {
    this.nodes = new ArrayList<>();
    nodes.forEach(this.nodes::add);
    this.login = login;
  }

  Side(Broker only) {
    this(List.of(only), Map.of());
  }

  List<Broker> nodes() {
    return nodes;
  }

  String bootstrap() {
    return nodes.stream().map(Broker::bootstrap).collect(Collectors.joining(","));
  }

  Admin admin() {
    if (admin == null) {
      admin = Admin.create(new HashMap<>(loggedIn(Map.of("bootstrap.servers", bootstrap()))));
    }
    return admin;
  }

  Producer<String, String> producer(Map<String, String> settings) {
    return KafkaClients.producer(bootstrap(), loggedIn(settings));
  }

  Consumer<String, String> consumer(Map<String, String> settings) {
    return KafkaClients.consumer(bootstrap(), loggedIn(settings));
  }

  private Map<String, String> loggedIn(Map<String, String> settings) {
    var all = new HashMap<>(login);
    all.putAll(settings);
    return all;
  }

  /** Creates a topic with a replica on each broker, and waits until its partitions are led. */
  void createTopic(String name, int partitions, Map<String, String> settings) throws Exception {
    var topic = new NewTopic(name, partitions, (short) nodes.size()).configs(settings);
    get(admin().createTopics(List.of(topic)).all());
    var ends = new HashMap<TopicPartition, OffsetSpec>();
    for (int partition = 0; partition < partitions; partition++) {
      ends.put(new TopicPartition(name, partition), OffsetSpec.latest());
    }
    Await.until(name + " is led", LIMIT, () -> get(admin().listOffsets(ends).all()) != null);
  }

  /** All records of a topic, by partition and offset; none if there is no such topic. */
  List<Seen> read(String topic, String isolation) {
    var settings = new HashMap<>(Map.of("isolation.level", isolation, "fetch.max.wait.ms", "10"));
    settings.put("allow.auto.create.topics", "false");
    try (var consumer = consumer(settings)) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(info -> new TopicPartition(topic, info.partition()))
              .toList();
      consumer.assign(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<Seen> records = new ArrayList<>();
      Await.until(
          topic + " is read up to " + ends,
          LIMIT,
          () -> {
            if (partitions.stream().allMatch(one -> consumer.position(one) >= ends.get(one))) {
              return true;
            }
            consumer.poll(Duration.ofMillis(20)).forEach(record -> records.add(Seen.of(record)));
            return false;
          });
      records.sort(Comparator.comparing(Seen::partition).thenComparing(Seen::offset));
      return records;
    }
  }

  /** Stops all at once: one after the other, the last ones would wait for a lost majority. */
  @Override
  public void close() {
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
    nodes.stream().filter(Broker::isRunning).forEach(Broker::terminate);
    nodes.forEach(Broker::close);
  }
}
