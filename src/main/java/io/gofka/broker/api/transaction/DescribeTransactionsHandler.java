package io.gofka.broker.api.transaction;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.transaction.DescribeTransactions;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DescribeTransactionsRequest;
import io.gofka.protocol.message.DescribeTransactionsResponse;
import io.gofka.protocol.message.DescribeTransactionsResponse.TopicData;
import io.gofka.protocol.message.DescribeTransactionsResponse.TransactionState;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * DescribeTransactions, key 65, version 0: state, producer and partitions of transactional ids
 * (KIP-664). Topics that the client may not describe are left out. An id that is named twice is
 * answered once.
 */
public final class DescribeTransactionsHandler implements ApiHandler<DescribeTransactionsRequest> {
  private final BrokerContext broker;

  public DescribeTransactionsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(DescribeTransactionsRequest request, RequestContext context) {
    DescribeTransactionsResponse response = new DescribeTransactionsResponse();
    List<TransactionState> awaiting = new ArrayList<>();
    for (String id : new LinkedHashSet<>(request.transactionalIds())) {
      TransactionState answer = new TransactionState().transactionalId(id);
      response.transactionStates().add(answer);
      if (!broker.may(context, Operation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id)) {
        answer.errorCode(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code());
      } else if (id.isEmpty()) {
        answer.errorCode(ErrorCode.INVALID_REQUEST.code());
      } else {
        awaiting.add(answer);
      }
    }
    if (awaiting.isEmpty()) {
      return Future.succeededFuture(Reply.of(response));
    }
    List<String> ids = awaiting.stream().map(TransactionState::transactionalId).toList();
    return broker
        .bus()
        .request(TransactionAddresses.TRANSACTION_DESCRIBE, new DescribeTransactions(ids))
        .map(
            results -> {
              for (int i = 0; i < results.size(); i++) {
                TransactionState answer = awaiting.get(i).errorCode(results.get(i).error().code());
                results.get(i).description().ifPresent(found -> fill(answer, found, context));
              }
              return Reply.of(response);
            });
  }

  private void fill(TransactionState answer, TransactionDescription found, RequestContext client) {
    answer
        .transactionState(found.state().toString())
        .transactionTimeoutMs(found.timeoutMs())
        .transactionStartTimeMs(found.startTimestampMs())
        .producerId(found.producer().producerId())
        .producerEpoch(found.producer().epoch());
    Map<String, TopicData> topics = new LinkedHashMap<>();
    for (TopicPartition partition : found.partitions()) {
      topics
          .computeIfAbsent(partition.topic(), name -> new TopicData().topic(name))
          .partitions()
          .add(partition.partition());
    }
    for (TopicData topic : topics.values()) {
      if (broker.mayQuietly(client, Operation.DESCRIBE, ResourceType.TOPIC, topic.topic())) {
        answer.topics().add(topic);
      }
    }
  }

  @Override
  public ApiMessage errorResponse(DescribeTransactionsRequest request, ApiException error) {
    DescribeTransactionsResponse response = new DescribeTransactionsResponse();
    for (String id : new LinkedHashSet<>(request.transactionalIds())) {
      response
          .transactionStates()
          .add(new TransactionState().transactionalId(id).errorCode(error.errorCode().code()));
    }
    return response;
  }
}
