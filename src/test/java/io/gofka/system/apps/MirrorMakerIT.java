package io.gofka.system.apps;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.TopicReader;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.FrameworkProcess;
import io.gofka.system.process.Ports;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** MirrorMaker 2 between Apache Kafka and Gofka, in both directions at once and exactly once. */
@InLongRuns
class MirrorMakerIT {
  private static final String TOPIC = "orders";
  private static final int RECORDS = 20;
  private static final Map<String, String> TOPIC_SETTINGS =
      Map.of("retention.ms", "7777777", "max.message.bytes", "500000");

  /** A cluster, by the name that MirrorMaker knows it by. */
  private record Side(String alias, String bootstrap, Admin admin) implements AutoCloseable {
    Side(String alias, Broker broker) {
      this(alias, broker.bootstrap(), KafkaClients.admin(broker.bootstrap()));
    }

    /** The name of its topic in the other cluster. */
    String copy() {
      return alias + "." + TOPIC;
    }

    String group() {
      return "billing-of-" + alias;
    }

    @Override
    public void close() {
      admin.close();
    }
  }

  private final FrameworkProcess mirrorMaker =
      FrameworkProcess.withKafkasConnectors(
          "mirror-maker", "org.apache.kafka.connect.mirror.MirrorMaker");

  @Test
  void recordsSettingsAndGroupOffsetsArriveInBothDirections() throws Exception {
    try (Broker apacheBroker = new ApacheKafkaProcess(brokerSettings("mirror-apache"));
        Broker gofkaBroker = Broker.create(brokerSettings("mirror-gofka"));
        mirrorMaker) {
      apacheBroker.start();
      gofkaBroker.start();
      try (var apache = new Side("apache", apacheBroker);
          var gofka = new Side("gofka", gofkaBroker)) {
        fill(apache);
        fill(gofka);

        mirrorMaker.launch(mirrorSettings(apache, gofka));

        assertMirrored(apache, gofka);
        assertMirrored(gofka, apache);
        assertChangesFollow(apache, gofka);
        assertChangesFollow(gofka, apache);
        assertEquals(List.of(), mirrorMaker.errors());
      }
    }
  }

  /**
   * Writes a topic, and offsets of a group that has read it. Because of the aborted records, the
   * offsets are different ones in the copy.
   */
  private static void fill(Side side) throws Exception {
    TopicPartition partition = KafkaClients.createTopic(side.admin(), TOPIC, 1, TOPIC_SETTINGS);
    write(side, "aborted ", false);
    long end = write(side, "read ", true);
    var offsets = Map.of(partition, new OffsetAndMetadata(end));
    get(side.admin().alterConsumerGroupOffsets(side.group(), offsets).all());
  }

  /** Writes one transaction, and returns the offset behind its last record. */
  private static long write(Side side, String prefix, boolean commit) throws Exception {
    long end = 0;
    try (var producer =
        KafkaClients.producer(side.bootstrap(), Map.of("transactional.id", "writer"))) {
      producer.initTransactions();
      producer.beginTransaction();
      for (String value : KafkaClients.values(prefix, RECORDS)) {
        var record = new ProducerRecord<>(TOPIC, 0, "key of " + value, value);
        record.headers().add("origin", KafkaClients.bytes(side.alias()));
        end = producer.send(record).get().offset() + 1;
      }
      if (commit) {
        producer.commitTransaction();
      } else {
        producer.abortTransaction();
      }
    }
    return end;
  }

  private void assertMirrored(Side from, Side to) throws Exception {
    var copy = new TopicPartition(from.copy(), 0);
    try (var originals = TopicReader.committed(from.bootstrap(), TOPIC, 1);
        var copies = TopicReader.committed(to.bootstrap(), copy.topic(), 1)) {
      mirrorMaker.await(copy + " has the records", () -> copies.poll().size() >= RECORDS);
      long end = copies.poll().get(RECORDS - 1).offset() + 1;
      mirrorMaker.await(
          from.group() + " has offset " + end + " in " + copy,
          () -> {
            var offsets = to.admin().listConsumerGroupOffsets(from.group());
            return get(offsets.partitionsToOffsetAndMetadata()).get(copy).offset() == end;
          });

      write(from, "unread ", true);
      mirrorMaker.await(copy + " has the new records", () -> copies.poll().size() >= 2 * RECORDS);
      assertEquals(contentOf(originals.readToEnd()), contentOf(copies.readToEnd()));
    }
    assertEquals(TOPIC_SETTINGS, ownSettings(to, copy.topic()));

    var member = Map.of("group.id", from.group(), "isolation.level", "read_committed");
    try (var consumer = KafkaClients.consumer(to.bootstrap(), member)) {
      consumer.subscribe(List.of(copy.topic()));
      assertEquals(
          KafkaClients.values("unread ", RECORDS),
          KafkaClients.valuesOf(KafkaClients.read(consumer, RECORDS)),
          "the group goes on in the other cluster");
    }
  }

  private void assertChangesFollow(Side from, Side to) throws Exception {
    var changes =
        List.of(
            new AlterConfigOp(new ConfigEntry("retention.ms", "8888888"), AlterConfigOp.OpType.SET),
            new AlterConfigOp(
                new ConfigEntry("max.message.bytes", null), AlterConfigOp.OpType.DELETE));
    get(from.admin().incrementalAlterConfigs(Map.of(resourceOf(TOPIC), changes)).all());
    get(from.admin().createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2))).all());

    mirrorMaker.await(
        from.copy() + " has the new settings",
        () -> ownSettings(to, from.copy()).equals(Map.of("retention.ms", "8888888")));
    KafkaClients.send(from.bootstrap(), new TopicPartition(TOPIC, 1), List.of("in a new one"));
    try (var copies = TopicReader.committed(to.bootstrap(), from.copy(), 2)) {
      mirrorMaker.await(
          from.copy() + " has the record of the new partition",
          () -> copies.poll().stream().anyMatch(record -> record.partition() == 1));
    }
  }

  private static List<String> contentOf(List<ConsumerRecord<String, String>> records) {
    var content = new ArrayList<String>();
    for (var record : records) {
      content.add(
          record.timestamp() + " " + record.key() + " " + record.value() + " " + record.headers());
    }
    return content;
  }

  /** The settings that are made for the topic itself. */
  private static Map<String, String> ownSettings(Side side, String topic) throws Exception {
    var resource = resourceOf(topic);
    var own = new TreeMap<String, String>();
    get(side.admin().describeConfigs(List.of(resource)).all()).get(resource).entries().stream()
        .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
        .forEach(entry -> own.put(entry.name(), entry.value()));
    return own;
  }

  private static ConfigResource resourceOf(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }

  private static BrokerSettings brokerSettings(String name) {
    return BrokerSettings.named(name).with("transaction.state.log.num.partitions", "2");
  }

  private static Map<String, String> mirrorSettings(Side one, Side other) {
    var settings = new HashMap<String, String>();
    settings.put("clusters", one.alias() + "," + other.alias());
    settings.put(one.alias() + "->" + other.alias() + ".enabled", "true");
    settings.put(other.alias() + "->" + one.alias() + ".enabled", "true");
    for (Side side : List.of(one, other)) {
      settings.put(side.alias() + ".bootstrap.servers", side.bootstrap());
      settings.put(side.alias() + ".exactly.once.source.support", "enabled");
      settings.put(side.alias() + ".consumer.isolation.level", "read_committed");
      settings.put(side.alias() + ".offset.storage.partitions", "2");
      settings.put(side.alias() + ".status.storage.partitions", "2");
      settings.put(side.alias() + ".plugin.discovery", "service_load");
    }
    settings.put("plugin.discovery", "service_load"); // Otherwise it reads all classes of all jars.
    settings.put("dedicated.mode.enable.internal.rest", "true"); // Exactly once needs it.
    settings.put("listeners", "http://127.0.0.1:" + Ports.free());
    settings.put("sync.group.offsets.enabled", "true");
    settings.put("offset.lag.max", "0"); // Group offsets are translated exactly.
    settings.put("replication.factor", "1");
    for (String store : List.of("config", "offset", "status")) {
      settings.put(store + ".storage.replication.factor", "1");
    }
    for (String topic : List.of("checkpoints", "heartbeats", "offset-syncs")) {
      settings.put(topic + ".topic.replication.factor", "1");
    }
    for (String task :
        List.of(
            "refresh.topics",
            "refresh.groups",
            "sync.topic.configs",
            "sync.topic.acls",
            "sync.group.offsets",
            "emit.checkpoints")) {
      settings.put(task + ".interval.seconds", "2");
    }
    return settings;
  }
}
