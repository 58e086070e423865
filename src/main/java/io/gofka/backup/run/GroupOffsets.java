package io.gofka.backup.run;

import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.tools.admin.TopicListing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

  /** The topics that have the same id in all listings. */
  static Map<String, UUID> topicIdsIn(List<TopicListing> listings) {
    Map<String, UUID> ids = new HashMap<>();
    listings.get(0).topics().forEach((name, topic) -> ids.put(name, topic.id()));
    for (TopicListing other : listings) {
      ids.keySet().retainAll(other.topics().keySet());
      ids.entrySet().removeIf(it -> !other.topics().get(it.getKey()).id().equals(it.getValue()));
    }
    return ids;
  }

  /** Why a coordinator's groups are missing; empty if all coordinators have answered. */
  String failure() {
    return committing.failure().isEmpty() ? sharing.failure() : committing.failure();
  }

  /** Why groups are missing; empty if none is. */
  String problem() {
    List<String> causes = new ArrayList<>();
    for (var listing : List.of(committing, sharing)) {
      new TreeMap<>(listing.value().orElse(Map.of()))
          .forEach(
              (name, group) -> {
                if (!group.failure().isEmpty()) {
                  causes.add("group '" + name + "' can't be read: " + group.failure());
                }
              });
    }
    if (!failure().isEmpty()) {
      causes.add(0, failure());
    }
    return Words.list(causes);
  }

  Map<String, Map<TopicPartition, GroupView.Offset>> committedIn(List<SavedTopic> topics) {
    return capped(committing, topics);
  }

  Map<String, Map<TopicPartition, GroupView.Offset>> startOffsetsIn(List<SavedTopic> topics) {
    return capped(sharing, topics);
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
