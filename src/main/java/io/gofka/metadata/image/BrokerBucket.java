package io.gofka.metadata.image;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares the buckets in which the registered brokers keep tiered topics. */
public final class BrokerBucket {
  private BrokerBucket() {}

  /** The number of active brokers with a bucket and a lower id. */
  public static long activeBefore(ClusterImage image, int brokerId) {
    return image.brokers().values().stream()
        .filter(broker -> broker.id() < brokerId && broker.isActive())
        .filter(broker -> broker.facts().bucket().isPresent())
        .count();
  }

  /** How many different locations the registered brokers with a bucket have. */
  public static long locationCount(ClusterImage image) {
    return nodesByLocation(image).keySet().stream().filter(it -> !it.isEmpty()).count();
  }

  /** Resolved locations can be compared only when every broker with a bucket has registered one. */
  private static Map<String, Set<String>> nodesByLocation(ClusterImage image) {
    boolean areResolved =
        image.brokers().values().stream()
            .map(BrokerImage::facts)
            .allMatch(facts -> facts.bucket().isEmpty() || facts.resolvedBucket().isPresent());
    Map<String, Set<String>> nodes = new TreeMap<>();
    for (BrokerImage broker : image.brokers().values()) {
      BrokerFacts facts = broker.facts();
      String location =
          (areResolved ? facts.resolvedBucket() : facts.configuredBucket()).orElse("");
      nodes.computeIfAbsent(location, none -> new TreeSet<>()).add(broker.nodeId());
    }
    return nodes;
  }

  /** Why the registered brokers have no common bucket; empty if they have one. */
  public static Optional<String> whyNotShared(ClusterImage image) {
    Map<String, Set<String>> nodes = nodesByLocation(image);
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
