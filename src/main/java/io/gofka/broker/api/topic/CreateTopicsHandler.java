package io.gofka.broker.api.topic;

import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.quota.Mutations;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.TopicNames;
import io.gofka.platform.config.ConfigDescriptions;
import io.gofka.platform.config.ConfigEntry;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicConfigs;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * CreateTopics, key 19, versions 2 to 7. v4 defaults for partitions and replication factor
 * (KIP-464); v5 the topic's configuration in the response (KIP-525); v6 throttling by quota; v7
 * topic id.
 *
 * <p>The answer comes when the topics are committed and this node knows them. As in Kafka, a topic
 * that is only validated gets an id that is never used.
 */
public final class CreateTopicsHandler implements ApiHandler<CreateTopicsRequest> {
  private static final short FIRST_WITH_CONFIGS = 5;
  private static final short FIRST_WITH_QUOTA_ERROR = 6;

  private final BrokerContext broker;

  public CreateTopicsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(CreateTopicsRequest request, RequestContext context) {
    CreateTopicsResponse response = new CreateTopicsResponse();
    CreateTopicsRequest allowed =
        new CreateTopicsRequest()
            .timeoutMs(request.timeoutMs())
            .validateOnly(request.validateOnly());
    Consumer<CreatableTopic> refuseRepeated =
        topic ->
            response
                .topics()
                .add(
                    refused(
                        topic, ErrorCode.INVALID_REQUEST, RepeatedTopics.message(topic.name())));
    for (CreatableTopic topic :
        RepeatedTopics.without(request.topics(), CreatableTopic::name, refuseRepeated)) {
      if (topic.name().equals(TopicNames.CLUSTER_METADATA)) {
        response
            .topics()
            .add(
                refused(topic, ErrorCode.INVALID_REQUEST, TopicNames.CLUSTER_METADATA_IS_RESERVED));
      } else if (mayCreate(broker, context, topic.name())) {
        allowed.topics().add(topic);
      } else {
        response
            .topics()
            .add(refused(topic, ErrorCode.TOPIC_AUTHORIZATION_FAILED, "Authorization failed."));
      }
    }
    Mutations mutations =
        new Mutations(broker, context, context.apiVersion() >= FIRST_WITH_QUOTA_ERROR);
    for (CreatableTopic topic :
        mutations.removeRefused(
            allowed.topics(),
            CreatableTopic::name,
            each -> request.validateOnly() ? 0 : newPartitions(broker, each))) {
      response
          .topics()
          .add(refused(topic, ErrorCode.THROTTLING_QUOTA_EXCEEDED, Mutations.EXCEEDED));
    }
    if (allowed.topics().isEmpty()) {
      return Future.succeededFuture(Reply.of(response.throttleTimeMs(mutations.throttleMs())));
    }
    return broker
        .askController(Commands.CREATE_TOPICS, allowed, allowed.timeoutMs(), context)
        .onFailure(mutations::failed)
        .map(
            done -> {
              describeConfigs(allowed, done, context);
              response.topics().addAll(done.topics());
              done.topics().forEach(topic -> mutations.answered(topic.name(), topic.errorCode()));
              return Reply.of(response.throttleTimeMs(mutations.throttleMs()));
            });
  }

  /** How many partitions creating this topic would add. */
  static int newPartitions(BrokerContext broker, CreatableTopic topic) {
    if (broker.image().get().topic(topic.name()).isPresent()) {
      return 0;
    }
    if (!topic.assignments().isEmpty()) {
      return topic.assignments().size();
    }
    return topic.numPartitions() == -1
        ? broker.config().get().get(NUM_PARTITIONS)
        : topic.numPartitions();
  }

  /** Adds the settings of the created topics, if the client may describe them (KIP-525). */
  private void describeConfigs(
      CreateTopicsRequest request, CreateTopicsResponse response, RequestContext client) {
    Map<String, CreatableTopic> wanted = new HashMap<>();
    request.topics().forEach(topic -> wanted.put(topic.name(), topic));
    for (CreatableTopicResult created : response.topics()) {
      if (created.errorCode() != ErrorCode.NONE.code()) {
        continue;
      }
      if (!broker.mayQuietly(
          client, Operation.DESCRIBE_CONFIGS, ResourceType.TOPIC, created.name())) {
        created
            .topicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
            .numPartitions(-1)
            .replicationFactor((short) -1);
      } else if (client.apiVersion() >= FIRST_WITH_CONFIGS) {
        ConfigResource topic = ConfigResource.topic(created.name());
        // The controller may have stored a default.
        Map<String, String> configs = new HashMap<>(broker.image().get().overrides(topic));
        wanted.get(created.name()).configs().forEach(own -> configs.put(own.name(), own.value()));
        ConfigDescriptions.describe(topic, configs, broker.config().get())
            .forEach(entry -> created.configs().add(config(entry)));
      }
    }
  }

  /** Whether a client may create a topic of this name, by asking for it or by using it. */
  public static boolean mayCreate(BrokerContext broker, RequestContext client, String name) {
    return broker.mayQuietly(
            client, Operation.CREATE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
        || broker.may(client, Operation.CREATE, ResourceType.TOPIC, name);
  }

  private static CreatableTopicConfigs config(ConfigEntry entry) {
    return new CreatableTopicConfigs()
        .name(entry.name())
        .value(entry.value().orElse(null))
        .readOnly(entry.readOnly())
        .configSource(entry.source().code())
        .isSensitive(entry.sensitive());
  }

  @Override
  public ApiMessage errorResponse(CreateTopicsRequest request, ApiException error) {
    CreateTopicsResponse response = new CreateTopicsResponse();
    for (CreatableTopic topic : request.topics()) {
      response.topics().add(refused(topic, error.errorCode(), error.getMessage()));
    }
    return response;
  }

  private static CreatableTopicResult refused(
      CreatableTopic topic, ErrorCode error, String message) {
    return new CreatableTopicResult()
        .name(topic.name())
        .errorCode(error.code())
        .errorMessage(message);
  }
}
