package io.gofka.mirror.api;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCompletion;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;

/** PromoteMirror, Gofka's own key 20002, version 0: one {@link PromotionStep}. */
final class PromoteMirrorHandler implements ApiHandler<PromoteMirrorRequest> {
  /** Short, because the command is repeated for so long even if the client has gone. */
  private static final int CONTROLLER_TIMEOUT_MS = 5_000;

  private static final int MAX_WAITING_TOLD = 5;

  private final BrokerContext broker;

  PromoteMirrorHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(PromoteMirrorRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    PromotionStep step =
        PromotionStep.of(request.step())
            .orElseThrow(
                () ->
                    new ApiException(ErrorCode.INVALID_REQUEST, "unknown step " + request.step()));
    ClusterImage image = broker.image().get();
    MirrorImage mirror =
        image
            .mirrors()
            .mirror(request.name())
            .orElseThrow(
                () ->
                    new ApiException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "there is no mirror '" + ClientName.shown(request.name()) + "'"));
    var command = new UpdateMirrorCommand().mirror(mirror.name()).mirrorVersion(mirror.version());
    List<UUID> ids = request.topicIds().stream().distinct().toList();
    if (step != PromotionStep.CONFIRM) {
      mirror.requireSource();
    }
    Future<PromoteMirrorResponse> answer =
        switch (step) {
          case CHECK, RECHECK -> broker.bus().request(MirrorAddresses.CHECK_PROMOTION, request);
          case END -> update(command.endings(ids), context);
          case END_BY_FORCE -> update(command.endings(ids).force(true), context);
          case CONFIRM -> broker.imageDelivered().map(confirmation(image, ids));
          case VERIFIED -> update(command.completions(verified(ids, request.ageMs())), context);
        };
    return answer.map(Reply::of);
  }

  private static List<MirroredCompletion> verified(List<UUID> ids, long ageMs) {
    long timestampMs = Clock.SYSTEM.timestampMs() - Math.max(0, ageMs);
    return ids.stream()
        .map(id -> new MirroredCompletion().topicId(id).timestampMs(timestampMs).verified(true))
        .toList();
  }

  private Future<PromoteMirrorResponse> update(UpdateMirrorCommand command, RequestContext client) {
    return broker
        .askController(Commands.UPDATE_MIRROR, command, CONTROLLER_TIMEOUT_MS, client)
        .recover(cause -> Future.failedFuture(explained(cause)))
        .map(
            reply -> {
              if (reply.refusals().isEmpty()) {
                return new PromoteMirrorResponse();
              }
              var first = reply.refusals().get(0);
              throw new ApiException(ErrorCode.of(first.errorCode()), first.errorMessage());
            });
  }

  private static Throwable explained(Throwable cause) {
    String unknown =
        "the controllers haven't answered, but may have made the change: run the command again";
    return cause instanceof ApiException late && late.errorCode() == ErrorCode.REQUEST_TIMED_OUT
        ? new ApiException(ErrorCode.REQUEST_TIMED_OUT, unknown)
        : cause;
  }

  private PromoteMirrorResponse confirmation(ClusterImage image, List<UUID> ids) {
    var answer = new PromoteMirrorResponse();
    for (UUID id : ids) {
      MirroredTopicImage mirrored = image.mirrors().topic(id).orElse(null);
      if (mirrored == null) {
        return answer.waiting(
            List.of("A topic is deleted, or unknown to broker " + broker.brokerId() + "."));
      }
      TopicImage topic = image.topicsById().get(id);
      for (int i = 0; mirrored.isReadOnly() && i < topic.partitions().size(); i++) {
        if (!mirrored.endedPartitions().contains(i) && answer.waiting().size() < MAX_WAITING_TOLD) {
          answer.waiting().add(whyReadOnly(topic, i, mirrored.state()));
        }
      }
    }
    return answer;
  }

  private String whyReadOnly(TopicImage topic, int index, State state) {
    PartitionImage partition = topic.partitions().get(index);
    String name = topic.name() + "-" + index;
    if (state != State.ENDING) {
      return "Broker %s has not heard that %s is being promoted."
          .formatted(broker.brokerId(), name);
    }
    return partition.leader() < 0
        ? "%s is offline: start one of the brokers %s.".formatted(name, partition.replicas())
        : "Broker %s has not ended %s, of whose %s replicas %s are in sync."
            .formatted(
                partition.leader(), name, partition.replicas().size(), partition.isr().size());
  }
}
