package io.gofka.broker.api.transaction;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.transaction.EndTransaction;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.EndTxnRequest;
import io.gofka.protocol.message.EndTxnResponse;
import io.gofka.protocol.record.EndTxnMarker;
import io.vertx.core.Future;

/**
 * EndTxn, key 26, versions 0 to 5: commits or aborts a transaction. v2 knows PRODUCER_FENCED; v3
 * flexible; v4 knows TRANSACTION_ABORTABLE; v5 answers with the producer's next epoch (KIP-890).
 *
 * <p>Unlike Kafka's, the answer waits up to half a second for the markers.
 */
public final class EndTxnHandler implements ApiHandler<EndTxnRequest> {
  private static final int FIRST_WITH_FENCED = 2;
  private static final int FIRST_WITH_NEXT_EPOCH = 5;

  private final BrokerContext broker;

  public EndTxnHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(EndTxnRequest request, RequestContext context) {
    broker.require(
        context, Operation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId());
    EndTransaction end =
        new EndTransaction(
            request.transactionalId(),
            new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()),
            request.committed() ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT,
            context.apiVersion() >= FIRST_WITH_NEXT_EPOCH ? MarkerEpoch.NEXT : MarkerEpoch.SAME);
    return broker
        .bus()
        .request(TransactionAddresses.TRANSACTION_END, end)
        .map(
            result ->
                Reply.of(
                    new EndTxnResponse()
                        .errorCode(TransactionApis.code(result.error(), context, FIRST_WITH_FENCED))
                        .producerId(result.producer().producerId())
                        .producerEpoch(result.producer().epoch())));
  }
}
