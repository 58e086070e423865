package io.gofka.system.differential;

import io.gofka.system.differential.ObservedGroup.Member;
import io.gofka.system.differential.ObservedGroup.Sender;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;

/**
 * Members of the consumer protocol join, change their subscriptions, confirm assignments and leave.
 * They use the assignor {@code range}, because {@code uniform} may choose among equally good
 * results.
 */
final class ConsumerGroupRequests implements Requests {
  private final Session session;
  private final Draw draw;
  private final MemberEpochs memberEpochs;
  private final ObservedGroup group;
  private final Map<String, List<TopicPartitions>> assigned = new HashMap<>();
  private final Map<String, List<TopicPartitions>> assignedBefore = new HashMap<>();
  private int joins;

  ConsumerGroupRequests(Session session, ObservedGroup group) {
    this.session = session;
    this.draw = session.draw();
    this.memberEpochs = new MemberEpochs(session);
    this.group = group;
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(6, this::join),
        new Action(1, this::joinAgain),
        new Action(12, this::heartbeat),
        new Action(2, this::confirmAll),
        new Action(3, this::leave),
        new Action(1, this::joinAlone));
  }

  private List<String> topics() {
    return draw.times(
        draw.between(1, 2),
        () -> draw.mostly(session.name(draw.oneOf("a", "a", "b")), session.name("unknown"), ""));
  }

  private ConsumerGroupHeartbeatRequestData newJoin() {
    return new ConsumerGroupHeartbeatRequestData()
        .setGroupId(group.id())
        .setMemberId("+" + draw.between(0, 9) + "-" + ++joins) // Is ordered before every random id.
        .setRebalanceTimeoutMs(ObservedGroup.TIMEOUT_MS)
        .setSubscribedTopicNames(topics())
        .setServerAssignor("range")
        .setTopicPartitions(List.of());
  }

  private void join() {
    boolean isUpgrade = !group.isConsumerGroup() && !group.members().isEmpty();
    boolean needsAssignment = isUpgrade && !hasCompleteClassicAssignment();
    var request = newJoin().setInstanceId(draw.oneOf(null, null, "i1", "i2"));
    if (needsAssignment) {
      session.mask("memberEpoch");
      Deviation.requireRow("partitions that a cooperative member still owns");
      request.setSubscribedTopicNames(List.of(session.name("unknown")));
    }
    sendOrSpoil(request);
    if (needsAssignment && group.isConsumerGroup()) {
      group.startAgain(GroupDeviations.EPOCH_FOR_EACH_CAUSE);
    }
  }

  private boolean hasCompleteClassicAssignment() {
    return group.is("Stable")
        && group.describeClassic().members().stream()
            .allMatch(it -> Utils.utf8(it.memberMetadata()).contains(session.name("a")));
  }

  private void joinAgain() {
    boolean mayBeStatic = draw.oneIn(3); // Rare, because a deviation can end the sequence then.
    List<Member> members =
        group.members(it -> !it.isClassic() && (mayBeStatic || it.instanceId() == null));
    if (!members.isEmpty()) {
      Member member = draw.from(members);
      sendOrSpoil(newJoin().setMemberId(member.id()).setInstanceId(member.instanceId()));
    }
  }

  private ConsumerGroupHeartbeatRequestData newHeartbeat(Sender sender) {
    return new ConsumerGroupHeartbeatRequestData()
        .setGroupId(group.id())
        .setMemberId(sender.memberId().equals("unknown") ? "+unknown" : sender.memberId())
        .setInstanceId(sender.instanceId())
        .setMemberEpoch(sender.epoch() == 0 ? 1 : sender.epoch());
  }

  private void heartbeat() {
    if (group.members(it -> !it.isClassic()).isEmpty() && draw.oneIn(3)) {
      join();
      return;
    }
    Sender sender = group.anySender(it -> !it.isClassic());
    List<TopicPartitions> owned = assigned.get(sender.memberId());
    var foreign = new TopicPartitions().setTopicId(Session.UNKNOWN_ID).setPartitions(List.of(0));
    sendOrSpoil(
        newHeartbeat(sender)
            .setTopicPartitions(
                draw.mostly(
                    draw.oneOf(owned, owned, null, assignedBefore.get(sender.memberId())),
                    List.of(),
                    List.of(foreign)))
            .setRebalanceTimeoutMs(draw.oneOf(-1, ObservedGroup.TIMEOUT_MS))
            .setSubscribedTopicRegex(draw.mostly(null, ""))
            .setSubscribedTopicNames(draw.oneIn(5) ? draw.mostly(topics(), List.of()) : null));
  }

  /** Each member reports the partitions that it was last given. */
  void confirmAll() {
    for (Member member : group.members(it -> !it.isClassic())) {
      send(
          newHeartbeat(group.sender(member)).setTopicPartitions(assigned.get(member.id())),
          group.coordinator());
    }
    group.refresh();
  }

  private void leave() {
    Sender sender = group.anySender(it -> !it.isClassic());
    sendOrSpoil(
        newHeartbeat(sender)
            .setMemberEpoch(
                sender.instanceId() == null ? draw.mostly(-1, -2) : draw.oneOf(-1, -2, -2)));
  }

  private void sendOrSpoil(ConsumerGroupHeartbeatRequestData request) {
    switch (draw.between(0, 60)) {
      case 0 -> request.setGroupId(draw.oneOf("", " "));
      case 1 -> request.setInstanceId(draw.oneOf("", " "));
      case 2 -> request.setRackId("");
      case 3 -> request.setMemberEpoch(-3);
      case 4 -> request.setRebalanceTimeoutMs(-1);
      case 5 -> request.setTopicPartitions(null);
      case 6 -> request.setSubscribedTopicNames(null);
      case 7 -> request.setServerAssignor(draw.oneOf("", "Range", "sticky"));
      default -> {}
    }
    send(request, group.mostlyCoordinator(group.id()));
    group.refresh();
  }

  private int version(ConsumerGroupHeartbeatRequestData request) {
    return Math.max(
        request.subscribedTopicRegex() == null ? 0 : 1,
        draw.version(ApiKeys.CONSUMER_GROUP_HEARTBEAT));
  }

  private void send(ConsumerGroupHeartbeatRequestData request, int node) {
    var answer =
        session.compare(node, request, version(request), ConsumerGroupHeartbeatResponseData.class);
    memberEpochs.onHeartbeat(
        request.memberId(),
        request.memberEpoch(),
        request.topicPartitions() != null,
        answer.memberEpoch());
    if (answer.memberEpoch() > 0) {
      group.onEpoch(answer.memberId(), answer.memberEpoch());
      assignedBefore.put(answer.memberId(), assigned.get(answer.memberId()));
    }
    if (answer.assignment() != null) {
      assigned.put(
          answer.memberId(),
          answer.assignment().topicPartitions().stream()
              .map(
                  it ->
                      new TopicPartitions().setTopicId(it.topicId()).setPartitions(it.partitions()))
              .toList());
    }
  }

  /** The only member of a group can also use any assignor, a rack, a pattern and a random id. */
  private void joinAlone() {
    String groupId = session.name("alone");
    int node = session.coordinator(groupId);
    String matching = session.name(draw.oneOf("a", "[ab]", ".*"));
    var request =
        newJoin()
            .setGroupId(groupId)
            .setMemberId(draw.oneOf("", "member", "member"))
            .setRackId(draw.oneOf(null, "rack"))
            .setServerAssignor(draw.oneOf(null, "uniform", "range"));
    if (draw.oneIn(2) && session.user().equals(ComparedCluster.ADMIN)) {
      request
          .setSubscribedTopicNames(null)
          .setSubscribedTopicRegex(draw.oneOf(matching, matching, "(", "(?=a)"));
      Deviation.requireRow("resolves the pattern later");
      session.mask("memberEpoch", "groupEpoch", "assignmentEpoch");
    }
    var answer =
        session.compareWhen(
            node,
            request,
            version(request),
            ConsumerGroupHeartbeatResponseData.class,
            it ->
                it.errorCode() != 0
                    || request.subscribedTopicRegex() == null
                    || !it.assignment().topicPartitions().isEmpty());
    session.compare(
        node,
        new ConsumerGroupDescribeRequestData().setGroupIds(List.of(groupId)),
        draw.version(ApiKeys.CONSUMER_GROUP_DESCRIBE));
    if (answer.errorCode() == 0) {
      session.alias("member", answer.memberId());
      session.compare(
          node, newHeartbeat(new Sender(answer.memberId(), null, -1)).setGroupId(groupId), 1);
      group.delete(groupId);
    }
  }
}
