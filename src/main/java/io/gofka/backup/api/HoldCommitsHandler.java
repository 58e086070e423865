package io.gofka.backup.api;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.coordinator.transaction.HoldCommits;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.HoldCommitsRequest;
import io.gofka.protocol.message.HoldCommitsResponse;
import io.vertx.core.Future;

/**
 * HoldCommits, Gofka's own key 20082, version 0: begin or release a {@link HoldCommits hold} in the
 * transaction coordinators of this broker.
 */
public final class HoldCommitsHandler implements ApiHandler<HoldCommitsRequest> {
  /**
   * A hold needs Write on this transactional id. That ACL allows nothing else, and a user with
   * Write on all transactional ids can already fence every producer.
   */
  public static final String TRANSACTIONAL_ID = "__gofka_backup";

  private final BrokerContext broker;

  HoldCommitsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(HoldCommitsRequest request, RequestContext context) {
    broker.require(context, Operation.WRITE, ResourceType.TRANSACTIONAL_ID, TRANSACTIONAL_ID);
    int partitions =
        broker
            .image()
            .get()
            .topic(TopicImage.TRANSACTION_STATE)
            .map(topic -> topic.partitions().size())
            .orElse(0);
    var response = new HoldCommitsResponse().partitionCount(partitions);
    if (partitions == 0) {
      return Future.succeededFuture(Reply.of(response));
    }
    return broker
        .bus()
        .request(
            TransactionAddresses.TRANSACTION_HOLD,
            new HoldCommits(request.holdId(), request.releases()))
        .map(held -> Reply.of(response.held(held)));
  }
}
