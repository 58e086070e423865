package io.gofka.client.fetch;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.NodeConnections;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.gofka.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * One leader's answer to ListOffsets. {@link OffsetLookup} also finds the leaders, and asks again.
 *
 * @param offsets of the partitions without an error; negative if no record is as late as the time
 * @param timestampsMs of the records that were found by their time
 */
public record LeaderOffsets(
    Map<TopicPartition, Long> offsets,
    Map<TopicPartition, Long> timestampsMs,
    SortedMap<TopicPartition, ErrorCode> errors) {
  private static final int FIRST_VERSION_WITH_EARLIEST_LOCAL = 8;
  private static final int CONSUMER = -1;
  private static final int ANY_EPOCH = -1;

  /**
   * @param timestamp ms since 1970, or a constant of {@link OffsetQuery}
   * @param timeoutMs how long the leader may wait for a bucket
   */
  public record Question(
      Collection<TopicPartition> partitions,
      ToIntFunction<TopicPartition> leaderEpoch,
      long timestamp,
      boolean readCommitted,
      int timeoutMs) {

    public static Question starts(Collection<TopicPartition> partitions, int timeoutMs) {
      return new Question(partitions, any -> ANY_EPOCH, OffsetQuery.EARLIEST, false, timeoutMs);
    }

    public static Question highWatermarks(Collection<TopicPartition> partitions, int timeoutMs) {
      return new Question(partitions, any -> ANY_EPOCH, OffsetQuery.LATEST, false, timeoutMs);
    }

    /** Asks once. Call it on the client's event loop. */
    public Future<LeaderOffsets> ask(NodeConnections connections, int leaderId) {
      return connections
          .send(leaderId, new Call<>(ApiKey.LIST_OFFSETS, this::request, ListOffsetsResponse.class))
          .map(LeaderOffsets::of);
    }

    private ListOffsetsRequest request(int version) {
      boolean isUnknown =
          timestamp == OffsetQuery.EARLIEST_LOCAL && version < FIRST_VERSION_WITH_EARLIEST_LOCAL;
      Map<String, ListOffsetsTopic> topics = new TreeMap<>();
      for (TopicPartition partition : partitions) {
        topics
            .computeIfAbsent(partition.topic(), name -> new ListOffsetsTopic().name(name))
            .partitions()
            .add(
                new ListOffsetsPartition()
                    .partitionIndex(partition.partition())
                    .currentLeaderEpoch(leaderEpoch.applyAsInt(partition))
                    .timestamp(isUnknown ? OffsetQuery.EARLIEST : timestamp));
      }
      return new ListOffsetsRequest()
          .replicaId(CONSUMER)
          .isolationLevel((byte) (readCommitted ? 1 : 0))
          .timeoutMs(timeoutMs)
          .topics(new ArrayList<>(topics.values()));
    }
  }

  private static LeaderOffsets of(ListOffsetsResponse response) {
    var read = new LeaderOffsets(new HashMap<>(), new HashMap<>(), new TreeMap<>());
    for (var topic : response.topics()) {
      for (var answer : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), answer.partitionIndex());
        if (answer.errorCode() != ErrorCode.NONE.code()) {
          read.errors.put(partition, ErrorCode.of(answer.errorCode()));
        } else {
          read.offsets.put(partition, answer.offset());
          if (answer.timestamp() >= 0) {
            read.timestampsMs.put(partition, answer.timestamp());
          }
        }
      }
    }
    return read;
  }
}
