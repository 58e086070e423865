package io.gofka.system.differential;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gofka.system.differential.ObservedGroup.Member;
import io.gofka.system.differential.ObservedGroup.Sender;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;

/** Members of the classic protocol join, fetch their assignments, send heartbeats and leave. */
final class ClassicGroupRequests implements Requests {
  private final Session session;
  private final Draw draw;
  private final ObservedGroup group;
  private final ClassicJoins joins;
  private final boolean isMixed;
  private String protocolType;

  /**
   * @param isMixed whether members of the consumer protocol join too. There is only one classic
   *     member then, because the assignors order members by their random ids.
   */
  ClassicGroupRequests(Session session, ObservedGroup group, boolean isMixed) {
    this.session = session;
    this.draw = session.draw();
    this.group = group;
    this.joins = new ClassicJoins(session, group);
    this.isMixed = isMixed;
  }

  @Override
  public void prepare() {
    protocolType = draw.mostly(ConsumerProtocol.PROTOCOL_TYPE, "connect");
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(6, this::joinAsNewMember),
        new Action(5, this::joinAgain),
        new Action(8, this::sync),
        new Action(4, this::heartbeat),
        new Action(3, this::leave));
  }

  private void joinAsNewMember() {
    join(newJoin().setGroupInstanceId(draw.oneOf(null, null, "i1", "i2")));
  }

  private void joinAgain() {
    if (!group.pendingIds().isEmpty() && draw.oneIn(2)) {
      join(newJoin().setMemberId(draw.from(group.pendingIds())));
      return;
    }
    Sender sender = group.anySender(Member::isClassic);
    var request =
        joins.lastJoin(sender.memberId()).filter(it -> draw.oneIn(2)).orElseGet(this::newJoin);
    join(request.setMemberId(sender.memberId()).setGroupInstanceId(sender.instanceId()));
  }

  private void join(JoinGroupRequestData request) {
    if (isMixed ? !fitsMixedGroup(request) : returnsToFullGroup(request)) {
      heartbeat();
      return;
    }
    boolean replacesConsumerGroup = group.isConsumerGroup() && group.is("Empty");
    if (replacesConsumerGroup) {
      session.mask("generationId");
    }
    int version =
        request.groupInstanceId() == null
            ? draw.between(0, ApiKeys.JOIN_GROUP.latestVersion(false))
            : Math.max(5, draw.version(ApiKeys.JOIN_GROUP));
    joins
        .send(request, version, group.mostlyCoordinator(request.groupId()))
        .filter(memberId -> isMixed || !draw.oneIn(4))
        .ifPresent(
            memberId ->
                joins.send(
                    request.duplicate().setMemberId(memberId), version, group.coordinator()));
    if (replacesConsumerGroup) {
      group.startAgain("first saves an empty generation 1");
    }
    if (!isMixed && draw.oneIn(2)) {
      joins.completeRebalance();
    }
    if (group.is("CompletingRebalance") && draw.oneIn(2)) {
      sync();
    }
  }

  private boolean returnsToFullGroup(JoinGroupRequestData request) {
    Deviation.requireRow("a static member that returns to a full group");
    return group.members().size() >= ObservedGroup.MAX_SIZE
        && request.memberId().isEmpty()
        && !group.members(it -> isNamed(it, "", request.groupInstanceId())).isEmpty();
  }

  private boolean fitsMixedGroup(JoinGroupRequestData request) {
    if (group.isConsumerGroup() && group.is("Empty") && !request.memberId().isEmpty()) {
      Deviation.requireRow("forgets an empty consumer group");
      return false;
    }
    return group.members(Member::isClassic).stream()
        .allMatch(it -> isNamed(it, request.memberId(), request.groupInstanceId()));
  }

  private static boolean isNamed(Member member, String memberId, String instanceId) {
    return member.id().equals(memberId)
        || (instanceId != null && instanceId.equals(member.instanceId()));
  }

  private JoinGroupRequestData newJoin() {
    int timeoutMs = ObservedGroup.TIMEOUT_MS;
    var request =
        new JoinGroupRequestData()
            .setGroupId(draw.oneIn(30) ? "" : group.id())
            .setSessionTimeoutMs(
                draw.mostly(timeoutMs, timeoutMs - 1, timeoutMs - 1, timeoutMs + 1, -1))
            .setRebalanceTimeoutMs(timeoutMs)
            .setProtocolType(draw.oneIn(20) ? draw.oneOf("", "other") : protocolType)
            .setReason(draw.mostly(null, "", "a reason"));
    byte[] subscription = draw.oneIn(25) ? new byte[draw.oneOf(0, 3)] : subscription();
    // All members prefer the same protocol: Kafka breaks a tie by the order of a hash table.
    List<String> names =
        draw.oneIn(2)
            ? List.of("range", "sticky")
            : draw.mostly(List.of("range"), List.of("sticky"), List.of());
    names.forEach(
        name ->
            request
                .protocols()
                .add(new JoinGroupRequestProtocol().setName(name).setMetadata(subscription)));
    return request;
  }

  private byte[] subscription() {
    String topic = session.name(draw.oneOf("a", "a", "a", "b"));
    var subscription =
        new Subscription(List.of(topic), null, draw.oneIn(4) ? partitionsOf(topic) : List.of());
    return Utils.toArray(
        ConsumerProtocol.serializeSubscription(subscription, (short) draw.between(0, 3)));
  }

  private List<TopicPartition> partitionsOf(String topic) {
    return IntStream.range(0, session.partitions(topic).size())
        .mapToObj(index -> new TopicPartition(topic, index))
        .toList();
  }

  private String groupId() {
    return draw.mostly(group.id(), group.anyId(), session.name("b"), "");
  }

  private void sync() {
    if (!draw.oneIn(4)) {
      joins.completeRebalance();
    }
    int version = draw.version(ApiKeys.SYNC_GROUP);
    Sender sender = group.anySender(Member::isClassic);
    var request =
        newSync(sender, version)
            .setGroupId(groupId())
            .setProtocolType(draw.mostly(protocolType, null, "other"))
            .setProtocolName(draw.mostly(joins.protocolName(), null, "other"));
    int node = group.mostlyCoordinator(request.groupId());
    if (group.is("CompletingRebalance") && !leader().id().equals(sender.memberId())) {
      // The follower's answer is the same whether its request arrives first or second.
      var answer = session.newConnection(node).send(request, version, ApiMessage.class);
      session.asAdministrator(
          () -> session.compare(group.coordinator(), newSync(group.sender(leader()), 4), 4));
      assertNotNull(answer.get());
    } else {
      session.compare(node, request, version);
    }
    group.refresh();
  }

  private Member leader() {
    return group.members().get(0);
  }

  private SyncGroupRequestData newSync(Sender sender, int version) {
    var request =
        new SyncGroupRequestData()
            .setGroupId(group.id())
            .setMemberId(sender.memberId())
            .setGroupInstanceId(version >= 3 ? sender.instanceId() : null)
            .setGenerationId(sender.epoch());
    for (Member member : group.members(any -> !group.isConsumerGroup())) {
      request
          .assignments()
          .add(
              new SyncGroupRequestAssignment()
                  .setMemberId(
                      isMixed ? member.id() : draw.mostly(member.id(), "unknown", leader().id()))
                  .setAssignment(
                      isMixed ? assignment() : Utils.utf8("part " + draw.between(0, 99))));
    }
    return request;
  }

  private byte[] assignment() {
    ByteBuffer userData = draw.mostly(null, ByteBuffer.allocate(0), ByteBuffer.allocate(1));
    return Utils.toArray(
        ConsumerProtocol.serializeAssignment(
            new Assignment(partitionsOf(session.name("a")), userData)));
  }

  private void heartbeat() {
    if (group.is("Assigning")) {
      Deviation.requireRow("computes no assignment at a classic member's heartbeat");
      return;
    }
    int version = draw.version(ApiKeys.HEARTBEAT);
    Sender sender = group.anySender(draw.oneIn(8) ? any -> true : Member::isClassic);
    var request =
        new HeartbeatRequestData()
            .setGroupId(groupId())
            .setMemberId(sender.memberId())
            .setGroupInstanceId(version >= 3 ? sender.instanceId() : null)
            .setGenerationId(sender.epoch());
    session.compare(group.mostlyCoordinator(request.groupId()), request, version);
  }

  private void leave() {
    int version = draw.version(ApiKeys.LEAVE_GROUP);
    List<MemberIdentity> leaving =
        version >= 3 ? draw.some(this::leavingMember) : List.of(leavingMember());
    var request = new LeaveGroupRequestData().setGroupId(groupId());
    if (version >= 3) {
      request.setMembers(leaving);
    } else {
      request.setMemberId(leaving.get(0).memberId());
    }
    int sizeBefore = group.members().size();
    var answer =
        session.compare(
            group.mostlyCoordinator(request.groupId()),
            request,
            version,
            LeaveGroupResponseData.class);
    if (answer.errorCode() == 0 && request.groupId().equals(group.id())) {
      leaving.forEach(it -> group.pendingIds().remove(it.memberId()));
    }
    joins.collectAnswers();
    if (isMixed && group.members().size() < sizeBefore - 1) {
      group.startAgain(GroupDeviations.EPOCH_FOR_EACH_CAUSE);
    }
  }

  private MemberIdentity leavingMember() {
    Sender sender = group.anySender(any -> true);
    var identity =
        new MemberIdentity()
            .setGroupInstanceId(sender.instanceId())
            .setReason(draw.mostly(null, "a reason"));
    if (!group.pendingIds().isEmpty() && draw.oneIn(2)) {
      return identity.setMemberId(draw.from(group.pendingIds()));
    }
    // Among several successors, Kafka chooses the leader by its random member id.
    if (!isMixed
        && group.members().size() > 2
        && isNamed(leader(), sender.memberId(), sender.instanceId())) {
      return new MemberIdentity().setMemberId(group.members().get(1).id());
    }
    return identity.setMemberId(draw.oneIn(5) ? "" : sender.memberId());
  }
}
