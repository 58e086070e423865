package io.gofka.broker.api.share;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.AlterShareOffsets;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AlterShareGroupOffsetsRequest;
import io.gofka.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.gofka.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.gofka.protocol.message.AlterShareGroupOffsetsResponse;
import io.gofka.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.gofka.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * AlterShareGroupOffsets, key 91, version 0: sets start offsets of a share group without members
 * (KIP-932). A group that doesn't exist is created.
 */
public final class AlterShareGroupOffsetsHandler
    implements ApiHandler<AlterShareGroupOffsetsRequest> {
  private final BrokerContext broker;

  public AlterShareGroupOffsetsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  private record Asked(PartitionId partition, AlterShareGroupOffsetsResponsePartition answer) {}

  @Override
  public Future<Reply> handle(AlterShareGroupOffsetsRequest request, RequestContext context) {
    GroupApis.require(GroupType.SHARE, broker);
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    ClusterImage image = broker.image().get();
    AlterShareGroupOffsetsResponse response = new AlterShareGroupOffsetsResponse();
    Map<PartitionId, Long> startOffsets = new HashMap<>();
    List<Asked> asked = new ArrayList<>();
    for (AlterShareGroupOffsetsRequestTopic topic : request.topics()) {
      boolean allowed = broker.may(context, Operation.READ, ResourceType.TOPIC, topic.topicName());
      Optional<TopicImage> known = image.topic(topic.topicName()).filter(any -> allowed);
      UUID topicId = known.map(TopicImage::id).orElse(Uuids.ZERO);
      var answers =
          new AlterShareGroupOffsetsResponseTopic().topicName(topic.topicName()).topicId(topicId);
      response.responses().add(answers);
      for (AlterShareGroupOffsetsRequestPartition partition : topic.partitions()) {
        int index = partition.partitionIndex();
        var answer = new AlterShareGroupOffsetsResponsePartition().partitionIndex(index);
        answers.partitions().add(answer);
        if (!allowed) {
          fail(answer, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        } else if (known.isEmpty()) {
          fail(answer, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        } else {
          startOffsets.put(new PartitionId(topicId, index), partition.startOffset());
          asked.add(new Asked(new PartitionId(topicId, index), answer));
        }
      }
    }
    return broker
        .bus()
        .request(
            GroupAddresses.SHARE_GROUP_ALTER_OFFSETS,
            new AlterShareOffsets(request.groupId(), startOffsets))
        .map(result -> Reply.of(completed(response, asked, result)));
  }

  private static AlterShareGroupOffsetsResponse completed(
      AlterShareGroupOffsetsResponse response, List<Asked> asked, AlterShareOffsets.Result result) {
    if (result.error() != ErrorCode.NONE) {
      return refused(result.error(), OffsetErrors.message(result.error()));
    }
    for (Asked one : asked) {
      if (result.failed().containsKey(one.partition)) {
        fail(one.answer, result.failed().get(one.partition));
      }
    }
    return response;
  }

  private static void fail(AlterShareGroupOffsetsResponsePartition answer, ErrorCode error) {
    answer.errorCode(error.code()).errorMessage(OffsetErrors.message(error));
  }

  @Override
  public ApiMessage errorResponse(AlterShareGroupOffsetsRequest request, ApiException error) {
    return refused(error.errorCode(), error.getMessage());
  }

  private static AlterShareGroupOffsetsResponse refused(ErrorCode error, String message) {
    return new AlterShareGroupOffsetsResponse().errorCode(error.code()).errorMessage(message);
  }
}
