package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** The source or the target of a mirror: its brokers, and Kafka's clients for them. */
public final class Side implements AutoCloseable {
  /** What a consumer sees of a record, but for the leader epoch. */
  public record Seen(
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
  public Side(Iterable<? extends Broker> nodes, Map<String, String> login) {
    this.nodes = new ArrayList<>();
    nodes.forEach(this.nodes::add);
    this.login = login;
  }

  public Side(Broker only) {
    this(List.of(only), Map.of());
  }

  public List<Broker> nodes() {
    return nodes;
  }

  public String bootstrap() {
    return nodes.stream().map(Broker::bootstrap).collect(Collectors.joining(","));
  }

  public Admin admin() {
    if (admin == null) {
      admin = Admin.create(new HashMap<>(loggedIn(Map.of("bootstrap.servers", bootstrap()))));
    }
    return admin;
  }

  public Producer<String, String> producer(Map<String, String> settings) {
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
  public void createTopic(String name, int partitions, Map<String, String> settings)
      throws Exception {
    var topic = new NewTopic(name, partitions, (short) nodes.size()).configs(settings);
    get(admin().createTopics(List.of(topic)).all());
    Await.until(name + " is led", () -> ends(name).size() == partitions);
  }

  private List<TopicPartitionInfo> partitions(String topic) throws Exception {
    return get(admin().describeTopics(List.of(topic)).allTopicNames()).get(topic).partitions();
  }

  /** High watermarks by partition. */
  public Map<Integer, Long> ends(String topic) throws Exception {
    var asked = new HashMap<TopicPartition, OffsetSpec>();
    partitions(topic)
        .forEach(p -> asked.put(new TopicPartition(topic, p.partition()), OffsetSpec.latest()));
    var ends = new HashMap<Integer, Long>();
    get(admin().listOffsets(asked).all())
        .forEach((p, end) -> ends.put(p.partition(), end.offset()));
    return ends;
  }

  /** Of partition 0. */
  public Broker leader(String topic) throws Exception {
    return nodes.get(partitions(topic).get(0).leader().id() - 1);
  }

  public boolean isInSync(String topic) throws Exception {
    return partitions(topic).stream().allMatch(p -> p.isr().size() == p.replicas().size());
  }

  /** A null value removes the setting. */
  void set(String topic, String key, String value) throws Exception {
    var type = value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
    var change = List.of(new AlterConfigOp(new ConfigEntry(key, value), type));
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    get(admin().incrementalAlterConfigs(Map.of(resource, change)).all());
  }

  public String setting(String topic, String key) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return get(admin().describeConfigs(List.of(resource)).all()).get(resource).get(key).value();
  }

  /** In partition 0. */
  public void deleteBefore(String topic, long offset) throws Exception {
    var records = Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset));
    get(admin().deleteRecords(records).all());
  }

  /** One batch for each partition, from a producer of its own. */
  public void send(Map<String, String> settings, String topic, int records) {
    var lingering = new HashMap<>(settings);
    lingering.put("linger.ms", "20000");
    try (var producer = producer(lingering)) {
      send(producer, topic, records);
    }
  }

  /** Sends the keys k0, k1, … to each partition, and waits until they are acknowledged. */
  public static void send(Producer<String, String> producer, String topic, int records) {
    var sent = new ArrayList<Future<RecordMetadata>>();
    for (PartitionInfo partition : producer.partitionsFor(topic)) {
      for (int i = 0; i < records; i++) {
        var record = new ProducerRecord<>(topic, partition.partition(), "k" + i, "value-" + i);
        record.headers().add("number", new byte[] {(byte) i}).add("empty", null);
        sent.add(producer.send(record));
      }
    }
    producer.flush();
    sent.forEach(result -> assertDoesNotThrow(() -> result.get()));
  }

  static Path firstSegment(Broker broker, String partition) {
    Path logs = broker.dataDir().resolve(broker instanceof GofkaProcess ? "logs" : "");
    return logs.resolve(partition).resolve("0".repeat(20) + ".log");
  }

  /** All records of a topic, by partition and offset; none if there is no such topic. */
  public List<Seen> read(String topic, String isolation) {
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
          () -> {
            if (partitions.stream().allMatch(one -> consumer.position(one) >= ends.get(one))) {
              return true;
            }
            consumer.poll(Duration.ofMillis(20)).forEach(record -> records.add(Seen.of(record)));
            return false;
          });
      records.sort(Comparator.comparingInt(Seen::partition).thenComparingLong(Seen::offset));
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
