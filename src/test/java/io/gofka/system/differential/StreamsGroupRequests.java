package io.gofka.system.differential;

import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;

/**
 * The members, topologies and tasks of streams groups. The assignors have no choice: group "a" has
 * two threads and one task, and group "b" has one thread, whose source topic comes and goes.
 */
final class StreamsGroupRequests implements Requests {
  private static final ApiKeys HEARTBEAT = ApiKeys.STREAMS_GROUP_HEARTBEAT;
  private static final String REPEATED_TASKS = "repeats the tasks with";

  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "because that member runs no task",
              it ->
                  it.isError(ApiKeys.OFFSET_COMMIT, Errors.NONE, Errors.STALE_MEMBER_EPOCH)
                      && it.request().path("generationIdOrMemberEpoch").asInt()
                          == StreamsGroupRequests.AWAY),
          Deviation.inState(
              "a topology that can never work",
              it ->
                  it.isError(
                          HEARTBEAT, Errors.UNKNOWN_SERVER_ERROR, Errors.STREAMS_INVALID_TOPOLOGY)
                      || (it.isError(HEARTBEAT, Errors.NONE, Errors.STREAMS_INVALID_TOPOLOGY)
                          && it.parent().kafka().findValuesAsText("statusCode").stream()
                              .anyMatch(
                                  Set.of(
                                          "" + Status.MISSING_SOURCE_TOPICS.code(),
                                          "" + Status.INCORRECTLY_PARTITIONED_TOPICS.code())
                                      ::contains))),
          Deviation.inAnswer(
              "shows 0 partitions for internal topics",
              it ->
                  it.path().matches("groups.topology.subtopologies.*Topics.partitions")
                      && it.gofka().asInt() > 0
                      && it.kafka().asInt() == 0),
          Deviation.inAnswer(
              "tells a member with a stale topology",
              it ->
                  it.at(HEARTBEAT, "partitionsByUserEndpoint")
                      && it.gofka().isMissingNode()
                      && it.parent()
                          .gofka()
                          .findValuesAsText("statusCode")
                          .contains("" + Status.STALE_TOPOLOGY.code())),
          Deviation.inAnswer(
              "return a shorter interval",
              it ->
                  it.at(HEARTBEAT, "heartbeatIntervalMs")
                      && it.gofka().asInt() > 0
                      && it.gofka().asInt() < it.kafka().asInt()),
          Deviation.inAnswer(
              "to a former member of a group",
              it ->
                  it.isError(HEARTBEAT, Errors.GROUP_ID_NOT_FOUND, Errors.UNKNOWN_MEMBER_ID)
                      && it.request().path("memberEpoch").asInt() != 0),
          Deviation.inAnswer(
              REPEATED_TASKS,
              it ->
                  it.isExpected(REPEATED_TASKS)
                      && it.path().matches("(active|standby|warmup)Tasks")
                      && it.kafka().isNull()),
          Deviation.inAnswer(
              "uses a checksum as the epoch", it -> it.at(HEARTBEAT, "endpointInformationEpoch")),
          Deviation.inAnswer(
              "ask each member that joins",
              it -> it.at(HEARTBEAT, "topologyDescriptionRequired") && it.gofka().asBoolean()));

  private static final int JOINING = 0;
  private static final int LEAVING = -1;
  private static final int AWAY = -2;

  /** With an epoch that no list of endpoints has, each answer contains the list. */
  private static final int NO_ENDPOINT_EPOCH = -7;

  /** A stream thread with what the coordinator has told it. */
  private static final class Member {
    final String groupId;
    final String name;
    final Topology topology;
    String id;
    String instanceId;

    /** A join repeats the rack and the tags, because only Kafka would keep them. */
    String rackId;

    List<KeyValue> tags;
    int epoch = LEAVING;
    List<TaskIds> active = List.of();
    List<TaskIds> standby = List.of();

    Member(String groupId, String name, Topology topology) {
      this.groupId = groupId;
      this.name = name;
      this.id = name;
      this.topology = topology;
    }

    StreamsGroupHeartbeatRequestData heartbeat(int sentEpoch) {
      var request =
          new StreamsGroupHeartbeatRequestData()
              .setGroupId(groupId)
              .setMemberId(id)
              .setInstanceId(instanceId)
              .setMemberEpoch(sentEpoch)
              .setEndpointInformationEpoch(NO_ENDPOINT_EPOCH)
              .setWarmupTasks(List.of());
      return sentEpoch == JOINING
          ? request
              .setTopology(topology.duplicate())
              .setProcessId(name)
              .setRackId(rackId)
              .setClientTags(tags)
              .setRebalanceTimeoutMs(Integer.MAX_VALUE)
              .setActiveTasks(List.of())
              .setStandbyTasks(List.of())
          : request.setActiveTasks(active).setStandbyTasks(standby);
    }

    void onAnswer(StreamsGroupHeartbeatResponseData answer) {
      if (answer.errorCode() == 0) {
        id = answer.memberId();
        epoch = answer.memberEpoch();
      }
      if (answer.activeTasks() != null) {
        active =
            answer.activeTasks().stream()
                .map(it -> tasks(it.subtopologyId(), it.partitions()))
                .toList();
        standby =
            answer.standbyTasks().stream()
                .map(it -> tasks(it.subtopologyId(), it.partitions()))
                .toList();
      }
    }
  }

  private final Session session;
  private final Draw draw;
  private final MemberEpochs memberEpochs;
  private final GroupSetup setup;
  private final StreamsTopologies topologies;
  private final List<Member> members = new ArrayList<>();
  private final List<Member> ofNewGroups = new ArrayList<>();

  /** Gofka forgets a description when an application restarts, and asks for it again. */
  private final Set<String> withOutdatedDescription = new HashSet<>();

  StreamsGroupRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
    this.memberEpochs = new MemberEpochs(session);
    this.setup = new GroupSetup(session);
    this.topologies = new StreamsTopologies(session, draw);
  }

  @Override
  public void prepare() {
    topologies.createTopics();
    setup.awaitCoordinators();
    setup.startShareGroupAt(session.name("share"), List.of(session.name("a")), 0);
    if (draw.oneIn(3)) {
      setup.createClassicGroup(session.name("b"), session.name("a"));
    }
    changeStandbys();
    members.add(new Member(session.name("a"), "m1", topologies.oneStatefulTask()));
    members.add(new Member(session.name("a"), "m2", topologies.oneStatefulTask()));
    members.add(new Member(session.name("b"), "m3", topologies.stateless("c")));
    members.forEach(it -> it.instanceId = draw.oneOf(null, "instance of " + it.name));
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(48, this::heartbeat),
        new Action(16, this::describe),
        new Action(8, this::updateDescription),
        new Action(6, this::commit),
        new Action(3, this::deleteGroup),
        new Action(2, this::contestInstanceId),
        new Action(1, this::changeStandbys),
        new Action(3, this::createOrDeleteSource),
        new Action(4, this::startApplication),
        new Action(1, this::fillNewGroup));
  }

  @Override
  public void cleanUp() {
    for (Member member : Stream.concat(members.stream(), ofNewGroups.stream()).toList()) {
      sendUncompared(member, LEAVING);
      setup.delete(member.groupId);
    }
    setup.delete(session.name("share"));
  }

  private static TaskIds tasks(String subtopologyId, List<Integer> partitions) {
    return new TaskIds().setSubtopologyId(subtopologyId).setPartitions(partitions);
  }

  private String mostlyGroupOf(Member member) {
    return draw.mostly(member.groupId, "", session.name("unknown"), session.name("share"));
  }

  private StreamsGroupHeartbeatResponseData send(
      int node, Member member, StreamsGroupHeartbeatRequestData request) {
    var answer =
        session.compare(
            node, request, draw.version(HEARTBEAT), StreamsGroupHeartbeatResponseData.class);
    onAnswer(member, request, answer);
    if (answer.memberEpoch() > 0) {
      member.rackId = request.rackId() == null ? member.rackId : request.rackId();
      member.tags = request.clientTags() == null ? member.tags : request.clientTags();
    }
    return answer;
  }

  private StreamsGroupHeartbeatResponseData send(Member member, int epoch) {
    return send(session.coordinator(member.groupId), member, member.heartbeat(epoch));
  }

  private void sendUncompared(Member member, int epoch) {
    var request = member.heartbeat(epoch);
    onAnswer(
        member,
        request,
        setup.ask(member.groupId, request, StreamsGroupHeartbeatResponseData.class));
  }

  private void onAnswer(
      Member member,
      StreamsGroupHeartbeatRequestData request,
      StreamsGroupHeartbeatResponseData answer) {
    memberEpochs.onHeartbeat(
        member, request.memberEpoch(), request.activeTasks() != null, answer.memberEpoch());
    if (answer.memberEpoch() != request.memberEpoch()
        || !member.active.equals(request.activeTasks())
        || !member.standby.equals(request.standbyTasks())) {
      session.expect(REPEATED_TASKS);
    }
    member.onAnswer(answer);
  }

  private void heartbeat() {
    Member member = draw.from(members);
    int epoch = Math.max(JOINING, member.epoch);
    var request =
        member.heartbeat(
            draw.oneIn(3)
                ? draw.oneOf(JOINING, LEAVING, LEAVING, AWAY, AWAY, -3, epoch + 1, epoch - 1)
                : epoch);
    Deviation.requireRow("a static member that repeats its join");
    boolean isStatic = member.instanceId != null;
    if (isStatic && member.epoch > 0 && request.memberEpoch() == JOINING) {
      contestInstanceId();
      return;
    }
    boolean hasNewId =
        request.memberEpoch() == JOINING ? isStatic && draw.oneIn(2) : !isStatic && draw.oneIn(15);
    if (hasNewId) {
      request.setMemberId(member.id + "'");
    }
    draw.times(draw.oneOf(0, 0, 1, 2), () -> optionalField(member, request)).forEach(Runnable::run);
    if (!hasNewId && draw.oneIn(5)) {
      nearMiss(request).run();
    }
    if (send(setup.mostlyCoordinator(request.groupId()), member, request).memberEpoch()
        == LEAVING) {
      withOutdatedDescription.add(member.groupId);
      // The task gets its next owner while the group has only one candidate.
      letMembersCatchUp(member.groupId);
    }
  }

  /** The second round confirms revocations. */
  private void letMembersCatchUp(String groupId) {
    Deviation.requireRow("needs a further heartbeat to return a task");
    for (int round = 0; round < 2; round++) {
      members.stream()
          .filter(it -> it.groupId.equals(groupId) && it.epoch != LEAVING)
          .forEach(it -> sendUncompared(it, Math.max(JOINING, it.epoch)));
    }
  }

  private void contestInstanceId() {
    Deviation.requireRow("after it has refused another member");
    var member =
        new Member(session.name("new" + ofNewGroups.size()), "m", topologies.oneStatefulTask());
    member.instanceId = "contested";
    ofNewGroups.add(member);
    sendUncompared(member, JOINING);
    send(
        session.coordinator(member.groupId),
        member,
        member.heartbeat(draw.oneOf(JOINING, member.epoch, LEAVING, AWAY)).setMemberId("rival"));
  }

  private Runnable optionalField(Member member, StreamsGroupHeartbeatRequestData request) {
    Deviation.requireRow("in the join that creates the group");
    Deviation.requireRow("takes a shutdown request from an unknown member");
    Deviation.requireRow("lists endpoints while topics are missing");
    boolean isAlwaysReady = member.groupId.equals(session.name("a"));
    boolean stays = request.memberEpoch() > 0;
    boolean hasStatic =
        members.stream().anyMatch(it -> it.groupId.equals(member.groupId) && it.instanceId != null);
    var offsets =
        draw.times(
            stays ? draw.between(0, 1) : 0,
            () ->
                new TaskOffset()
                    .setSubtopologyId(draw.mostly("0", "9"))
                    .setOffset(draw.between(-1, 9)));
    return draw.oneOf(
        () -> request.setRackId(draw.oneOf("east", "west")),
        () ->
            request.setUserEndpoint(
                !isAlwaysReady
                    ? null
                    : new Endpoint().setHost(member.name).setPort(draw.oneOf(80, 65_535))),
        () ->
            request.setClientTags(
                List.of(new KeyValue().setKey("zone").setValue(draw.oneOf("1", "2")))),
        () -> request.setTaskOffsets(offsets),
        () -> request.setTaskEndOffsets(offsets),
        () -> request.setRebalanceTimeoutMs(Integer.MAX_VALUE - 1),
        () -> request.setShutdownApplication(stays && !hasStatic),
        () -> request.setActiveTasks(null).setStandbyTasks(null).setWarmupTasks(null));
  }

  private Runnable nearMiss(StreamsGroupHeartbeatRequestData request) {
    Deviation.requireRow("report warm-up tasks");
    var some = List.of(tasks(draw.oneOf("0", "0", "9"), List.of(draw.oneOf(0, 0, 9, -1))));
    return draw.oneOf(
        () -> request.setGroupId(draw.oneOf("", " ", session.name("share"))),
        () -> request.setMemberId(draw.oneOf("", " ")),
        () -> request.setInstanceId(request.memberEpoch() == JOINING ? "" : "unknown"),
        () -> request.setRackId(""),
        () -> request.setRebalanceTimeoutMs(-1),
        () -> request.setTopology(draw.oneOf(null, topologies.stateless("a"))),
        () ->
            Optional.ofNullable(request.topology()).ifPresent(it -> it.setEpoch(draw.oneOf(0, 2))),
        () -> request.setActiveTasks(draw.oneOf(null, some, List.of())),
        () -> request.setStandbyTasks(draw.oneOf(null, some)),
        () -> request.setWarmupTasks(request.memberEpoch() == JOINING ? some : null));
  }

  private void describe() {
    describe(draw.some(() -> mostlyGroupOf(draw.from(members))));
  }

  private void describe(List<String> groupIds) {
    int version = draw.version(ApiKeys.STREAMS_GROUP_DESCRIBE);
    var request =
        new StreamsGroupDescribeRequestData()
            .setGroupIds(groupIds)
            .setIncludeAuthorizedOperations(draw.oneIn(2))
            .setIncludeTopologyDescription(
                version >= 1
                    && Collections.disjoint(groupIds, withOutdatedDescription)
                    && draw.oneIn(2));
    session.compare(
        setup.mostlyCoordinator(groupIds.isEmpty() ? "" : groupIds.get(0)), request, version);
  }

  private void updateDescription() {
    Member member = draw.from(members);
    var request =
        new StreamsGroupTopologyDescriptionUpdateRequestData()
            .setGroupId(mostlyGroupOf(member))
            .setMemberId(draw.mostly(member.id, "", "unknown"))
            .setTopologyEpoch(draw.mostly(StreamsTopologies.EPOCH, 0, 2));
    int node = setup.mostlyCoordinator(request.groupId());
    boolean isMember =
        member.epoch > 0
            && request.groupId().equals(member.groupId)
            && request.memberId().equals(member.id)
            && node == session.coordinator(member.groupId);
    request.setTopologyDescription(topologies.description(isMember && draw.oneIn(4)));
    var answer =
        session.compare(
            node,
            request,
            draw.version(ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE),
            StreamsGroupTopologyDescriptionUpdateResponseData.class);
    if (answer.errorCode() == 0) {
      withOutdatedDescription.remove(member.groupId);
    }
  }

  private void commit() {
    Member member = draw.from(members);
    String topic = session.name(draw.oneOf("a", "a", "b"));
    var offsets =
        new OffsetCommitRequestTopic()
            .setName(topic)
            .setTopicId(session.topicId(topic))
            .setPartitions(List.of(new OffsetCommitRequestPartition()));
    var request =
        new OffsetCommitRequestData()
            .setGroupId(member.groupId)
            .setMemberId(draw.mostly(member.id, ""))
            .setGenerationIdOrMemberEpoch(member.epoch + draw.oneOf(0, 0, -1, 1))
            .setTopics(List.of(offsets));
    session.compare(
        session.coordinator(member.groupId),
        request,
        draw.between(8, ApiKeys.OFFSET_COMMIT.latestVersion(false)));
  }

  private void deleteGroup() {
    String groupId = draw.from(members).groupId;
    session.compare(
        setup.mostlyCoordinator(groupId),
        new DeleteGroupsRequestData().setGroupsNames(List.of(groupId)),
        draw.version(ApiKeys.DELETE_GROUPS));
  }

  private void changeStandbys() {
    setup.configure(session.name("a"), Map.of("streams.num.standby.replicas", draw.between(0, 2)));
    Deviation.requireRow("includes the change in the assignment that is due");
    letMembersCatchUp(session.name("a"));
  }

  private void createOrDeleteSource() {
    String topic = session.name("c");
    if (session.partitions(topic).isEmpty()) {
      letMembersCatchUp(session.name("b"));
      session.createTopic(topic, 2, Map.of());
    } else {
      session.cluster().deleteTopics(List.of(topic));
      session.awaitMetadata();
    }
  }

  /** The coordinator checks a topology, and creates its internal topics in the background. */
  private void startApplication() {
    String groupId = session.name("new" + ofNewGroups.size());
    var member = new Member(groupId, "m", topologies.repartitioning(groupId));
    ofNewGroups.add(member);
    var answer = send(member, JOINING);
    if (answer.errorCode() == 0
        && answer.status().stream()
            .anyMatch(it -> it.statusCode() == Status.MISSING_INTERNAL_TOPICS.code())) {
      // The step's user may lack the right to create topics. Each heartbeat can see more topics.
      session.mask("memberEpoch", "groupEpoch", "assignmentEpoch");
      Await.until(
          "the internal topics of " + member.topology + " exist",
          () -> {
            sendUncompared(member, member.epoch);
            session.awaitMetadata();
            return StreamsTopologies.internalTopics(member.topology)
                .noneMatch(it -> session.partitions(it).isEmpty());
          });
      session.awaitMetadata();
      send(member, JOINING);
    }
    describe(List.of(groupId));
  }

  /** Compares how many tasks each member has in each round of a rebalance, but not which. */
  private void fillNewGroup() {
    session.mask("partitions");
    String groupId = session.name("new" + ofNewGroups.size());
    List<Member> joined = new ArrayList<>();
    for (String name : List.of("m1", "m2", "m3", "m4")) {
      var member = new Member(groupId, name, topologies.stateless("wide"));
      if (send(member, JOINING).errorCode() == 0) {
        joined.add(member);
        ofNewGroups.add(member);
        for (int round = 0; round < 2; round++) {
          joined.forEach(it -> send(it, it.epoch));
          describe(List.of(groupId));
        }
      }
    }
  }
}
