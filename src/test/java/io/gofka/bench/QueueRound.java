package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** How fast one of Kafka's share consumers, with default settings, receives and accepts records. */
record QueueRound(int records) implements Round {
  private static final Measure RATE =
      Measure.forInformation("Received and accepted, the best of five passes", "records/s");
  private static final Measure CPU =
      Measure.forInformation("The broker's CPU per record, in the last three", "µs");

  private static final int WARM_UP_PASSES = 2;
  private static final int PASSES = 5;
  private static final byte[] VALUE = new byte[100];

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    try (Broker broker =
        process.apply(
            settings
                .with("share.coordinator.state.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.min.isr", "1"))) {
      broker.prepare();
      broker.start();
      FsyncLoad.createTopic(broker.bootstrap(), "jobs", 1, Map.of());
      try (var producer =
          new KafkaProducer<>(
              Map.of("bootstrap.servers", broker.bootstrap()),
              new ByteArraySerializer(),
              new ByteArraySerializer())) {
        for (int i = 0; i < records; i++) {
          producer.send(new ProducerRecord<>("jobs", VALUE));
        }
      }
      new Load(broker.bootstrap()).checkStored("jobs", records);
      CpuTime before = CpuTime.NONE;
      for (int pass = 0; pass < PASSES; pass++) {
        if (pass == WARM_UP_PASSES) {
          before = CpuTime.of(broker);
        }
        results.merge(RATE, recordsPerSecond(broker.bootstrap(), "queue-" + pass), Math::max);
      }
      double millions = (PASSES - WARM_UP_PASSES) * (records / 1e6);
      results.putAll(CpuTime.of(broker).minus(before).per(millions).as(CPU));
    }
    return results;
  }

  /** From the first record on. */
  private double recordsPerSecond(String bootstrap, String groupId) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      var earliest =
          new AlterConfigOp(
              new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
      admin
          .incrementalAlterConfigs(
              Map.of(new ConfigResource(ConfigResource.Type.GROUP, groupId), List.of(earliest)))
          .all()
          .get();
    }
    try (var consumer =
        new KafkaShareConsumer<>(
            Map.of("bootstrap.servers", bootstrap, "group.id", groupId),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      consumer.subscribe(List.of("jobs"));
      var received = new BitSet(records);
      int first = next(consumer, received);
      long beganNs = System.nanoTime();
      for (int read = first; read < records; ) {
        read += next(consumer, received);
      }
      double rate = (records - first) * 1e9 / (System.nanoTime() - beganNs);
      var answers = consumer.commitSync();
      if (answers.values().stream().anyMatch(Optional::isPresent)) {
        throw new AssertionError("the last records were not accepted: " + answers);
      }
      return rate;
    }
  }

  /** Fails if a record comes a second time. */
  private static int next(KafkaShareConsumer<byte[], byte[]> consumer, BitSet received) {
    var polled = consumer.poll(Duration.ofMinutes(1));
    if (polled.isEmpty()) {
      throw new AssertionError("no record for a minute");
    }
    for (var record : polled) {
      int offset = Math.toIntExact(record.offset());
      if (received.get(offset)) {
        throw new AssertionError("offset " + offset + " came twice");
      }
      received.set(offset);
    }
    return polled.count();
  }
}
