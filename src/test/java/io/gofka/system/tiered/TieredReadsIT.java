package io.gofka.system.tiered;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.valuesOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.Shell;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.S3Server;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

/** Reading from SeaweedFS: past a damaged piece, under a quota, and through a small cache. */
@InLongRuns
class TieredReadsIT {
  private static final Map<String, String> TIERED =
      Map.of(
          "remote.storage.enable", "true",
          "gofka.remote.upload.ms", "1000",
          "local.retention.ms", "1",
          "retention.ms", "-1");

  private static BrokerSettings settings() {
    return BrokerSettings.named("tiered-reads").with("log.retention.check.interval.ms", "200");
  }

  private static long offset(Admin admin, TopicPartition partition, OffsetSpec spec)
      throws Exception {
    return get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition)).offset();
  }

  private static void awaitAllInBucketOnly(Admin admin, TopicPartition partition, long end) {
    Await.until(
        partition + " is only in the bucket",
        () -> offset(admin, partition, OffsetSpec.earliestLocal()) == end);
  }

  private static String gofka(Broker node, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    int code = calls.run(List.of((line + " -b " + node.bootstrap()).split(" ")));
    assertEquals(0, code, calls.err::toString);
    return calls.out.toString();
  }

  @Test
  void ownClientMirrorAndShareGroupWaitForADamagedPieceAndSkipNothing() throws Exception {
    try (S3Server server = S3Server.seaweedFs();
        Bucket bucket = server.open(Map.of());
        Broker node = server.node(settings().allowingInLog("\\.log is damaged"));
        Broker mirror = server.node(BrokerSettings.named("tiered-mirror"))) {
      node.start();
      mirror.start();
      try (ShareQueue queue = new ShareQueue(node.bootstrap())) {
        KafkaClients.createTopic(
            queue.admin, "dlq.old", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        queue
            .create(TIERED)
            .set("errors.deadletterqueue.topic.name", "dlq.old")
            .set("errors.deadletterqueue.copy.record.enable", "true")
            .send("a", "b");
        awaitAllInBucketOnly(queue.admin, queue.partition(), 2);
        Bucket.Entry piece =
            bucket.list("", Bucket.Depth.ALL, Bucket.NO_TOKEN).objects().stream()
                .filter(object -> object.key().endsWith(".log"))
                .findFirst()
                .orElseThrow();
        byte[] sound = new byte[(int) piece.sizeBytes()];
        bucket.get(piece.key(), 0, ByteBuffer.wrap(sound));
        bucket.put(piece.key(), new byte[sound.length]);
        queue.send("c");

        var member = queue.member(ShareQueue.EXPLICIT);
        List<String> all = List.of("a", "b", "c");
        try (var own = new Shell(node.bootstrap()).startAlone("consume", queue.name, "--end")) {
          gofka(
              mirror, "mirror create old --topics " + queue.name + " --source " + node.bootstrap());
          Await.until(
              "the mirror's failure",
              () -> gofka(mirror, "mirror old").contains("KAFKA_STORAGE_ERROR"));
          assertTrue(member.poll(Duration.ofSeconds(7)).isEmpty());
          assertTrue(own.isAlive());
          assertTrue(node.log().contains(piece.key()));

          bucket.put(piece.key(), sound);

          assertEquals(all, own.await(LIMIT).out().lines().toList());
        }
        assertEquals(all, valuesOf(KafkaClients.readAll(mirror.bootstrap(), queue.partition(), 3)));
        for (int rejected = 0; rejected < all.size(); ) {
          var records = ShareQueue.next(member);
          ShareQueue.acknowledge(member, records, record -> AcknowledgeType.REJECT);
          rejected += records.size();
        }
        var letters = new TopicPartition("dlq.old", 0);
        assertEquals(all, valuesOf(KafkaClients.readAll(node.bootstrap(), letters, 3)));
      }
    }
  }

  @Test
  void groupsAreShownAndResetWhileTheBucketDoesNotAnswer() throws Exception {
    try (S3Server server = S3Server.seaweedFs();
        Broker node = server.node(settings().allowingInLog("bucket"))) {
      node.start();
      try (ShareQueue queue = new ShareQueue(node.bootstrap())) {
        queue.create(TIERED).send("a", "b");
        awaitAllInBucketOnly(queue.admin, queue.partition(), 2);
        for (int offset = 0; offset <= 2; offset += 2) {
          var committed = Map.of(queue.partition(), new OffsetAndMetadata(offset));
          get(queue.admin.alterConsumerGroupOffsets("at-" + offset, committed).all());
        }
        server.pause();

        String list = gofka(node, "groups --lag").replaceAll(" +", " ");
        assertTrue(list.contains("at-0 empty 0 2 ? ") && list.contains("at-2 empty 0 0 - "), list);
        assertTrue(list.contains("records of '" + queue.name + "' can't be read"), list);
        gofka(node, "groups reset at-0 --topic " + queue.name + " --to +2 --yes");
        assertTrue(gofka(node, "groups at-0").contains("nothing left to read"));
        server.resume();
      }
    }
  }

  @Test
  void quotaSlowsAReaderOfTheBucketAndSkipsNothing() throws Exception {
    List<String> values = KafkaClients.values("v".repeat(10_000), 150);
    TopicPartition partition = new TopicPartition("limited", 0);
    try (S3Server server = S3Server.seaweedFs();
        Broker node = server.node(settings().with("quota.window.num", "2"))) {
      node.start();
      try (Admin admin = KafkaClients.admin(node.bootstrap());
          var consumer = KafkaClients.consumer(node.bootstrap(), Map.of("client.id", "slow"))) {
        var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "slow"));
        var rate = new ClientQuotaAlteration.Op("consumer_byte_rate", 200_000.0);
        get(
            admin
                .alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(rate))))
                .all());
        KafkaClients.createTopic(admin, partition.topic(), 1, TIERED);
        KafkaClients.send(node.bootstrap(), partition, values);
        awaitAllInBucketOnly(admin, partition, values.size());

        consumer.assign(List.of(partition));
        assertEquals(values, valuesOf(KafkaClients.read(consumer, values.size())));
        assertTrue(
            consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("fetch-throttle-time-max"))
                .anyMatch(metric -> (Double) metric.getValue().metricValue() > 0));
      }
    }
  }

  @Test
  void fiveHundredPartitionsAreReadThroughACacheOf32MiBAlsoAfterAPause() throws Exception {
    int records = 8;
    try (S3Server server = S3Server.seaweedFs();
        Broker node = server.node(settings().with("gofka.remote.cache.bytes", "" + (32 << 20)))) {
      node.start();
      var partitions =
          IntStream.range(0, 500).mapToObj(p -> new TopicPartition("wide", p)).toList();
      try (Admin admin = KafkaClients.admin(node.bootstrap());
          var producer = KafkaClients.producer(node.bootstrap(), Map.of());
          var consumer =
              KafkaClients.consumer(node.bootstrap(), Map.of("auto.offset.reset", "none"))) {
        KafkaClients.createTopic(admin, "wide", partitions.size(), TIERED);
        for (TopicPartition partition : partitions) {
          KafkaClients.send(producer, partition, KafkaClients.values("v".repeat(60_000), records));
        }
        partitions.forEach(partition -> awaitAllInBucketOnly(admin, partition, records));
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        server.pause();
        assertTrue(consumer.poll(Duration.ofSeconds(2)).isEmpty());
        server.resume();
        Map<Integer, Long> counts = new HashMap<>();
        for (int read = 0; read < records * partitions.size(); ) {
          var polled = consumer.poll(LIMIT);
          assertFalse(polled.isEmpty(), "no record after " + read);
          polled.forEach(
              one -> assertEquals(one.offset() + 1, counts.merge(one.partition(), 1L, Long::sum)));
          read += polled.count();
        }
      }
    }
  }
}
