package io.gofka.backup.format;

import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.GroupView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A cluster after a round.
 *
 * @param beganMs wall clock: a complete point has what the cluster had at this time
 * @param keepMs for how long the round has kept points
 * @param topics ordered by name
 * @param groupsProblem why groups are missing; empty if none is
 * @param clusterFile ACLs, quotas, user groups and groups' settings; empty if they can't be read
 * @param warnings sentences for users
 * @param shareGroups their start offsets
 * @param missingGroups the groups that {@code groupsProblem} concerns; none if they are unknown
 * @param positionTopics the topics in which programs keep positions
 */
public record Point(
    String clusterId,
    long beganMs,
    long keepMs,
    List<SavedTopic> topics,
    String groupsProblem,
    Map<String, Map<TopicPartition, GroupView.Offset>> groups,
    String clusterFile,
    List<String> warnings,
    Map<String, Map<TopicPartition, GroupView.Offset>> shareGroups,
    SortedSet<String> missingGroups,
    Guarantee guarantee,
    SortedSet<String> positionTopics,
    LeftOut leftOut) {

  /** Groups of all types. */
  public SortedMap<String, Map<TopicPartition, GroupView.Offset>> allGroups() {
    var all = new TreeMap<>(shareGroups);
    all.putAll(groups);
    return all;
  }

  public Optional<SavedTopic> topic(String name) {
    return topics.stream().filter(topic -> topic.name().equals(name)).findAny();
  }

  /** Sentences about what is missing; none in a complete point. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    topics.stream()
        .filter(topic -> !topic.isComplete())
        .forEach(
            topic ->
                problems.add("Topic '" + topic.name() + "' is incomplete. " + topic.problem()));
    if (!groupsProblem.isEmpty()) {
      problems.add("Group offsets are missing: " + groupsProblem);
    }
    return problems;
  }

  public Point without(String topic) {
    String erased =
        "Topic '%s' was erased from the point. Programs that use it may skip or repeat records."
            .formatted(topic);
    var otherPositions = new TreeSet<>(positionTopics);
    otherPositions.remove(topic);
    return new Point(
        clusterId,
        beganMs,
        keepMs,
        topics.stream().filter(it -> !it.name().equals(topic)).toList(),
        groupsProblem,
        without(groups, topic),
        clusterFile,
        warnings,
        without(shareGroups, topic),
        missingGroups,
        guarantee.except(
            Stream.concat(guarantee.exceptions().stream(), Stream.of(erased)).toList()),
        otherPositions,
        leftOut);
  }

  private static Map<String, Map<TopicPartition, GroupView.Offset>> without(
      Map<String, Map<TopicPartition, GroupView.Offset>> groups, String topic) {
    Map<String, Map<TopicPartition, GroupView.Offset>> rest = new TreeMap<>();
    groups.forEach(
        (group, offsets) -> {
          var kept = new TreeMap<>(offsets);
          kept.keySet().removeIf(partition -> partition.topic().equals(topic));
          if (!kept.isEmpty()) {
            rest.put(group, kept);
          }
        });
    return rest;
  }
}
