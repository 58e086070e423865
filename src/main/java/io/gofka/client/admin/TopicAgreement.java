package io.gofka.client.admin;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Waits until a change of a topic has reached every broker. The controller answers before that, and
 * a client that asks another broker would see the old state.
 */
final class TopicAgreement {
  private final AdminCalls calls;

  TopicAgreement(AdminCalls calls) {
    this.calls = calls;
  }

  /**
   * Waits until the topic has so many partitions, and each from {@code first} on has a leader,
   * which knows that.
   */
  Future<Void> onUse(String topic, int first, int partitions) {
    return on(
        topic,
        "has partitions without a leader",
        answer ->
            answer.errorCode() == ErrorCode.NONE.code()
                && answer.partitions().size() >= partitions
                && answer.partitions().stream()
                    .allMatch(
                        partition ->
                            partition.partitionIndex() < first || partition.leaderId() >= 0));
  }

  /** Waits until nobody shows the topic any more, or only another one with the same name. */
  Future<Void> onDeletion(String topic, UUID id) {
    return on(
        topic,
        "is still being deleted",
        answer ->
            answer.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()
                || !answer.topicId().equals(id));
  }

  private Future<Void> on(String topic, String otherwise, Predicate<MetadataResponseTopic> wanted) {
    return calls
        .brokers()
        .compose(
            brokers ->
                Future.all(
                    brokers.stream()
                        .map(broker -> broker(broker.nodeId(), topic, otherwise, wanted))
                        .toList()))
        .mapEmpty();
  }

  /**
   * A broker that can't be reached has no clients either, and learns of the change when it is back.
   */
  private Future<Void> broker(
      int id, String topic, String otherwise, Predicate<MetadataResponseTopic> wanted) {
    return calls
        .repeat(
            ApiKey.METADATA,
            () ->
                calls
                    .send(id, question(topic))
                    .<Void>map(
                        response -> {
                          require(response.topics(), topic, otherwise, wanted);
                          return null;
                        }))
        .recover(
            cause ->
                cause instanceof ClientException gone && gone.kind().isTemporary()
                    ? Future.succeededFuture()
                    : Future.failedFuture(cause));
  }

  private static Call<MetadataResponse> question(String topic) {
    return new Call<>(
        ApiKey.METADATA,
        version ->
            new MetadataRequest()
                .topics(List.of(new MetadataRequestTopic().name(topic)))
                .allowAutoTopicCreation(version < 4),
        MetadataResponse.class);
  }

  private static void require(
      List<MetadataResponseTopic> answers,
      String topic,
      String otherwise,
      Predicate<MetadataResponseTopic> wanted) {
    for (MetadataResponseTopic answer : answers) {
      ErrorCode error = ErrorCode.of(answer.errorCode());
      if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
        throw new ApiException(error, "topic " + topic + " can't be seen: " + error);
      }
      if (!wanted.test(answer)) {
        throw new ApiException(ErrorCode.LEADER_NOT_AVAILABLE, "topic " + topic + " " + otherwise);
      }
    }
  }
}
