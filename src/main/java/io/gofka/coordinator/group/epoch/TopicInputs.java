package io.gofka.coordinator.group.epoch;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What assignments depend on in the metadata. The hashes are stored, and the same on every broker.
 */
public final class TopicInputs {
  private TopicInputs() {}

  /** The ids of those of these topics that exist. */
  public static SortedSet<UUID> ids(Stream<String> topics, ClusterImage image) {
    return topics
        .flatMap(name -> image.topic(name).stream())
        .map(TopicImage::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Of the ids and the numbers of partitions; 0 if none of the topics exists. */
  public static long hash(SortedSet<String> topics, ClusterImage image) {
    long hash = 0;
    for (TopicImage topic : existing(topics, image)) {
      hash = mix(hash, topic.id().getMostSignificantBits());
      hash = mix(hash, topic.id().getLeastSignificantBits());
      hash = mix(hash, topic.partitions().size());
    }
    return hash;
  }

  /** Also of the racks in which each partition has replicas, in whatever order. */
  public static long hashWithRacks(SortedSet<String> topics, ClusterImage image) {
    Map<Integer, Long> racks = new HashMap<>();
    image
        .brokers()
        .forEach(
            (id, broker) ->
                broker.rack().ifPresent(rack -> racks.put(id, mix(0, rack.hashCode()))));
    long hash = hash(topics, image);
    for (TopicImage topic : racks.isEmpty() ? List.<TopicImage>of() : existing(topics, image)) {
      for (PartitionImage partition : topic.partitions()) {
        long sum = 0;
        for (int replica : partition.replicas()) {
          sum += racks.getOrDefault(replica, 0L);
        }
        hash = mix(hash, sum);
      }
    }
    return hash;
  }

  /** Adds a value to a hash. */
  public static long mix(long hash, long value) {
    long mixed = (hash ^ value) * 0x9E3779B97F4A7C15L + 1;
    return mixed ^ (mixed >>> 29);
  }

  private static List<TopicImage> existing(SortedSet<String> topics, ClusterImage image) {
    return topics.stream().flatMap(name -> image.topic(name).stream()).toList();
  }
}
