package io.gofka.client.admin;

import io.gofka.client.Position;
import io.gofka.client.TopicDescription;
import io.gofka.client.TopicDescription.Partition;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes topics. */
final class TopicReader {
  private final AdminCalls calls;
  private final LogDirectories directories;

  TopicReader(AdminCalls calls, LogDirectories directories) {
    this.calls = calls;
    this.directories = directories;
  }

  Future<List<TopicDescription>> topics() {
    return Future.all(calls.cluster().allTopics(), directories.sizes(Optional.empty()))
        .map(
            both -> {
              Map<String, TopicLayout> topics = both.resultAt(0);
              return topics.values().stream()
                  .map(topic -> description(topic, both.resultAt(1)))
                  .toList();
            });
  }

  Future<TopicDescription> topic(String name) {
    return calls
        .topic(name)
        .compose(
            topic ->
                directories
                    .sizes(Optional.of(Map.entry(name, numbers(topic))))
                    .map(sizes -> description(topic, sizes)));
  }

  private static List<Integer> numbers(TopicLayout topic) {
    return topic.partitions().stream().map(each -> each.partition().partition()).toList();
  }

  private static TopicDescription description(
      TopicLayout topic, Map<TopicPartition, Map<Integer, Long>> sizes) {
    return new TopicDescription(
        topic.name(),
        topic.internal(),
        topic.partitions().stream()
            .map(each -> partition(each, sizes.getOrDefault(each.partition(), Map.of())))
            .toList());
  }

  private static Partition partition(PartitionLayout layout, Map<Integer, Long> sizes) {
    Long ofLeader = sizes.get(layout.leaderId());
    return new Partition(
        layout.partition().partition(),
        layout.hasLeader() ? OptionalInt.of(layout.leaderId()) : OptionalInt.empty(),
        layout.replicas(),
        layout.isr(),
        ofLeader != null
            ? OptionalLong.of(ofLeader)
            : sizes.values().stream().mapToLong(Long::longValue).max());
  }

  Future<Map<Integer, Long>> offsets(String topic, Position position) {
    Place place = Place.of(position);
    return calls
        .topic(topic)
        .compose(
            layout ->
                calls
                    .offsets(true)
                    .find(
                        layout.partitions().stream().map(PartitionLayout::partition).toList(),
                        place))
        .map(
            found -> {
              SortedMap<Integer, Long> offsets = new TreeMap<>();
              found.forEach((partition, offset) -> offsets.put(partition.partition(), offset));
              return Collections.unmodifiableSortedMap(offsets);
            });
  }
}
