package io.gofka.broker.api.topic;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.quota.Mutations;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.gofka.protocol.message.DeleteTopicsResponse;
import io.gofka.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * DeleteTopics, key 20, versions 1 to 6. v3 knows TOPIC_DELETION_DISABLED, v4 flexible, v5
 * throttling by quota and error messages; v6 takes topics by name or by id (KIP-516).
 *
 * <p>The answer comes when the deletion is committed; the timeout is not looked at.
 */
public final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequest> {
  private static final short FIRST_WITH_DELETION_DISABLED = 3;
  private static final short FIRST_WITH_QUOTA_ERROR = 5;

  private final BrokerContext broker;

  public DeleteTopicsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DeleteTopicsRequest request, RequestContext context) {
    DeleteTopicsResponse response = new DeleteTopicsResponse();
    DeleteTopicsRequest allowed = new DeleteTopicsRequest().timeoutMs(request.timeoutMs());
    for (DeleteTopicState topic : unambiguous(request, response)) {
      refusal(topic.name(), topic.topicId(), context)
          .ifPresentOrElse(response.responses()::add, () -> allowed.topics().add(topic));
    }
    refuseNamedTwice(request, allowed.topics(), response);
    Mutations mutations =
        new Mutations(broker, context, context.apiVersion() >= FIRST_WITH_QUOTA_ERROR);
    for (DeleteTopicState topic :
        mutations.removeRefused(
            allowed.topics(),
            each -> stored(each).map(TopicImage::name).orElse(""),
            each -> stored(each).map(found -> found.partitions().size()).orElse(0))) {
      response
          .responses()
          .add(refused(topic, ErrorCode.THROTTLING_QUOTA_EXCEEDED, Mutations.EXCEEDED));
    }
    if (allowed.topics().isEmpty()) {
      return Future.succeededFuture(Reply.of(response.throttleTimeMs(mutations.throttleMs())));
    }
    return broker
        .askController(Commands.DELETE_TOPICS, allowed, allowed.timeoutMs(), context)
        .onFailure(mutations::failed)
        .map(
            done -> {
              response.responses().addAll(done.responses());
              done.responses()
                  .forEach(topic -> mutations.answered(topic.name(), topic.errorCode()));
              return Reply.of(response.throttleTimeMs(mutations.throttleMs()));
            })
        .recover(cause -> Future.failedFuture(inWordsOf(context.apiVersion(), cause)));
  }

  /** Refuses the entries that are repeated, or have both or neither of a name and an id. */
  private static List<DeleteTopicState> unambiguous(
      DeleteTopicsRequest request, DeleteTopicsResponse response) {
    List<DeleteTopicState> wellFormed = new ArrayList<>();
    for (DeleteTopicState topic : topics(request)) {
      if ((topic.name() == null) == topic.topicId().equals(Uuids.ZERO)) {
        response
            .responses()
            .add(invalid(topic, "a topic must be given either by its name or by its id"));
      } else {
        wellFormed.add(topic);
      }
    }
    return RepeatedTopics.without(
        wellFormed,
        topic -> topic.name() == null ? topic.topicId() : topic.name(),
        topic -> response.responses().add(invalid(topic, "the topic occurs twice in the request")));
  }

  /** A topic that the request has by its name and by its id gets one refusal, and stays. */
  private void refuseNamedTwice(
      DeleteTopicsRequest request, List<DeleteTopicState> allowed, DeleteTopicsResponse response) {
    Set<UUID> ids =
        request.topics().stream()
            .filter(topic -> topic.name() == null)
            .map(DeleteTopicState::topicId)
            .collect(Collectors.toSet());
    Set<UUID> twice = new HashSet<>();
    for (DeleteTopicState topic : allowed) {
      Optional<UUID> id = stored(topic).map(TopicImage::id).filter(ids::contains);
      if (topic.name() != null && id.isPresent()) {
        twice.add(id.get());
        response
            .responses()
            .add(
                invalid(topic, "the topic occurs in the request by its name and by its id")
                    .topicId(id.get()));
      }
    }
    allowed.removeIf(
        topic -> stored(topic).filter(found -> twice.contains(found.id())).isPresent());
  }

  private static DeletableTopicResult invalid(DeleteTopicState topic, String message) {
    return refused(topic, ErrorCode.INVALID_REQUEST, message);
  }

  /**
   * What a client is told that may not delete a topic: whether it exists, and the name behind its
   * id, only if the client may describe it.
   *
   * @param name null when the topic is named by its id
   */
  private Optional<DeletableTopicResult> refusal(String name, UUID id, RequestContext client) {
    if (broker.mayQuietly(
        client, Operation.DELETE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
      return Optional.empty();
    }
    ClusterImage image = broker.image().get();
    Optional<TopicImage> topic = name == null ? image.topic(id) : image.topic(name);
    DeletableTopicResult refusal = new DeletableTopicResult().name(name).topicId(id);
    if (name == null && topic.isEmpty()) { // Nobody knows whose id it is, so nobody may use it.
      return Optional.of(refusal.errorCode(ErrorCode.UNKNOWN_TOPIC_ID.code()));
    }
    String asked = name == null ? topic.get().name() : name;
    if (name == null && broker.mayQuietly(client, Operation.DELETE, ResourceType.TOPIC, asked)) {
      return Optional.empty(); // As in Kafka, also if an ACL denies DESCRIBE.
    }
    if (!broker.may(client, Operation.DESCRIBE, ResourceType.TOPIC, asked)) {
      return Optional.of(refusal.errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
    }
    if (broker.may(client, Operation.DELETE, ResourceType.TOPIC, asked)) {
      return Optional.empty();
    }
    ErrorCode error =
        topic.isPresent()
            ? ErrorCode.TOPIC_AUTHORIZATION_FAILED
            : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    return Optional.of(refusal.name(asked).errorCode(error.code()));
  }

  private Optional<TopicImage> stored(DeleteTopicState topic) {
    ClusterImage image = broker.image().get();
    return topic.name() == null ? image.topic(topic.topicId()) : image.topic(topic.name());
  }

  /** Version 6 names topics with their ids, the versions before it only by their names. */
  private static List<DeleteTopicState> topics(DeleteTopicsRequest request) {
    return Stream.concat(
            request.topics().stream(),
            request.topicNames().stream().map(name -> new DeleteTopicState().name(name)))
        .toList();
  }

  private static Throwable inWordsOf(short version, Throwable cause) {
    boolean unknownToClient =
        cause instanceof ApiException refused
            && refused.errorCode() == ErrorCode.TOPIC_DELETION_DISABLED
            && version < FIRST_WITH_DELETION_DISABLED;
    return unknownToClient
        ? new ApiException(ErrorCode.INVALID_REQUEST, cause.getMessage())
        : cause;
  }

  @Override
  public ApiMessage errorResponse(DeleteTopicsRequest request, ApiException error) {
    DeleteTopicsResponse response = new DeleteTopicsResponse();
    for (DeleteTopicState topic : topics(request)) {
      response.responses().add(refused(topic, error.errorCode(), error.getMessage()));
    }
    return response;
  }

  private static DeletableTopicResult refused(
      DeleteTopicState topic, ErrorCode error, String message) {
    return new DeletableTopicResult()
        .name(topic.name())
        .topicId(topic.topicId())
        .errorCode(error.code())
        .errorMessage(message);
  }
}
