package io.gofka.broker.api.transaction;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.transaction.InitProducer;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.platform.config.BrokerGroupKeys;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.InitProducerIdRequest;
import io.gofka.protocol.message.InitProducerIdResponse;
import io.vertx.core.Future;
import java.util.Locale;
import java.util.Optional;

/**
 * InitProducerId, key 22, versions 0 to 5: the id and epoch of an idempotent or transactional
 * producer. v3 a producer may name the id and epoch it has (KIP-360); v4 knows PRODUCER_FENCED; v5
 * transaction.version 2.
 *
 * <p>A producer without a transactional id always gets a new id with epoch 0, as in Kafka: there is
 * no transaction that a higher epoch of its former id would have to end.
 */
public final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequest> {

  private static final long NO_PRODUCER_ID = -1;
  private static final short NO_PRODUCER_EPOCH = -1;
  private static final int FIRST_WITH_FENCED = 4;

  private final BrokerContext broker;

  public InitProducerIdHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(InitProducerIdRequest request, RequestContext context) {
    if (request.transactionalId() != null) {
      broker.require(
          context, Operation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId());
    } else if (!broker.maySomewhere(context, Operation.WRITE, ResourceType.TOPIC)) {
      broker.requireOnCluster(context, Operation.IDEMPOTENT_WRITE);
    }
    Optional<ProducerIdAndEpoch> current = current(request);
    if (request.transactionalId() != null) {
      return initTransactional(request, current, context);
    }
    return broker
        .bus()
        .request(CommandAddresses.NEXT_PRODUCER_ID, new CommandAddresses.NextProducerId())
        .map(id -> Reply.of(new InitProducerIdResponse().producerId(id).producerEpoch((short) 0)));
  }

  private static Optional<ProducerIdAndEpoch> current(InitProducerIdRequest request) {
    boolean hasId = request.producerId() != NO_PRODUCER_ID;
    boolean hasEpoch = request.producerEpoch() != NO_PRODUCER_EPOCH;
    if (hasId != hasEpoch) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          String.format(
              Locale.ROOT,
              "producer id %d and epoch %d must be given together",
              request.producerId(),
              request.producerEpoch()));
    }
    return hasId
        ? Optional.of(new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()))
        : Optional.empty();
  }

  private Future<Reply> initTransactional(
      InitProducerIdRequest request, Optional<ProducerIdAndEpoch> current, RequestContext context) {
    String client =
        ClientName.shown(context.clientId())
            + " at "
            + context.connection().remote().getAddress().getHostAddress();
    // As in Kafka, a broker that isn't the coordinator refuses the timeout too. An empty id goes
    // first.
    int timeoutMs = request.transactionTimeoutMs();
    int maxMs = broker.config().get().get(BrokerGroupKeys.TRANSACTION_MAX_TIMEOUT_MS);
    if (!request.transactionalId().isEmpty() && (timeoutMs <= 0 || timeoutMs > maxMs)) {
      throw new ApiException(
          ErrorCode.INVALID_TRANSACTION_TIMEOUT,
          "the timeout must be from 1 to " + maxMs + " ms, not " + timeoutMs);
    }
    InitProducer init =
        new InitProducer(
            request.transactionalId(), request.transactionTimeoutMs(), current, client);
    return broker
        .bus()
        .request(TransactionAddresses.TRANSACTION_INIT_PRODUCER, init)
        .map(
            result ->
                Reply.of(
                    new InitProducerIdResponse()
                        .errorCode(TransactionApis.code(result.error(), context, FIRST_WITH_FENCED))
                        .producerId(result.producer().producerId())
                        .producerEpoch(result.producer().epoch())));
  }

  @Override
  public ApiMessage errorResponse(InitProducerIdRequest request, ApiException error) {
    return new InitProducerIdResponse()
        .producerId(NO_PRODUCER_ID)
        .producerEpoch(NO_PRODUCER_EPOCH)
        .errorCode(error.errorCode().code());
  }
}
