package io.gofka.backup.format;

import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.GroupView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A cluster after a round.
 *
 * @param beganMs wall clock: a complete point has what the cluster had at this time
 * @param keepMs for how long the round has kept points
 * @param topics ordered by name
 * @param groupsProblem why groups are missing; empty if none is
 * @param clusterFile ACLs, quotas, user groups and groups' settings; empty if they can't be read
 * @param warnings sentences for users
 */
public record Point(
    String clusterId,
    long beganMs,
    long keepMs,
    List<SavedTopic> topics,
    String groupsProblem,
    Map<String, Map<TopicPartition, GroupView.Offset>> groups,
    String clusterFile,
    List<String> warnings) {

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
    Map<String, Map<TopicPartition, GroupView.Offset>> rest = new TreeMap<>();
    groups.forEach(
        (group, offsets) -> {
          var kept = new TreeMap<>(offsets);
          kept.keySet().removeIf(partition -> partition.topic().equals(topic));
          if (!kept.isEmpty()) {
            rest.put(group, kept);
          }
        });
    var others = topics.stream().filter(it -> !it.name().equals(topic)).toList();
    return new Point(
        clusterId, beganMs, keepMs, others, groupsProblem, rest, clusterFile, warnings);
  }
}
