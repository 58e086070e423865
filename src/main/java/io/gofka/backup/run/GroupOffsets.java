package io.gofka.backup.run;

import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.tools.admin.TopicListing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The groups at some time of a round.
 *
 * @param topicIds by name: the topics that the offsets belong to
 */
record GroupOffsets(
    Listing<Map<String, GroupView>> committing,
    Listing<Map<String, GroupView>> sharing,
    Map<String, UUID> topicIds) {

  /** Without the topics that have different ids in these listings. */
  static Map<String, UUID> topicIdsIn(List<TopicListing> listings) {
    Map<String, Set<UUID>> all = new HashMap<>();
    for (TopicListing listing : listings) {
      listing
          .topics()
          .forEach((name, it) -> all.computeIfAbsent(name, any -> new HashSet<>()).add(it.id()));
    }
    return all.entrySet().stream()
        .filter(ids -> ids.getValue().size() == 1)
        .collect(Collectors.toMap(Map.Entry::getKey, ids -> ids.getValue().iterator().next()));
  }

  /** Why a coordinator's groups are missing; empty if all coordinators have answered. */
  String failure() {
    return committing.failure().isEmpty() ? sharing.failure() : committing.failure();
  }

  /** Why groups are missing; empty if none is. */
  String problem() {
    List<String> causes = new ArrayList<>(failure().isEmpty() ? List.of() : List.of(failure()));
    refused()
        .forEach(
            (name, why) -> causes.add("group '" + name + "' can't be read: " + why + remedy(why)));
    return Words.list(causes);
  }

  private static String remedy(String error) {
    return error.equals(ErrorCode.GROUP_AUTHORIZATION_FAILED.toString())
        ? " (give the user Describe on it, or leave it out with --groups)"
        : "";
  }

  /** Empty also if a coordinator has failed, whose groups are unknown. */
  SortedSet<String> missingGroups() {
    return new TreeSet<>(failure().isEmpty() ? refused().keySet() : Set.of());
  }

  private Map<String, String> refused() {
    Map<String, String> causes = new TreeMap<>();
    for (var listing : List.of(committing, sharing)) {
      listing.value().orElse(Map.of()).forEach((name, group) -> causes.put(name, group.failure()));
    }
    causes.values().removeIf(String::isEmpty);
    return causes;
  }

  Map<String, Map<TopicPartition, GroupView.Offset>> committedIn(List<SavedTopic> topics) {
    return capped(committing, topics);
  }

  Map<String, Map<TopicPartition, GroupView.Offset>> startOffsetsIn(List<SavedTopic> topics) {
    return capped(sharing, topics);
  }

  /** The groups whose offsets {@link #committedIn} has to lower. */
  SortedSet<String> beyondTheEndsOf(List<SavedTopic> topics) {
    List<SavedTopic> complete = topics.stream().filter(SavedTopic::isComplete).toList();
    var read = committing.value().orElse(Map.of());
    SortedSet<String> beyond = new TreeSet<>();
    committedIn(complete)
        .forEach(
            (name, saved) -> {
              if (!read.get(name).offsets().entrySet().containsAll(saved.entrySet())) {
                beyond.add(name);
              }
            });
    return beyond;
  }

  /** A group beyond a partition's end would skip new records. */
  private Map<String, Map<TopicPartition, GroupView.Offset>> capped(
      Listing<Map<String, GroupView>> groups, List<SavedTopic> topics) {
    Map<String, List<SavedPartition>> byTopic =
        topics.stream()
            .filter(it -> !it.isComplete() || it.id().equals(topicIds.get(it.name())))
            .collect(Collectors.toMap(SavedTopic::name, SavedTopic::partitions));
    Map<String, Map<TopicPartition, GroupView.Offset>> saved = new TreeMap<>();
    for (var group : groups.value().orElse(Map.of()).entrySet()) {
      group
          .getValue()
          .offsets()
          .forEach(
              (at, offset) -> {
                List<SavedPartition> partitions = byTopic.getOrDefault(at.topic(), List.of());
                if (at.partition() < partitions.size()) {
                  long capped =
                      Math.min(offset.offset(), partitions.get(at.partition()).endOffset());
                  saved
                      .computeIfAbsent(group.getKey(), name -> new TreeMap<>())
                      .put(at, new GroupView.Offset(capped, offset.metadata()));
                }
              });
    }
    return saved;
  }
}
