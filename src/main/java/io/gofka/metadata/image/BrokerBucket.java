package io.gofka.metadata.image;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tells controllers, which need no settings for it, where each broker keeps tiered topics. Like
 * {@link BrokerSecurity}, it is registered as a feature that never gets a level.
 */
public final class BrokerBucket {
  private static final String AT = "gofka.remote.at.";

  private BrokerBucket() {}

  /**
   * @param location of the bucket, for users; equal for brokers that see the same objects
   */
  public static Map<String, VersionRange> addedTo(
      Map<String, VersionRange> features, String location) {
    Map<String, VersionRange> all = new TreeMap<>(features);
    all.put(AT + location, new VersionRange((short) 1, (short) 1));
    return all;
  }

  /** The location in a broker's features; empty if it has no bucket. */
  public static Optional<String> in(Map<String, VersionRange> features) {
    return features.keySet().stream()
        .filter(name -> name.startsWith(AT))
        .map(name -> name.substring(AT.length()))
        .findFirst();
  }

  /** Why the registered brokers have no common bucket; empty if they have one. */
  public static Optional<String> whyNotShared(ClusterImage image) {
    Map<String, Set<String>> nodes = new TreeMap<>();
    for (BrokerImage broker : image.brokers().values()) {
      String location = in(broker.features()).orElse("");
      nodes.computeIfAbsent(location, none -> new TreeSet<>()).add(broker.nodeId());
    }
    if (nodes.containsKey("") || nodes.isEmpty()) {
      return Optional.of(
          "set remote.log.storage.system.enable=true and gofka.remote.bucket on these brokers: "
              + String.join(", ", nodes.getOrDefault("", Set.of("all"))));
    }
    String each =
        nodes.entrySet().stream()
            .map(it -> it.getKey() + " (" + String.join(", ", it.getValue()) + ")")
            .collect(Collectors.joining(" and "));
    return nodes.size() == 1
        ? Optional.empty()
        : Optional.of("give all brokers the same endpoint, bucket and prefix, not " + each);
  }
}
