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
  private static final String RESOLVED = "gofka.remote.resolved.";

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

  /**
   * @param location as the broker's settings spell it; release 0.2 knows only this text
   * @param resolved equal for all spellings, and with an endpoint from the environment
   */
  public static Map<String, VersionRange> addedTo(
      Map<String, VersionRange> features, String location, String resolved) {
    Map<String, VersionRange> all = addedTo(features, location);
    all.put(RESOLVED + resolved, all.get(AT + location));
    return all;
  }

  /** The location in a broker's features, resolved if possible; empty if it has no bucket. */
  public static Optional<String> in(Map<String, VersionRange> features) {
    return after(RESOLVED, features).or(() -> after(AT, features));
  }

  /** The same in the form that doesn't depend on how the settings spell it. */
  public static Optional<String> resolvedIn(Map<String, VersionRange> features) {
    return after(RESOLVED, features).or(() -> in(features));
  }

  private static Optional<String> after(String prefix, Map<String, VersionRange> features) {
    return features.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .findFirst();
  }

  /** The number of active brokers with a bucket and a lower id. */
  public static long activeBefore(ClusterImage image, int brokerId) {
    return image.brokers().values().stream()
        .filter(broker -> broker.id() < brokerId && broker.isActive())
        .filter(broker -> in(broker.features()).isPresent())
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
            .map(BrokerImage::features)
            .allMatch(features -> in(features).isEmpty() || after(RESOLVED, features).isPresent());
    Map<String, Set<String>> nodes = new TreeMap<>();
    for (BrokerImage broker : image.brokers().values()) {
      String location = after(areResolved ? RESOLVED : AT, broker.features()).orElse("");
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
