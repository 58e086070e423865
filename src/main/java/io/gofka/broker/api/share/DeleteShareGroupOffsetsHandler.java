package io.gofka.broker.api.share;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.DeleteShareOffsets;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DeleteShareGroupOffsetsRequest;
import io.gofka.protocol.message.DeleteShareGroupOffsetsRequest.DeleteShareGroupOffsetsRequestTopic;
import io.gofka.protocol.message.DeleteShareGroupOffsetsResponse;
import io.gofka.protocol.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * DeleteShareGroupOffsets, key 92, version 0: deletes the state that a share group without members
 * has in whole topics (KIP-932).
 */
public final class DeleteShareGroupOffsetsHandler
    implements ApiHandler<DeleteShareGroupOffsetsRequest> {
  private final BrokerContext broker;

  public DeleteShareGroupOffsetsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(DeleteShareGroupOffsetsRequest request, RequestContext context) {
    GroupApis.require(GroupType.SHARE, broker);
    broker.require(context, Operation.DELETE, ResourceType.GROUP, request.groupId());
    ClusterImage image = broker.image().get();
    DeleteShareGroupOffsetsResponse response = new DeleteShareGroupOffsetsResponse();
    Set<UUID> topicIds = new HashSet<>();
    for (DeleteShareGroupOffsetsRequestTopic topic : request.topics()) {
      var answer = new DeleteShareGroupOffsetsResponseTopic().topicName(topic.topicName());
      response.responses().add(answer);
      Optional<TopicImage> known = image.topic(topic.topicName());
      if (!broker.may(context, Operation.READ, ResourceType.TOPIC, topic.topicName())) {
        fail(answer, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
      } else if (known.isEmpty()) {
        fail(answer, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      } else {
        answer.topicId(known.get().id());
        topicIds.add(known.get().id());
      }
    }
    return broker
        .bus()
        .request(
            GroupAddresses.SHARE_GROUP_DELETE_OFFSETS,
            new DeleteShareOffsets(request.groupId(), topicIds))
        .map(result -> Reply.of(completed(response, result)));
  }

  private static DeleteShareGroupOffsetsResponse completed(
      DeleteShareGroupOffsetsResponse response, DeleteShareOffsets.Result result) {
    if (result.error() != ErrorCode.NONE) {
      return refused(result.error(), OffsetErrors.message(result.error()));
    }
    for (DeleteShareGroupOffsetsResponseTopic answer : response.responses()) {
      ErrorCode error = result.failed().get(answer.topicId());
      if (error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
        answer
            .topicId(Uuids.ZERO)
            .errorCode(error.code())
            .errorMessage("the group has no offsets in this topic");
      } else if (error != null) {
        fail(answer, error);
      }
    }
    return response;
  }

  private static void fail(DeleteShareGroupOffsetsResponseTopic answer, ErrorCode error) {
    answer.errorCode(error.code()).errorMessage(OffsetErrors.message(error));
  }

  @Override
  public ApiMessage errorResponse(DeleteShareGroupOffsetsRequest request, ApiException error) {
    return refused(error.errorCode(), error.getMessage());
  }

  private static DeleteShareGroupOffsetsResponse refused(ErrorCode error, String message) {
    return new DeleteShareGroupOffsetsResponse().errorCode(error.code()).errorMessage(message);
  }
}
