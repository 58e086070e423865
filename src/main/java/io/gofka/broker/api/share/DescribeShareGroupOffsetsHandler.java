package io.gofka.broker.api.share;

import static io.gofka.coordinator.group.share.DescribeShareOffsets.UNKNOWN;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Offset;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Query;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Result;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.MeasureShares;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * DescribeShareGroupOffsets, key 90, versions 0 to 1: the start offsets of share groups (KIP-932).
 * v1 lag (KIP-1226). A group, topic or partition that doesn't exist is no error; its offset is -1.
 *
 * <p>Beyond Kafka: a request may ask for a group's stopped partitions, see {@link GofkaField}.
 */
public final class DescribeShareGroupOffsetsHandler
    implements ApiHandler<DescribeShareGroupOffsetsRequest> {
  private static final int MAX_STOPPED = 100;

  private final BrokerContext broker;

  public DescribeShareGroupOffsetsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(DescribeShareGroupOffsetsRequest request, RequestContext context) {
    GroupApis.require(GroupType.SHARE, broker);
    if (request.groups().size() == 1
        && Flag.ASKS_STOPPED_PARTITIONS.isIn(request.unknownTaggedFields())) {
      return stopped(request.groups().get(0).groupId(), context);
    }
    DescribeShareGroupOffsetsResponse response = new DescribeShareGroupOffsetsResponse();
    List<Query> queries = new ArrayList<>();
    List<DescribeShareGroupOffsetsResponseGroup> awaiting = new ArrayList<>();
    for (DescribeShareGroupOffsetsRequestGroup group : request.groups()) {
      var answer = new DescribeShareGroupOffsetsResponseGroup().groupId(group.groupId());
      response.groups().add(answer);
      if (broker.may(context, Operation.DESCRIBE, ResourceType.GROUP, group.groupId())) {
        Optional<Set<PartitionId>> named =
            Optional.ofNullable(group.topics()).map(topics -> prepare(answer, topics, context));
        queries.add(new Query(group.groupId(), named));
        awaiting.add(answer);
      } else {
        answer.errorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code());
      }
    }
    if (queries.isEmpty()) {
      return Future.succeededFuture(Reply.of(response));
    }
    return broker
        .bus()
        .request(GroupAddresses.SHARE_GROUP_OFFSETS, new DescribeShareOffsets(queries))
        .map(
            results -> {
              for (int i = 0; i < results.size(); i++) {
                complete(awaiting.get(i), queries.get(i), results.get(i), context);
              }
              return Reply.of(response);
            });
  }

  /** How many records share a key tells of the topic's content, so that needs READ. */
  private Future<Reply> stopped(String groupId, RequestContext context) {
    broker.require(context, Operation.DESCRIBE, ResourceType.GROUP, groupId);
    int shard = new ShareMember(groupId, "").shard(broker.shards());
    return broker
        .bus()
        .request(ShareAddresses.SHARE_MEASURE.at(shard), new MeasureShares())
        .map(
            measures ->
                measures.stopped().stream()
                    .filter(each -> each.groupId().equals(groupId))
                    .map(MeasureShares.Stopped::at)
                    .filter(
                        at ->
                            broker.mayQuietly(
                                context,
                                Operation.READ,
                                ResourceType.TOPIC,
                                at.partition().topic()))
                    .limit(MAX_STOPPED)
                    .toList())
        .map(GofkaField.STOPPED_PARTITIONS::of)
        .map(field -> Reply.of(new DescribeShareGroupOffsetsResponse().unknownTaggedFields(field)));
  }

  /** Answers the named partitions as unknown, and returns those to ask the coordinator about. */
  private Set<PartitionId> prepare(
      DescribeShareGroupOffsetsResponseGroup answer,
      List<DescribeShareGroupOffsetsRequestTopic> topics,
      RequestContext context) {
    Set<PartitionId> asked = new HashSet<>();
    for (DescribeShareGroupOffsetsRequestTopic topic : topics) {
      boolean allowed =
          broker.may(context, Operation.DESCRIBE, ResourceType.TOPIC, topic.topicName());
      Optional<UUID> topicId =
          broker.image().get().topic(topic.topicName()).filter(any -> allowed).map(TopicImage::id);
      var answers =
          new DescribeShareGroupOffsetsResponseTopic()
              .topicName(topic.topicName())
              .topicId(topicId.orElse(Uuids.ZERO));
      answer.topics().add(answers);
      ErrorCode error = allowed ? ErrorCode.NONE : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
      for (int index : topic.partitions()) {
        answers.partitions().add(partition(index, error));
        topicId.ifPresent(id -> asked.add(new PartitionId(id, index)));
      }
    }
    return asked;
  }

  private void complete(
      DescribeShareGroupOffsetsResponseGroup answer,
      Query query,
      Result result,
      RequestContext context) {
    if (result.error() != ErrorCode.NONE) {
      answer.errorCode(result.error().code()).topics().clear();
    } else if (query.partitions().isPresent()) {
      fillIn(answer, result.offsets());
    } else {
      addVisible(answer, result.offsets(), context);
    }
  }

  private static void fillIn(DescribeShareGroupOffsetsResponseGroup answer, List<Offset> offsets) {
    Map<TopicIdPartition, Offset> found = new HashMap<>();
    offsets.forEach(offset -> found.put(offset.partition(), offset));
    for (DescribeShareGroupOffsetsResponseTopic topic : answer.topics()) {
      topic
          .partitions()
          .replaceAll(
              unknown -> {
                Offset offset =
                    found.get(
                        new TopicIdPartition(
                            topic.topicId(), topic.topicName(), unknown.partitionIndex()));
                return offset == null ? unknown : partition(offset);
              });
    }
  }

  private void addVisible(
      DescribeShareGroupOffsetsResponseGroup answer, List<Offset> offsets, RequestContext context) {
    Map<UUID, DescribeShareGroupOffsetsResponseTopic> topics = new LinkedHashMap<>();
    for (Offset offset : offsets) {
      topics
          .computeIfAbsent(
              offset.partition().topicId(),
              id ->
                  new DescribeShareGroupOffsetsResponseTopic()
                      .topicName(offset.partition().topic())
                      .topicId(id))
          .partitions()
          .add(partition(offset));
    }
    for (DescribeShareGroupOffsetsResponseTopic topic : topics.values()) {
      if (broker.mayQuietly(context, Operation.DESCRIBE, ResourceType.TOPIC, topic.topicName())) {
        answer.topics().add(topic);
      }
    }
  }

  private static DescribeShareGroupOffsetsResponsePartition partition(Offset offset) {
    return partition(offset.partition().partition(), offset.error())
        .startOffset(offset.startOffset())
        .leaderEpoch(offset.leaderEpoch())
        .lag(offset.lag());
  }

  private static DescribeShareGroupOffsetsResponsePartition partition(int index, ErrorCode error) {
    return new DescribeShareGroupOffsetsResponsePartition()
        .partitionIndex(index)
        .startOffset(UNKNOWN)
        .leaderEpoch(UNKNOWN)
        .errorCode(error.code())
        .errorMessage(OffsetErrors.message(error));
  }

  @Override
  public ApiMessage errorResponse(DescribeShareGroupOffsetsRequest request, ApiException error) {
    DescribeShareGroupOffsetsResponse response = new DescribeShareGroupOffsetsResponse();
    for (DescribeShareGroupOffsetsRequestGroup group : request.groups()) {
      response
          .groups()
          .add(
              new DescribeShareGroupOffsetsResponseGroup()
                  .groupId(group.groupId())
                  .errorCode(error.errorCode().code())
                  .errorMessage(error.getMessage()));
    }
    return response;
  }
}
