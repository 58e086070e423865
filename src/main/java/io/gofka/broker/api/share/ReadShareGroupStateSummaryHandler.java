package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ReadShareGroupStateSummaryRequest;
import io.gofka.protocol.message.ReadShareGroupStateSummaryResponse;
import io.gofka.protocol.message.ReadShareGroupStateSummaryResponse.PartitionResult;
import io.gofka.protocol.message.ReadShareGroupStateSummaryResponse.ReadStateSummaryResult;
import java.util.List;

/**
 * ReadShareGroupStateSummary, key 87, versions 0 and 1. v1 has the DeliveryCompleteCount
 * (KIP-1226).
 */
public final class ReadShareGroupStateSummaryHandler
    extends ShareStateHandler<ReadShareGroupStateSummaryRequest> {
  public ReadShareGroupStateSummaryHandler(BrokerContext broker) {
    super(broker);
  }

  @Override
  ApiMessage prepare(ReadShareGroupStateSummaryRequest request, List<Part> parts) {
    var response = new ReadShareGroupStateSummaryResponse();
    for (var topic : request.topics()) {
      var ofTopic = new ReadStateSummaryResult().topicId(topic.topicId());
      response.results().add(ofTopic);
      for (var asked : topic.partitions()) {
        var answer = new PartitionResult().partition(asked.partition());
        ofTopic.partitions().add(answer);
        ShareKey key = key(request.groupId(), topic.topicId(), asked.partition());
        parts.add(
            new Part(() -> new StateOperation.ReadSummary(key), result -> fill(answer, result)));
      }
    }
    return response;
  }

  private static void fill(PartitionResult answer, StateResult result) {
    answer.errorCode(code(result)).errorMessage(message(result));
    if (result.succeeded()) {
      ShareState state = result.state();
      answer.startOffset(state.startOffset()).deliveryCompleteCount(state.deliveryCompleteCount());
      // Without state, both epochs stay 0 as in Kafka.
      if (!state.equals(ShareState.NONE)) {
        answer.stateEpoch(state.stateEpoch()).leaderEpoch(state.leaderEpoch());
      }
    }
  }
}
