package io.gofka.broker.api.data;

import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_PARTITION_VERIFICATION_ENABLE;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.LeaderHints;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.ShardRequests;
import io.gofka.broker.api.TopicTraffic.Api;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendRecords.Transaction;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.ContentCheck;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceRequest.PartitionProduceData;
import io.gofka.protocol.message.ProduceRequest.TopicProduceData;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.protocol.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.gofka.protocol.message.ProduceResponse.TopicProduceResponse;
import io.gofka.protocol.record.BatchValidator;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordsRefusedException;
import io.gofka.protocol.record.compression.Codec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Produce, key 0, versions 3 to 13: append record batches. v3 magic 2 and transactional id; v5 log
 * start offset; v7 zstd; v8 errors of single records (KIP-467); v9 flexible; v10 the current leader
 * in errors (KIP-951); v12 implicit partitions of a transaction (KIP-890); v13 topic ids instead of
 * names (KIP-516).
 *
 * <p>With acks=0 there is no response; an error closes the connection, so that the client looks for
 * another leader.
 */
public final class ProduceHandler implements ApiHandler<ProduceRequest> {
  private static final short FIRST_VERSION_WITH_TOPIC_IDS = 13;
  private static final short ACKS_ALL = -1;
  private static final short ACKS_LEADER = 1;
  private static final short ACKS_NONE = 0;

  private static final short FIRST_VERSION_WITH_ZSTD = 7;
  private static final short FIRST_VERSION_WITH_ABORTABLE = 11;
  private static final short FIRST_VERSION_THAT_ADDS_PARTITIONS = 12;

  /** Kafka returns no log start offset with these errors. */
  private static final Set<ErrorCode> WITHOUT_LOG_START =
      EnumSet.of(
          ErrorCode.CORRUPT_MESSAGE, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_LEADER_OR_FOLLOWER);

  private final BrokerContext broker;
  private final Optional<ContentCheck.Factory> contentChecks;
  private final ConfirmedAppends confirmedAppends;

  public ProduceHandler(BrokerContext broker, ContentCheck.Factory contentChecks) {
    this.contentChecks = Optional.of(contentChecks);
    this.broker = broker;
    this.confirmedAppends = new ConfirmedAppends(broker);
  }

  /**
   * Requests may overlap, because the shard of a partition carries out appends in the order in
   * which they were requested.
   */
  @Override
  public boolean pipelined() {
    return true;
  }

  @Override
  public Future<Reply> handle(ProduceRequest request, RequestContext context) {
    short acks = request.acks();
    boolean isTransactional = hasTransactionalBatch(request);
    if (isTransactional) {
      requireTransactionalId(request, context);
    }
    int timeoutMs = ShardRequests.boundedMs(request.timeoutMs());
    ClusterImage image = broker.image().get();
    ProduceResponse response = new ProduceResponse();
    List<PartitionAppend> appends = new ArrayList<>();
    List<PartitionProduceResponse> awaiting = new ArrayList<>();
    for (TopicProduceData data : request.topicData()) {
      Optional<TopicImage> topic = PartitionLookup.topic(image, data.name(), data.topicId());
      boolean allowed =
          PartitionLookup.may(
              broker,
              context,
              Operation.WRITE,
              topic,
              data.name(),
              context.apiVersion() >= FIRST_VERSION_WITH_TOPIC_IDS);
      TopicProduceResponse answer =
          new TopicProduceResponse().name(data.name()).topicId(data.topicId());
      response.responses().add(answer);
      for (PartitionProduceData part : data.partitionData()) {
        PartitionProduceResponse partAnswer =
            new PartitionProduceResponse().index(part.index()).baseOffset(-1);
        answer.partitionResponses().add(partAnswer);
        Optional<TopicIdPartition> partition =
            topic.flatMap(found -> PartitionLookup.partition(found, part.index()));
        ByteBuf records = recordsOf(part);
        Optional<ApiException> malformation =
            allowed && partition.isPresent()
                ? malformation(records, context.apiVersion())
                : Optional.empty();
        if (!allowed) {
          partAnswer.errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        } else if (partition.isEmpty()) {
          ErrorCode error =
              topic.isPresent()
                  ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                  : PartitionLookup.unknown(context.apiVersion() >= FIRST_VERSION_WITH_TOPIC_IDS);
          partAnswer.errorCode(error.code());
        } else if (malformation.isPresent()) {
          partAnswer
              .errorCode(malformation.get().errorCode().code())
              .errorMessage(malformation.get().getMessage());
        } else if (acks != ACKS_ALL && acks != ACKS_LEADER && acks != ACKS_NONE) {
          partAnswer
              .errorCode(ErrorCode.INVALID_REQUIRED_ACKS.code())
              .errorMessage("acks is " + acks + ", allowed are -1, 0 and 1");
        } else {
          appends.add(new PartitionAppend(partition.get(), records));
          awaiting.add(partAnswer);
          continue;
        }
        broker.traffic().onError(Api.PRODUCE, topic, ErrorCode.of(partAnswer.errorCode()));
      }
    }
    Optional<Transaction> transaction =
        isTransactional ? Optional.of(transaction(request, context)) : Optional.empty();
    var shards =
        new ShardRequests<PartitionAppend, AppendRecords, AppendResult>(
            broker,
            LogAddresses.LOG_APPEND,
            PartitionAppend::partition,
            some ->
                new AppendRecords(
                    some,
                    Origin.CLIENT,
                    acks,
                    timeoutMs,
                    context.clientId(),
                    transaction,
                    contentChecks),
            (append, error) ->
                AppendResult.refused(
                    append.partition(), error.errorCode(), error.getMessage(), -1));
    return confirmedAppends
        .append(appends, shards)
        .map(
            results -> {
              for (int i = 0; i < results.size(); i++) {
                fill(awaiting.get(i), results.get(i), context);
                count(appends.get(i), results.get(i));
              }
              LeaderHints.add(response, results, broker, context);
              return acks == ACKS_NONE ? withoutResponse(response) : Reply.of(response);
            });
  }

  private static Optional<RecordBatch> idempotentBatch(PartitionProduceData part) {
    return RecordBatch.headerOf(recordsOf(part)).filter(RecordBatch::hasProducerId);
  }

  private static ByteBuf recordsOf(PartitionProduceData part) {
    return part.records() != null && part.records().part() instanceof ByteBuf records
        ? records
        : Unpooled.EMPTY_BUFFER;
  }

  private void count(PartitionAppend append, AppendResult result) {
    UUID topicId = append.partition().topicId();
    if (result.error() == ErrorCode.NONE) {
      long records = result.lastOffset() - result.baseOffset() + 1;
      broker.traffic().onProduced(topicId, append.records().readableBytes(), records);
    } else {
      broker.traffic().onError(Api.PRODUCE, topicId, result.error());
    }
  }

  /**
   * Checks what needs no log. Consumers of older versions may not be able to read zstd (KIP-110).
   */
  private static Optional<ApiException> malformation(ByteBuf records, short version) {
    try {
      if (version < FIRST_VERSION_WITH_ZSTD
          && BatchValidator.firstBatch(records).codec().equals(Optional.of(Codec.ZSTD))) {
        return Optional.of(
            new ApiException(
                ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, "zstd needs version 7 of Produce"));
      }
      BatchValidator.singleBatch(records);
      return Optional.empty();
    } catch (RecordsRefusedException refused) {
      return Optional.of(new ApiException(refused.errorCode(), refused.getMessage()));
    }
  }

  private Transaction transaction(ProduceRequest request, RequestContext context) {
    Optional<Mode> verification =
        context.apiVersion() >= FIRST_VERSION_THAT_ADDS_PARTITIONS
            ? Optional.of(Mode.ADD)
            : Optional.of(Mode.VERIFY)
                .filter(
                    mode -> broker.config().get().get(TRANSACTION_PARTITION_VERIFICATION_ENABLE));
    return new Transaction(request.transactionalId(), verification);
  }

  private void requireTransactionalId(ProduceRequest request, RequestContext context) {
    if (request.transactionalId() == null) {
      throw new ApiException(
          ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
          "the request has transactional records, but no transactional id");
    }
    broker.require(
        context, Operation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId());
  }

  private static boolean hasTransactionalBatch(ProduceRequest request) {
    for (TopicProduceData data : request.topicData()) {
      for (PartitionProduceData part : data.partitionData()) {
        if (idempotentBatch(part).filter(RecordBatch::isTransactional).isPresent()) {
          return true;
        }
      }
    }
    return false;
  }

  private static void fill(
      PartitionProduceResponse answer, AppendResult result, RequestContext context) {
    ErrorCode error =
        result.error() == ErrorCode.TRANSACTION_ABORTABLE
                && context.apiVersion() < FIRST_VERSION_WITH_ABORTABLE
            ? ErrorCode.INVALID_TXN_STATE
            : result.error();
    answer
        .errorCode(error.code())
        .errorMessage(
            result.errorMessage().map(cause -> ProduceErrors.message(error, cause)).orElse(null))
        .baseOffset(result.baseOffset())
        .logAppendTimeMs(result.logAppendTimeMs())
        .logStartOffset(WITHOUT_LOG_START.contains(error) ? -1 : result.logStartOffset());
    for (AppendResult.RecordError fault : result.recordErrors()) {
      answer
          .recordErrors()
          .add(
              new BatchIndexAndErrorMessage()
                  .batchIndex(fault.batchIndex())
                  .batchIndexErrorMessage(fault.message()));
    }
  }

  private static Reply withoutResponse(ProduceResponse response) {
    for (TopicProduceResponse topic : response.responses()) {
      for (PartitionProduceResponse partition : topic.partitionResponses()) {
        if (partition.errorCode() != ErrorCode.NONE.code()) {
          return new Reply.Close(
              "produce with acks=0 to "
                  + topic.name()
                  + "-"
                  + partition.index()
                  + " failed with "
                  + ErrorCode.of(partition.errorCode()));
        }
      }
    }
    return Reply.NOTHING;
  }

  @Override
  public ApiMessage errorResponse(ProduceRequest request, ApiException error) {
    ProduceResponse response = new ProduceResponse();
    for (TopicProduceData data : request.topicData()) {
      TopicProduceResponse answer =
          new TopicProduceResponse().name(data.name()).topicId(data.topicId());
      Optional<TopicImage> topic =
          PartitionLookup.topic(broker.image().get(), data.name(), data.topicId());
      for (PartitionProduceData part : data.partitionData()) {
        broker.traffic().onError(Api.PRODUCE, topic, error.errorCode());
        answer
            .partitionResponses()
            .add(
                new PartitionProduceResponse()
                    .index(part.index())
                    .errorCode(error.errorCode().code())
                    .errorMessage(error.getMessage())
                    .baseOffset(-1));
      }
      response.responses().add(answer);
    }
    return response;
  }
}
