package io.gofka.client.value;

import io.gofka.client.NewTopic;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * A {@link NewTopic}.
 *
 * @param partitions empty for the broker's default
 * @param replicas empty for the broker's default
 * @param settings by their Kafka names
 */
public record TopicToCreate(
    String name, OptionalInt partitions, OptionalInt replicas, Map<String, String> settings)
    implements NewTopic {
  private static final Duration LONGEST_RETENTION = Duration.ofMillis(Long.MAX_VALUE);
  private static final long FOREVER_MS = -1;

  public TopicToCreate {
    TopicNames.check(name);
    if (partitions.orElse(1) < 1) {
      throw new IllegalArgumentException(
          "Topic '" + name + "' needs at least 1 partition, not " + partitions.getAsInt());
    }
    settings = Map.copyOf(settings);
  }

  public TopicToCreate(
      String name, int partitions, OptionalInt replicas, Map<String, String> settings) {
    this(name, OptionalInt.of(partitions), replicas, settings);
  }

  /** A topic with the broker's default number of partitions. */
  public static TopicToCreate withDefaults(String name) {
    return new TopicToCreate(name, OptionalInt.empty(), OptionalInt.empty(), Map.of());
  }

  /** What the rest of the client needs to know of a topic that it is given. */
  public static TopicToCreate of(NewTopic topic) {
    if (Objects.requireNonNull(topic, "topic") instanceof TopicToCreate ours) {
      return ours;
    }
    throw OwnTypes.refuse("NewTopic", "NewTopic.of");
  }

  @Override
  public NewTopic replicas(int number) {
    if (number < 1) {
      throw new IllegalArgumentException(name + " needs a replica at least, not " + number);
    }
    return new TopicToCreate(name, partitions, OptionalInt.of(number), settings);
  }

  @Override
  public NewTopic retention(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException(name + " can't keep records for " + duration);
    }
    boolean forever = duration.compareTo(LONGEST_RETENTION) > 0;
    return setting("retention.ms", Long.toString(forever ? FOREVER_MS : duration.toMillis()));
  }

  @Override
  public NewTopic compacted() {
    return setting("cleanup.policy", "compact");
  }

  @Override
  public NewTopic setting(String key, String value) {
    Map<String, String> more = new TreeMap<>(settings);
    more.put(Objects.requireNonNull(key, "name"), Objects.requireNonNull(value, "value"));
    return new TopicToCreate(name, partitions, replicas, more);
  }
}
