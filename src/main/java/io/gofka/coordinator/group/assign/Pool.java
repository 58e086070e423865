package io.gofka.coordinator.group.assign;

import io.gofka.coordinator.group.assign.Assignor.Subscriber;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Topics that have the same subscribers, so that any of their partitions can go to any of them.
 *
 * @param subscribers positions in the list of the group's members, ascending
 * @param topics in the order of their ids
 */
@SuppressWarnings("ArrayRecordComponent") // Pools are never compared.
record Pool(int[] subscribers, List<TopicImage> topics) {
  /** The pools of a group, those with the fewest subscribers first. */
  static List<Pool> of(List<Subscriber> members, ClusterImage image) {
    Map<UUID, BitSet> subscribersByTopic = new HashMap<>();
    for (int member = 0; member < members.size(); member++) {
      for (UUID topicId : members.get(member).topicIds()) {
        subscribersByTopic.computeIfAbsent(topicId, id -> new BitSet()).set(member);
      }
    }
    Map<BitSet, List<TopicImage>> topicsBySubscribers = new LinkedHashMap<>();
    new TreeMap<>(subscribersByTopic)
        .forEach(
            (topicId, subscribers) ->
                topicsBySubscribers
                    .computeIfAbsent(subscribers, same -> new ArrayList<>())
                    .add(image.topic(topicId).orElseThrow()));
    List<Pool> pools = new ArrayList<>();
    topicsBySubscribers.forEach(
        (subscribers, topics) -> pools.add(new Pool(subscribers.stream().toArray(), topics)));
    pools.sort(Comparator.comparingInt(pool -> pool.subscribers.length));
    return pools;
  }

  int partitionCount() {
    return topics.stream().mapToInt(topic -> topic.partitions().size()).sum();
  }
}
