package io.gofka.coordinator.group.classic;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DescribeGroups;
import io.gofka.coordinator.group.message.DescribeGroups.Described;
import io.gofka.coordinator.group.message.FollowGroups.News;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.message.JoinGroup.Protocol;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadata;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupTimer;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.coordinator.runtime.Moment;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of one group of the classic protocol: its members, generation and elected protocol.
 * This class keeps them consistent; {@link ClassicRebalance} and {@link ClassicMembership} decide
 * when they change. {@link GroupState} has the transitions between the states.
 */
public final class ClassicGroup implements Group {
  /** So much of the latest news is kept: about one rebalance. */
  private static final int MAX_NEWS = 6;

  private final String groupId;
  private final ClassicMembership membership;
  private GroupState state = GroupState.EMPTY;
  private long stateTimestampMs;
  private long stateSinceMs;
  private int generationId;
  private Optional<String> protocolType = Optional.empty();
  private Optional<String> protocolName = Optional.empty();
  private Optional<String> leaderId = Optional.empty();

  /** In the order in which they joined: the first one leads. */
  private final Map<String, ClassicMember> members = new LinkedHashMap<>();

  private final Map<String, String> memberIdsByInstance = new TreeMap<>();

  /** Ids given to clients that have not joined with them yet. */
  private final Set<String> pendingMembers = new LinkedHashSet<>();

  /** Members of this generation that have not asked for their assignment yet. */
  private final Set<String> pendingSyncs = new LinkedHashSet<>();

  private int numAwaitingJoin;
  private Optional<InitialDelay> initialDelay = Optional.empty();
  private boolean assignmentInFlight;
  private boolean savedWithoutLeader;
  private final Deque<News> news = new ArrayDeque<>(0);

  /**
   * The first rebalance of an empty group, which waits a little for more members.
   *
   * @param remainingMs how long it may take after the current wait
   * @param memberAdded whether a member joined during the current wait
   */
  record InitialDelay(int remainingMs, boolean memberAdded) {}

  /**
   * @param membership decides what its members may do
   */
  ClassicGroup(String groupId, Moment moment, ClassicMembership membership) {
    this.groupId = groupId;
    this.membership = membership;
    this.stateTimestampMs = moment.timestampMs();
    this.stateSinceMs = moment.nowMs();
  }

  ClassicGroup(String groupId, GroupMetadata saved, ClassicMembership membership) {
    this.groupId = groupId;
    this.membership = membership;
    this.generationId = saved.generationId();
    this.stateTimestampMs = saved.stateTimestampMs();
    this.stateSinceMs = Retention.BEFORE_LOADING;
    this.protocolType = Optional.of(saved.protocolType()).filter(type -> !type.isEmpty());
    if (!saved.members().isEmpty()) {
      this.state = GroupState.STABLE;
      this.protocolName = saved.protocolName();
      this.savedWithoutLeader = saved.leaderId().isEmpty();
      for (GroupRecord.Member member : saved.members()) {
        add(new ClassicMember(member, saved.protocolName().orElse("")));
      }
      this.leaderId = saved.leaderId().filter(members::containsKey).or(this::leaderId);
    }
  }

  @Override
  public String groupId() {
    return groupId;
  }

  @Override
  public String type() {
    return ListGroups.CLASSIC;
  }

  @Override
  public String stateName() {
    return state.toString();
  }

  GroupState state() {
    return state;
  }

  long stateSinceMs() {
    return stateSinceMs;
  }

  public boolean is(GroupState other) {
    return state == other;
  }

  @Override
  public boolean isEmpty() {
    return is(GroupState.EMPTY);
  }

  @Override
  public Optional<Retention.Since> emptySince() {
    return !is(GroupState.EMPTY) || protocolType.isEmpty() || stateTimestampMs < 0
        ? Optional.empty()
        : Optional.of(new Retention.Since(stateSinceMs, stateTimestampMs));
  }

  public int generationId() {
    return generationId;
  }

  @Override
  public Optional<String> protocolType() {
    return protocolType;
  }

  Optional<String> protocolName() {
    return protocolName;
  }

  Optional<String> leaderId() {
    return leaderId;
  }

  boolean isLeader(String memberId) {
    return leaderId.isPresent() && leaderId.get().equals(memberId);
  }

  void become(GroupState next, Moment moment) {
    if (!state.mayBecome(next)) {
      throw new IllegalStateException(
          "group " + groupId + " cannot go from " + state + " to " + next);
    }
    state = next;
    stateTimestampMs = moment.timestampMs();
    stateSinceMs = moment.nowMs();
  }

  // ---- members

  Collection<ClassicMember> members() {
    return members.values();
  }

  @Override
  public int size() {
    return members.size();
  }

  boolean has(String memberId) {
    return members.containsKey(memberId);
  }

  ClassicMember member(String memberId) {
    ClassicMember member = members.get(memberId);
    if (member == null) {
      throw new IllegalStateException(memberId + " is not in group " + groupId);
    }
    return member;
  }

  Optional<String> memberIdOfInstance(String groupInstanceId) {
    return Optional.ofNullable(memberIdsByInstance.get(groupInstanceId));
  }

  /**
   * The member that a request names.
   *
   * @throws ApiException UNKNOWN_MEMBER_ID; FENCED_INSTANCE_ID when another member has taken over
   *     its instance id (KIP-345)
   */
  ClassicMember validMember(String memberId, Optional<String> groupInstanceId) {
    if (groupInstanceId.isPresent()) {
      String holder = memberIdsByInstance.get(groupInstanceId.get());
      if (holder == null) {
        throw new ApiException(
            ErrorCode.UNKNOWN_MEMBER_ID,
            "group " + groupId + " has no static member " + groupInstanceId.get());
      }
      if (!holder.equals(memberId)) {
        throw new ApiException(
            ErrorCode.FENCED_INSTANCE_ID,
            "static member " + groupInstanceId.get() + " is " + holder + " now, not " + memberId);
      }
    }
    ClassicMember member = members.get(memberId);
    if (member == null) {
      throw new ApiException(
          ErrorCode.UNKNOWN_MEMBER_ID, "group " + groupId + " has no member " + memberId);
    }
    return member;
  }

  /** The first member of an empty group decides on the protocol type and leads. */
  void add(ClassicMember member, String firstProtocolType) {
    if (members.isEmpty()) {
      protocolType = Optional.of(firstProtocolType);
    }
    add(member);
  }

  private void add(ClassicMember member) {
    member.groupInstanceId().ifPresent(id -> memberIdsByInstance.put(id, member.memberId()));
    members.put(member.memberId(), member);
    pendingMembers.remove(member.memberId());
    if (leaderId.isEmpty()) {
      leaderId = Optional.of(member.memberId());
    }
    if (member.awaitsJoin()) {
      numAwaitingJoin++;
    }
  }

  /** The member must have been answered before. */
  void remove(ClassicMember member) {
    if (member.awaitsJoin() || member.awaitsSync()) {
      throw new IllegalStateException(member + " would never get an answer");
    }
    members.remove(member.memberId());
    member.groupInstanceId().ifPresent(id -> memberIdsByInstance.remove(id, member.memberId()));
    pendingSyncs.remove(member.memberId());
    if (isLeader(member.memberId())) {
      leaderId = members.keySet().stream().findFirst();
    }
  }

  /**
   * Replaces a static member that has joined again and got a new member id. The new member gets the
   * assignment of the former one, and leads if that one was the leader.
   */
  void replace(ClassicMember former, ClassicMember successor) {
    boolean led = isLeader(former.memberId());
    boolean owedSync = pendingSyncs.contains(former.memberId());
    successor.assign(former.assignment());
    remove(former);
    add(successor);
    if (led) {
      leaderId = Optional.of(successor.memberId());
    }
    if (owedSync) {
      pendingSyncs.add(successor.memberId());
    }
  }

  boolean isPending(String memberId) {
    return pendingMembers.contains(memberId);
  }

  int numPending() {
    return pendingMembers.size();
  }

  void addPending(String memberId) {
    pendingMembers.add(memberId);
  }

  boolean removePending(String memberId) {
    return pendingMembers.remove(memberId);
  }

  /** No members, and it never had a generation. */
  @Override
  public boolean isBlank() {
    return state == GroupState.EMPTY
        && generationId == 0
        && members.isEmpty()
        && pendingMembers.isEmpty();
  }

  // ---- joining

  int numAwaitingJoin() {
    return numAwaitingJoin;
  }

  void parkJoin(ClassicMember member, long requestId) {
    if (!member.awaitsJoin()) {
      numAwaitingJoin++;
    }
    member.parkJoin(requestId);
  }

  /** To be called with each join taken off a member. */
  void joinTaken() {
    numAwaitingJoin--;
  }

  /** Whether the rebalance needs this member's join, or its assignment as the leader. */
  boolean waitsFor(ClassicMember member) {
    return is(GroupState.PREPARING_REBALANCE)
        ? !member.awaitsJoin()
        : is(GroupState.COMPLETING_REBALANCE) && isLeader(member.memberId()) && !assignmentInFlight;
  }

  boolean allHaveJoined() {
    return numAwaitingJoin == members.size() && pendingMembers.isEmpty();
  }

  Optional<InitialDelay> initialDelay() {
    return initialDelay;
  }

  void setInitialDelay(Optional<InitialDelay> delay) {
    initialDelay = delay;
  }

  /** The longest time that one of the members asks for. */
  int rebalanceTimeoutMs() {
    return members.values().stream().mapToInt(ClassicMember::rebalanceTimeoutMs).max().orElse(0);
  }

  /**
   * Makes sure that the leader is one of the members that have joined.
   *
   * @return false when none has joined
   */
  boolean electJoinedLeader() {
    if (leaderId.isPresent() && member(leaderId.get()).awaitsJoin()) {
      return true;
    }
    Optional<String> joined =
        members.values().stream()
            .filter(ClassicMember::awaitsJoin)
            .map(ClassicMember::memberId)
            .findFirst();
    if (joined.isPresent()) {
      leaderId = joined;
    }
    return joined.isPresent();
  }

  /** All members that there are now make the next generation. */
  void beginNextGeneration(Moment moment) {
    generationId = generationId == Integer.MAX_VALUE ? 1 : generationId + 1;
    initialDelay = Optional.empty();
    assignmentInFlight = false;
    if (members.isEmpty()) {
      protocolName = Optional.empty();
      become(GroupState.EMPTY, moment);
    } else {
      protocolName = Optional.of(electProtocol());
      become(GroupState.COMPLETING_REBALANCE, moment);
    }
  }

  // ---- protocols

  /** Whether a member with these protocols could be part of this group. */
  boolean fits(String otherProtocolType, List<Protocol> protocols) {
    if (members.isEmpty()) {
      return !otherProtocolType.isEmpty() && !protocols.isEmpty();
    }
    Set<String> common = ProtocolElection.common(members.values());
    return protocolType.equals(Optional.of(otherProtocolType))
        && protocols.stream().anyMatch(protocol -> common.contains(protocol.name()));
  }

  String electProtocol() {
    return ProtocolElection.winner(members.values())
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "the members of group " + groupId + " share no protocol"));
  }

  // ---- offsets and administrators

  boolean usesConsumerProtocol() {
    return protocolType.isPresent()
        && protocolType.get().equals(ConsumerSubscription.PROTOCOL_TYPE);
  }

  @Override
  public void onCommit(Step<GroupRecord> step, CommitOffsets commit) {
    membership.commitOffsets(step, this, commit);
  }

  @Override
  public void checkCommitInTransaction(CommitOffsets commit) {
    membership.checkCommitInTransaction(this, commit);
  }

  @Override
  public void checkOffsetDeletion() {
    if (!is(GroupState.EMPTY) && !usesConsumerProtocol()) {
      throw new ApiException(ErrorCode.NON_EMPTY_GROUP, "group " + groupId + " has members");
    }
  }

  @Override
  public Optional<Set<String>> subscribedTopics() {
    if (is(GroupState.EMPTY)) {
      return Optional.of(Set.of());
    }
    if (!usesConsumerProtocol()) {
      return Optional.empty();
    }
    if (members.isEmpty()) {
      return Optional.of(Set.of());
    }
    if (protocolName.isEmpty()) {
      return Optional.empty();
    }
    Set<String> topics = new HashSet<>();
    for (ClassicMember member : members.values()) {
      Optional<Set<String>> wanted =
          ConsumerSubscription.topics(member.metadata(protocolName.get()));
      if (wanted.isEmpty()) {
        return Optional.empty();
      }
      topics.addAll(wanted.get());
    }
    return Optional.of(topics);
  }

  /** During a rebalance, the new subscriptions are not known yet. */
  @Override
  public Optional<Set<String>> topicsInUse() {
    return is(GroupState.EMPTY) || is(GroupState.STABLE) ? subscribedTopics() : Optional.empty();
  }

  @Override
  public boolean mayExpire() {
    return is(GroupState.EMPTY) && pendingMembers.isEmpty();
  }

  @Override
  public List<GroupRecord> tombstones() {
    return List.of(GroupMetadataRecord.tombstone(groupId));
  }

  @Override
  public Described describe() {
    String protocol = is(GroupState.STABLE) ? protocolName.orElse("") : "";
    List<DescribeGroups.Member> described =
        members.values().stream()
            .map(
                member ->
                    new DescribeGroups.Member(
                        member.memberId(),
                        member.groupInstanceId(),
                        member.clientId(),
                        member.clientHost(),
                        member.metadata(protocol),
                        member.assignment()))
            .toList();
    return new Described(
        groupId, ErrorCode.NONE, "", state, protocolType.orElse(""), protocol, described);
  }

  // ---- events

  @Override
  public void onLoaded(Step<GroupRecord> step) {
    membership.onLoaded(step, this);
  }

  @Override
  public void onDue(Step<GroupRecord> step, GroupTimer timer) {
    if (timer instanceof ClassicTimer own) { // Else it is of a deleted group with the same id.
      membership.onDue(step, this, own);
    }
  }

  @Override
  public long patienceMs(GroupTimer timer) {
    return timer instanceof ClassicTimer own ? MemberPatience.ms(this, own) : 0;
  }

  @Override
  public Optional<Observed> observed() {
    return Optional.of(new ClassicObserved(this));
  }

  @Override
  public List<News> news() {
    return List.copyOf(news);
  }

  @Override
  public void report(Step<GroupRecord> step, String event) {
    news.add(new News(step.timestampMs(), event));
    if (news.size() > MAX_NEWS) {
      news.remove();
    }
    membership.changes().add(groupId);
    step.report("Group " + groupId + " (generation " + generationId + ", " + state + "): " + event);
  }

  // ---- change of the protocol

  /**
   * A member as a consumer group takes it over.
   *
   * @param protocols of its latest join
   * @param assignment of the latest generation that has one; may be empty during a rebalance
   */
  public record HandedOver(
      String memberId,
      Optional<String> instanceId,
      String clientId,
      String clientHost,
      int sessionTimeoutMs,
      int rebalanceTimeoutMs,
      List<Protocol> protocols,
      Bytes assignment) {}

  /** Without members that wait for their first generation: they own nothing, and join again. */
  public List<HandedOver> handedOver() {
    return members.values().stream()
        .filter(ClassicMember::joinedOnce)
        .map(
            member ->
                new HandedOver(
                    member.memberId(),
                    member.groupInstanceId(),
                    member.clientId(),
                    member.clientHost(),
                    member.sessionTimeoutMs(),
                    member.rebalanceTimeoutMs(),
                    member.protocols(),
                    member.assignment()))
        .toList();
  }

  /** To be called when a consumer group takes the place of this one. */
  public void dissolve(Step<GroupRecord> step) {
    membership.dissolve(step, this);
  }

  /** True for a former consumer group: no member knows that it leads, so it has to rebalance. */
  boolean wasSavedWithoutLeader() {
    return savedWithoutLeader;
  }

  // ---- syncing

  Set<String> pendingSyncs() {
    return pendingSyncs;
  }

  /** The leader's assignment is on its way to the log; another one from it is a repetition. */
  boolean assignmentInFlight() {
    return assignmentInFlight;
  }

  void setAssignmentInFlight(boolean inFlight) {
    assignmentInFlight = inFlight;
  }

  /** What is saved of this generation when its members get these assignments. */
  GroupMetadata metadata(Map<String, Bytes> assignments) {
    List<GroupRecord.Member> saved =
        members.values().stream()
            .map(
                member ->
                    new GroupRecord.Member(
                        member.memberId(),
                        member.groupInstanceId(),
                        member.clientId(),
                        member.clientHost(),
                        member.rebalanceTimeoutMs(),
                        member.sessionTimeoutMs(),
                        member.metadata(protocolName.orElse("")),
                        assignments.getOrDefault(member.memberId(), Bytes.EMPTY)))
            .toList();
    return new GroupMetadata(
        protocolType.orElse(""), generationId, protocolName, leaderId, stateTimestampMs, saved);
  }

  @Override
  public long heapBytes() {
    long bytes =
        HeapSizes.ofText(protocolType.orElse(""))
            + (long) pendingMembers.size() * HeapSizes.MEMBER_BYTES;
    for (ClassicMember member : members.values()) {
      bytes += member.heapBytes() + member.assignment().size();
    }
    return bytes;
  }

  /** What each member has now. */
  Map<String, Bytes> assignments() {
    Map<String, Bytes> assignments = new LinkedHashMap<>();
    members.forEach((memberId, member) -> assignments.put(memberId, member.assignment()));
    return assignments;
  }
}
