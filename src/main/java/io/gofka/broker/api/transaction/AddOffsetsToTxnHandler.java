package io.gofka.broker.api.transaction;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.CoordinatorTopics;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.runtime.CoordinatorPartitions;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.AddOffsetsToTxnRequest;
import io.gofka.protocol.message.AddOffsetsToTxnResponse;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * AddOffsetsToTxn, key 25, versions 0 to 4: adds a group's partition of {@code __consumer_offsets}
 * to a transaction. v2 knows PRODUCER_FENCED; v3 flexible; v4 knows TRANSACTION_ABORTABLE.
 */
public final class AddOffsetsToTxnHandler implements ApiHandler<AddOffsetsToTxnRequest> {
  private static final int FIRST_WITH_FENCED = 2;

  private final BrokerContext broker;
  private final CoordinatorTopics coordinatorTopics;

  public AddOffsetsToTxnHandler(BrokerContext broker) {
    this.broker = broker;
    this.coordinatorTopics = new CoordinatorTopics(broker, Clock.SYSTEM);
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(AddOffsetsToTxnRequest request, RequestContext context) {
    broker.require(
        context, Operation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId());
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    // A producer looks for the group's coordinator only after this request.
    return coordinatorTopics
        .create(TopicImage.CONSUMER_OFFSETS, context)
        .compose(created -> add(request))
        .map(
            error ->
                Reply.of(
                    new AddOffsetsToTxnResponse()
                        .errorCode(TransactionApis.code(error, context, FIRST_WITH_FENCED))));
  }

  private Future<ErrorCode> add(AddOffsetsToTxnRequest request) {
    Optional<TopicImage> offsets = broker.image().get().topic(TopicImage.CONSUMER_OFFSETS);
    if (offsets.isEmpty()) {
      return Future.succeededFuture(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }
    int index = CoordinatorPartitions.of(request.groupId(), offsets.get().partitions().size());
    PartitionsInTransaction add =
        new PartitionsInTransaction(
            request.transactionalId(),
            new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()),
            List.of(offsets.get().partition(index)),
            Mode.ADD);
    return broker
        .bus()
        .request(TransactionAddresses.TRANSACTION_PARTITIONS, add)
        .map(errors -> errors.get(0));
  }
}
