package io.gofka.client.transaction;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Remedy;
import io.gofka.client.group.Committer;
import io.gofka.client.group.CoordinatorLink;
import io.gofka.client.send.ProducerIdentity;
import io.gofka.client.send.ProducerIdentity.TransactionVersion;
import io.gofka.client.transaction.Request.AddOffsets;
import io.gofka.client.transaction.Request.AddPartitions;
import io.gofka.client.transaction.Request.CommitOffsets;
import io.gofka.client.transaction.Request.End;
import io.gofka.client.transaction.Request.Init;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AddOffsetsToTxnRequest;
import io.gofka.protocol.message.AddPartitionsToTxnRequest;
import io.gofka.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.gofka.protocol.message.EndTxnRequest;
import io.gofka.protocol.message.InitProducerIdRequest;
import io.gofka.protocol.message.InitProducerIdResponse;
import io.gofka.protocol.message.TxnOffsetCommitRequest;
import io.gofka.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.gofka.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.gofka.protocol.message.TxnOffsetCommitResponse;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Sends each {@link Request} once, in the version that its protocol allows, and turns whatever
 * happens into an {@link Answer}. Confined to the client's event loop.
 */
final class CoordinatorRequests {
  /** InitProducerId can name the current producer id and epoch (KIP-360). */
  private static final int INIT_WITH_EPOCH = 3;

  /** Later versions of TxnOffsetCommit name topics by their ids. */
  private static final int LAST_WITH_TOPIC_NAMES = 5;

  /** Later versions of AddPartitionsToTxn are for brokers. */
  private static final int LAST_ADD_PARTITIONS = 3;

  /** TxnOffsetCommit names the member and its generation (KIP-447). */
  private static final int OFFSETS_WITH_MEMBER = 3;

  /** Later versions of TxnOffsetCommit and EndTxn need transaction.version 2. */
  private static final int LAST_OF_V1 = 4;

  private final Cluster cluster;
  private final String id;
  private final TransactionSettings settings;
  private final CoordinatorLink coordinator;
  private final Map<String, CoordinatorLink> groups = new HashMap<>();

  CoordinatorRequests(Cluster cluster, String id, TransactionSettings settings) {
    this.cluster = cluster;
    this.id = id;
    this.settings = settings;
    this.coordinator = CoordinatorLink.ofTransactionalId(cluster, id);
  }

  /**
   * The future always succeeds.
   *
   * @param offsets of the transaction that is being committed, if it has any
   */
  Future<Answer> send(Request request, Optional<ConsumedOffsets> offsets) {
    return Future.succeededFuture()
        .compose(now -> attempt(request, offsets))
        .otherwise(cause -> notSent(cause));
  }

  private Future<Answer> attempt(Request request, Optional<ConsumedOffsets> offsets) {
    return switch (request) {
      case Init init ->
          VersionLookup.ask(cluster).compose(version -> init(init.current(), version));
      case AddPartitions(ProducerIdentity identity, Set<TopicPartition> partitions) ->
          addPartitions(identity, partitions);
      case AddOffsets(ProducerIdentity identity) ->
          addOffsets(identity, offsets.orElseThrow().group());
      case CommitOffsets(ProducerIdentity identity) ->
          commitOffsets(identity, offsets.orElseThrow());
      case End end -> end(end.identity(), end.commit());
    };
  }

  private Future<Answer> init(Optional<ProducerIdentity> current, TransactionVersion protocol) {
    return send(
        coordinator,
        new Call<>(
            ApiKey.INIT_PRODUCER_ID,
            version -> {
              var request =
                  new InitProducerIdRequest()
                      .transactionalId(id)
                      .transactionTimeoutMs(settings.timeoutMs());
              current
                  .filter(own -> version >= INIT_WITH_EPOCH)
                  .ifPresent(
                      own -> request.producerId(own.producerId()).producerEpoch(own.epoch()));
              return request;
            },
            InitProducerIdResponse.class),
        response ->
            response.errorCode() == ErrorCode.NONE.code()
                ? Answer.of(
                    new ProducerIdentity(
                        id, response.producerId(), response.producerEpoch(), protocol))
                : answer(ApiKey.INIT_PRODUCER_ID, response.errorCode()));
  }

  private Future<Answer> addPartitions(ProducerIdentity own, Set<TopicPartition> partitions) {
    Map<String, AddPartitionsToTxnTopic> topics = new TreeMap<>();
    for (TopicPartition partition : partitions) {
      topics
          .computeIfAbsent(partition.topic(), name -> new AddPartitionsToTxnTopic().name(name))
          .partitions()
          .add(partition.partition());
    }
    var request =
        new AddPartitionsToTxnRequest()
            .v3AndBelowTransactionalId(id)
            .v3AndBelowProducerId(own.producerId())
            .v3AndBelowProducerEpoch(own.epoch())
            .v3AndBelowTopics(List.copyOf(topics.values()));
    return send(
        coordinator,
        Call.of(request).upTo(LAST_ADD_PARTITIONS),
        response -> {
          Map<TopicPartition, Short> codes = new HashMap<>();
          for (var topic : response.resultsByTopicV3AndBelow()) {
            for (var each : topic.resultsByPartition()) {
              codes.put(
                  new TopicPartition(topic.name(), each.partitionIndex()),
                  each.partitionErrorCode());
            }
          }
          return worst(ApiKey.ADD_PARTITIONS_TO_TXN, partitions, codes);
        });
  }

  private Future<Answer> addOffsets(ProducerIdentity own, String group) {
    var request =
        new AddOffsetsToTxnRequest()
            .transactionalId(id)
            .producerId(own.producerId())
            .producerEpoch(own.epoch())
            .groupId(group);
    return send(
        coordinator,
        Call.of(request),
        response -> answer(ApiKey.ADD_OFFSETS_TO_TXN, response.errorCode()));
  }

  private Future<Answer> commitOffsets(ProducerIdentity own, ConsumedOffsets consumed) {
    Committer member = consumed.committer().get();
    var request =
        new TxnOffsetCommitRequest()
            .transactionalId(id)
            .producerId(own.producerId())
            .producerEpoch(own.epoch())
            .groupId(consumed.group())
            .memberId(member.memberId())
            .generationIdOrMemberEpoch(member.generationId())
            .groupInstanceId(member.instanceId().orElse(null))
            .topics(topics(consumed));
    return send(
        groups.computeIfAbsent(consumed.group(), group -> new CoordinatorLink(cluster, group)),
        new Call<>(
            ApiKey.TXN_OFFSET_COMMIT,
            version -> {
              if (version < OFFSETS_WITH_MEMBER) {
                throw new ClientException(
                    Kind.UNSUPPORTED, "startTransactional needs brokers of Kafka 2.5 or later");
              }
              return request;
            },
            TxnOffsetCommitResponse.class,
            0,
            Math.min(LAST_WITH_TOPIC_NAMES, highestVersion(ApiKey.TXN_OFFSET_COMMIT, own))),
        response -> {
          Map<TopicPartition, Short> codes = new HashMap<>();
          for (var topic : response.topics()) {
            for (var each : topic.partitions()) {
              codes.put(new TopicPartition(topic.name(), each.partitionIndex()), each.errorCode());
            }
          }
          return worst(ApiKey.TXN_OFFSET_COMMIT, consumed.offsets().keySet(), codes);
        });
  }

  private static List<TxnOffsetCommitRequestTopic> topics(ConsumedOffsets consumed) {
    Map<String, TxnOffsetCommitRequestTopic> topics = new TreeMap<>();
    consumed
        .offsets()
        .forEach(
            (partition, offset) ->
                topics
                    .computeIfAbsent(
                        partition.topic(), name -> new TxnOffsetCommitRequestTopic().name(name))
                    .partitions()
                    .add(
                        new TxnOffsetCommitRequestPartition()
                            .partitionIndex(partition.partition())
                            .committedOffset(offset.offset())
                            .committedLeaderEpoch(offset.leaderEpoch())
                            .committedMetadata(consumed.metadata().get(partition))));
    return List.copyOf(topics.values());
  }

  private Future<Answer> end(ProducerIdentity own, boolean commit) {
    var request =
        new EndTxnRequest()
            .transactionalId(id)
            .producerId(own.producerId())
            .producerEpoch(own.epoch())
            .committed(commit);
    return send(
        coordinator,
        Call.of(request).upTo(highestVersion(ApiKey.END_TXN, own)),
        response ->
            response.errorCode() == ErrorCode.NONE.code() && response.producerId() >= 0
                ? Answer.of(own.next(response.producerId(), response.producerEpoch()))
                : answer(ApiKey.END_TXN, response.errorCode()));
  }

  private static int highestVersion(ApiKey api, ProducerIdentity own) {
    return own.version() == TransactionVersion.V1 ? LAST_OF_V1 : api.highestVersion();
  }

  private <R extends ApiMessage> Future<Answer> send(
      CoordinatorLink link, Call<R> call, Function<R, Answer> read) {
    return link.locate()
        .compose(found -> link.send(call).map(read).otherwise(cause -> unanswered(cause)))
        .onSuccess(
            answer -> {
              if (Remedy.of(call.key(), answer.error()) == Remedy.FIND_COORDINATOR) {
                link.forget();
              }
            });
  }

  private static Answer answer(ApiKey api, short code) {
    ErrorCode error = ErrorCode.of(code);
    return error == ErrorCode.NONE
        ? Answer.DONE
        : Answer.failed(error, "the coordinator answers " + api.apiName() + " with " + error);
  }

  /** The error that matters most. A partition that the response lacks counts as unanswered. */
  private static Answer worst(
      ApiKey api, Set<TopicPartition> partitions, Map<TopicPartition, Short> codes) {
    Function<TopicPartition, ErrorCode> errorOf =
        partition ->
            ErrorCode.of(codes.getOrDefault(partition, ErrorCode.REQUEST_TIMED_OUT.code()));
    return partitions.stream()
        .filter(partition -> errorOf.apply(partition) != ErrorCode.NONE)
        .max(Comparator.comparingInt(partition -> weight(errorOf.apply(partition))))
        .map(
            partition ->
                Answer.failed(
                    errorOf.apply(partition),
                    answer(api, errorOf.apply(partition).code()).problem() + " for " + partition))
        .orElse(Answer.DONE);
  }

  private static int weight(ErrorCode error) {
    if (error == ErrorCode.OPERATION_NOT_ATTEMPTED) {
      return 0; // Another partition has the reason.
    }
    return Remedy.isTemporary(error) ? 1 : 2;
  }

  private static Answer unanswered(Throwable cause) {
    return cause instanceof ClientException failure
            && (failure.kind() == Kind.UNREACHABLE
                || failure.kind() == Kind.UNSUPPORTED
                || failure.kind().isDenied())
        ? notSent(cause)
        : Answer.failed(ErrorCode.NETWORK_EXCEPTION, String.valueOf(cause.getMessage()));
  }

  private static Answer notSent(Throwable cause) {
    if (cause instanceof ApiException refused) {
      return Answer.notSent(refused.errorCode(), refused.getMessage());
    }
    if (Failures.isDenied(cause)) {
      return Answer.notSent(ErrorCode.SASL_AUTHENTICATION_FAILED, cause.getMessage());
    }
    if (cause instanceof ClientException failure) {
      return Answer.notSent(
          failure.kind().isTemporary()
              ? ErrorCode.NETWORK_EXCEPTION
              : ErrorCode.UNSUPPORTED_VERSION,
          failure.getMessage());
    }
    return Answer.notSent(ErrorCode.INVALID_REQUEST, cause.toString());
  }

  Future<Void> close() {
    return Future.join(groups.values().stream().map(CoordinatorLink::close).toList())
        .eventually(coordinator::close)
        .mapEmpty();
  }
}
