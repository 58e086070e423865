package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ReadShareGroupStateRequest;
import io.gofka.protocol.message.ReadShareGroupStateResponse;
import io.gofka.protocol.message.ReadShareGroupStateResponse.PartitionResult;
import io.gofka.protocol.message.ReadShareGroupStateResponse.ReadStateResult;
import java.util.List;

/** ReadShareGroupState, key 84, version 0: returns the state and fences earlier leader epochs. */
public final class ReadShareGroupStateHandler
    extends ShareStateHandler<ReadShareGroupStateRequest> {
  public ReadShareGroupStateHandler(BrokerContext broker) {
    super(broker);
  }

  @Override
  ApiMessage prepare(ReadShareGroupStateRequest request, List<Part> parts) {
    var response = new ReadShareGroupStateResponse();
    for (var topic : request.topics()) {
      var ofTopic = new ReadStateResult().topicId(topic.topicId());
      response.results().add(ofTopic);
      for (var asked : topic.partitions()) {
        var answer = new PartitionResult().partition(asked.partition());
        ofTopic.partitions().add(answer);
        ShareKey key = key(request.groupId(), topic.topicId(), asked.partition());
        parts.add(
            new Part(
                () -> new StateOperation.Read(key, asked.leaderEpoch()),
                result -> fill(answer, result)));
      }
    }
    return response;
  }

  private static void fill(PartitionResult answer, StateResult result) {
    answer.errorCode(code(result)).errorMessage(message(result));
    if (result.succeeded()) {
      ShareState state = result.state();
      answer.stateEpoch(state.stateEpoch()).startOffset(state.startOffset());
      for (var batch : state.batches()) {
        answer
            .stateBatches()
            .add(
                new ReadShareGroupStateResponse.StateBatch()
                    .firstOffset(batch.firstOffset())
                    .lastOffset(batch.lastOffset())
                    .deliveryState(batch.deliveryState().id())
                    .deliveryCount((short) batch.deliveryCount()));
      }
    }
  }
}
