package io.gofka.metadata.record;

import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.TopicRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Images in few words. */
public final class Images {
  private Images() {}

  /** A cluster of these brokers, none of them fenced. */
  public static ClusterImage cluster(int... brokerIds) {
    ClusterImage image = apply(ClusterImage.EMPTY, new ClusterRecord().clusterId("a-cluster"));
    for (int id : brokerIds) {
      image = apply(image, broker(id, Optional.empty(), false));
    }
    return image;
  }

  public static BrokerRecord broker(int id, Optional<String> rack, boolean fenced) {
    List<Endpoint> endpoints = List.of(new Endpoint("PLAINTEXT", Optional.of("host" + id), 9092));
    return ToRecord.broker(
        new BrokerImage(id, "n" + id, ToRecord.EPOCH_OF_ENTRY, endpoints, rack, fenced));
  }

  /** The image with one more topic, whose partitions all have these replicas. */
  public static ClusterImage withTopic(
      ClusterImage image, String name, int partitions, Integer... replicas) {
    UUID id = id(name);
    List<MetadataRecord> records = new ArrayList<>();
    records.add(new TopicRecord().topicId(id).name(name));
    List<Integer> all = Arrays.asList(replicas);
    for (int i = 0; i < partitions; i++) {
      PartitionImage state = new PartitionImage(all, all, all.get(0), 0, 0);
      records.add(ToRecord.partition(id, i, state));
    }
    return apply(image, records.toArray(MetadataRecord[]::new));
  }

  public static UUID id(String topic) {
    return new UUID(7, topic.hashCode());
  }

  public static ClusterImage apply(ClusterImage image, MetadataRecord... records) {
    return ImageUpdate.apply(image, image.metadataOffset() + 1, List.of(records)).image();
  }

  /** An active broker that has registered these features. */
  public static BrokerRecord broker(int id, Map<String, VersionRange> features) {
    BrokerRecord broker = broker(id, Optional.empty(), false);
    features.forEach(
        (name, range) ->
            broker
                .features()
                .add(
                    new BrokerRecord.BrokerRecordFeature()
                        .name(name)
                        .minLevel(range.min())
                        .maxLevel(range.max())));
    return broker;
  }

  /** What a node of another release registers, reduced to its highest level of gofka.version. */
  public static SortedMap<String, VersionRange> featuresUpTo(int gofkaVersion) {
    return new TreeMap<>(
        Map.of(BrokerImage.GOFKA_VERSION, new VersionRange((short) 0, (short) gofkaVersion)));
  }
}
