package io.gofka.broker.api.transaction;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.coordinator.transaction.ListTransactions;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.platform.config.NamePattern;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.ListTransactionsRequest;
import io.gofka.protocol.message.ListTransactionsResponse;
import io.vertx.core.Future;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * ListTransactions, key 66, versions 0 to 2: the transactional ids that this broker coordinates and
 * the client may describe, by state and producer id (KIP-664). v1 only those whose transaction
 * began before some time (KIP-994); v2 only those that match a pattern (KIP-1152).
 *
 * <p>A state that is unknown matches nothing, and is named in the response. Unlike Kafka, this
 * handler limits the size of a pattern: see {@link NamePattern}.
 */
public final class ListTransactionsHandler implements ApiHandler<ListTransactionsRequest> {
  private final BrokerContext broker;

  public ListTransactionsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(ListTransactionsRequest request, RequestContext context) {
    ListTransactionsResponse response = new ListTransactionsResponse();
    Set<TransactionState> states = EnumSet.noneOf(TransactionState.class);
    for (String name : new LinkedHashSet<>(request.stateFilters())) {
      TransactionState.named(name)
          .ifPresentOrElse(states::add, () -> response.unknownStateFilters().add(name));
    }
    boolean noStateMatches = states.isEmpty() && !request.stateFilters().isEmpty();
    ListTransactions wanted =
        new ListTransactions(
            states, Set.copyOf(request.producerIdFilters()), request.durationFilter());
    Future<List<TransactionDescription>> listed =
        noStateMatches
            ? Future.succeededFuture(List.of())
            : broker.bus().request(TransactionAddresses.TRANSACTION_LIST, wanted);
    return listed
        .map(all -> all.stream().filter(each -> mayDescribe(context, each)).toList())
        .compose(visible -> matching(visible, request.transactionalIdPattern()))
        .map(
            found -> {
              found.forEach(each -> response.transactionStates().add(listing(each)));
              return Reply.of(response);
            });
  }

  private boolean mayDescribe(RequestContext client, TransactionDescription transaction) {
    return broker.mayQuietly(
        client, Operation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, transaction.transactionalId());
  }

  /**
   * @param pattern null or empty for all
   */
  private Future<List<TransactionDescription>> matching(
      List<TransactionDescription> all, String pattern) {
    if (pattern == null || pattern.isEmpty()) {
      return Future.succeededFuture(all);
    }
    // Ordered, so that patterns occupy at most one worker thread for each event loop.
    return broker
        .vertx()
        .executeBlocking(
            () ->
                new NamePattern(pattern, "transactional ids")
                    .filter(all, TransactionDescription::transactionalId),
            true);
  }

  private static ListTransactionsResponse.TransactionState listing(TransactionDescription found) {
    return new ListTransactionsResponse.TransactionState()
        .transactionalId(found.transactionalId())
        .producerId(found.producer().producerId())
        .transactionState(found.state().toString());
  }
}
