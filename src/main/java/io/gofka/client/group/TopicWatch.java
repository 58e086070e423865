package io.gofka.client.group;

import io.gofka.client.connection.Cluster;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.Loggers;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Looks again and again whether there are topics or partitions that a member, or the group that it
 * leads, doesn't consume yet.
 */
final class TopicWatch {
  private static final Logger LOG = Loggers.of(TopicWatch.class);

  private static final int INTERVAL_MS = 5_000;

  /** The interval while the member has no topic to consume. */
  private static final int SHORT_INTERVAL_MS = 1_000;

  private final Cluster cluster;
  private final SubscribedTopics topics;
  private final GroupLeader leader;
  private final Supplier<List<Subscriber>> followers;
  private final Consumer<String> onChange;
  private Set<String> subscribed = Set.of();
  private boolean ended;

  /**
   * @param followers the members that this one leads
   * @param onChange gets the reason for which the group must be rebalanced, in words
   */
  TopicWatch(
      Cluster cluster,
      SubscribedTopics topics,
      GroupLeader leader,
      Supplier<List<Subscriber>> followers,
      Consumer<String> onChange) {
    this.cluster = cluster;
    this.topics = topics;
    this.leader = leader;
    this.followers = followers;
    this.onChange = onChange;
  }

  /** Finds the topics for the first time, and begins to watch them. */
  Future<Void> begin() {
    return topics
        .find()
        .map(
            found -> {
              subscribed = found;
              if (topics.isMissing()) {
                LOG.warn("Waiting for {}: there is no such topic yet", topics);
              }
              checkLater();
              return null;
            });
  }

  /** The topics to subscribe to. */
  Set<String> subscribed() {
    return subscribed;
  }

  /**
   * Finds out whether the topics have changed since a member has got its assignment.
   *
   * @param then the {@link TopicsChecksum} of that time
   */
  void compare(String then) {
    if (!ended) {
      leader
          .findChange(then, followers.get(), subscribed)
          .onSuccess(change -> change.filter(reason -> !ended).ifPresent(onChange))
          .onFailure(
              cause ->
                  cluster
                      .pause(cluster.settings().backoff().constantMs(SHORT_INTERVAL_MS))
                      .onSuccess(over -> compare(then)));
    }
  }

  private void checkLater() {
    cluster
        .pause(topics.isMissing() ? SHORT_INTERVAL_MS : INTERVAL_MS)
        .compose(over -> ended ? Future.succeededFuture() : check())
        .onComplete(
            checked -> { // What has failed is asked again next time.
              if (!ended) {
                checkLater();
              }
            });
  }

  private Future<Void> check() {
    return topics
        .find()
        .compose(
            found -> {
              if (!found.equals(subscribed)) {
                Set<String> more = new TreeSet<>(found);
                more.removeAll(subscribed);
                subscribed = found;
                onChange.accept(
                    more.isEmpty()
                        ? "topics that it consumed were deleted"
                        : "there are new topics to consume: " + Names.some(more));
              }
              return leader.findChange(followers.get());
            })
        .map(
            change -> {
              change.filter(reason -> !ended).ifPresent(onChange);
              return null;
            });
  }

  void end() {
    ended = true;
  }
}
