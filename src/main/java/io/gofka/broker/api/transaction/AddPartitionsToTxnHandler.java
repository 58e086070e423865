package io.gofka.broker.api.transaction;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.LogLimiter;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AddPartitionsToTxnRequest;
import io.gofka.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.gofka.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.gofka.protocol.message.AddPartitionsToTxnResponse;
import io.gofka.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.gofka.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import io.gofka.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * AddPartitionsToTxn, key 24, versions 0 to 5: adds partitions to a transaction, all of them or
 * none. v2 knows PRODUCER_FENCED; v3 flexible; v4 is the form for brokers, with several
 * transactions and verification (KIP-890); v5 knows TRANSACTION_ABORTABLE. Gofka's own brokers ask
 * over gRPC instead.
 *
 * <p>A mirrored topic that would refuse the producer's records is not added, because it must not
 * get its marker either. The response has no field for the reason, so that is logged.
 */
public final class AddPartitionsToTxnHandler implements ApiHandler<AddPartitionsToTxnRequest> {
  private static final Logger LOG = Loggers.of(AddPartitionsToTxnHandler.class);

  private static final int FIRST_WITH_FENCED = 2;
  private static final int FIRST_FOR_BROKERS = 4;

  private final BrokerContext broker;
  private final LogLimiter refusals = new LogLimiter(LOG);

  public AddPartitionsToTxnHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(AddPartitionsToTxnRequest request, RequestContext context) {
    if (context.apiVersion() < FIRST_FOR_BROKERS) {
      broker.require(
          context,
          Operation.WRITE,
          ResourceType.TRANSACTIONAL_ID,
          request.v3AndBelowTransactionalId());
      return add(onlyOne(request), context)
          .map(
              topics ->
                  Reply.of(new AddPartitionsToTxnResponse().resultsByTopicV3AndBelow(topics)));
    }
    broker.requireOnCluster(context, Operation.CLUSTER_ACTION);
    List<Future<AddPartitionsToTxnResult>> results = new ArrayList<>();
    for (AddPartitionsToTxnTransaction transaction : request.transactions()) {
      AddPartitionsToTxnResult result =
          new AddPartitionsToTxnResult().transactionalId(transaction.transactionalId());
      results.add(add(transaction, context).map(result::topicResults));
    }
    return Future.all(results)
        .map(all -> Reply.of(new AddPartitionsToTxnResponse().resultsByTransaction(all.list())));
  }

  private static AddPartitionsToTxnTransaction onlyOne(AddPartitionsToTxnRequest request) {
    return new AddPartitionsToTxnTransaction()
        .transactionalId(request.v3AndBelowTransactionalId())
        .producerId(request.v3AndBelowProducerId())
        .producerEpoch(request.v3AndBelowProducerEpoch())
        .topics(request.v3AndBelowTopics());
  }

  private Future<List<AddPartitionsToTxnTopicResult>> add(
      AddPartitionsToTxnTransaction transaction, RequestContext context) {
    ClusterImage image = broker.image().get();
    List<TopicIdPartition> partitions = new ArrayList<>();
    List<ErrorCode> checked = new ArrayList<>();
    for (AddPartitionsToTxnTopic topic : transaction.topics()) {
      boolean allowed = context.apiVersion() >= FIRST_FOR_BROKERS || mayWrite(topic, context);
      for (int index : topic.partitions()) {
        Optional<TopicIdPartition> partition =
            PartitionLookup.partition(image, topic.name(), index);
        if (!allowed) {
          checked.add(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        } else if (partition.isEmpty()) {
          checked.add(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        } else if (isRefused(image, partition.get(), transaction.producerId())) {
          checked.add(ErrorCode.POLICY_VIOLATION);
        } else {
          checked.add(ErrorCode.OPERATION_NOT_ATTEMPTED);
          partitions.add(partition.get());
        }
      }
    }
    Future<List<ErrorCode>> errors =
        partitions.size() < checked.size()
            ? Future.succeededFuture(checked)
            : askCoordinator(transaction, partitions);
    return errors.map(
        all -> {
          Iterator<ErrorCode> next = all.iterator();
          return results(
              transaction.topics(),
              () -> TransactionApis.code(next.next(), context, FIRST_WITH_FENCED));
        });
  }

  private boolean isRefused(ClusterImage image, TopicIdPartition partition, long producerId) {
    Optional<String> refusal = TopicWriters.refusalOf(image, partition, producerId);
    refusal.ifPresent(
        reason ->
            refusals.info(
                Clock.SYSTEM.nowMs(), "Refused to add {} to a transaction: {}", partition, reason));
    return refusal.isPresent();
  }

  private boolean mayWrite(AddPartitionsToTxnTopic topic, RequestContext context) {
    return !TopicImage.isInternal(topic.name())
        && broker.may(context, Operation.WRITE, ResourceType.TOPIC, topic.name());
  }

  private Future<List<ErrorCode>> askCoordinator(
      AddPartitionsToTxnTransaction transaction, List<TopicIdPartition> partitions) {
    PartitionsInTransaction asked =
        new PartitionsInTransaction(
            transaction.transactionalId(),
            new ProducerIdAndEpoch(transaction.producerId(), transaction.producerEpoch()),
            partitions,
            transaction.verifyOnly() ? Mode.VERIFY : Mode.ADD);
    return broker
        .bus()
        .request(TransactionAddresses.TRANSACTION_PARTITIONS, asked)
        .recover(
            cause ->
                cause instanceof ApiException refused
                    ? Future.succeededFuture(asked.forAll(refused.errorCode()))
                    : Future.failedFuture(cause));
  }

  /**
   * @param errorCodes of one partition after the other
   */
  private static List<AddPartitionsToTxnTopicResult> results(
      List<AddPartitionsToTxnTopic> topics, Supplier<Short> errorCodes) {
    List<AddPartitionsToTxnTopicResult> results = new ArrayList<>();
    for (AddPartitionsToTxnTopic topic : topics) {
      AddPartitionsToTxnTopicResult result = new AddPartitionsToTxnTopicResult().name(topic.name());
      for (int index : topic.partitions()) {
        result
            .resultsByPartition()
            .add(
                new AddPartitionsToTxnPartitionResult()
                    .partitionIndex(index)
                    .partitionErrorCode(errorCodes.get()));
      }
      results.add(result);
    }
    return results;
  }

  @Override
  public ApiMessage errorResponse(AddPartitionsToTxnRequest request, ApiException error) {
    // Each version has one of the two, and drops or lacks the other.
    short code = error.errorCode().code();
    return new AddPartitionsToTxnResponse()
        .errorCode(code)
        .resultsByTopicV3AndBelow(results(request.v3AndBelowTopics(), () -> code));
  }
}
