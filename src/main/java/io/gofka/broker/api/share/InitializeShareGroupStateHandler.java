package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.InitializeShareGroupStateRequest;
import io.gofka.protocol.message.InitializeShareGroupStateResponse;
import io.gofka.protocol.message.InitializeShareGroupStateResponse.InitializeStateResult;
import io.gofka.protocol.message.InitializeShareGroupStateResponse.PartitionResult;
import java.util.List;

/**
 * InitializeShareGroupState, key 83, version 0. Unlike in Kafka, a request with the stored state
 * epoch changes nothing.
 */
public final class InitializeShareGroupStateHandler
    extends ShareStateHandler<InitializeShareGroupStateRequest> {
  public InitializeShareGroupStateHandler(BrokerContext broker) {
    super(broker);
  }

  @Override
  ApiMessage prepare(InitializeShareGroupStateRequest request, List<Part> parts) {
    var response = new InitializeShareGroupStateResponse();
    for (var topic : request.topics()) {
      var ofTopic = new InitializeStateResult().topicId(topic.topicId());
      response.results().add(ofTopic);
      for (var asked : topic.partitions()) {
        var answer = new PartitionResult().partition(asked.partition());
        ofTopic.partitions().add(answer);
        ShareKey key = key(request.groupId(), topic.topicId(), asked.partition());
        parts.add(
            new Part(
                () -> new StateOperation.Initialize(key, asked.stateEpoch(), asked.startOffset()),
                result -> answer.errorCode(code(result)).errorMessage(message(result))));
      }
    }
    return response;
  }
}
