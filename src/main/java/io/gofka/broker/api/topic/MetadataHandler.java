package io.gofka.broker.api.topic;

import static io.gofka.platform.config.BrokerClusterKeys.AUTO_CREATE_TOPICS_ENABLE;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.AuthorizedOperations;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.Standing;
import io.gofka.broker.api.cluster.ClientEndpoint;
import io.gofka.broker.api.quota.Mutations;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.decision.TopicNames;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Metadata, key 3, versions 0 to 13: brokers, topics and who leads their partitions. v1 null asks
 * for all topics and an empty list for none (in v0 an empty list asks for all), controller, rack,
 * internal flag; v2 cluster id; v4 may forbid creating topics; v5 offline replicas; v7 leader
 * epoch; v8 authorized operations, those of the cluster until v10; v10 topic ids in the response;
 * v12 topics asked for by id; v13 top-level error.
 *
 * <p>Unlike Kafka, which answers UNKNOWN_TOPIC_OR_PARTITION while an asked-for topic is created,
 * the answer waits for it: that takes one fsync, and saves the client a retry after its back-off.
 */
public final class MetadataHandler implements ApiHandler<MetadataRequest> {
  private static final short FIRST_WITH_EMPTY_FOR_NONE = 1;
  private static final short FIRST_WITH_OPERATIONS = 8;
  private static final short LAST_WITH_CLUSTER_OPERATIONS = 10;
  private static final short FIRST_BY_ID = 12;

  /**
   * How long an answer waits for topics that the client hasn't asked to be created: without an
   * active controller the brokers, and topics that are there, are wanted all the same.
   */
  public static final int CREATION_TIMEOUT_MS = 5_000;

  private final BrokerContext broker;

  public MetadataHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(MetadataRequest request, RequestContext context) {
    if (wantsAll(request, context)) {
      return Future.succeededFuture(Reply.of(describeAll(request, context)));
    }
    Set<String> names = new LinkedHashSet<>();
    Set<UUID> ids = new LinkedHashSet<>();
    for (MetadataRequestTopic topic : request.topics()) {
      if (!topic.topicId().equals(Uuids.ZERO)) {
        ids.add(topic.topicId());
      } else if (topic.name() != null) {
        names.add(topic.name());
      }
      boolean byId = topic.name() == null || !topic.topicId().equals(Uuids.ZERO);
      if (byId && context.apiVersion() < FIRST_BY_ID) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST,
            "topics are asked for by id from version 12 on, not in " + context.apiVersion());
      }
    }
    return createMissing(names, request, context)
        .map(errors -> reply(describe(names, ids, errors, request, context)));
  }

  /**
   * A replaced broker can't name its successors, and librdkafka goes on asking the broker that it
   * has asked last. Only the end of the connection makes that client ask another broker. Tools that
   * list all topics keep their connection.
   */
  private Reply reply(MetadataResponse response) {
    return broker.standing().get() == Standing.REPLACED && hidesOwnLeadership(response)
        ? Reply.last(response)
        : Reply.of(response);
  }

  private boolean hidesOwnLeadership(MetadataResponse response) {
    ClusterImage image = broker.image().get();
    return response.topics().stream()
        .flatMap(topic -> image.topic(topic.topicId()).stream())
        .flatMap(topic -> topic.partitions().stream())
        .anyMatch(partition -> partition.leader() == broker.brokerId());
  }

  /** Creates what doesn't exist, when that is wanted; answers why not. */
  private Future<Map<String, ErrorCode>> createMissing(
      Set<String> names, MetadataRequest request, RequestContext context) {
    ClusterImage image = broker.image().get();
    Map<String, ErrorCode> errors = new HashMap<>();
    List<CreatableTopic> missing = new ArrayList<>();
    boolean create =
        request.allowAutoTopicCreation() && broker.config().get().get(AUTO_CREATE_TOPICS_ENABLE);
    for (String name : names) {
      boolean isToCreate = create && image.topic(name).isEmpty();
      if (!broker.may(context, Operation.DESCRIBE, ResourceType.TOPIC, name)
          || (isToCreate && !CreateTopicsHandler.mayCreate(broker, context, name))) {
        errors.put(name, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
      } else if (TopicNames.mistake(name).isPresent()) {
        errors.put(name, ErrorCode.INVALID_TOPIC_EXCEPTION);
      } else if (isToCreate && !name.equals(TopicNames.CLUSTER_METADATA)) {
        missing.add(InternalTopics.newTopic(name, broker.config().get(), image));
      }
    }
    if (missing.isEmpty()) {
      return Future.succeededFuture(errors);
    }
    Mutations mutations = new Mutations(broker, context, /* refuses= */ true);
    mutations
        .removeRefused(
            missing, CreatableTopic::name, each -> CreateTopicsHandler.newPartitions(broker, each))
        .forEach(topic -> errors.put(topic.name(), ErrorCode.LEADER_NOT_AVAILABLE));
    if (missing.isEmpty()) {
      return Future.succeededFuture(errors);
    }
    CreateTopicsRequest topics =
        new CreateTopicsRequest().topics(missing).timeoutMs(CREATION_TIMEOUT_MS);
    return broker
        .askController(Commands.CREATE_TOPICS, topics, topics.timeoutMs(), context)
        .onFailure(mutations::failed)
        .map(
            response -> {
              response
                  .topics()
                  .forEach(topic -> mutations.answered(topic.name(), topic.errorCode()));
              broker.audit().autoCreated(context, topics, response);
              response
                  .topics()
                  .forEach(result -> errors.put(result.name(), ErrorCode.of(result.errorCode())));
              return errors;
            })
        .otherwise(
            cause -> {
              // Brokers and existing topics are wanted whatever becomes of the others.
              missing.forEach(topic -> errors.put(topic.name(), error(cause)));
              return errors;
            });
  }

  /** When it isn't known to be in vain, the client is to ask again. */
  private static ErrorCode error(Throwable cause) {
    return cause instanceof ApiException refused && !refused.errorCode().retriable()
        ? refused.errorCode()
        : ErrorCode.LEADER_NOT_AVAILABLE;
  }

  private MetadataResponse describeAll(MetadataRequest request, RequestContext context) {
    ClusterImage image = broker.image().get();
    MetadataResponse response = cluster(image, request, context);
    for (TopicImage topic : image.topicsByName().values()) {
      if (broker.mayQuietly(context, Operation.DESCRIBE, ResourceType.TOPIC, topic.name())) {
        response.topics().add(describe(topic, image, request, context));
      }
    }
    return response;
  }

  private MetadataResponse describe(
      Set<String> names,
      Set<UUID> ids,
      Map<String, ErrorCode> errors,
      MetadataRequest request,
      RequestContext context) {
    ClusterImage image = broker.image().get();
    MetadataResponse response = cluster(image, request, context);
    for (String name : names) {
      response
          .topics()
          .add(
              broker.mayQuietly(context, Operation.DESCRIBE, ResourceType.TOPIC, name)
                  ? image
                      .topic(name)
                      .map(topic -> describe(topic, image, request, context))
                      .orElseGet(() -> withOperations(unknown(name, errors), request, context))
                  : refused().name(name));
    }
    for (UUID id : ids) {
      response
          .topics()
          .add(
              image
                  .topic(id)
                  .map(
                      topic ->
                          broker.may(context, Operation.DESCRIBE, ResourceType.TOPIC, topic.name())
                              ? describe(topic, image, request, context)
                              : refused().name(null).topicId(id))
                  .orElseGet(() -> unknown(id)));
    }
    return response;
  }

  private MetadataResponse cluster(
      ClusterImage image, MetadataRequest request, RequestContext context) {
    MetadataResponse response =
        new MetadataResponse()
            .clusterId(image.clusterId())
            .controllerId(ClientEndpoint.controllerId(image, broker.brokerId()))
            .clusterAuthorizedOperations(AuthorizedOperations.NOT_ASKED);
    if (request.includeClusterAuthorizedOperations()
        && context.apiVersion() >= FIRST_WITH_OPERATIONS
        && context.apiVersion() <= LAST_WITH_CLUSTER_OPERATIONS) {
      response.clusterAuthorizedOperations(AuthorizedOperations.ofCluster(broker, context));
    }
    for (BrokerImage other : image.brokers().values()) {
      if (!other.fenced()) {
        ClientEndpoint.of(other, broker.brokerId(), context.connection())
            .ifPresent(
                endpoint ->
                    response
                        .brokers()
                        .add(
                            new MetadataResponseBroker()
                                .nodeId(other.id())
                                .host(endpoint.host())
                                .port(endpoint.port())
                                .rack(other.rack().orElse(null))));
      }
    }
    return response;
  }

  private MetadataResponseTopic describe(
      TopicImage topic, ClusterImage image, MetadataRequest request, RequestContext context) {
    MetadataResponseTopic answer =
        new MetadataResponseTopic()
            .name(topic.name())
            .topicId(topic.id())
            .isInternal(topic.internal())
            .partitions(
                PartitionMetadata.describe(
                    topic, image, context.connection(), context.apiVersion()));
    return withOperations(answer, request, context);
  }

  private MetadataResponseTopic withOperations(
      MetadataResponseTopic answer, MetadataRequest request, RequestContext context) {
    if (request.includeTopicAuthorizedOperations()
        && answer.errorCode() != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()
        && context.apiVersion() >= FIRST_WITH_OPERATIONS) {
      answer.topicAuthorizedOperations(
          AuthorizedOperations.of(broker, context, ResourceType.TOPIC, answer.name()));
    }
    return answer;
  }

  /** Tells nothing of the topic but what the client has said itself. */
  private static MetadataResponseTopic refused() {
    return new MetadataResponseTopic().errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
  }

  private static MetadataResponseTopic unknown(String name, Map<String, ErrorCode> errors) {
    ErrorCode error = errors.getOrDefault(name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    boolean justCreated = error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS;
    return new MetadataResponseTopic()
        .name(name)
        .isInternal(TopicImage.isInternal(name))
        .errorCode((justCreated ? ErrorCode.LEADER_NOT_AVAILABLE : error).code());
  }

  private static MetadataResponseTopic unknown(UUID id) {
    return new MetadataResponseTopic()
        .name(null)
        .topicId(id)
        .errorCode(ErrorCode.UNKNOWN_TOPIC_ID.code());
  }

  private static boolean wantsAll(MetadataRequest request, RequestContext context) {
    return request.topics() == null
        || (request.topics().isEmpty() && context.apiVersion() < FIRST_WITH_EMPTY_FOR_NONE);
  }

  @Override
  public ApiMessage errorResponse(MetadataRequest request, ApiException error) {
    MetadataResponse response = new MetadataResponse().errorCode(error.errorCode().code());
    if (request.topics() != null) {
      for (MetadataRequestTopic topic : request.topics()) {
        response
            .topics()
            .add(
                new MetadataResponseTopic()
                    // Versions 10 and 11 know no null here, though requests may have one.
                    .name(topic.name() == null ? "" : topic.name())
                    .topicId(topic.topicId())
                    .errorCode(error.errorCode().code()));
      }
    }
    return response;
  }
}
