package io.gofka.broker.api.data;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.ShardRequests;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindOffsets.Query;
import io.gofka.log.message.FindOffsets.Replica;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.gofka.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.gofka.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.gofka.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * ListOffsets, key 2, versions 1 to 11: the offset at a time, or one with a name. v2 isolation
 * level; v4 leader epochs; v5 OFFSET_NOT_AVAILABLE while a new leader doesn't know yet how much is
 * committed (KIP-207); v7 the record with the greatest timestamp (KIP-734); v8, v9 and v11 names of
 * tiered storage; v10 timeout.
 *
 * <p>A partition that is named more than once is refused, and answered once, as in Kafka. The
 * leader answers; with the replica id of a debugging consumer each broker does for its own copy.
 */
public final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequest> {
  /** The version from which each name of an offset is known; unknown ones are refused. */
  private static final short[] FIRST_VERSION_BY_NAME = {0, 1, 1, 7, 8, 9, 11};

  private static final short FIRST_VERSION_WITH_LEADER_EPOCH = 4;

  /** The replica id of a client that compares the copies of a partition. */
  private static final int DEBUGGING_CONSUMER = -2;

  /** Older clients don't know the error, and so wouldn't retry after it (KIP-207). */
  private static final short FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE = 5;

  private final BrokerContext broker;

  public ListOffsetsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ListOffsetsRequest request, RequestContext context) {
    ClusterImage image = broker.image().get();
    ListOffsetsResponse response = new ListOffsetsResponse();
    List<Query> queries = new ArrayList<>();
    List<ListOffsetsPartitionResponse> awaiting = new ArrayList<>();
    Map<TopicPartition, ListOffsetsPartition> askedOnce = new LinkedHashMap<>();
    Set<TopicPartition> askedAgain = new HashSet<>();
    List<ListOffsetsTopicResponse> refused = new ArrayList<>();
    for (ListOffsetsTopic topic : request.topics()) {
      if (!broker.may(context, Operation.DESCRIBE, ResourceType.TOPIC, topic.name())) {
        refused.add(refused(topic, ErrorCode.TOPIC_AUTHORIZATION_FAILED));
        continue;
      }
      for (ListOffsetsPartition asked : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), asked.partitionIndex());
        if (askedOnce.putIfAbsent(partition, asked) != null) {
          askedAgain.add(partition);
        }
      }
    }
    Map<String, ListOffsetsTopicResponse> topics = new LinkedHashMap<>();
    askedOnce.forEach(
        (name, asked) -> {
          ListOffsetsPartitionResponse answer =
              new ListOffsetsPartitionResponse().partitionIndex(name.partition());
          topics
              .computeIfAbsent(name.topic(), topic -> new ListOffsetsTopicResponse().name(topic))
              .partitions()
              .add(answer);
          Optional<TopicIdPartition> partition =
              PartitionLookup.partition(image, name.topic(), name.partition());
          if (askedAgain.contains(name)) {
            answer.errorCode(ErrorCode.INVALID_REQUEST.code());
          } else if (!known(asked.timestamp(), context.apiVersion())) {
            answer.errorCode(ErrorCode.UNSUPPORTED_VERSION.code());
          } else if (partition.isEmpty()) {
            answer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
          } else {
            queries.add(
                new Query(
                    partition.get(),
                    asked.currentLeaderEpoch(),
                    asked.timestamp(),
                    replica(request),
                    request.timeoutMs() > 0 ? request.timeoutMs() : Long.MAX_VALUE));
            awaiting.add(answer);
          }
        });
    response.topics().addAll(topics.values());
    response.topics().addAll(refused);
    return new ShardRequests<Query, FindOffsets, Found>(
            broker,
            LogAddresses.LOG_FIND_OFFSETS,
            Query::partition,
            some -> new FindOffsets(some, FetchHandler.isolationLevel(request.isolationLevel())),
            (query, error) -> new Found(query.partition(), error.errorCode(), -1, -1, -1))
        .ask(queries)
        .map(
            results -> {
              for (int i = 0; i < results.size(); i++) {
                Found found = results.get(i);
                awaiting
                    .get(i)
                    .errorCode(error(found.error(), context.apiVersion()).code())
                    .offset(found.offset())
                    .timestamp(found.timestamp());
                if (context.apiVersion() >= FIRST_VERSION_WITH_LEADER_EPOCH) {
                  awaiting.get(i).leaderEpoch(found.leaderEpoch());
                }
              }
              return Reply.of(response);
            });
  }

  private static Replica replica(ListOffsetsRequest request) {
    return request.replicaId() == DEBUGGING_CONSUMER ? Replica.ANY : Replica.LEADER;
  }

  private static ErrorCode error(ErrorCode found, short version) {
    return found == ErrorCode.OFFSET_NOT_AVAILABLE
            && version < FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE
        ? ErrorCode.LEADER_NOT_AVAILABLE
        : found;
  }

  private static boolean known(long timestamp, short version) {
    return timestamp >= 0
        || (timestamp > -FIRST_VERSION_BY_NAME.length
            && version >= FIRST_VERSION_BY_NAME[(int) -timestamp]);
  }

  @Override
  public ApiMessage errorResponse(ListOffsetsRequest request, ApiException error) {
    ListOffsetsResponse response = new ListOffsetsResponse();
    for (ListOffsetsTopic topic : request.topics()) {
      response.topics().add(refused(topic, error.errorCode()));
    }
    return response;
  }

  private static ListOffsetsTopicResponse refused(ListOffsetsTopic topic, ErrorCode error) {
    ListOffsetsTopicResponse answer = new ListOffsetsTopicResponse().name(topic.name());
    for (ListOffsetsPartition asked : topic.partitions()) {
      answer
          .partitions()
          .add(
              new ListOffsetsPartitionResponse()
                  .partitionIndex(asked.partitionIndex())
                  .errorCode(error.code()));
    }
    return answer;
  }
}
