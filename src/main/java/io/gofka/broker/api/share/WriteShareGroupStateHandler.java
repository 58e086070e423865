package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.StateBatch;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.WriteShareGroupStateRequest;
import io.gofka.protocol.message.WriteShareGroupStateResponse;
import io.gofka.protocol.message.WriteShareGroupStateResponse.PartitionResult;
import io.gofka.protocol.message.WriteShareGroupStateResponse.WriteStateResult;
import java.util.List;

/**
 * WriteShareGroupState, key 85, versions 0 and 1. v1 has the DeliveryCompleteCount (KIP-1226).
 * {@link StateOperation.Write} has the rules, which are stricter than in Kafka.
 */
public final class WriteShareGroupStateHandler
    extends ShareStateHandler<WriteShareGroupStateRequest> {
  public WriteShareGroupStateHandler(BrokerContext broker) {
    super(broker);
  }

  @Override
  ApiMessage prepare(WriteShareGroupStateRequest request, List<Part> parts) {
    var response = new WriteShareGroupStateResponse();
    for (var topic : request.topics()) {
      var ofTopic = new WriteStateResult().topicId(topic.topicId());
      response.results().add(ofTopic);
      for (var asked : topic.partitions()) {
        var answer = new PartitionResult().partition(asked.partition());
        ofTopic.partitions().add(answer);
        ShareKey key = key(request.groupId(), topic.topicId(), asked.partition());
        parts.add(
            new Part(
                () -> write(key, asked),
                result -> answer.errorCode(code(result)).errorMessage(message(result))));
      }
    }
    return response;
  }

  private static StateOperation write(
      ShareKey key, WriteShareGroupStateRequest.PartitionData asked) {
    List<StateBatch> batches =
        asked.stateBatches().stream()
            .map(
                one ->
                    StateBatch.of(
                        one.firstOffset(),
                        one.lastOffset(),
                        one.deliveryState(),
                        one.deliveryCount()))
            .toList();
    return new StateOperation.Write(
        key,
        asked.stateEpoch(),
        asked.leaderEpoch(),
        asked.startOffset(),
        asked.deliveryCompleteCount(),
        batches);
  }
}
