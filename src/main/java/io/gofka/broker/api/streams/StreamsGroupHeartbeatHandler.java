package io.gofka.broker.api.streams;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.broker.api.group.HeartbeatFields;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.story.FailedCreation;
import io.gofka.coordinator.group.streams.ReportFailedCreation;
import io.gofka.coordinator.group.streams.StreamsHeartbeat;
import io.gofka.coordinator.group.streams.Task;
import io.gofka.coordinator.group.streams.topology.Status;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest;
import io.gofka.protocol.message.StreamsGroupHeartbeatResponse;
import io.gofka.protocol.message.StreamsGroupHeartbeatResponse.Endpoint;
import io.gofka.protocol.message.StreamsGroupHeartbeatResponse.EndpointToPartitions;
import io.gofka.protocol.message.StreamsGroupHeartbeatResponse.TaskIds;
import io.gofka.protocol.message.StreamsGroupHeartbeatResponse.TopicPartition;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * StreamsGroupHeartbeat, key 88, versions 0 and 1 (KIP-1071): a stream thread joins with its
 * topology, shows that it is alive, gets its tasks, or leaves. Missing internal topics are created
 * in the client's name; the answer doesn't wait for that.
 */
public final class StreamsGroupHeartbeatHandler
    implements ApiHandler<StreamsGroupHeartbeatRequest> {
  private final BrokerContext broker;
  private final InternalTopicCreation creation;

  public StreamsGroupHeartbeatHandler(BrokerContext broker) {
    this.broker = broker;
    this.creation = new InternalTopicCreation(broker, Clock.SYSTEM);
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(StreamsGroupHeartbeatRequest request, RequestContext context) {
    GroupApis.require(GroupType.STREAMS, broker);
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    Optional<Topology> topology = HeartbeatRequests.topology(request);
    topology.ifPresent(sent -> HeartbeatFields.requireDescribe(broker, context, sent.topics()));
    StreamsHeartbeat heartbeat = HeartbeatRequests.heartbeat(request, topology, context);
    return broker
        .bus()
        .request(GroupAddresses.STREAMS_HEARTBEAT, heartbeat)
        .compose(
            result -> {
              List<FailedCreation> failures = creation.create(result.missingTopics(), context);
              var response =
                  response(result, failures, context).memberId(heartbeat.beat().memberId());
              return report(heartbeat.groupId(), failures).map(Reply.of(response));
            });
  }

  /**
   * Tells the coordinator the first failure. If it misses the report, the next heartbeat repeats
   * it.
   */
  private Future<Void> report(String groupId, List<FailedCreation> failures) {
    if (failures.isEmpty()) {
      return Future.succeededFuture();
    }
    return broker
        .bus()
        .request(
            GroupAddresses.STREAMS_FAILED_CREATION,
            new ReportFailedCreation(groupId, failures.get(0)))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  private StreamsGroupHeartbeatResponse response(
      StreamsHeartbeat.Result result, List<FailedCreation> failures, RequestContext context) {
    var response =
        new StreamsGroupHeartbeatResponse()
            .memberEpoch(result.memberEpoch())
            .heartbeatIntervalMs(result.heartbeatIntervalMs())
            .taskOffsetIntervalMs(result.taskOffsetIntervalMs())
            .acceptableRecoveryLag(result.acceptableRecoveryLag())
            .topologyDescriptionRequired(context.apiVersion() >= 1 && result.descriptionRequired())
            // Never null: the client would keep the statuses that it has.
            .status(
                result.statuses().stream()
                    .filter(
                        status ->
                            context.apiVersion() >= 1
                                || status.code() != Status.Code.MISSING_CLIENT_TAGS)
                    .map(status -> status(status, failures))
                    .toList())
            .endpointInformationEpoch(result.endpointEpoch());
    result
        .endpoints()
        .ifPresent(
            all ->
                response.partitionsByUserEndpoint(
                    all.stream().map(StreamsGroupHeartbeatHandler::endpoint).toList()));
    result
        .tasks()
        .ifPresent(
            tasks ->
                response
                    .activeTasks(taskIds(tasks, Task.Role.ACTIVE))
                    .standbyTasks(taskIds(tasks, Task.Role.STANDBY))
                    .warmupTasks(List.of()));
    return response;
  }

  private static StreamsGroupHeartbeatResponse.Status status(
      Status status, List<FailedCreation> failures) {
    String more =
        status.code() == Status.Code.MISSING_INTERNAL_TOPICS && !failures.isEmpty()
            ? "; creation failed for "
                + Status.summary(
                    failures.stream()
                        .map(failed -> failed.topic() + " (" + failed.reason() + ")")
                        .toList())
            : "";
    return new StreamsGroupHeartbeatResponse.Status()
        .statusCode(status.code().id())
        .statusDetail(status.detail() + more);
  }

  private static List<TaskIds> taskIds(Set<Task> tasks, Task.Role role) {
    return Task.bySubtopology(
        tasks, role, (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions));
  }

  private static EndpointToPartitions endpoint(StreamsHeartbeat.EndpointPartitions at) {
    return new EndpointToPartitions()
        .userEndpoint(new Endpoint().host(at.endpoint().host()).port(at.endpoint().port()))
        .activePartitions(partitions(at.active()))
        .standbyPartitions(partitions(at.standby()));
  }

  private static List<TopicPartition> partitions(Map<String, List<Integer>> byTopic) {
    return byTopic.entrySet().stream()
        .map(topic -> new TopicPartition().topic(topic.getKey()).partitions(topic.getValue()))
        .toList();
  }

  @Override
  public ApiMessage errorResponse(StreamsGroupHeartbeatRequest request, ApiException error) {
    return new StreamsGroupHeartbeatResponse()
        .errorCode(GroupApis.forMember(error.errorCode()).code())
        .errorMessage(error.getMessage());
  }
}
