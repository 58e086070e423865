package io.gofka.coordinator.group.story;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What the members of a group subscribe to, and none of them reads.
 *
 * @param count of partitions without an owner, or of tasks of a streams group
 * @param partitions these, of the first {@link #MAX_LISTED} topics
 * @param numMissingTopics subscribed topics that don't exist
 * @param missingTopics the first {@link #MAX_LISTED} of these
 * @param numUnmatchedPatterns subscribed regular expressions that match no topic
 * @param unmatchedPatterns the first {@link #MAX_LISTED} of these
 * @param failedCreation why one of the missing topics of a streams group can't be created
 */
public record Unowned(
    int count,
    List<Numbers> partitions,
    int numMissingTopics,
    List<String> missingTopics,
    int numUnmatchedPatterns,
    List<String> unmatchedPatterns,
    Optional<FailedCreation> failedCreation) {
  public static final Unowned NONE = new Unowned(0, List.of(), 0, List.of());

  static final int MAX_LISTED = 5;

  public Unowned {
    partitions = List.copyOf(partitions);
    missingTopics = List.copyOf(missingTopics);
    unmatchedPatterns = List.copyOf(unmatchedPatterns);
  }

  /** Without a failed creation. */
  public Unowned(
      int count,
      List<Numbers> partitions,
      int numMissingTopics,
      List<String> missingTopics,
      int numUnmatchedPatterns,
      List<String> unmatchedPatterns) {
    this(
        count,
        partitions,
        numMissingTopics,
        missingTopics,
        numUnmatchedPatterns,
        unmatchedPatterns,
        Optional.empty());
  }

  /** Without patterns. */
  public Unowned(
      int count, List<Numbers> partitions, int numMissingTopics, List<String> missingTopics) {
    this(count, partitions, numMissingTopics, missingTopics, 0, List.of());
  }

  Unowned withUnmatched(SortedSet<String> patterns) {
    return new Unowned(
        count,
        partitions,
        numMissingTopics,
        missingTopics,
        patterns.size(),
        patterns.stream().limit(MAX_LISTED).map(Cause::printable).toList(),
        failedCreation);
  }

  Unowned withFailedCreation(Optional<FailedCreation> failure) {
    return new Unowned(
        count,
        partitions,
        numMissingTopics,
        missingTopics,
        numUnmatchedPatterns,
        unmatchedPatterns,
        failure);
  }

  public boolean isEmpty() {
    return count == 0 && numMissingTopics == 0 && numUnmatchedPatterns == 0;
  }

  /**
   * @param wanted see {@link Observed#wanted}
   */
  static Unowned find(SortedMap<String, Integer> wanted, List<Observed.Member> members) {
    Map<String, BitSet> free = new LinkedHashMap<>();
    List<String> missing = new ArrayList<>();
    wanted.forEach(
        (topic, numPartitions) -> {
          if (numPartitions == 0) {
            missing.add(topic);
          }
          free.computeIfAbsent(topic, first -> new BitSet()).set(0, numPartitions);
        });
    members.forEach(
        member ->
            member
                .owned()
                .numbers()
                .forEach(
                    (topic, numbers) -> {
                      BitSet left = free.get(topic);
                      if (left != null) {
                        numbers.stream().filter(number -> number >= 0).forEach(left::clear);
                      }
                    }));
    free.values().removeIf(BitSet::isEmpty);
    if (free.isEmpty() && missing.isEmpty()) {
      return NONE;
    }
    return new Unowned(
        free.values().stream().mapToInt(BitSet::cardinality).sum(),
        free.entrySet().stream()
            .limit(MAX_LISTED)
            .map(topic -> Numbers.of(topic.getKey(), topic.getValue().stream().toArray()))
            .toList(),
        missing.size(),
        missing.stream()
            .limit(MAX_LISTED)
            .map(topic -> Cause.printable(topic, Numbers.MAX_TOPIC_LENGTH))
            .toList());
  }

  /** The same totals, for somebody who may not know the topics. */
  public Unowned withoutNames() {
    return new Unowned(
        count, List.of(), numMissingTopics, List.of(), numUnmatchedPatterns, List.of());
  }
}
