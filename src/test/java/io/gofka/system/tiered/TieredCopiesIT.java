package io.gofka.system.tiered;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.valuesOf;
import static io.gofka.system.TieredTopic.ONLY_IN_THE_BUCKET;
import static io.gofka.system.tiered.TieredRestoreIT.assertPrints;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.tier.format.MarkObject;
import io.gofka.metadata.image.Mark;
import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.TieredTopic;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clusters from copied disks and a mistyped prefix, with SeaweedFS. */
class TieredCopiesIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("copies")
          .with("log.retention.check.interval.ms", "200")
          .with("gofka.remote.delete.delay.ms", "2000");
  private static final List<String> RECORDS = KafkaClients.values("original", 400);

  /** A delete delay has ten rounds. */
  private static final int ROUNDS_OF_TWO_DELAYS = 25;

  private final S3Server server = S3Server.seaweedFs();
  private final Bucket bucket = server.open(Map.of());

  TieredCopiesIT() throws IOException {}

  @AfterEach
  void stop() {
    try (server) {
      bucket.close();
    }
  }

  @Test
  @InLongRuns
  void originalKeepsEveryRecordWhateverItsCopyDoes() throws Exception {
    List<String> topics = List.of("idle", "deleted", "expired", "written");
    try (Broker original = server.node(SETTINGS);
        Broker staging = server.node(SETTINGS)) {
      original.start();
      create(original, topics);
      upload(original, topics, RECORDS.subList(0, 300), 300);
      original.stop();
      TestFolders.copy(original.dataDir(), staging.dataDir());
      original.start();
      upload(original, List.of("idle", "deleted"), RECORDS.subList(300, 400), 400);
      assertPrints(original, 0, "tiered claim", "There is nothing to claim");

      staging.start();
      awaitStatus(original, "Deletions in the bucket are paused.*`gofka tiered claim`");
      awaitStatus(staging, "Deletions in the bucket are paused");
      try (Admin admin = KafkaClients.admin(staging.bootstrap())) {
        get(admin.deleteTopics(List.of("deleted")).all());
        var expired = new TieredTopic("expired", admin, bucket);
        expired.set("retention.ms", "1");
        expired.awaitOffset(OffsetSpec.earliest(), 300);
      }
      upload(staging, List.of("written", "expired"), List.of("staging"), 301);
      upload(original, List.of("written", "expired"), RECORDS.subList(300, 400), 400);
      original.stop();
      long round = lastRound(bucket);
      Await.slowlyUntil(
          () -> "the copy has run for two delete delays",
          () -> lastRound(bucket) > round + ROUNDS_OF_TWO_DELAYS);
      assertEquals("staging", read(staging, "written", 301).get(300));
      staging.stop();

      original.start();
      assertPrints(
          original,
          0,
          "tiered claim --dry-run",
          "Removes mark .*/written-\\w+ +1 .*Nothing has been changed");
      assertPrints(original, 0, "tiered claim --yes", "The bucket is claimed");
      try (Admin admin = KafkaClients.admin(original.bootstrap())) {
        var written = new TieredTopic("written", admin, bucket);
        Await.until(
            "the copy's upload is deleted",
            () ->
                written.keys().stream().filter(key -> key.endsWith(".manifest")).count() == 1
                    && written.orphans().isEmpty());
      }
      topics.forEach(topic -> assertEquals(RECORDS, read(original, topic, 400), topic));
    }
  }

  @InLongRuns
  @Test
  void nothingIsUploadedToAMistypedPrefix() throws Exception {
    try (Broker first = server.node(SETTINGS);
        Broker mistyped = server.node(SETTINGS, Map.of("gofka.remote.prefix", "typo"));
        Broker mended = server.node(SETTINGS)) {
      first.start();
      create(first, List.of("old", "new"));
      upload(first, List.of("old"), RECORDS, 400);
      moveDisks(first, mistyped);
      KafkaClients.send(mistyped.bootstrap(), new TopicPartition("new", 0), RECORDS);
      awaitStatus(mistyped, "Uploads and deletions wait, because .*typo/ lacks");
      assertPrints(mistyped, 0, "tiered claim --dry-run", "Begins to use .*typo/");
      moveDisks(mistyped, mended);
      upload(mended, List.of("new"), List.of(), 400);
      assertEquals(RECORDS, read(mended, "new", 400));
      assertEquals(RECORDS, read(mended, "old", 400));
      assertEquals(
          List.of(),
          keys(bucket).filter(key -> key.startsWith("typo/") && !key.contains("/check-")).toList());
    }
  }

  private static void moveDisks(Broker from, Broker to) throws IOException {
    from.stop();
    TestFolders.copy(from.dataDir(), to.dataDir());
    to.start();
  }

  private static void create(Broker node, List<String> topics) throws Exception {
    try (Admin admin = KafkaClients.admin(node.bootstrap())) {
      for (String topic : topics) {
        KafkaClients.createTopic(admin, topic, 1, ONLY_IN_THE_BUCKET);
      }
    }
  }

  /** Returns when the records have left the disk. */
  private void upload(Broker node, List<String> topics, List<String> values, long endOffset)
      throws Exception {
    for (String topic : topics) {
      KafkaClients.send(node.bootstrap(), new TopicPartition(topic, 0), values);
    }
    try (Admin admin = KafkaClients.admin(node.bootstrap())) {
      topics.forEach(
          topic ->
              new TieredTopic(topic, admin, bucket)
                  .awaitOffset(OffsetSpec.earliestLocal(), endOffset));
    }
  }

  private static List<String> read(Broker node, String topic, int count) {
    try (var consumer =
        KafkaClients.consumer(
            node.bootstrap(), Map.of("auto.offset.reset", "none", "fetch.max.wait.ms", "50"))) {
      var partition = new TopicPartition(topic, 0);
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      return valuesOf(KafkaClients.read(consumer, count));
    }
  }

  private static void awaitStatus(Broker node, String pattern) {
    String[] printed = {""};
    Await.slowlyUntil(
        () -> pattern + " in " + printed[0],
        () -> {
          printed[0] = TieredRestoreIT.gofka(node, 0, "tiered");
          return printed[0].matches("(?s).*" + pattern + ".*");
        });
  }

  private static Stream<String> keys(Bucket bucket) {
    return bucket.list("", Bucket.Depth.ALL, Bucket.NO_TOKEN).objects().stream()
        .map(Bucket.Entry::key);
  }

  static long lastRound(Bucket bucket) {
    return keys(bucket)
        .flatMap(key -> MarkObject.parse(key).stream())
        .mapToLong(Mark::round)
        .max()
        .orElse(0);
  }
}
