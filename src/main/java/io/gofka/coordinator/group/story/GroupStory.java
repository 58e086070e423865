package io.gofka.coordinator.group.story;

import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A group of any type as its coordinator sees it, with its last rebalances. Immutable.
 *
 * @param state as Kafka's tools write it
 * @param epoch the group epoch, or the generation
 * @param topics that the members subscribe to
 * @param finished the latest first
 */
public record GroupStory(
    GroupType type,
    String state,
    int epoch,
    List<Observed.Member> members,
    Set<String> topics,
    Unowned unowned,
    Optional<Rebalance> underWay,
    List<Rebalance> finished) {
  /** Asks for groups. Answered with one {@link Told} for each, in the same order. */
  public record Ask(List<String> groupIds) {
    public Ask {
      groupIds = List.copyOf(groupIds);
    }
  }

  /**
   * @param story empty if there is an error
   */
  public record Told(String groupId, ErrorCode error, Optional<GroupStory> story) {
    public static Told refused(String groupId, ErrorCode error) {
      return new Told(groupId, error, Optional.empty());
    }
  }

  public GroupStory {
    members = List.copyOf(members);
    topics = Set.copyOf(topics);
    finished = List.copyOf(finished);
  }

  /** The topics that it reads, and those that the story names otherwise. */
  public Set<String> namedTopics() {
    Set<String> named = new HashSet<>(topics);
    if (type != GroupType.STREAMS) {
      members.forEach(member -> named.addAll(member.owned().numbers().keySet()));
      unowned.partitions().forEach(partitions -> named.add(partitions.topic()));
    }
    named.addAll(unowned.missingTopics());
    unowned.failedCreation().ifPresent(failure -> named.add(failure.topic()));
    finished.stream()
        .filter(story -> story.type() != GroupType.STREAMS)
        .flatMap(story -> story.moves().orElse(Moves.NONE).listed().stream())
        .forEach(move -> named.add(move.partitions().topic()));
    return named;
  }
}
