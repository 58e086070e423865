package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.CoordinatorTopics;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.cluster.ClientEndpoint;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.runtime.CoordinatorPartitions;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.FindCoordinatorRequest;
import io.gofka.protocol.message.FindCoordinatorResponse;
import io.gofka.protocol.message.FindCoordinatorResponse.Coordinator;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * FindCoordinator, key 10, versions 0 to 6: which broker coordinates a group, a transaction or a
 * share partition. v1 key types; v2 nothing new; v3 flexible; v4 several keys; v5 an error code for
 * transactions; v6 share groups.
 *
 * <p>Requests for the coordinator of a share partition or a transaction get UNSUPPORTED_VERSION in
 * a cluster where these are switched off, after which Java clients don't try again.
 *
 * <p>Unlike Kafka, which answers COORDINATOR_NOT_AVAILABLE while the internal topic is created, the
 * first answer waits for it: that saves the first client its back-off.
 */
public final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequest> {
  private static final short FIRST_WITH_SEVERAL_KEYS = 4;
  private static final short FIRST_WITH_SHARE_PARTITIONS = 6;

  /** The error message when there is no error, in versions 1 to 3 as in Kafka. */
  private static final String NO_ERROR = "NONE";

  private static final byte GROUP = 0;
  private static final byte TRANSACTION = 1;
  private static final byte SHARE = 2;

  private final BrokerContext broker;
  private final CoordinatorTopics coordinatorTopics;

  public FindCoordinatorHandler(BrokerContext broker) {
    this.broker = broker;
    this.coordinatorTopics = new CoordinatorTopics(broker, Clock.SYSTEM);
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(FindCoordinatorRequest request, RequestContext context) {
    boolean several = context.apiVersion() >= FIRST_WITH_SEVERAL_KEYS;
    List<String> keys = several ? request.coordinatorKeys() : List.of(request.key());
    Future<Void> ready =
        topicOf(request.keyType())
            .filter(
                topic -> keys.stream().anyMatch(key -> mayFind(key, request.keyType(), context)))
            .map(topic -> coordinatorTopics.create(topic, context))
            .orElseGet(Future::succeededFuture);
    return ready.map(
        done -> {
          FindCoordinatorResponse response = new FindCoordinatorResponse();
          if (several) {
            for (String key : keys) {
              response.coordinators().add(find(key, request.keyType(), context));
            }
          } else {
            Coordinator only = find(request.key(), request.keyType(), context);
            response
                .errorCode(only.errorCode())
                .errorMessage(
                    only.errorCode() == ErrorCode.NONE.code() ? NO_ERROR : only.errorMessage())
                .nodeId(only.nodeId())
                .host(only.host())
                .port(only.port());
          }
          return Reply.of(response);
        });
  }

  /** The internal topic of this type of coordinator; empty when the cluster has no such ones. */
  private Optional<String> topicOf(byte keyType) {
    if (keyType == TRANSACTION) {
      return Optional.of(TopicImage.TRANSACTION_STATE);
    }
    if (keyType == SHARE && !GroupApis.isWithheld(ApiKey.READ_SHARE_GROUP_STATE, broker)) {
      return Optional.of(TopicImage.SHARE_GROUP_STATE);
    }
    return keyType == GROUP ? Optional.of(TopicImage.CONSUMER_OFFSETS) : Optional.empty();
  }

  private boolean mayFind(String key, byte keyType, RequestContext context) {
    return switch (keyType) {
      case GROUP -> broker.may(context, Operation.DESCRIBE, ResourceType.GROUP, key);
      case TRANSACTION ->
          broker.may(context, Operation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, key);
      case SHARE -> // Only brokers look for it.
          broker.may(
              context, Operation.CLUSTER_ACTION, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
      default -> true;
    };
  }

  private static ErrorCode refusal(byte keyType) {
    return switch (keyType) {
      case GROUP -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
      case TRANSACTION -> ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
      default -> ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    };
  }

  private Coordinator find(String key, byte keyType, RequestContext context) {
    if (keyType == SHARE && context.apiVersion() < FIRST_WITH_SHARE_PARTITIONS) {
      return refused(key, ErrorCode.INVALID_REQUEST, "a share partition needs version 6");
    }
    if (!mayFind(key, keyType, context)) {
      return refused(key, refusal(keyType), "Authorization failed.");
    }
    Optional<String> topic = topicOf(keyType);
    if (topic.isEmpty()) {
      return switch (keyType) {
        case SHARE ->
            refused(
                key,
                ErrorCode.UNSUPPORTED_VERSION,
                "share groups are switched off; see the feature share.version");
        default ->
            refused(key, ErrorCode.INVALID_REQUEST, "there is no coordinator of type " + keyType);
      };
    }
    if (keyType != SHARE) {
      return leaderOf(key, key, topic.get(), context);
    }
    return ShareKey.parse(key)
        .map(parsed -> leaderOf(key, parsed.coordinatorKey(), topic.get(), context))
        .orElseGet(
            () ->
                refused(
                    key,
                    ErrorCode.INVALID_REQUEST,
                    "a share partition needs a key of the form groupId:topicId:partition"));
  }

  /**
   * @param key as the client has written it
   * @param hashed the text that decides about the partition of the topic
   */
  private Coordinator leaderOf(String key, String hashed, String topic, RequestContext context) {
    ClusterImage image = broker.image().get();
    return image
        .broker(CoordinatorPartitions.leader(image, topic, hashed).orElse(PartitionImage.NO_LEADER))
        .flatMap(
            leader ->
                ClientEndpoint.of(leader, broker.brokerId(), context.connection())
                    .map(
                        endpoint ->
                            new Coordinator()
                                .key(key)
                                .nodeId(leader.id())
                                .host(endpoint.host())
                                .port(endpoint.port())))
        .orElseGet(
            () ->
                refused(
                    key,
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "nobody leads its partition of " + topic));
  }

  private static Coordinator refused(String key, ErrorCode error, String message) {
    return new Coordinator()
        .key(key)
        .nodeId(-1)
        .host("")
        .port(-1)
        .errorCode(error.code())
        .errorMessage(message);
  }

  @Override
  public ApiMessage errorResponse(FindCoordinatorRequest request, ApiException error) {
    FindCoordinatorResponse response = new FindCoordinatorResponse();
    if (request.coordinatorKeys().isEmpty()) {
      return response.nodeId(-1).port(-1).errorCode(error.errorCode().code());
    }
    for (String key : request.coordinatorKeys()) {
      response.coordinators().add(refused(key, error.errorCode(), error.getMessage()));
    }
    return response;
  }
}
