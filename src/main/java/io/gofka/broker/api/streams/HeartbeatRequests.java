package io.gofka.broker.api.streams;

import static io.gofka.broker.api.group.HeartbeatFields.require;

import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.HeartbeatFields;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordSizes;
import io.gofka.coordinator.group.streams.StreamsHeartbeat;
import io.gofka.coordinator.group.streams.StreamsProfile;
import io.gofka.coordinator.group.streams.Task;
import io.gofka.coordinator.group.streams.TaskOffsets;
import io.gofka.coordinator.group.streams.assign.TaskId;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.coordinator.group.streams.topology.TopologyRules;
import io.gofka.metadata.decision.TopicNames;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.KeyValue;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.TaskOffset;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** Checks a StreamsGroupHeartbeat request and turns it into the coordinator's message. */
final class HeartbeatRequests {
  private static final int UNCHANGED = -1;

  private HeartbeatRequests() {}

  /**
   * The topology of a request, if it has one.
   *
   * @throws ApiException STREAMS_INVALID_TOPOLOGY when it names a topic that no application may use
   */
  static Optional<Topology> topology(StreamsGroupHeartbeatRequest request) {
    if (request.topology() == null) {
      return Optional.empty();
    }
    Topology topology =
        new Topology(
            request.topology().epoch(),
            request.topology().subtopologies().stream()
                .map(HeartbeatRequests::subtopology)
                .toList());
    TopologyRules.checkSize(topology);
    topology.topics().forEach(HeartbeatRequests::checkName);
    return Optional.of(topology);
  }

  private static void checkName(String topic) {
    Optional<String> mistake =
        TopicImage.isInternal(topic) || topic.equals(TopicNames.CLUSTER_METADATA)
            ? Optional.of("A topology may not use Kafka's internal topic " + topic + ".")
            : TopicNames.mistake(topic);
    if (mistake.isPresent()) {
      throw new ApiException(ErrorCode.STREAMS_INVALID_TOPOLOGY, mistake.get());
    }
  }

  private static Topology.Subtopology subtopology(Subtopology part) {
    return new Topology.Subtopology(
        part.subtopologyId(),
        part.sourceTopics(),
        part.repartitionSinkTopics(),
        part.repartitionSourceTopics().stream().map(HeartbeatRequests::topic).toList(),
        part.stateChangelogTopics().stream().map(HeartbeatRequests::topic).toList(),
        part.copartitionGroups().stream()
            .map(
                group ->
                    new Topology.CopartitionGroup(
                        group.sourceTopics(), group.repartitionSourceTopics()))
            .toList());
  }

  private static InternalTopic topic(TopicInfo topic) {
    return new InternalTopic(
        topic.name(), topic.partitions(), topic.replicationFactor(), map(topic.topicConfigs()));
  }

  private static Map<String, String> map(List<KeyValue> pairs) {
    Map<String, String> map = new HashMap<>();
    pairs.forEach(pair -> map.put(pair.key(), pair.value()));
    return map;
  }

  /**
   * @param topology from {@link #topology}
   * @throws ApiException INVALID_REQUEST, STREAMS_INVALID_TOPOLOGY
   */
  static StreamsHeartbeat heartbeat(
      StreamsGroupHeartbeatRequest request, Optional<Topology> topology, RequestContext context) {
    checkSupported(request);
    check(request);
    topology.ifPresent(TopologyRules::check);
    Profile.Client client = HeartbeatFields.client(request.instanceId(), request.rackId(), context);
    return new StreamsHeartbeat(
        request.groupId(),
        new MemberHeartbeat<>(
            request.memberId(), request.memberEpoch(), client.instanceId(), owned(request)),
        client,
        request.rebalanceTimeoutMs() == UNCHANGED
            ? OptionalInt.empty()
            : OptionalInt.of(request.rebalanceTimeoutMs()),
        topology,
        Optional.ofNullable(request.processId()),
        Optional.ofNullable(request.userEndpoint())
            .map(at -> new StreamsProfile.Endpoint(at.host(), at.port())),
        Optional.ofNullable(request.clientTags()).map(HeartbeatRequests::map),
        new TaskOffsets(
            Optional.ofNullable(request.taskOffsets()).map(HeartbeatRequests::offsets),
            Optional.ofNullable(request.taskEndOffsets()).map(HeartbeatRequests::offsets)),
        request.shutdownApplication(),
        request.endpointInformationEpoch());
  }

  private static Map<TaskId, Long> offsets(List<TaskOffset> reported) {
    require(
        reported.size() <= RecordSizes.MAX_UNITS,
        "The request has offsets of more tasks than a member can own.");
    Map<TaskId, Long> offsets = new TreeMap<>();
    reported.forEach(
        task -> offsets.put(new TaskId(task.subtopologyId(), task.partition()), task.offset()));
    return Collections.unmodifiableMap(offsets);
  }

  /** Kafka 4.4 assigns no warm-up tasks either, and refuses patterns. */
  private static void checkSupported(StreamsGroupHeartbeatRequest request) {
    require(
        request.warmupTasks() == null || request.warmupTasks().isEmpty(),
        "WarmupTasks are not supported.");
    require(
        request.topology() == null
            || request.topology().subtopologies().stream()
                .allMatch(part -> part.sourceTopicRegex().isEmpty()),
        "Streams groups can't read topics by a pattern. Name the topics, or use group.protocol=classic.");
  }

  private static void check(StreamsGroupHeartbeatRequest request) {
    int epoch = request.memberEpoch();
    boolean reportsTasks = request.activeTasks() != null;
    require(!request.memberId().isBlank(), "MemberId can't be empty.");
    require(!request.groupId().isBlank(), "GroupId can't be empty.");
    require(epoch >= Current.AWAY, "MemberEpoch is " + epoch + ", but must be at least -2.");
    require(
        epoch != Current.AWAY || request.instanceId() != null,
        "InstanceId can't be null with MemberEpoch -2.");
    require(request.rebalanceTimeoutMs() >= UNCHANGED, "RebalanceTimeoutMs can't be negative.");
    require(
        (request.standbyTasks() != null) == reportsTasks
            && (request.warmupTasks() != null) == reportsTasks,
        "Send all of ActiveTasks, StandbyTasks and WarmupTasks, or none.");
    require(
        (request.topology() != null) == (epoch == Current.JOINING),
        "A member must send Topology when it joins, and only then.");
    if (epoch == Current.JOINING) {
      require(
          request.rebalanceTimeoutMs() != UNCHANGED,
          "A member that joins must send RebalanceTimeoutMs.");
      require(
          reportsTasks && request.activeTasks().isEmpty() && request.standbyTasks().isEmpty(),
          "A member that joins must send empty lists of tasks.");
    }
  }

  private static Optional<Set<Task>> owned(StreamsGroupHeartbeatRequest request) {
    if (request.activeTasks() == null) {
      return Optional.empty();
    }
    Set<Task> owned = new HashSet<>();
    add(owned, Task.Role.ACTIVE, request.activeTasks());
    add(owned, Task.Role.STANDBY, request.standbyTasks());
    return Optional.of(owned);
  }

  private static void add(Set<Task> owned, Task.Role role, List<TaskIds> tasks) {
    for (TaskIds ids : tasks) {
      require(
          owned.size() + ids.partitions().size() <= RecordSizes.MAX_UNITS,
          "The request has more tasks than a member can own.");
      ids.partitions().forEach(index -> owned.add(new Task(role, ids.subtopologyId(), index)));
    }
  }
}
