package io.gofka.chaos.traffic;

import io.gofka.dashboard.call.Refused;
import java.util.List;
import java.util.Set;

/**
 * What a consumer group should read.
 *
 * @param speed records a second that each member handles; 0 for as many as it can
 * @param fromStart whether a group without offsets begins with the oldest record, and not with new
 *     ones
 */
record GroupPlan(String id, List<String> topics, long members, long speed, boolean fromStart) {
  static final int MOST_TOPICS = 20;
  static final int MOST_MEMBERS = 50;
  static final int MOST_SPEED = 100_000;

  GroupPlan {
    topics = topics.stream().distinct().toList();
    Names.check(id, "group");
    if (topics.isEmpty()) {
      throw new Refused("The group needs a topic to read.");
    }
    Names.between("The number of topics", topics.size(), 1, MOST_TOPICS);
    Names.between("members", members, 1, MOST_MEMBERS);
    Names.between("speed", speed, 0, MOST_SPEED);
  }

  /** Whether the plans differ at most in the number of members. */
  boolean readsLike(GroupPlan other) {
    return Set.copyOf(topics).equals(Set.copyOf(other.topics))
        && speed == other.speed
        && fromStart == other.fromStart;
  }

  static boolean fromStart(String text) {
    return switch (text) {
      case "earliest" -> true;
      case "latest" -> false;
      default -> throw new Refused("from is earliest or latest, not “" + text + "”.");
    };
  }
}
