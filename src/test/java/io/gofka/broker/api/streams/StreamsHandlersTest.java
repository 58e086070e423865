package io.gofka.broker.api.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RefusingAuthorizer;
import io.gofka.broker.api.group.GroupBroker;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.StoryText;
import io.gofka.coordinator.group.streams.topology.Status;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.StreamsGroupDescribeRequest;
import io.gofka.protocol.message.StreamsGroupDescribeResponse;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.KeyValue;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.gofka.protocol.message.StreamsGroupHeartbeatResponse;
import io.gofka.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.gofka.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionNode;
import io.gofka.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionSubtopology;
import io.gofka.protocol.message.StreamsGroupTopologyDescriptionUpdateResponse;
import io.gofka.system.process.Await;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamsHandlersTest extends GroupBroker {

  private volatile Set<String> refused = Set.of();
  private StreamsGroupHeartbeatHandler heartbeats;
  private StreamsGroupDescribeHandler describer;

  @BeforeEach
  void createHandlers() {
    BrokerContext context =
        broker.context.withAuthorizer(
            new RefusingAuthorizer(question -> refused.contains(question)));
    heartbeats = new StreamsGroupHeartbeatHandler(context);
    describer = new StreamsGroupDescribeHandler(context);
  }

  private static StreamsGroupHeartbeatRequest join(TopicInfo... changelogs) {
    var part =
        new Subtopology()
            .subtopologyId("0")
            .sourceTopics(List.of("topic"))
            .stateChangelogTopics(List.of(changelogs));
    return new StreamsGroupHeartbeatRequest()
        .groupId("g")
        .memberId("m")
        .rebalanceTimeoutMs(30_000)
        .processId("process")
        .topology(new Topology().subtopologies(List.of(part)))
        .activeTasks(List.of())
        .standbyTasks(List.of())
        .warmupTasks(List.of());
  }

  private static Subtopology part(StreamsGroupHeartbeatRequest request) {
    return request.topology().subtopologies().get(0);
  }

  private StreamsGroupHeartbeatResponse send(StreamsGroupHeartbeatRequest request)
      throws Exception {
    return broker.ask(heartbeats, request, 0, StreamsGroupHeartbeatResponse::read);
  }

  private DescribedGroup describeGroup() throws Exception {
    var request = new StreamsGroupDescribeRequest().groupIds(List.of("g"));
    return broker.ask(describer, request, 0, StreamsGroupDescribeResponse::read).groups().get(0);
  }

  private String missingTopics(StreamsGroupHeartbeatRequest request) throws Exception {
    return send(request).status().stream()
        .filter(status -> status.statusCode() == Status.Code.MISSING_INTERNAL_TOPICS.id())
        .map(StreamsGroupHeartbeatResponse.Status::statusDetail)
        .findAny()
        .orElse("");
  }

  private void assertRefused(
      ErrorCode error, String why, Consumer<StreamsGroupHeartbeatRequest> change) throws Exception {
    StreamsGroupHeartbeatRequest request = join();
    change.accept(request);
    StreamsGroupHeartbeatResponse response = send(request);
    assertEquals(error, ErrorCode.of(response.errorCode()), response.errorMessage());
    assertTrue(response.errorMessage().contains(why), response.errorMessage());
  }

  @Test
  void malformedAndUnsupportedHeartbeatsAreRefusedAndMakeNoGroup() throws Exception {
    ErrorCode invalid = ErrorCode.INVALID_REQUEST;
    List<TaskIds> one = List.of(new TaskIds().subtopologyId("0").partitions(List.of(0)));
    List<TaskIds> many =
        List.of(new TaskIds().subtopologyId("0").partitions(Collections.nCopies(50_001, 0)));
    assertRefused(invalid, "MemberId", request -> request.memberId(" "));
    assertRefused(invalid, "GroupId", request -> request.groupId(""));
    assertRefused(invalid, "RackId", request -> request.rackId(""));
    assertRefused(invalid, "MemberEpoch", request -> request.memberEpoch(-2));
    assertRefused(invalid, "RebalanceTimeoutMs", request -> request.rebalanceTimeoutMs(-1));
    assertRefused(invalid, "Topology", request -> request.topology(null));
    assertRefused(invalid, "Topology", request -> request.memberEpoch(1));
    assertRefused(invalid, "empty lists", request -> request.standbyTasks(one));
    assertRefused(invalid, "or none", request -> request.warmupTasks(null));
    assertRefused(
        invalid, "more tasks", request -> request.memberEpoch(1).topology(null).activeTasks(many));
    assertRefused(invalid, "InstanceId", request -> request.instanceId(""));
    assertRefused(invalid, "WarmupTasks are", request -> request.warmupTasks(one));
    assertRefused(invalid, "pattern", request -> part(request).sourceTopicRegex(List.of("t.*")));

    ErrorCode topology = ErrorCode.STREAMS_INVALID_TOPOLOGY;
    assertRefused(
        topology,
        "internal",
        request -> part(request).repartitionSinkTopics(List.of("__consumer_offsets")));
    assertRefused(topology, "invalid", request -> part(request).sourceTopics(List.of("a b")));
    assertRefused(topology, "reads no topic", request -> part(request).sourceTopics(List.of()));
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND.code(), describeGroup().errorCode());
  }

  @Test
  void internalTopicsAreCreatedWithTheirSettingsAndFailuresAreTold() throws Exception {
    var compact = List.of(new KeyValue().key("cleanup.policy").value("compact"));
    var request =
        join(
            new TopicInfo().name("good").topicConfigs(compact),
            new TopicInfo().name("bad").replicationFactor((short) 3));
    Await.until(
        "the failure is told",
        () ->
            missingTopics(request)
                .startsWith("Internal topics are missing: bad; creation failed for bad ("));

    assertTrue(missingTopics(request).contains("Replication factor: 3"), missingTopics(request));
    assertEquals(2, broker.image().topic("good").orElseThrow().partitions().size());
    assertEquals(
        Map.of("cleanup.policy", "compact"),
        broker.image().overrides(ConfigResource.topic("good")));
    DescribedGroup group = describeGroup();
    assertEquals("NotReady", group.groupState());
    assertEquals("process", group.members().get(0).processId());
    assertEquals(
        2, group.topology().subtopologies().get(0).stateChangelogTopics().get(0).partitions());
  }

  @Test
  void coordinatorLearnsWhyAnInternalTopicIsMissing() throws Exception {
    var request = join(new TopicInfo().name("bad").replicationFactor((short) 3));
    Await.until("the failure is told", () -> missingTopics(request).contains("creation failed"));

    GroupStory.Told told =
        broker
            .loop
            .run(
                () ->
                    broker
                        .context
                        .bus()
                        .request(GroupAddresses.GROUP_STORY, new GroupStory.Ask(List.of("g"))))
            .get(0);
    String text = StoryText.unowned(GroupType.STREAMS, told.story().orElseThrow().unowned());
    assertTrue(text.startsWith("1 topic does not exist (bad); bad can't be created: "), text);
    assertTrue(text.contains("Replication factor: 3"), text);
  }

  @Test
  void clientNeedsPermissionsForTheTopicsOfTheTopology() throws Exception {
    var request = join(new TopicInfo().name("allowed"), new TopicInfo().name("store"));
    refused = Set.of("DESCRIBE TOPIC store");
    assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), send(request).errorCode());

    refused = Set.of("CREATE CLUSTER kafka-cluster", "CREATE TOPIC store");
    Await.until(
        "only the allowed topic is created",
        () ->
            missingTopics(request)
                .equals(
                    "Internal topics are missing: store; creation failed for store (User:ANONYMOUS may not create it)"));

    refused = Set.of("DESCRIBE TOPIC store");
    DescribedGroup hidden = describeGroup();
    assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), hidden.errorCode());
    assertNull(hidden.topology());
  }

  @Test
  void descriptionIsHiddenFromAClientThatMayNotDescribeItsOutput() throws Exception {
    send(join());
    var sink = new TopologyDescriptionNode().name("sink").sinkTopic("out");
    var update = new StreamsGroupTopologyDescriptionUpdateRequest().groupId("g").memberId("m");
    update
        .topologyDescription()
        .subtopologies(
            List.of(new TopologyDescriptionSubtopology().subtopologyId("0").nodes(List.of(sink))));
    assertEquals(ErrorCode.INVALID_REQUEST, update(update));
    assertEquals(1, withDescription().topologyDescriptionStatus());
    sink.nodeType((byte) 3);
    assertEquals(ErrorCode.NONE, update(update));
    assertEquals(3, withDescription().topologyDescriptionStatus());

    refused = Set.of("DESCRIBE TOPIC out");
    assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), withDescription().errorCode());
    assertEquals(ErrorCode.NONE.code(), describeGroup().errorCode());
  }

  private DescribedGroup withDescription() throws Exception {
    var request =
        new StreamsGroupDescribeRequest().groupIds(List.of("g")).includeTopologyDescription(true);
    return broker.ask(describer, request, 1, StreamsGroupDescribeResponse::read).groups().get(0);
  }

  private ErrorCode update(StreamsGroupTopologyDescriptionUpdateRequest request) throws Exception {
    var handler = new StreamsGroupTopologyDescriptionUpdateHandler(broker.context);
    return ErrorCode.of(
        broker
            .ask(handler, request, 0, StreamsGroupTopologyDescriptionUpdateResponse::read)
            .errorCode());
  }
}
