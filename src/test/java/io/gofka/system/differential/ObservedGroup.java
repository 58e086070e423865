package io.gofka.system.differential;

import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The group that the members of a sequence join, as its coordinator describes it after each
 * request.
 */
final class ObservedGroup {
  /** Both kinds of groups have this limit in the compared clusters. */
  static final int MAX_SIZE = 3;

  /** The longest session that brokers allow. No timeout of a member may expire. */
  static final int TIMEOUT_MS = 1_800_000;

  private static final int NO_GENERATION = -1;

  /**
   * @param instanceId null for a dynamic member
   */
  record Member(String id, String instanceId, boolean isClassic) {}

  /** What a request says about its member; it may be wrong. */
  record Sender(String memberId, String instanceId, int epoch) {}

  private final Session session;
  private final Draw draw;
  private final List<Member> members = new ArrayList<>();
  private final List<Member> formerMembers = new ArrayList<>();
  private final List<String> pendingIds = new ArrayList<>();
  private final Map<String, Integer> epochs = new HashMap<>();
  private String state = "Dead";
  private boolean isConsumerGroup;
  private int generationId = NO_GENERATION;
  private boolean hasReturnedStaticMember;

  ObservedGroup(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  String id() {
    return session.name("a");
  }

  /** The other groups have only offsets. */
  List<String> allIds() {
    return List.of(id(), session.name("b"), session.name("c"), "");
  }

  String anyId() {
    return draw.oneIn(3) ? draw.from(allIds()) : id();
  }

  int coordinator() {
    return session.coordinator(id());
  }

  int mostlyCoordinator(String groupId) {
    return draw.mostly(session.coordinator(groupId), session.anyNode());
  }

  boolean is(String stateName) {
    return state.equals(stateName);
  }

  boolean isConsumerGroup() {
    return isConsumerGroup;
  }

  /** In the order of their joins. A static member takes the place of its predecessor. */
  List<Member> members() {
    return List.copyOf(members);
  }

  List<Member> members(Predicate<Member> filter) {
    return members.stream().filter(filter).toList();
  }

  boolean has(String memberId) {
    return members.stream().anyMatch(it -> it.id().equals(memberId));
  }

  /** The member ids from {@code MEMBER_ID_REQUIRED} that are still unused. */
  List<String> pendingIds() {
    return pendingIds;
  }

  void onEpoch(String memberId, int epoch) {
    epochs.put(memberId, epoch);
  }

  void onJoined(int inGeneration, boolean isStaticAndNew) {
    hasReturnedStaticMember =
        inGeneration == generationId && (hasReturnedStaticMember || isStaticAndNew);
    generationId = inGeneration;
  }

  /** Whether a static member has taken its old place without a new generation. */
  boolean hasReturnedStaticMember() {
    return hasReturnedStaticMember;
  }

  Sender sender(Member member) {
    return new Sender(member.id(), member.instanceId(), epochs.getOrDefault(member.id(), 1));
  }

  boolean hasLaterEpoch(Sender sender) {
    return isConsumerGroup
        && describeConsumer().members().stream()
            .anyMatch(
                it -> it.memberId().equals(sender.memberId()) && it.memberEpoch() > sender.epoch());
  }

  /** Mostly a present member with its last epoch. */
  Sender anySender(Predicate<Member> filter) {
    List<Member> candidates =
        draw.oneIn(12) ? formerMembers.stream().filter(filter).toList() : members(filter);
    Sender right =
        candidates.isEmpty() ? new Sender("unknown", null, 1) : sender(draw.from(candidates));
    int epoch = right.epoch();
    return new Sender(
        draw.mostly(right.memberId(), right.memberId(), "unknown", ""),
        draw.mostly(right.instanceId(), null, "i1", "i2", ""),
        draw.oneIn(6) ? draw.oneOf(epoch - 1, epoch - 1, epoch + 1, -1) : epoch);
  }

  /** Reads the group's state and members. */
  void refresh() {
    boolean hasOffsets = !committedTopics(id()).isEmpty();
    var classic = describeClassic();
    List<Member> present = new ArrayList<>();
    classic
        .members()
        .forEach(it -> present.add(new Member(it.memberId(), it.groupInstanceId(), true)));
    state = classic.groupState();
    isConsumerGroup = false;
    if (classic.errorCode() != 0) {
      var consumer = describeConsumer();
      consumer
          .members()
          .forEach(
              it -> present.add(new Member(it.memberId(), it.instanceId(), it.memberType() == 0)));
      isConsumerGroup = consumer.errorCode() == 0;
      state = isConsumerGroup ? consumer.groupState() : state;
    }
    present.stream().filter(it -> !members.contains(it)).toList().forEach(this::add);
    formerMembers.addAll(members(it -> !present.contains(it)));
    members.retainAll(present);
    pendingIds.removeIf(this::has);
    if (members.isEmpty()) {
      generationId = NO_GENERATION; // Kafka may give the next member an earlier generation again.
    }
    if (!isConsumerGroup
        && classic.protocolType().isEmpty()
        && pendingIds.isEmpty()
        && !hasOffsets) {
      deleteLeftover(id());
      state = "Dead";
    }
  }

  private void add(Member member) {
    session.alias("member", member.id());
    List<Member> predecessors =
        members(it -> it.instanceId() != null && it.instanceId().equals(member.instanceId()));
    members.add(
        predecessors.isEmpty() ? members.size() : members.indexOf(predecessors.get(0)), member);
  }

  /** To be called after a request that may have changed any group. */
  void refresh(String groupId) {
    if (groupId.equals(id())) {
      refresh();
    } else if (committedTopics(groupId).isEmpty()) {
      deleteLeftover(groupId);
    }
  }

  private void deleteLeftover(String groupId) {
    Deviation.requireRow("never had members and has no offsets");
    delete(groupId);
  }

  DescribeGroupsResponseData.DescribedGroup describeClassic() {
    var request = new DescribeGroupsRequestData().setGroups(List.of(id()));
    return session
        .cluster()
        .ask(coordinator(), request, DescribeGroupsResponseData.class)
        .groups()
        .get(0);
  }

  private ConsumerGroupDescribeResponseData.DescribedGroup describeConsumer() {
    var request = new ConsumerGroupDescribeRequestData().setGroupIds(List.of(id()));
    return session
        .cluster()
        .ask(coordinator(), request, ConsumerGroupDescribeResponseData.class)
        .groups()
        .get(0);
  }

  /** Also waits until the coordinator has loaded, and its earlier writes are committed. */
  List<String> committedTopics(String groupId) {
    var query = new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(null);
    var request = new OffsetFetchRequestData().setRequireStable(true).setGroups(List.of(query));
    List<String> topics = new ArrayList<>();
    Await.until(
        "the coordinator of " + groupId + " answers",
        () -> {
          var answer =
              session
                  .cluster()
                  .ask(session.coordinator(groupId), request, 9, OffsetFetchResponseData.class)
                  .groups()
                  .get(0);
          answer.topics().forEach(topic -> topics.add(topic.name()));
          return answer.errorCode() == 0;
        });
    return topics;
  }

  /** Deletes the group, because this row of the deviations lets it differ from now on. */
  void startAgain(String quote) {
    Deviation.requireRow(quote);
    deleteWithMembers();
  }

  void deleteWithMembers() {
    var leave = new LeaveGroupRequestData().setGroupId(id());
    Stream.concat(pendingIds.stream(), members.stream().map(Member::id))
        .forEach(memberId -> leave.members().add(new MemberIdentity().setMemberId(memberId)));
    session.cluster().ask(coordinator(), leave, ApiMessage.class);
    pendingIds.clear();
    epochs.clear();
    delete(id());
    refresh();
  }

  void delete(String groupId) {
    var request = new DeleteGroupsRequestData().setGroupsNames(List.of(groupId));
    session.cluster().ask(session.coordinator(groupId), request, 2, ApiMessage.class);
  }
}
