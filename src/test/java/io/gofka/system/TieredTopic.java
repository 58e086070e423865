package io.gofka.system;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.platform.bucket.Bucket;
import io.gofka.system.process.Await;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/** Partition 0 of a tiered topic, as Kafka's admin client and the bucket show it. */
public record TieredTopic(String name, Admin admin, Bucket bucket) {
  /** Each record is uploaded at once, and then leaves the disk. */
  public static final Map<String, String> ONLY_IN_THE_BUCKET =
      Map.of(
          "remote.storage.enable", "true",
          "gofka.remote.upload.ms", "1",
          "local.retention.ms", "1",
          "retention.ms", "-1");

  public TopicPartition partition() {
    return new TopicPartition(name, 0);
  }

  public long offset(OffsetSpec spec) throws Exception {
    return get(admin.listOffsets(Map.of(partition(), spec)).partitionResult(partition())).offset();
  }

  public void awaitOffset(OffsetSpec spec, long expected) {
    long[] seen = {-1};
    Await.until(
        () -> "%s of %s is %s, not %s".formatted(spec.getClass(), name, expected, seen[0]),
        () -> (seen[0] = offset(spec)) == expected);
  }

  public void set(String key, String value) throws Exception {
    var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
    get(admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all());
  }

  /** Of all folders that a topic of this name has had. */
  public Set<String> keys() {
    Set<String> keys = new TreeSet<>();
    String token = Bucket.NO_TOKEN;
    do {
      Bucket.Page page = bucket.list("", Bucket.Depth.ALL, token);
      page.objects().forEach(object -> keys.add(object.key()));
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
    keys.removeIf(key -> !key.contains("/" + name + "-"));
    return keys;
  }

  public ObjectKey newestManifest() {
    return keys().stream()
        .flatMap(key -> ObjectKey.parse(key).stream())
        .filter(key -> key.kind() == ObjectKey.Kind.MANIFEST)
        .max(
            Comparator.comparingLong(ObjectKey::generation)
                .thenComparingInt(ObjectKey::leaderEpoch))
        .orElseThrow();
  }

  /** The objects that the newest manifest doesn't name. */
  public Set<String> orphans() {
    Set<String> orphans = keys();
    ObjectKey manifest = newestManifest();
    orphans.remove(manifest.toString());
    for (Piece piece : TierObjects.manifest(bucket, manifest).pieces()) {
      orphans.removeAll(Set.of(piece.key().toString(), piece.metaKey().toString()));
    }
    return orphans;
  }

  /** Apache Kafka's classes read the pieces. A failure names the first record that differs. */
  public void assertUploaded(List<String> expected) {
    List<String> values = new ArrayList<>();
    for (Piece piece : TierObjects.manifest(bucket, newestManifest()).pieces()) {
      ByteBuffer bytes = ByteBuffer.allocate(piece.sizeBytes());
      bucket.get(piece.key().toString(), 0, bytes);
      MemoryRecords.readableRecords(bytes.flip())
          .records()
          .forEach(record -> values.add(Utils.utf8(record.value())));
    }
    assertIterableEquals(expected, values);
  }
}
