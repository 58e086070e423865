package io.gofka.client.group;

import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** The topics that a member subscribes to, and the partitions that topics have now. */
public final class SubscribedTopics {
  private final Cluster cluster;
  private final Subscription subscription;

  /** Subscribed topics that exist; null before the first answer. */
  private Set<String> existing;

  private Map<UUID, String> namesById = Map.of();

  public SubscribedTopics(Cluster cluster, Subscription subscription) {
    this.cluster = cluster;
    this.subscription = subscription;
  }

  /**
   * The names to subscribe to. A pattern is evaluated here in both protocols: brokers know only
   * RE2's syntax, not Java's.
   *
   * <p>Fails with an {@link ApiException} when the user may not read the topic.
   */
  public Future<Set<String>> find() {
    return layouts()
        .map(
            found ->
                subscription instanceof Subscription.ByName named
                    ? named.topics()
                    : new TreeSet<>(found.keySet()));
  }

  /** The subscribed topics that exist now, by their names. Fails as {@link #find} does. */
  Future<Map<String, TopicLayout>> layouts() {
    Future<Collection<TopicLayout>> asked =
        subscription instanceof Subscription.ByName named
            ? layouts(named.topics())
            : cluster.allTopics().map(Map::values);
    return asked.map(
        all -> {
          Map<String, TopicLayout> found = new TreeMap<>();
          Map<UUID, String> names = new HashMap<>();
          for (TopicLayout each : all) {
            if (isSubscribed(each)) {
              found.put(each.name(), each);
              names.put(each.id(), each.name());
            }
          }
          namesById = names;
          existing = new HashSet<>(found.keySet());
          return found;
        });
  }

  private Future<Collection<TopicLayout>> layouts(Set<String> names) {
    List<TopicLayout> found = new ArrayList<>();
    List<Future<Boolean>> asked =
        names.stream()
            .map(
                name ->
                    cluster
                        .refreshNow(name)
                        .map(found::add)
                        .recover(
                            cause ->
                                isUnknownTopic(cause)
                                    ? Future.succeededFuture()
                                    : Future.failedFuture(cause)))
            .toList();
    return Future.all(asked).map(found);
  }

  /** A rebalance may meet a new topic before {@link #find} is called again. */
  private void onSeen(TopicLayout topic) {
    if (existing != null && isSubscribed(topic)) {
      existing.add(topic.name());
    }
  }

  private boolean isSubscribed(TopicLayout topic) {
    return switch (subscription) {
      case Subscription.ByName named -> named.topics().contains(topic.name());
      case Subscription.ToPattern pattern -> !topic.internal() && pattern.matches(topic.name());
    };
  }

  /** Whether this topic is one of those that the member consumes, and exists. */
  boolean contains(String topic) {
    return existing != null && existing.contains(topic);
  }

  /** The subscribed topics that {@link #find} has found last. */
  public Map<UUID, String> namesById() {
    return namesById;
  }

  /** Whether the member waits for its topic to be created. */
  public boolean isMissing() {
    return existing != null && existing.isEmpty();
  }

  /**
   * The numbers of partitions, as they are now. Topics that don't exist, or that this user may not
   * see, are left out.
   */
  Future<Map<String, Integer>> partitionCounts(Collection<String> names) {
    Map<String, Integer> counts = new TreeMap<>();
    List<Future<?>> asked = new ArrayList<>();
    for (String name : names) {
      asked.add(
          cluster
              .refresh(name)
              .onSuccess(
                  topic -> {
                    counts.put(name, topic.partitions().size());
                    onSeen(topic);
                  })
              .recover(
                  cause ->
                      cause instanceof ApiException refused
                              && (isUnknownTopic(cause) || !Remedy.isTemporary(refused.errorCode()))
                          ? Future.succeededFuture()
                          : Future.failedFuture(cause)));
    }
    return Future.all(asked).map(counts);
  }

  private static boolean isUnknownTopic(Throwable cause) {
    return cause instanceof ApiException refused
        && refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
  }

  @Override
  public String toString() {
    return switch (subscription) {
      case Subscription.ByName named -> "topic " + Names.some(named.topics());
      case Subscription.ToPattern pattern -> "topics that match " + pattern.names();
    };
  }
}
