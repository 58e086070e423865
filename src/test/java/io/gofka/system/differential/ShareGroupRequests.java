package io.gofka.system.differential;

import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** The members and the start offsets of share groups. */
final class ShareGroupRequests implements Requests {
  private static final ApiKeys HEARTBEAT = ApiKeys.SHARE_GROUP_HEARTBEAT;
  private static final ApiKeys OFFSETS = ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;

  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "returns no id for such a topic",
              it ->
                  it.at(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, "responses.topicId")
                      && it.parent()
                          .kafka()
                          .findValuesAsText("errorCode")
                          .contains(Errors.TOPIC_AUTHORIZATION_FAILED.name())),
          Deviation.inAnswer(
              "also sends the assignment with a new epoch",
              it ->
                  it.at(HEARTBEAT, "assignment")
                      && it.kafka().isNull()
                      && it.parent().gofka().path("memberEpoch").asInt()
                          > it.request().path("memberEpoch").asInt()),
          Deviation.inAnswer(
              "to a removed member while the group is full",
              it ->
                  it.isError(HEARTBEAT, Errors.GROUP_MAX_SIZE_REACHED, Errors.UNKNOWN_MEMBER_ID)
                      && it.request().path("memberEpoch").asInt() > 0),
          Deviation.inAnswer(
              "any broker answers for named",
              it ->
                  it.isError(OFFSETS, Errors.NONE, Errors.NOT_COORDINATOR)
                      && it.request().findParents("groupId").stream()
                          .anyMatch(
                              query ->
                                  query.path("groupId").asText().equals(it.nearest("groupId"))
                                      && query.path("topics").isArray())),
          Deviation.inAnswer(
              "because 0 is a valid broker id",
              it ->
                  it.exchange()
                          .api()
                          .name
                          .matches("ShareFetch|ShareAcknowledge|DescribeShareGroupOffsets")
                      && it.path().matches(".*leader(Id|Epoch)")
                      && it.kafka().asInt() == 0
                      && it.gofka().asInt() == -1),
          Deviation.inAnswer(
              "a lag of at least 0",
              it ->
                  it.at(OFFSETS, "groups.topics.partitions.lag")
                      && it.kafka().asInt() < 0
                      && it.gofka().asInt() == 0
                      && !it.nearest("startOffset").equals("-1")),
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
                      && it.request().path("memberEpoch").asInt() != 0));

  private static final int LEAVING = -1;

  /** One, two and three members get equal parts. */
  private static final int WIDE_PARTITIONS = 6;

  private record Member(String groupId, String id) {
    ShareGroupHeartbeatRequestData heartbeat(int epoch) {
      return new ShareGroupHeartbeatRequestData()
          .setGroupId(groupId)
          .setMemberId(id)
          .setMemberEpoch(epoch);
    }
  }

  private final Session session;
  private final Draw draw;
  private final MemberEpochs memberEpochs;
  private final GroupSetup setup;
  private final Map<Member, Integer> epochs = new HashMap<>();
  private final List<String> groups = new ArrayList<>();

  ShareGroupRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
    this.memberEpochs = new MemberEpochs(session);
    this.setup = new GroupSetup(session);
  }

  @Override
  public void prepare() {
    session.cluster().createTopic(session.name("a"), 1, Map.of());
    session.cluster().createTopic(session.name("b"), 2, Map.of());
    session.createTopic(session.name("wide"), WIDE_PARTITIONS, Map.of());
    setup.awaitCoordinators();
    setup.produce(session.name("a"), 5);
    setup.createClassicGroup(session.name("classic"), session.name("a"));
    groups.addAll(names("a", "b", "c", "classic"));
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(36, this::heartbeat),
        new Action(12, this::describe),
        new Action(14, this::describeOffsets),
        new Action(12, this::alterOffsets),
        new Action(8, this::deleteOffsets),
        new Action(4, this::deleteGroup),
        new Action(1, this::deleteTopic),
        new Action(1, this::fillNewGroup));
  }

  @Override
  public void cleanUp() {
    epochs.keySet().forEach(it -> setup.ask(it.groupId, it.heartbeat(LEAVING), ApiMessage.class));
    groups.forEach(setup::delete);
  }

  private List<String> names(String... suffixes) {
    return Stream.of(suffixes).map(session::name).toList();
  }

  /** Group "c" never has members. */
  private String group() {
    return draw.mostly(draw.from(names("a", "b", "c", "c")), "", session.name("classic"));
  }

  private String topic() {
    return draw.mostly(draw.from(names("a", "b")), session.name("unknown"), "");
  }

  private void heartbeat() {
    String usual = draw.from(names("a", "a", "a", "b"));
    var member =
        new Member(
            draw.mostly(usual, "", " ", session.name("classic")),
            draw.mostly(draw.oneOf("m1", "m1", "m2", "m3", "m4"), "", " ", "m".repeat(37)));
    int epoch = epochs.getOrDefault(member, 0);
    var request =
        member.heartbeat(
            draw.oneIn(3)
                ? draw.oneOf(0, LEAVING, LEAVING, -2, epoch + 1, epoch - 1, epoch - 2)
                : epoch);
    request.setRackId(draw.mostly(draw.oneOf(null, null, "east", "west"), "", null));
    if (request.memberEpoch() == 0 || draw.oneIn(3)) {
      request.setSubscribedTopicNames(
          draw.mostly(subscription(member), null, List.of(), List.of("")));
    }
    if (request.memberEpoch() == 0 && epoch > 0) {
      Deviation.requireRow("take the rack and tags from the join alone");
      request.setRackId("north");
    }
    if (request.memberEpoch() == 0) {
      // Otherwise the coordinator initializes the state in the background: see fillNewGroup.
      setup.startShareGroupAt(usual, names("a", "b"), 0);
    }
    send(setup.mostlyCoordinator(member.groupId), request);
  }

  /** Leaves the assignors no choice: m1 has topic "b" alone, and the others share a partition. */
  private List<String> subscription(Member member) {
    String own = member.id.equals("m1") ? "b" : "a";
    return draw.oneOf(
        names(own), names(own), names(own, own), names(own, "unknown"), names("unknown"));
  }

  private boolean send(int node, ShareGroupHeartbeatRequestData request) {
    var answer =
        session.compare(
            node, request, draw.version(HEARTBEAT), ShareGroupHeartbeatResponseData.class);
    var member = new Member(request.groupId(), request.memberId());
    memberEpochs.onHeartbeat(member, request.memberEpoch(), true, answer.memberEpoch());
    if (answer.errorCode() == 0) {
      epochs.put(member, Math.max(0, answer.memberEpoch()));
    }
    return answer.errorCode() == 0;
  }

  /** Compares how many partitions each member gets, but not which. */
  private void fillNewGroup() {
    Deviation.requireRow("waits up to 2 s for the state");
    session.mask("memberEpoch", "partitions");
    String groupId = session.name("new" + groups.size());
    groups.add(groupId);
    int node = session.coordinator(groupId);
    List<Member> members = new ArrayList<>();
    var next = new Member(groupId, "m0");
    while (members.size() < WIDE_PARTITIONS
        && send(node, next.heartbeat(0).setSubscribedTopicNames(names("wide")))) {
      if (members.isEmpty()) {
        awaitAllPartitions(next);
      }
      members.add(next);
      members.forEach(it -> send(node, it.heartbeat(epochs.get(it))));
      next = new Member(groupId, "m" + members.size());
    }
    describeOffsets(
        node,
        List.of(new DescribeShareGroupOffsetsRequestGroup().setGroupId(groupId).setTopics(null)));
  }

  private void awaitAllPartitions(Member member) {
    Await.until(
        member + " has all partitions",
        () -> {
          var request = member.heartbeat(epochs.get(member)).setSubscribedTopicNames(names("wide"));
          var answer = setup.ask(member.groupId, request, ShareGroupHeartbeatResponseData.class);
          epochs.put(member, answer.memberEpoch());
          return answer.assignment().topicPartitions().stream()
              .anyMatch(it -> it.partitions().size() == WIDE_PARTITIONS);
        });
  }

  private void describe() {
    var request =
        new ShareGroupDescribeRequestData()
            .setGroupIds(draw.some(this::group))
            .setIncludeAuthorizedOperations(draw.oneIn(2));
    session.compare(session.anyNode(), request, draw.version(ApiKeys.SHARE_GROUP_DESCRIBE));
  }

  private List<String> topics() {
    Deviation.requireRow("merge repeated topics and partitions");
    return draw.some(this::topic).stream().distinct().toList();
  }

  private DescribeShareGroupOffsetsRequestTopic described(String topic) {
    Deviation.requireRow("retries for 30 s when a named partition");
    return new DescribeShareGroupOffsetsRequestTopic()
        .setTopicName(topic)
        .setPartitions(
            topic.equals(session.name("a")) ? List.of(0) : draw.oneOf(List.of(1), List.of(0, 1)));
  }

  private AlterShareGroupOffsetsRequestTopic altered(String name) {
    var topic = new AlterShareGroupOffsetsRequestTopic().setTopicName(name);
    for (int index : draw.oneOf(List.of(0), List.of(1, 0), List.of(0, 9))) {
      topic
          .partitions()
          .add(
              new AlterShareGroupOffsetsRequestPartition()
                  .setPartitionIndex(index)
                  .setStartOffset(draw.mostly(draw.oneOf(0, 2, 5), -1, 99)));
    }
    return topic;
  }

  private void describeOffsets() {

    var asked =
        draw.some(
            () ->
                new DescribeShareGroupOffsetsRequestGroup()
                    .setGroupId(group())
                    .setTopics(
                        draw.oneIn(2) ? null : topics().stream().map(this::described).toList()));
    // Kafka fails as a whole at named topics of an empty group id.
    asked.stream().filter(it -> it.groupId().isEmpty()).forEach(it -> it.setTopics(null));
    describeOffsets(setup.mostlyCoordinator(asked.isEmpty() ? "" : asked.get(0).groupId()), asked);
  }

  private void describeOffsets(int node, List<DescribeShareGroupOffsetsRequestGroup> asked) {
    session.compare(
        node, new DescribeShareGroupOffsetsRequestData().setGroups(asked), draw.version(OFFSETS));
  }

  private void alterOffsets() {

    var request = new AlterShareGroupOffsetsRequestData().setGroupId(group());
    topics().forEach(name -> request.topics().add(altered(name)));
    session.compare(
        setup.mostlyCoordinator(request.groupId()),
        request,
        draw.version(ApiKeys.ALTER_SHARE_GROUP_OFFSETS));
  }

  private void deleteOffsets() {
    var request =
        new DeleteShareGroupOffsetsRequestData()
            .setGroupId(group())
            .setTopics(
                topics().stream()
                    .map(name -> new DeleteShareGroupOffsetsRequestTopic().setTopicName(name))
                    .toList());
    session.compare(
        setup.mostlyCoordinator(request.groupId()),
        request,
        draw.version(ApiKeys.DELETE_SHARE_GROUP_OFFSETS));
  }

  private void deleteGroup() {
    String groupId = draw.from(names("a", "b", "c"));
    session.compare(
        setup.mostlyCoordinator(groupId),
        new DeleteGroupsRequestData().setGroupsNames(List.of(groupId)),
        draw.version(ApiKeys.DELETE_GROUPS));
  }

  private void deleteTopic() {
    session.cluster().deleteTopics(names("b"));
    session.awaitMetadata();
  }
}
