package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.gofka.protocol.message.OffsetCommitResponse;
import io.gofka.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.gofka.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * OffsetCommit, key 8, versions 2 to 10. v2 to v4 the client may say how long to keep the offsets;
 * v6 leader epoch; v7 static members (KIP-345); v8 flexible; v9 member epoch of the newer group
 * protocol (KIP-848), and GROUP_ID_NOT_FOUND instead of ILLEGAL_GENERATION for a member of an
 * unknown group; v10 topic ids instead of names.
 *
 * <p>Offsets are kept with the id of their topic in all versions, so that a topic created again
 * under the same name begins without them.
 */
public final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequest> {
  private static final short FIRST_VERSION_WITH_TOPIC_IDS = 10;
  private static final long DEFAULT_RETENTION = -1;
  private static final short FIRST_WITH_MEMBER_EPOCH = 9;

  private final BrokerContext broker;

  public OffsetCommitHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(OffsetCommitRequest request, RequestContext context) {
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    OffsetCommitResponse response = new OffsetCommitResponse();
    List<CommitOffsets.Offset> offsets = new ArrayList<>();
    List<OffsetCommitResponsePartition> awaiting = new ArrayList<>();
    for (OffsetCommitRequestTopic topic : request.topics()) {
      OffsetCommitResponseTopic answer =
          new OffsetCommitResponseTopic().name(topic.name()).topicId(topic.topicId());
      response.topics().add(answer);
      Optional<TopicImage> known =
          PartitionLookup.topic(broker.image().get(), topic.name(), topic.topicId());
      boolean allowed =
          PartitionLookup.may(
              broker,
              context,
              Operation.READ,
              known,
              topic.name(),
              context.apiVersion() >= FIRST_VERSION_WITH_TOPIC_IDS);
      for (OffsetCommitRequestPartition partition : topic.partitions()) {
        OffsetCommitResponsePartition partAnswer =
            new OffsetCommitResponsePartition().partitionIndex(partition.partitionIndex());
        answer.partitions().add(partAnswer);
        if (!allowed) {
          partAnswer.errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        } else if (known.isEmpty()) {
          partAnswer.errorCode(
              PartitionLookup.unknown(context.apiVersion() >= FIRST_VERSION_WITH_TOPIC_IDS).code());
        } else if (PartitionLookup.partition(known.get(), partition.partitionIndex()).isEmpty()) {
          partAnswer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        } else {
          offsets.add(offset(known.get(), partition, context.principal()));
          awaiting.add(partAnswer);
        }
      }
    }
    if (offsets.isEmpty()) {
      return Future.succeededFuture(Reply.of(response));
    }
    CommitOffsets commit =
        new CommitOffsets(
            request.groupId(),
            request.generationIdOrMemberEpoch(),
            request.memberId(),
            Optional.ofNullable(request.groupInstanceId()),
            request.retentionTimeMs() == DEFAULT_RETENTION
                ? OptionalLong.empty()
                : OptionalLong.of(request.retentionTimeMs()),
            offsets,
            context.apiVersion() >= FIRST_WITH_MEMBER_EPOCH);
    return broker
        .bus()
        .request(GroupAddresses.GROUP_COMMIT_OFFSETS, commit)
        .recover(
            cause ->
                cause instanceof ApiException refused
                    ? Future.succeededFuture(
                        Collections.nCopies(offsets.size(), refused.errorCode()))
                    : Future.failedFuture(cause))
        .map(
            codes -> {
              for (int i = 0; i < codes.size(); i++) {
                awaiting.get(i).errorCode(forVersion(codes.get(i), commit, context).code());
              }
              return Reply.of(response);
            });
  }

  private static ErrorCode forVersion(
      ErrorCode error, CommitOffsets commit, RequestContext context) {
    if (context.apiVersion() >= FIRST_WITH_MEMBER_EPOCH) {
      return error;
    }
    return switch (error) {
      // Without a generation, the error says that the group is of a kind that takes no commits.
      case GROUP_ID_NOT_FOUND -> commit.generationId() < 0 ? error : ErrorCode.ILLEGAL_GENERATION;
      default -> error;
    };
  }

  public static CommitOffsets.Offset offset(
      TopicImage topic, OffsetCommitRequestPartition partition, Principal sender) {
    return new CommitOffsets.Offset(
        new TopicPartition(topic.name(), partition.partitionIndex()),
        topic.id(),
        partition.committedOffset(),
        partition.committedLeaderEpoch(),
        partition.committedMetadata() == null ? "" : partition.committedMetadata(),
        sender.isMirror()
            ? GofkaField.REPLACED_OFFSET.in(partition.unknownTaggedFields())
            : Optional.empty());
  }

  @Override
  public ApiMessage errorResponse(OffsetCommitRequest request, ApiException error) {
    OffsetCommitResponse response = new OffsetCommitResponse();
    for (OffsetCommitRequestTopic topic : request.topics()) {
      OffsetCommitResponseTopic answer =
          new OffsetCommitResponseTopic().name(topic.name()).topicId(topic.topicId());
      response.topics().add(answer);
      for (OffsetCommitRequestPartition partition : topic.partitions()) {
        answer
            .partitions()
            .add(
                new OffsetCommitResponsePartition()
                    .partitionIndex(partition.partitionIndex())
                    .errorCode(error.errorCode().code()));
      }
    }
    return response;
  }
}
