package io.gofka.coordinator.group.story;

import io.gofka.common.GroupType;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** What {@link Stories} reads of a group with members. */
public interface Observed {
  /**
   * Numbers of partitions by topic; for a streams group, of tasks by subtopology and role. Must be
   * immutable, and should only refer to what the member has anyway: it is kept until the next
   * rebalance ends. If two are equal, neither is read to find out what moved.
   */
  interface Assigned {
    Assigned NOTHING = Map::of;

    Map<String, ? extends Collection<Integer>> numbers();

    /** The partitions that the member reads, by topic. */
    default Map<String, ? extends Collection<Integer>> partitions() {
      return numbers();
    }
  }

  /**
   * @param epoch the member epoch, or the generation
   * @param owned what it may work on now
   * @param target what it will have when the group is settled, as far as that is known
   * @param awaited whether the rebalance can't end before this member does something
   */
  record Member(Who who, int epoch, Assigned owned, Assigned target, boolean awaited) {}

  GroupType groupType();

  /** The group epoch, or the generation. */
  int epoch();

  List<Member> members();

  /** The topics that the members read; none if that is unknown. */
  Set<String> topics();

  /**
   * What the coordinator knows about the regular expressions that members subscribe to.
   *
   * @param unmatched those whose search has ended without a match
   * @param searching whether the result of a search is still to come
   */
  record Patterns(SortedSet<String> unmatched, boolean searching) {
    public static final Patterns NONE = new Patterns(Collections.emptySortedSet(), false);
  }

  default Patterns patterns() {
    return Patterns.NONE;
  }

  /** Why a missing internal topic of a streams group can't be created, if that is known. */
  default Optional<FailedCreation> failedCreation() {
    return Optional.empty();
  }

  /** False if the coordinator can't read the assignments, as in a group of Kafka Connect. */
  default boolean knowsAssignments() {
    return true;
  }

  /**
   * How many partitions should have an owner, by the names of {@link Assigned}; 0 for a topic that
   * doesn't exist.
   */
  default SortedMap<String, Integer> wanted(ToIntFunction<String> numPartitions) {
    SortedMap<String, Integer> wanted = new TreeMap<>();
    topics().forEach(topic -> wanted.put(topic, numPartitions.applyAsInt(topic)));
    return wanted;
  }
}
