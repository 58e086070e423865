package io.gofka.broker.api.share;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the five APIs of the share coordinator have in common. They need ClusterAction, and are
 * answered for the share partitions that this broker coordinates.
 *
 * <p>Kafka's brokers send them to each other. Gofka's use gRPC, so only tools and tests send them.
 */
abstract class ShareStateHandler<Q extends ApiMessage> implements ApiHandler<Q> {
  private final BrokerContext broker;

  /**
   * One partition of a request.
   *
   * @param operation throws an {@link ApiException} when the values are invalid
   * @param answer writes the result into the response
   */
  record Part(Supplier<StateOperation> operation, Consumer<StateResult> answer) {}

  ShareStateHandler(BrokerContext broker) {
    this.broker = broker;
  }

  /** Returns a response with the structure of the request, and adds a part for each partition. */
  abstract ApiMessage prepare(Q request, List<Part> parts);

  @Override
  public final boolean releasesEarly() {
    return true;
  }

  @Override
  public final Future<Reply> handle(Q request, RequestContext context) {
    GroupApis.require(GroupType.SHARE, broker);
    broker.requireOnCluster(context, Operation.CLUSTER_ACTION);
    List<Part> parts = new ArrayList<>();
    ApiMessage response = prepare(request, parts);
    List<StateOperation> operations = new ArrayList<>();
    List<Part> awaiting = new ArrayList<>();
    for (Part part : parts) {
      try {
        operations.add(part.operation.get());
        awaiting.add(part);
      } catch (ApiException invalid) {
        part.answer.accept(StateResult.failed(invalid));
      }
    }
    return broker
        .bus()
        .request(ShareStateAddresses.SHARE_STATE_HERE, new StateRequest(operations))
        .map(
            results -> {
              for (int i = 0; i < results.size(); i++) {
                awaiting.get(i).answer.accept(results.get(i));
              }
              return Reply.of(response);
            });
  }

  @Override
  public final ApiMessage errorResponse(Q request, ApiException error) {
    List<Part> parts = new ArrayList<>();
    ApiMessage response = prepare(request, parts);
    parts.forEach(part -> part.answer.accept(StateResult.failed(error)));
    return response;
  }

  static ShareKey key(String groupId, UUID topicId, int partition) {
    return new ShareKey(groupId, new PartitionId(topicId, partition));
  }

  /** Kafka has no error code of its own for a share partition that is not initialized. */
  static short code(StateResult result) {
    return (result.error() == ErrorCode.GROUP_ID_NOT_FOUND
            ? ErrorCode.INVALID_REQUEST
            : result.error())
        .code();
  }

  /** Null without an error, as the protocol has it. */
  static String message(StateResult result) {
    return result.succeeded() ? null : result.message();
  }
}
