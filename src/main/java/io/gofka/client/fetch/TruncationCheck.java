package io.gofka.client.fetch;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.Remedy;
import io.gofka.client.fetch.FetchPlan.Ask;
import io.gofka.client.fetch.FetchPlan.Part;
import io.gofka.client.fetch.FetchSession.Wanted;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.message.OffsetForLeaderEpochRequest;
import io.gofka.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.gofka.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.gofka.protocol.message.OffsetForLeaderEpochResponse;
import io.gofka.protocol.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Notices truncated logs on brokers older than 2.7, which don't do it in Fetch: after a change of
 * the leader, the new one is asked where the epoch of the last fetched record ends. Source:
 * KIP-320.
 */
final class TruncationCheck {
  private static final int CONSUMER = -1;

  private final NodeConnections connections;

  /** The leader epoch in which each partition was fetched or checked last. */
  private final Map<TopicPartition, Integer> checked = new HashMap<>();

  private boolean isNeeded;

  TruncationCheck(NodeConnections connections) {
    this.connections = connections;
  }

  /**
   * @param version in which a node gets Fetch requests
   */
  void onVersion(int version) {
    isNeeded |= version < FetchMessages.FIRST_VERSION_WITH_TRUNCATION_CHECK;
  }

  void forget(TopicPartition partition) {
    checked.remove(partition);
  }

  /**
   * What a newer broker would answer to the request for partitions that can't be fetched like this;
   * nothing when all can.
   */
  Future<Map<TopicPartition, PartitionData>> run(Ask ask) {
    List<Wanted> doubtful = new ArrayList<>();
    for (Part part : ask.parts().values()) {
      Wanted wanted = part.wanted();
      Integer before = checked.put(wanted.partition(), wanted.leaderEpoch());
      // The first time, the version of the node may not be known yet.
      boolean isDue =
          before == null
              ? wanted.fetchedEpoch() < wanted.leaderEpoch()
              : isNeeded && before < wanted.leaderEpoch();
      if (isDue && wanted.fetchedEpoch() >= 0) {
        doubtful.add(wanted);
      }
    }
    return doubtful.isEmpty() ? Future.succeededFuture(Map.of()) : ask(ask.nodeId(), doubtful);
  }

  private Future<Map<TopicPartition, PartitionData>> ask(int node, List<Wanted> doubtful) {
    return connections
        .send(node, Call.of(request(doubtful)))
        .map(response -> answers(doubtful, response))
        .recover(
            cause -> {
              if (cause instanceof ClientException failure && !failure.kind().isTemporary()) {
                return Future.succeededFuture(Map.of()); // Such a node can't tell.
              }
              doubtful.forEach(one -> forget(one.partition()));
              return Future.failedFuture(cause);
            });
  }

  private static OffsetForLeaderEpochRequest request(List<Wanted> doubtful) {
    Map<String, OffsetForLeaderTopic> topics = new TreeMap<>();
    for (Wanted one : doubtful) {
      topics
          .computeIfAbsent(
              one.partition().topic(),
              name -> new OffsetForLeaderTopic().topic(name).partitions(new ArrayList<>()))
          .partitions()
          .add(
              new OffsetForLeaderPartition()
                  .partition(one.partition().partition())
                  .currentLeaderEpoch(one.leaderEpoch())
                  .leaderEpoch(one.fetchedEpoch()));
    }
    return new OffsetForLeaderEpochRequest()
        .replicaId(CONSUMER)
        .topics(new ArrayList<>(topics.values()));
  }

  private Map<TopicPartition, PartitionData> answers(
      List<Wanted> doubtful, OffsetForLeaderEpochResponse response) {
    Map<TopicPartition, EpochEndOffset> ends = new HashMap<>();
    response
        .topics()
        .forEach(
            topic ->
                topic
                    .partitions()
                    .forEach(
                        end -> ends.put(new TopicPartition(topic.topic(), end.partition()), end)));
    Map<TopicPartition, PartitionData> answers = new HashMap<>();
    for (Wanted one : doubtful) {
      EpochEndOffset end = ends.get(one.partition());
      if (end == null) {
        continue;
      }
      ErrorCode error = ErrorCode.of(end.errorCode());
      if (error != ErrorCode.NONE && Remedy.of(error).isTemporary()) {
        forget(one.partition()); // Asked again, wherever the leader is.
        answers.put(one.partition(), new PartitionData().errorCode(end.errorCode()));
      } else if (error == ErrorCode.NONE && end.endOffset() < one.offset()) {
        answers.put(one.partition(), truncated(end));
      }
    }
    return answers;
  }

  private static PartitionData truncated(EpochEndOffset end) {
    return end.endOffset() < 0
        ? new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code())
        : new PartitionData()
            .divergingEpoch(
                new FetchResponse.EpochEndOffset()
                    .epoch(end.leaderEpoch())
                    .endOffset(end.endOffset()));
  }
}
