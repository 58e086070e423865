package io.gofka.broker.api.group;

import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_PARTITION_VERIFICATION_ENABLE;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.TxnOffsetCommitRequest;
import io.gofka.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.gofka.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.gofka.protocol.message.TxnOffsetCommitResponse;
import io.gofka.protocol.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.gofka.protocol.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * TxnOffsetCommit, key 28, versions 0 to 6. v2 leader epoch; v3 flexible, member and generation
 * (KIP-447); v4 the error TRANSACTION_ABORTABLE; v5 the broker adds the group's partition of {@code
 * __consumer_offsets} to the transaction, instead of the client with AddOffsetsToTxn (KIP-890); v6
 * topic ids instead of names, and the errors GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH (KIP-1319).
 */
public final class TxnOffsetCommitHandler implements ApiHandler<TxnOffsetCommitRequest> {
  private static final short FIRST_THAT_RETRIES_WHILE_LOADING = 2;
  private static final short FIRST_WITH_ABORTABLE = 4;
  private static final short FIRST_THAT_ADDS = 5;
  private static final short FIRST_WITH_TOPIC_IDS = 6;
  private static final short FIRST_WITH_MEMBER_EPOCH = 6;

  private final BrokerContext broker;

  public TxnOffsetCommitHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(TxnOffsetCommitRequest request, RequestContext context) {
    broker.require(
        context, Operation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId());
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    checkProducer(request);
    boolean byId = context.apiVersion() >= FIRST_WITH_TOPIC_IDS;
    TxnOffsetCommitResponse response = new TxnOffsetCommitResponse();
    List<CommitOffsets.Offset> offsets = new ArrayList<>();
    List<TxnOffsetCommitResponsePartition> awaiting = new ArrayList<>();
    for (TxnOffsetCommitRequestTopic topic : request.topics()) {
      TxnOffsetCommitResponseTopic answer =
          new TxnOffsetCommitResponseTopic().name(topic.name()).topicId(topic.topicId());
      response.topics().add(answer);
      Optional<TopicImage> known =
          PartitionLookup.topic(broker.image().get(), topic.name(), topic.topicId());
      boolean allowed =
          PartitionLookup.may(broker, context, Operation.READ, known, topic.name(), byId);
      for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
        int index = partition.partitionIndex();
        TxnOffsetCommitResponsePartition partAnswer =
            new TxnOffsetCommitResponsePartition().partitionIndex(index);
        answer.partitions().add(partAnswer);
        if (!allowed) {
          partAnswer.errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        } else if (known.isEmpty()) {
          partAnswer.errorCode(PartitionLookup.unknown(byId).code());
        } else if (PartitionLookup.partition(known.get(), index).isEmpty()) {
          partAnswer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        } else {
          offsets.add(offset(known.get(), partition));
          awaiting.add(partAnswer);
        }
      }
    }
    if (offsets.isEmpty()) {
      return Future.succeededFuture(Reply.of(response));
    }
    return commit(request, offsets, context.apiVersion())
        .map(
            codes -> {
              for (int i = 0; i < codes.size(); i++) {
                awaiting.get(i).errorCode(inVersion(codes.get(i), context.apiVersion()).code());
              }
              return Reply.of(response);
            });
  }

  /** No marker could end a transaction without a producer, and the verification may be off. */
  private static void checkProducer(TxnOffsetCommitRequest request) {
    if (request.producerId() < 0 || request.producerEpoch() < 0) {
      throw new ApiException(
          ErrorCode.INVALID_PRODUCER_ID_MAPPING,
          "producer id %s with epoch %s is not from InitProducerId"
              .formatted(request.producerId(), request.producerEpoch()));
    }
  }

  private Future<List<ErrorCode>> commit(
      TxnOffsetCommitRequest request, List<CommitOffsets.Offset> offsets, int version) {
    CommitInTransaction commit =
        new CommitInTransaction(
            request.transactionalId(),
            new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()),
            verification(version),
            new CommitOffsets(
                request.groupId(),
                request.generationIdOrMemberEpoch(),
                request.memberId(),
                Optional.ofNullable(request.groupInstanceId()),
                OptionalLong.empty(),
                offsets,
                version >= FIRST_WITH_MEMBER_EPOCH));
    return broker
        .bus()
        .request(GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, commit)
        .recover(
            cause ->
                cause instanceof ApiException refused
                    ? Future.succeededFuture(
                        Collections.nCopies(offsets.size(), refused.errorCode()))
                    : Future.failedFuture(cause));
  }

  private Optional<Mode> verification(int version) {
    if (version >= FIRST_THAT_ADDS) {
      return Optional.of(Mode.ADD);
    }
    return broker.config().get().get(TRANSACTION_PARTITION_VERIFICATION_ENABLE)
        ? Optional.of(Mode.VERIFY)
        : Optional.empty();
  }

  /** The error with the same meaning that clients of this version expect here. */
  private static ErrorCode inVersion(ErrorCode error, int version) {
    ErrorCode tryAgain =
        version >= FIRST_THAT_RETRIES_WHILE_LOADING
            ? ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
            : ErrorCode.COORDINATOR_NOT_AVAILABLE;
    return switch (error) {
      case COORDINATOR_LOAD_IN_PROGRESS -> tryAgain;
      case CONCURRENT_TRANSACTIONS -> version >= FIRST_THAT_ADDS ? error : tryAgain;
      case TRANSACTION_ABORTABLE ->
          version >= FIRST_WITH_ABORTABLE ? error : ErrorCode.INVALID_TXN_STATE;
      default -> error;
    };
  }

  private static CommitOffsets.Offset offset(
      TopicImage topic, TxnOffsetCommitRequestPartition partition) {
    return new CommitOffsets.Offset(
        new TopicPartition(topic.name(), partition.partitionIndex()),
        topic.id(),
        partition.committedOffset(),
        partition.committedLeaderEpoch(),
        partition.committedMetadata() == null ? "" : partition.committedMetadata());
  }

  @Override
  public ApiMessage errorResponse(TxnOffsetCommitRequest request, ApiException error) {
    TxnOffsetCommitResponse response = new TxnOffsetCommitResponse();
    for (TxnOffsetCommitRequestTopic topic : request.topics()) {
      TxnOffsetCommitResponseTopic answer =
          new TxnOffsetCommitResponseTopic().name(topic.name()).topicId(topic.topicId());
      response.topics().add(answer);
      for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
        answer
            .partitions()
            .add(
                new TxnOffsetCommitResponsePartition()
                    .partitionIndex(partition.partitionIndex())
                    .errorCode(error.errorCode().code()));
      }
    }
    return response;
  }
}
