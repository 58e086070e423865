package io.gofka.client.connection;

import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.gofka.protocol.message.AlterUserScramCredentialsResponse;
import io.gofka.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.gofka.protocol.message.CreatePartitionsResponse;
import io.gofka.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.gofka.protocol.message.DeleteTopicsResponse;
import io.gofka.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.ElectLeadersResponse.PartitionResult;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse;
import io.gofka.protocol.message.UpdateFeaturesResponse;
import java.util.stream.Stream;

/**
 * Recognises that a node has refused a request because it isn't the active controller. The code is
 * at another place in each response.
 */
final class ControllerAnswers {
  private ControllerAnswers() {}

  static boolean isNotController(ApiMessage response) {
    return codes(response).anyMatch(code -> code == ErrorCode.NOT_CONTROLLER.code());
  }

  private static Stream<Short> codes(ApiMessage response) {
    if (response instanceof CreateTopicsResponse created) {
      return created.topics().stream().map(CreatableTopicResult::errorCode);
    }
    if (response instanceof DeleteTopicsResponse deleted) {
      return deleted.responses().stream().map(DeletableTopicResult::errorCode);
    }
    if (response instanceof CreatePartitionsResponse created) {
      return created.results().stream().map(CreatePartitionsTopicResult::errorCode);
    }
    if (response instanceof AlterUserScramCredentialsResponse altered) {
      return altered.results().stream().map(AlterUserScramCredentialsResult::errorCode);
    }
    if (response instanceof ElectLeadersResponse elected) {
      return Stream.concat(
          Stream.of(elected.errorCode()),
          elected.replicaElectionResults().stream()
              .flatMap(topic -> topic.partitionResult().stream())
              .map(PartitionResult::errorCode));
    }
    if (response instanceof AlterPartitionReassignmentsResponse altered) {
      return Stream.of(altered.errorCode());
    }
    if (response instanceof ListPartitionReassignmentsResponse listed) {
      return Stream.of(listed.errorCode());
    }
    return response instanceof UpdateFeaturesResponse updated
        ? Stream.of(updated.errorCode())
        : Stream.empty(); // Every node answers the others.
  }
}
