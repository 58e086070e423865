package io.gofka.tools.doctor.cluster;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.gofka.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the partitions whose leader can't open its log. The metadata doesn't show them, because a
 * partition's only replica stays its leader.
 */
final class OfflineLogs {
  private static final long LATEST = -1;
  private static final int CONSUMER = -1;

  private OfflineLogs() {}

  /** Doesn't fail: other checks name the brokers that don't answer within the limit. */
  static Uni<List<TopicPartition>> find(Tools tools, List<TopicLayout> topics, Duration limit) {
    return Multi.createFrom()
        .iterable(questionsByLeader(topics).entrySet())
        .onItem()
        .transformToUniAndMerge(asked -> ask(tools, asked.getKey(), asked.getValue(), limit))
        .collect()
        .asList()
        .map(answers -> answers.stream().flatMap(List::stream).toList());
  }

  private static Map<Integer, ListOffsetsRequest> questionsByLeader(List<TopicLayout> topics) {
    Map<Integer, ListOffsetsRequest> questions = new TreeMap<>();
    for (TopicLayout topic : topics) {
      Map<Integer, ListOffsetsTopic> parts = new TreeMap<>();
      for (PartitionLayout layout : topic.partitions()) {
        if (layout.hasLeader()) {
          parts
              .computeIfAbsent(layout.leaderId(), id -> new ListOffsetsTopic().name(topic.name()))
              .partitions()
              .add(
                  new ListOffsetsPartition()
                      .partitionIndex(layout.partition().partition())
                      .timestamp(LATEST));
        }
      }
      parts.forEach(
          (leader, part) ->
              questions
                  .computeIfAbsent(leader, id -> new ListOffsetsRequest().replicaId(CONSUMER))
                  .topics()
                  .add(part));
    }
    return questions;
  }

  private static Uni<List<TopicPartition>> ask(
      Tools tools, int leaderId, ListOffsetsRequest question, Duration limit) {
    return tools
        .askBroker(leaderId, Call.of(question))
        .map(OfflineLogs::offlineIn)
        .ifNoItem()
        .after(limit)
        .fail()
        .onFailure()
        .recoverWithItem(List.of());
  }

  private static List<TopicPartition> offlineIn(ListOffsetsResponse answer) {
    List<TopicPartition> offline = new ArrayList<>();
    for (var topic : answer.topics()) {
      for (var partition : topic.partitions()) {
        if (partition.errorCode() == ErrorCode.KAFKA_STORAGE_ERROR.code()) {
          offline.add(new TopicPartition(topic.name(), partition.partitionIndex()));
        }
      }
    }
    return offline;
  }
}
