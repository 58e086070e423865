package io.gofka.client.send;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.send.Effect.LookUp;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.InitProducerIdRequest;
import io.gofka.protocol.message.InitProducerIdResponse;
import io.vertx.core.Future;

/** Asks the cluster what {@link ProducerCore} wants to know, and tells it the answers. */
final class ClusterQuestions {
  private final Cluster cluster;
  private final ProducerCore core;
  private final Runnable afterwards;

  /**
   * @param afterwards does what the core wants after an answer
   */
  ClusterQuestions(Cluster cluster, ProducerCore core, Runnable afterwards) {
    this.cluster = cluster;
    this.core = core;
    this.afterwards = afterwards;
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  void lookUp(LookUp wanted) {
    Future<TopicLayout> answer =
        wanted.refresh() ? cluster.refresh(wanted.topic()) : cluster.topicOrNew(wanted.topic());
    answer
        .onSuccess(layout -> core.onLayout(layout, nowMs()))
        .onFailure(cause -> core.onNoLayout(wanted.topic(), cause, nowMs()))
        .onComplete(answered -> afterwards.run());
  }

  void askProducerId() {
    cluster
        .ask(
            Call.of(
                new InitProducerIdRequest()
                    .transactionalId(null)
                    .transactionTimeoutMs(Integer.MAX_VALUE)))
        .map(ClusterQuestions::producerId)
        .onSuccess(core::onProducerId)
        .onFailure(cause -> core.onNoProducerId(cause, nowMs()))
        .onComplete(answered -> afterwards.run());
  }

  private static long producerId(InitProducerIdResponse response) {
    ErrorCode error = ErrorCode.of(response.errorCode());
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, "no broker gives a producer id: " + error);
    }
    return response.producerId();
  }
}
