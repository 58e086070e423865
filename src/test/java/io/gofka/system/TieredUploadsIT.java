package io.gofka.system;

import static io.gofka.system.KafkaClients.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.S3Server;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes upload to SeaweedFS. */
class TieredUploadsIT {
  private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
  private static final Pattern BUCKET_FAILS = Pattern.compile("Tiered storage fails.*http://127");
  private static final String PADDING = "x".repeat(10_000);

  /** Orphans are deleted a minute after a commit, which may itself wait a minute. */
  private static final Duration SWEEP_LIMIT = LIMIT.plusMinutes(3);

  private final S3Server server = S3Server.seaweedFs();
  private final Bucket bucket = server.open(Map.of());
  private Cluster cluster;
  private Admin admin;

  TieredUploadsIT() throws IOException {}

  private void start(int nodes, List<Integer> replicas) throws Exception {
    var settings =
        BrokerSettings.ofCluster("tiered", "256m").with("log.retention.check.interval.ms", "500");
    cluster = Cluster.combined(nodes, settings, server::node);
    cluster.start();
    admin = KafkaClients.admin(cluster.bootstrap());
    Map<String, String> topic =
        Map.of(
            "remote.storage.enable", "true",
            "gofka.remote.upload.ms", "1",
            "segment.bytes", "1048576",
            "local.retention.bytes", "1");
    get(
        admin
            .createTopics(List.of(new NewTopic("clicks", Map.of(0, replicas)).configs(topic)))
            .all());
  }

  @AfterEach
  void stop() {
    try (server;
        bucket) {
      server.resume();
      Optional.ofNullable(admin).ifPresent(Admin::close);
      Optional.ofNullable(cluster).ifPresent(Cluster::close);
    }
  }

  private long offset(OffsetSpec spec) throws Exception {
    return get(admin.listOffsets(Map.of(CLICKS, spec)).partitionResult(CLICKS)).offset();
  }

  private int leader() throws Exception {
    var topic = get(admin.describeTopics(List.of("clicks")).allTopicNames()).get("clicks");
    return topic.partitions().get(0).leader().id();
  }

  private Set<String> keys() {
    Set<String> keys = new TreeSet<>();
    String token = Bucket.NO_TOKEN;
    do {
      Bucket.Page page = bucket.list("", Bucket.Depth.ALL, token);
      page.objects().forEach(object -> keys.add(object.key()));
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
    return keys;
  }

  private ObjectKey newestManifest() {
    return keys().stream()
        .flatMap(key -> ObjectKey.parse(key).stream())
        .filter(key -> key.kind() == ObjectKey.Kind.MANIFEST)
        .max(Comparator.comparingLong(ObjectKey::generation).thenComparing(ObjectKey::leaderEpoch))
        .orElseThrow();
  }

  /** As Apache Kafka's classes read the pieces. */
  private List<String> uploadedValues() {
    List<String> values = new ArrayList<>();
    for (Piece piece : TierObjects.manifest(bucket, newestManifest()).pieces()) {
      ByteBuffer bytes = ByteBuffer.allocate(piece.sizeBytes());
      bucket.get(piece.key().toString(), 0, bytes);
      MemoryRecords.readableRecords(bytes.flip())
          .records()
          .forEach(record -> values.add(Utils.utf8(record.value())));
    }
    return values;
  }

  private void awaitUploaded(long endOffset) {
    Await.until(
        "the local segments are deleted", LIMIT, () -> offset(OffsetSpec.earliestLocal()) > 0);
    Await.until(
        "all is uploaded",
        LIMIT.multipliedBy(2),
        () -> TierObjects.manifest(bucket, newestManifest()).endOffset() == endOffset);
  }

  @Test
  void topicIsUploadedAdoptedByANewReplicaAndDeletedFromTheBucket() throws Exception {
    start(2, List.of(1));
    List<String> values = KafkaClients.values(PADDING, 130);
    KafkaClients.send(cluster.bootstrap(), CLICKS, values);
    awaitUploaded(130);
    assertEquals(values, uploadedValues());
    assertEquals(0, offset(OffsetSpec.earliest()));

    var moved = Optional.of(new NewPartitionReassignment(List.of(2)));
    get(admin.alterPartitionReassignments(Map.of(CLICKS, moved)).all());
    Await.until("broker 2 leads", LIMIT, () -> leader() == 2);
    assertTrue(cluster.node(2).log().contains("continues the bucket at"));
    assertEquals(130, offset(OffsetSpec.latest()));
    var deleted = admin.deleteRecords(Map.of(CLICKS, RecordsToDelete.beforeOffset(7)));
    assertEquals(7, get(deleted.lowWatermarks().get(CLICKS)).lowWatermark());
    assertEquals(7, offset(OffsetSpec.earliest()));

    bucket.put("unknown/clicks-1/0/1-0-00000000.log", new byte[1]);
    get(admin.deleteTopics(List.of("clicks")).all());
    Await.until(() -> "the folder is emptied: " + keys(), LIMIT, () -> keys().size() <= 1);
    assertEquals(Set.of("unknown/clicks-1/0/1-0-00000000.log"), keys());
    assertFalse(cluster.node(1).log().contains("Tiered storage fails"));
  }

  @Test
  @InLongRuns
  @Timeout(900)
  void killedLeadersAndAPausedServerLeaveNeitherLossNorOrphan() throws Exception {
    start(3, List.of(1, 2, 3));
    List<String> values = new ArrayList<>();
    try (Producer<String, String> producer =
        KafkaClients.producer(cluster.bootstrap(), Map.of("delivery.timeout.ms", "300000"))) {
      for (int round = 0; round < 3; round++) {
        int objects = keys().size();
        send(producer, values, 400);
        // The first object of an upload is there, and several more uploads are due.
        Await.until("an upload has begun", LIMIT, () -> keys().size() > objects);
        int killed = leader();
        cluster.node(killed).kill();
        send(producer, values, 100);
        cluster.node(killed).start();
      }
      server.pause();
      send(producer, values, 400);
      Await.until(
          "the leader names the failure",
          LIMIT.plusMinutes(2),
          () -> BUCKET_FAILS.matcher(cluster.node(leader()).log()).find());
      server.resume();
    }
    awaitUploaded(values.size());
    Await.until(() -> "no orphan among " + keys(), SWEEP_LIMIT, () -> keys().equals(named()));
    assertEquals(values, uploadedValues());
    assertEquals(0, offset(OffsetSpec.earliest()));
  }

  private static void send(Producer<String, String> producer, List<String> all, int count)
      throws Exception {
    List<String> more = KafkaClients.values(PADDING + all.size() + "-", count);
    KafkaClients.send(producer, CLICKS, more);
    all.addAll(more);
  }

  private Set<String> named() {
    ObjectKey manifest = newestManifest();
    Set<String> named = new TreeSet<>(Set.of(manifest.toString()));
    for (Piece piece : TierObjects.manifest(bucket, manifest).pieces()) {
      named.addAll(List.of(piece.key().toString(), piece.metaKey().toString()));
    }
    return named;
  }
}
