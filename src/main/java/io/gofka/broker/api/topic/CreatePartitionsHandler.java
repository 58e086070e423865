package io.gofka.broker.api.topic;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.quota.Mutations;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.gofka.protocol.message.CreatePartitionsResponse;
import io.gofka.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.vertx.core.Future;
import java.util.function.Consumer;

/**
 * CreatePartitions, key 37, versions 0 to 3: give topics more partitions. v3 throttling by quota.
 *
 * <p>The answer comes when the partitions are committed and this node knows them.
 */
public final class CreatePartitionsHandler implements ApiHandler<CreatePartitionsRequest> {
  private static final short FIRST_WITH_QUOTA_ERROR = 3;

  private final BrokerContext broker;

  public CreatePartitionsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(CreatePartitionsRequest request, RequestContext context) {
    CreatePartitionsResponse response = new CreatePartitionsResponse();
    CreatePartitionsRequest allowed =
        new CreatePartitionsRequest()
            .timeoutMs(request.timeoutMs())
            .validateOnly(request.validateOnly());
    Consumer<CreatePartitionsTopic> refuseRepeated =
        topic ->
            response
                .results()
                .add(
                    refused(
                        topic, ErrorCode.INVALID_REQUEST, RepeatedTopics.message(topic.name())));
    for (CreatePartitionsTopic topic :
        RepeatedTopics.without(request.topics(), CreatePartitionsTopic::name, refuseRepeated)) {
      if (broker.may(context, Operation.ALTER, ResourceType.TOPIC, topic.name())) {
        allowed.topics().add(topic);
      } else {
        response.results().add(refused(topic, ErrorCode.TOPIC_AUTHORIZATION_FAILED, null));
      }
    }
    Mutations mutations =
        new Mutations(broker, context, context.apiVersion() >= FIRST_WITH_QUOTA_ERROR);
    for (CreatePartitionsTopic topic :
        mutations.removeRefused(
            allowed.topics(),
            CreatePartitionsTopic::name,
            each -> request.validateOnly() ? 0 : newPartitions(each))) {
      response
          .results()
          .add(refused(topic, ErrorCode.THROTTLING_QUOTA_EXCEEDED, Mutations.EXCEEDED));
    }
    if (allowed.topics().isEmpty()) {
      return Future.succeededFuture(Reply.of(response.throttleTimeMs(mutations.throttleMs())));
    }
    return broker
        .askController(Commands.CREATE_PARTITIONS, allowed, allowed.timeoutMs(), context)
        .onFailure(mutations::failed)
        .map(
            done -> {
              response.results().addAll(done.results());
              done.results().forEach(topic -> mutations.answered(topic.name(), topic.errorCode()));
              return Reply.of(response.throttleTimeMs(mutations.throttleMs()));
            });
  }

  private int newPartitions(CreatePartitionsTopic wanted) {
    return broker
        .image()
        .get()
        .topic(wanted.name())
        .map(topic -> Math.max(0, wanted.count()) - topic.partitions().size())
        .orElse(0);
  }

  @Override
  public ApiMessage errorResponse(CreatePartitionsRequest request, ApiException error) {
    CreatePartitionsResponse response = new CreatePartitionsResponse();
    for (CreatePartitionsTopic topic : request.topics()) {
      response.results().add(refused(topic, error.errorCode(), error.getMessage()));
    }
    return response;
  }

  private static CreatePartitionsTopicResult refused(
      CreatePartitionsTopic topic, ErrorCode error, String message) {
    return new CreatePartitionsTopicResult()
        .name(topic.name())
        .errorCode(error.code())
        .errorMessage(message);
  }
}
