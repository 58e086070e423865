package io.gofka.dashboard.area.message;

import io.gofka.client.send.Murmur2;
import io.gofka.dashboard.area.topic.TopicDefaults;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.OptionalLong;

/** Tells at once why a record can't be written, where the client would try for two minutes. */
public final class WriteChecks {
  private final Cluster cluster;
  private final TopicDefaults defaults;

  public WriteChecks(Cluster cluster, TopicDefaults defaults) {
    this.cluster = cluster;
    this.defaults = defaults;
  }

  /** Must have completed before {@link #ofPartition} is asked. */
  public Future<Void> prepare() {
    return defaults.renew();
  }

  /** A caller who may not write to a topic doesn't learn whether it exists. */
  public Optional<String> ofTopic(Caller caller, String name) {
    if (caller.isLoggedIn() && !caller.may(Operation.WRITE, ResourceType.TOPIC, name)) {
      return Optional.of(caller.principal() + " needs Write on the topic " + name + ".");
    }
    Optional<TopicImage> topic = cluster.image().topic(name);
    if (topic.isEmpty()) {
      return Optional.of("There is no topic " + name + ".");
    }
    if (cluster.image().mirrored(name).isPresent()) {
      return Optional.of(name + " is mirrored, and read-only until it is promoted.");
    }
    return topic
        .filter(TopicImage::internal)
        .map(own -> "Only the cluster writes to " + name + ".");
  }

  public int partitions(String topic) {
    return cluster.image().topic(topic).map(found -> found.partitions().size()).orElse(0);
  }

  /**
   * @param given empty when the key decides
   * @param key null when there is none
   */
  public Optional<String> ofPartition(String topic, OptionalLong given, byte[] key) {
    OptionalLong chosen = partition(topic, given, key);
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    long number = chosen.getAsLong();
    int count = partitions(topic);
    if (number < 0 || number >= count) {
      return Optional.of(topic + " has the partitions 0 to " + (count - 1) + ".");
    }
    PartitionImage partition =
        cluster.image().topic(topic).orElseThrow().partitions().get((int) number);
    if (!partition.hasLeader()) {
      return Optional.of(
          "Partition %s has no leader. Its replicas are on the brokers %s; the page Doctor says what it waits for."
              .formatted(number, partition.replicas()));
    }
    int minIsr =
        defaults
            .topic(cluster.image().overrides(ConfigResource.topic(topic)))
            .get(TopicConfigs.MIN_INSYNC_REPLICAS);
    int required = cluster.knowsSettings(topic) ? Math.min(minIsr, partition.replicas().size()) : 0;
    int inSync = partition.isr().size();
    return inSync >= required
        ? Optional.empty()
        : Optional.of(
            "Only %s of %s required replicas %s in sync."
                .formatted(inSync, required, inSync == 1 ? "is" : "are"));
  }

  /** The partition of a record; empty if the client chooses it. */
  public OptionalLong partition(String topic, OptionalLong given, byte[] key) {
    return partition(partitions(topic), given, key);
  }

  /** The same in a topic with so many partitions. */
  public static OptionalLong partition(int count, OptionalLong given, byte[] key) {
    if (count == 0 || (given.isEmpty() && key == null)) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(given.orElseGet(() -> (Murmur2.hash(key) & Integer.MAX_VALUE) % count));
  }
}
