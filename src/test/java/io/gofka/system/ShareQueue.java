package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A topic and a share group of the same name, used through kafka-clients. */
public final class ShareQueue implements AutoCloseable {
  public static final Map<String, String> EXPLICIT =
      Map.of("share.acknowledgement.mode", "explicit");
  public static final Duration POLL = Duration.ofMillis(100);

  public final String name;
  public final Admin admin;
  private final String bootstrap;
  private final List<ShareConsumer<String, String>> members = new ArrayList<>();

  /** Creates neither topic nor group. */
  public ShareQueue(String bootstrap) {
    this.name = KafkaClients.fresh("queue");
    this.bootstrap = bootstrap;
    this.admin = KafkaClients.admin(bootstrap);
  }

  /** Members get their partitions within a fraction of a second. */
  public static BrokerSettings quick(BrokerSettings settings) {
    return settings
        .with("group.share.min.heartbeat.interval.ms", "100")
        .with("group.share.heartbeat.interval.ms", "100")
        .with("group.share.assignment.interval.ms", "0")
        .with("group.share.min.record.lock.duration.ms", "1000")
        .with("group.share.max.record.lock.duration.ms", "3600000")
        .with("group.share.record.lock.duration.ms", "3600000") // Only tests let locks expire.
        .with("share.coordinator.state.topic.num.partitions", "3");
  }

  /** Creates the topic with one partition, and lets the group start at its first record. */
  public ShareQueue create(Map<String, String> topicSettings) throws Exception {
    KafkaClients.createTopic(admin, name, 1, topicSettings);
    return set("share.auto.offset.reset", "earliest");
  }

  /** Changes a setting of the group. */
  public ShareQueue set(String key, String value) throws Exception {
    var group = new ConfigResource(ConfigResource.Type.GROUP, name);
    var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    get(admin.incrementalAlterConfigs(Map.of(group, List.of(change))).all());
    return this;
  }

  public TopicPartition partition() {
    return new TopicPartition(name, 0);
  }

  /** Appends the values as one batch. */
  public void send(String... values) throws Exception {
    try (var producer = KafkaClients.producer(bootstrap, Map.of("linger.ms", "10000"))) {
      KafkaClients.send(producer, partition(), List.of(values));
    }
  }

  /** Explicit acknowledgement, and at most this number of records for each poll. */
  public static Map<String, String> atMost(int records) {
    return Map.of(
        "share.acknowledgement.mode", "explicit",
        "share.acquire.mode", "record_limit",
        "max.poll.records", "" + records);
  }

  /** A subscribed member, which is closed with the queue. */
  public ShareConsumer<String, String> member(Map<String, String> settings) {
    var member = subscribe(bootstrap, name, settings);
    members.add(member);
    return member;
  }

  public static ShareConsumer<String, String> subscribe(
      String bootstrap, String name, Map<String, String> settings) {
    var all = new HashMap<String, Object>();
    all.put("bootstrap.servers", bootstrap);
    all.put("group.id", name);
    all.put("fetch.max.wait.ms", "100");
    all.put("reconnect.backoff.max.ms", "200");
    all.putAll(settings);
    var member = new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    member.subscribe(List.of(name));
    return member;
  }

  /**
   * The records of one long poll. Each poll asks for a fetch, so after several short ones the
   * member may acquire further records in the background, which a test expects elsewhere.
   */
  public static List<ConsumerRecord<String, String>> next(ShareConsumer<String, String> member) {
    var records = new ArrayList<ConsumerRecord<String, String>>();
    member.poll(LIMIT).forEach(records::add);
    if (records.isEmpty()) {
      throw new AssertionError("no record within " + LIMIT.toSeconds() + " s");
    }
    return records;
  }

  /** Polls and accepts until this number of records has come; the member must be explicit. */
  public static List<ConsumerRecord<String, String>> accept(
      ShareConsumer<String, String> member, int count) {
    var all = new ArrayList<ConsumerRecord<String, String>>();
    while (all.size() < count) {
      var records = next(member);
      acknowledge(member, records, record -> AcknowledgeType.ACCEPT);
      all.addAll(records);
    }
    return all;
  }

  /** Returns when the broker has confirmed the acknowledgements. */
  public static void acknowledge(
      ShareConsumer<String, String> member,
      List<ConsumerRecord<String, String>> records,
      Function<ConsumerRecord<String, String>, AcknowledgeType> type) {
    records.forEach(record -> member.acknowledge(record, type.apply(record)));
    Optional<Exception> failure = commit(member);
    if (failure.isPresent()) {
      throw new AssertionError("acknowledgements were refused", failure.get());
    }
  }

  /** Sends the acknowledgements; returns the error of one of their partitions. */
  public static Optional<Exception> commit(ShareConsumer<String, String> member) {
    return member.commitSync(LIMIT).values().stream()
        .<Exception>flatMap(Optional::stream)
        .findFirst();
  }

  /** For each record its value, {@code #} and its delivery count. */
  public static List<String> deliveries(List<ConsumerRecord<String, String>> records) {
    return records.stream()
        .map(record -> record.value() + "#" + record.deliveryCount().orElseThrow())
        .toList();
  }

  /** The group's start offsets by partition, as far as it has any. */
  public Map<Integer, Long> startOffsets() throws Exception {
    var listed = admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()));
    var offsets = new TreeMap<Integer, Long>();
    get(listed.partitionsToOffsetInfo(name))
        .forEach(
            (partition, info) -> {
              if (info != null) {
                offsets.put(partition.partition(), info.startOffset());
              }
            });
    return offsets;
  }

  /** Waits until the group is done with all records of partition 0 below this offset. */
  public void awaitStartOffset(long offset) {
    if (Broker.testsApacheKafka()) {
      return; // It stores a new start offset only with the next change.
    }
    var seen = new HashMap<Integer, Long>();
    Await.until(
        () -> "the start offset of " + name + " is " + offset + ", not " + seen,
        () -> {
          seen.putAll(startOffsets());
          return seen.equals(Map.of(0, offset));
        });
  }

  @Override
  public void close() {
    members.forEach(ShareConsumer::close);
    admin.close(Duration.ZERO);
  }
}
