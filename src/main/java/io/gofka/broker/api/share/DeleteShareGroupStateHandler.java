package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DeleteShareGroupStateRequest;
import io.gofka.protocol.message.DeleteShareGroupStateResponse;
import io.gofka.protocol.message.DeleteShareGroupStateResponse.DeleteStateResult;
import io.gofka.protocol.message.DeleteShareGroupStateResponse.PartitionResult;
import java.util.List;

/** DeleteShareGroupState, key 86, version 0. */
public final class DeleteShareGroupStateHandler
    extends ShareStateHandler<DeleteShareGroupStateRequest> {
  public DeleteShareGroupStateHandler(BrokerContext broker) {
    super(broker);
  }

  @Override
  ApiMessage prepare(DeleteShareGroupStateRequest request, List<Part> parts) {
    var response = new DeleteShareGroupStateResponse();
    for (var topic : request.topics()) {
      var ofTopic = new DeleteStateResult().topicId(topic.topicId());
      response.results().add(ofTopic);
      for (var asked : topic.partitions()) {
        var answer = new PartitionResult().partition(asked.partition());
        ofTopic.partitions().add(answer);
        ShareKey key = key(request.groupId(), topic.topicId(), asked.partition());
        parts.add(
            new Part(
                () -> new StateOperation.Delete(key, ShareState.NOT_SET),
                result -> answer.errorCode(code(result)).errorMessage(message(result))));
      }
    }
    return response;
  }
}
