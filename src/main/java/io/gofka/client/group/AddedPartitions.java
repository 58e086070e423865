package io.gofka.client.group;

import io.gofka.client.group.BeginningAccess.Members;
import io.gofka.client.group.GroupOffsets.Committed;
import io.gofka.client.value.Place;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Finds the partitions that were added while a group was stopped or waited for them, where no
 * offset has a {@link BeginningMark} to tell it. Brokers don't say when a partition was created, so
 * this goes by the traces that the group has left. Asked before the member joins, since that
 * changes them.
 */
final class AddedPartitions {
  private static final Logger LOG = Loggers.of(AddedPartitions.class);

  /**
   * By default, a coordinator forgets a group within ten minutes after it has lost members and
   * offsets. A topic with much older records is one whose offsets somebody has deleted.
   */
  private static final Duration MAX_AGE_OF_NEW_TOPIC = Duration.ofHours(1);

  private final BeginningAccess cluster;
  private final Survey survey;

  /** The partitions in question, by their topics. */
  private final Map<String, List<TopicPartition>> open;

  private final Set<TopicPartition> added = new HashSet<>();

  AddedPartitions(BeginningAccess cluster, Survey survey, List<TopicPartition> withoutOffset) {
    this.cluster = cluster;
    this.survey = survey;
    this.open =
        withoutOffset.stream()
            .filter(survey::hasLeader)
            .collect(
                Collectors.groupingBy(TopicPartition::topic, TreeMap::new, Collectors.toList()));
  }

  Future<Set<TopicPartition>> find() {
    if (open.isEmpty() || !areComplete(survey.offsets())) {
      return Future.succeededFuture(added);
    }
    return cluster
        .members()
        .compose(
            members -> {
              if (survey.offsets().isEmpty()) {
                return members == Members.GONE || members == Members.WAITING
                    ? findCreatedLater()
                    : Future.succeededFuture();
              }
              return members == Members.NEVER ? Future.succeededFuture() : findNewerThanConsumed();
            })
        .map(added);
  }

  /**
   * Whether they look like the offsets of a client that commits every partition, also idle ones, as
   * releases of this client without marks do: no gap, and a leader epoch with each.
   */
  private static boolean areComplete(Map<TopicPartition, Committed> offsets) {
    return offsets.entrySet().stream()
        .allMatch(
            each ->
                each.getValue().point().leaderEpoch() >= 0
                    && !BeginningMark.isIn(each.getValue().metadata())
                    && (each.getKey().partition() == 0
                        || offsets.containsKey(
                            new TopicPartition(
                                each.getKey().topic(), each.getKey().partition() - 1))));
  }

  /**
   * A group that has had members, and has no offsets at all, has lost them with its topics, or has
   * waited for its topics: a member that finds topics commits before it joins.
   */
  private Future<Void> findCreatedLater() {
    return cluster
        .hasOffsets()
        .compose(exist -> exist ? Future.succeededFuture() : findYoungTopics());
  }

  private Future<Void> findYoungTopics() {
    return cluster
        .find(allOpen(), new Place.Ago(MAX_AGE_OF_NEW_TOPIC))
        .map(
            recent -> {
              open.values().stream()
                  .filter(topic -> topic.stream().allMatch(each -> recent.get(each).offset() == 0))
                  .forEach(added::addAll);
              List<String> older =
                  open.keySet().stream().filter(it -> !added.containsAll(open.get(it))).toList();
              if (!older.isEmpty()) {
                LOG.warn(
                    "A group that has had members has no offsets in {}, and skips the records"
                        + " before its starting position. To read them, reset the group's offsets",
                    older);
              }
              return null;
            });
  }

  /**
   * A partition with a record that is older than one which the group has passed was there while the
   * group ran: its client commits only partitions that it has had records of.
   */
  private Future<Void> findNewerThanConsumed() {
    return cluster
        .firstTimestampsMs(allOpen())
        .compose(
            firstMs -> {
              Future<Void> asked = Future.succeededFuture();
              for (List<TopicPartition> topic : open.values()) {
                asked = asked.compose(before -> addIfNewer(topic, firstMs));
              }
              return asked;
            });
  }

  private Future<Void> addIfNewer(List<TopicPartition> topic, Map<TopicPartition, Long> firstMs) {
    List<TopicPartition> consumed = new ArrayList<>(survey.offsets().keySet());
    consumed.removeIf(each -> !survey.hasLeader(each));
    return topic.stream()
        .filter(firstMs::containsKey)
        .map(firstMs::get)
        .min(Long::compare)
        .map(oldestMs -> cluster.find(consumed, new Place.At(Instant.ofEpochMilli(oldestMs))))
        .orElseGet(() -> Future.succeededFuture(Map.of()))
        .map(
            since -> {
              if (since.entrySet().stream().noneMatch(this::isPassed)) {
                added.addAll(topic);
              }
              return null;
            });
  }

  private boolean isPassed(Map.Entry<TopicPartition, StartingPoint> place) {
    return place.getValue().offset() < survey.offsets().get(place.getKey()).point().offset();
  }

  private List<TopicPartition> allOpen() {
    return open.values().stream().flatMap(List::stream).toList();
  }
}
