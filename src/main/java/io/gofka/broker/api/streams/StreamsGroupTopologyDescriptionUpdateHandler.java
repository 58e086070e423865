package io.gofka.broker.api.streams;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.broker.api.group.HeartbeatFields;
import io.gofka.common.ApiException;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.streams.UpdateDescription;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.gofka.protocol.message.StreamsGroupTopologyDescriptionUpdateResponse;
import io.vertx.core.Future;

/**
 * StreamsGroupTopologyDescriptionUpdate, key 93, version 0 (KIP-1331): a member sends the
 * processors of its application, after the answer to a heartbeat has asked for them.
 */
public final class StreamsGroupTopologyDescriptionUpdateHandler
    implements ApiHandler<StreamsGroupTopologyDescriptionUpdateRequest> {
  private final BrokerContext broker;

  public StreamsGroupTopologyDescriptionUpdateHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(
      StreamsGroupTopologyDescriptionUpdateRequest request, RequestContext context) {
    GroupApis.require(GroupType.STREAMS, broker);
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    HeartbeatFields.require(!request.memberId().isBlank(), "MemberId can't be empty.");
    HeartbeatFields.require(!request.groupId().isBlank(), "GroupId can't be empty.");
    var update =
        new UpdateDescription(
            request.groupId(),
            request.memberId(),
            request.topologyEpoch(),
            TopologyDescriptions.read(request.topologyDescription()));
    return broker
        .bus()
        .request(GroupAddresses.STREAMS_UPDATE_DESCRIPTION, update)
        .map(kept -> Reply.of(new StreamsGroupTopologyDescriptionUpdateResponse()));
  }

  @Override
  public ApiMessage errorResponse(
      StreamsGroupTopologyDescriptionUpdateRequest request, ApiException error) {
    return new StreamsGroupTopologyDescriptionUpdateResponse()
        .errorCode(GroupApis.forMember(error.errorCode()).code())
        .errorMessage(error.getMessage());
  }
}
