package io.gofka.system.tiered;

import static io.gofka.system.TieredTopic.ONLY_IN_THE_BUCKET;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.TieredTopic;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.S3Server;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Local retention with a real server, when objects vanish or offsets have no records. */
@InLongRuns
class TieredRepairIT {
  private static final List<String> VALUES = List.of("first", "second", "third");
  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("tiered-repair")
          .with("log.retention.check.interval.ms", "200")
          .allowingInLog("can't be read from the bucket");

  @Test
  void lostObjectsAreReplacedBeforeTheirRecordsLeaveTheDisk() throws Exception {
    try (S3Server server = S3Server.seaweedFs();
        Bucket bucket = server.open(Map.of());
        Broker node = server.node(SETTINGS);
        Admin admin = KafkaClients.admin(node.bootstrap())) {
      node.start();
      var emptied = uploaded(node, new TieredTopic("emptied", admin, bucket));
      var holed = uploaded(node, new TieredTopic("holed", admin, bucket));
      var unlisted = uploaded(node, new TieredTopic("unlisted", admin, bucket));
      removeFromDisk(unlisted);
      node.stop();
      emptied.keys().forEach(bucket::delete);
      bucket.delete(holed.keys().stream().filter(key -> key.endsWith(".log")).toList().get(1));
      bucket.delete(unlisted.newestManifest().toString());
      node.start();

      for (TieredTopic topic : List.of(emptied, holed, unlisted)) {
        removeFromDisk(topic);
        assertEquals(
            VALUES,
            KafkaClients.valuesOf(
                KafkaClients.readAll(node.bootstrap(), topic.partition(), VALUES.size())));
      }
    }
  }

  @Test
  void topicThatWasCompactedKeepsItsRecords() throws Exception {
    try (S3Server server = S3Server.seaweedFs();
        Bucket bucket = server.open(Map.of());
        Broker node = server.node(SETTINGS.with("log.cleaner.backoff.ms", "300"));
        Admin admin = KafkaClients.admin(node.bootstrap())) {
      node.start();
      var topic = new TieredTopic("compacted", admin, bucket);
      KafkaClients.createTopic(
          admin,
          topic.name(),
          1,
          Map.of(
              "cleanup.policy",
              "compact",
              "segment.bytes",
              "1048576",
              "min.cleanable.dirty.ratio",
              "0.001",
              "retention.ms",
              "-1"));
      try (var producer = KafkaClients.producer(node.bootstrap(), Map.of())) {
        for (int i = 0; i < 100; i++) {
          producer
              .send(
                  new ProducerRecord<>(
                      topic.name(), i % 20 == 0 ? "key-" + i : "shared", "x".repeat(100_000)))
              .get();
        }
      }
      List<Long> left =
          LongStream.concat(LongStream.of(0, 20, 40, 60, 80), LongStream.range(89, 100))
              .boxed()
              .toList();
      Await.until(
          () -> "the topic is compacted", () -> left.equals(offsets(node, topic, left.size())));
      topic.set("cleanup.policy", "delete");
      topic.set("local.retention.ms", "1000");
      topic.set("gofka.remote.upload.ms", "1000");
      topic.set("remote.storage.enable", "true");
      topic.awaitOffset(OffsetSpec.earliestLocal(), 100);

      assertEquals(0, topic.offset(OffsetSpec.earliest()));
      assertEquals(left, offsets(node, topic, left.size()));
    }
  }

  private static List<Long> offsets(Broker node, TieredTopic topic, int count) {
    return KafkaClients.readAll(node.bootstrap(), topic.partition(), count).stream()
        .map(ConsumerRecord::offset)
        .toList();
  }

  private static TieredTopic uploaded(Broker node, TieredTopic topic) throws Exception {
    Map<String, String> settings = new HashMap<>(ONLY_IN_THE_BUCKET);
    settings.remove("local.retention.ms");
    KafkaClients.createTopic(topic.admin(), topic.name(), 1, settings);
    for (int offset = 0; offset < VALUES.size(); offset++) {
      KafkaClients.send(node.bootstrap(), topic.partition(), List.of(VALUES.get(offset)));
      topic.awaitOffset(OffsetSpec.latestTiered(), offset);
    }
    return topic;
  }

  private static void removeFromDisk(TieredTopic topic) throws Exception {
    topic.set("local.retention.ms", "1");
    topic.awaitOffset(OffsetSpec.earliestLocal(), VALUES.size());
  }
}
