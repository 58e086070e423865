package io.gofka.tools.doctor.cluster;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.LeaderOffsets;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the partitions whose leader can't open its log. The metadata doesn't show them, because a
 * partition's only replica stays its leader.
 */
final class OfflineLogs {
  private OfflineLogs() {}

  /** Doesn't fail: other checks name the brokers that don't answer within the limit. */
  static Uni<List<TopicPartition>> find(Tools tools, List<TopicLayout> topics, Duration limit) {
    return Multi.createFrom()
        .iterable(byLeader(topics).entrySet())
        .onItem()
        .transformToUniAndMerge(asked -> ask(tools, asked.getKey(), asked.getValue(), limit))
        .collect()
        .asList()
        .map(answers -> answers.stream().flatMap(List::stream).toList());
  }

  private static Map<Integer, List<TopicPartition>> byLeader(List<TopicLayout> topics) {
    return topics.stream()
        .flatMap(topic -> topic.partitions().stream())
        .filter(PartitionLayout::hasLeader)
        .collect(
            groupingBy(
                PartitionLayout::leaderId,
                TreeMap::new,
                mapping(PartitionLayout::partition, toList())));
  }

  private static Uni<List<TopicPartition>> ask(
      Tools tools, int leaderId, List<TopicPartition> led, Duration limit) {
    return tools
        .topics()
        .offsetsOn(leaderId, LeaderOffsets.Question.highWatermarks(led, 0))
        .map(OfflineLogs::offlineIn)
        .ifNoItem()
        .after(limit)
        .fail()
        .onFailure()
        .recoverWithItem(List.of());
  }

  private static List<TopicPartition> offlineIn(LeaderOffsets answer) {
    return answer.errors().keySet().stream()
        .filter(partition -> answer.errors().get(partition) == ErrorCode.KAFKA_STORAGE_ERROR)
        .toList();
  }
}
