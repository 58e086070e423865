package io.gofka.coordinator.group.streams;

import static io.gofka.platform.config.GroupConfigs.STREAMS_INITIAL_REBALANCE_DELAY_MS;
import static io.gofka.platform.config.GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochGroup;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.Member;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.TopicInputs;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.FailedCreation;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups.Described;
import io.gofka.coordinator.group.streams.assign.TaskAssignor;
import io.gofka.coordinator.group.streams.assign.TaskId;
import io.gofka.coordinator.group.streams.topology.ResolvedTopology;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import io.gofka.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * A streams group (KIP-1071). Its members are stream threads, and they are assigned the tasks of
 * the topology that the first of them has sent.
 *
 * <p>A task is active on at most one member. The threads of a process share a state directory, so a
 * process has a task at most once, in either role. While topics are missing or don't fit, the group
 * is {@code NotReady} and its target assignment is empty.
 */
final class StreamsGroup extends EpochGroup<StreamsProfile, Task> {
  /** Missing until the first member has joined. */
  private Optional<GroupTopology> topology = Optional.empty();

  // The rest is not stored.

  private final HeartbeatResults results = new HeartbeatResults(this);
  private final LatestDescription description = new LatestDescription();
  private final ReportedOffsets offsets = new ReportedOffsets();
  private OptionalLong firstAssignmentMs = OptionalLong.empty();

  /** In the latest target assignment, if this coordinator has computed it. */
  private OptionalInt numStandbys = OptionalInt.empty();

  /** Whether the topics were ready at the last heartbeat; the members' tasks follow from that. */
  private Optional<Boolean> wasReady = Optional.empty();

  /** The latest that was reported; its topic may exist by now. */
  private Optional<FailedCreation> failedCreation = Optional.empty();

  /** Computed when needed. */
  private Optional<Processes> processes = Optional.empty();

  StreamsGroup(String groupId, GroupTable table) {
    super(GroupType.STREAMS, groupId, table);
  }

  @Override
  protected void apply(EpochRecord record) {
    super.apply(record);
    results.onApplied(record);
    if (record instanceof TopologyRecord own) {
      topology = own.value().map(GroupTopology::new);
    } else if (record instanceof EpochRecord.ProfileRecord<?> profile) {
      if (profile.value().isEmpty()) {
        offsets.forget(profile.memberId());
      }
      processes = Optional.empty();
    }
  }

  @Override
  public long heapBytes() {
    return super.heapBytes()
        + description.heapBytes()
        + offsets.heapBytes()
        + topology.map(known -> known.heapBytes()).orElse(0L);
  }

  // ---- heartbeats

  /**
   * @throws ApiException INVALID_REQUEST for another topology, or a task that doesn't exist; those
   *     of {@link #admit} and {@link #leave}
   */
  StreamsHeartbeat.Result heartbeat(Step<GroupRecord> step, StreamsHeartbeat request) {
    MemberHeartbeat<Task> beat = withPromotions(request.beat());
    if (beat.leaves()) {
      leave(step, beat);
      results.maybeShutDown(step, request);
      results.maybeEndShutdown();
      return StreamsHeartbeat.Result.left(beat.memberEpoch());
    }
    request.topology().ifPresent(this::checkTopology);
    if (topology.isEmpty() && request.topology().isPresent()) {
      step.admit("topologies", HeapUse.ofValues(GroupTopology.heapBytes(request.topology().get())));
    }
    boolean first = isEmpty();
    Member<StreamsProfile, Task> member =
        admit(step, beat, known -> checkedProfile(request, beat, known));
    if (member.epoch() == Current.AWAY) {
      offsets.forget(member.memberId()); // They were reported before the restart.
    }
    if (first) {
      description.forget();
      failedCreation = Optional.empty();
      firstAssignmentMs =
          OptionalLong.of(step.nowMs() + config().get(STREAMS_INITIAL_REBALANCE_DELAY_MS));
    }
    if (topology.isEmpty()) {
      write(step, List.of(new TopologyRecord(groupId(), request.topology())));
    }
    wasReady = Optional.of(resolved().isReady());
    failedCreation = failedCreation(); // It must not come back if its topic is deleted later.
    offsets.onReport(step, member.memberId(), request.taskOffsets());
    results.maybeShutDown(step, request);
    return results.of(step, member, request, reconcile(step, member, beat));
  }

  /** A member reports a promoted task as a standby until it has followed the answer. */
  private MemberHeartbeat<Task> withPromotions(MemberHeartbeat<Task> beat) {
    Optional<Current<Task>> current = members().find(beat.memberId()).map(Member::current);
    if (current.isEmpty() || beat.owned().isEmpty()) {
      return beat;
    }
    Set<Task> owned = new HashSet<>();
    for (Task task : beat.owned().get()) {
      boolean isPromoted =
          task.role() == Task.Role.STANDBY
              && !current.get().holds(task)
              && current.get().holds(task.inOtherRole());
      owned.add(isPromoted ? task.inOtherRole() : task);
    }
    return new MemberHeartbeat<>(
        beat.memberId(), beat.memberEpoch(), beat.instanceId(), Optional.of(owned));
  }

  /** Runs before the profile is saved, so that a refused heartbeat changes nothing. */
  private StreamsProfile checkedProfile(
      StreamsHeartbeat request, MemberHeartbeat<Task> beat, Optional<StreamsProfile> known) {
    if (!beat.joins()) {
      beat.owned()
          .ifPresent(
              owned -> checkOwned(members().named(beat.memberId(), beat.instanceId()), owned));
    }
    return request.profile(known);
  }

  private void checkTopology(Topology sent) {
    Topology own = topology.map(GroupTopology::declared).orElse(sent);
    if (sent.epoch() >= own.epoch() && !sent.equals(own)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "Topology updates are not supported yet. Group "
              + groupId()
              + " has another topology: use a new application.id, or stop the application and delete the group.");
    }
  }

  /** A member may still have tasks of a topic that was deleted. */
  private void checkOwned(Member<StreamsProfile, Task> member, Set<Task> owned) {
    ResolvedTopology resolved = resolved();
    for (Task task : owned) {
      int numTasks = resolved.numTasks().getOrDefault(task.id().subtopologyId(), 0);
      boolean exists = task.id().partition() >= 0 && task.id().partition() < numTasks;
      if (resolved.isReady() && !exists && !member.current().holds(task)) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST, "The topology has no task " + task.id() + ".");
      }
    }
  }

  @Override
  protected void onRemoved(Step<GroupRecord> step) {
    results.maybeEndShutdown();
  }

  boolean hasRunningMember() {
    return members().all().stream().anyMatch(member -> member.epoch() != Current.AWAY);
  }

  boolean awaitsDescription() {
    return description.isAwaited();
  }

  /**
   * @throws ApiException UNKNOWN_MEMBER_ID, INVALID_REQUEST,
   *     STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED
   */
  void updateDescription(Step<GroupRecord> step, UpdateDescription update) {
    members().named(update.memberId(), Optional.empty());
    int epoch = topology.map(known -> known.declared().epoch()).orElse(-1);
    if (update.topologyEpoch() != epoch) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "The description is of topology epoch %s, the group has %s."
              .formatted(update.topologyEpoch(), epoch));
    }
    description.update(step, update.description());
  }

  void onFailedCreation(Step<GroupRecord> step, FailedCreation failure) {
    if (isMissing(failure.topic()) && !failedCreation.equals(Optional.of(failure))) {
      failedCreation = Optional.of(failure);
      table().stories().onFailedCreation(step, groupId());
    }
  }

  /** Empty as soon as its topic exists. */
  Optional<FailedCreation> failedCreation() {
    return failedCreation.filter(failure -> isMissing(failure.topic()));
  }

  private boolean isMissing(String internalTopic) {
    return topology.isPresent()
        && resolved().missingTopics().stream()
            .anyMatch(topic -> topic.name().equals(internalTopic));
  }

  /** Only for a group that has one. */
  GroupTopology topology() {
    return topology.orElseThrow();
  }

  ResolvedTopology resolved() {
    return topology().resolved(table().image());
  }

  // ---- assignment

  @Override
  protected Map<String, Set<Task>> assign(ClusterImage image) {
    numStandbys = OptionalInt.of(config().get(STREAMS_NUM_STANDBY_REPLICAS));
    Set<TaskId> assigned = new HashSet<>();
    members().all().forEach(member -> member.target().forEach(task -> assigned.add(task.id())));
    Map<String, Set<TaskId>> onDisk = offsets.furthestAhead(assigned);
    List<TaskAssignor.Member> all =
        members().all().stream()
            .map(member -> forAssignor(member, onDisk.getOrDefault(member.memberId(), Set.of())))
            .toList();
    Map<String, Set<Task>> targets = new HashMap<>();
    TaskAssignor.assign(all, resolved().numTasks(), topology().stateful(), numStandbys.getAsInt())
        .forEach(
            (memberId, tasks) -> {
              Set<Task> target = new TreeSet<>();
              tasks.active().forEach(id -> target.add(new Task(Task.Role.ACTIVE, id)));
              tasks.standby().forEach(id -> target.add(new Task(Task.Role.STANDBY, id)));
              targets.put(memberId, target);
            });
    return targets;
  }

  /** State on disk attracts a task as a standby does. */
  private static TaskAssignor.Member forAssignor(
      Member<StreamsProfile, Task> member, Set<TaskId> onDisk) {
    Set<TaskId> standby = new TreeSet<>(onDisk);
    standby.addAll(Task.ids(member.target(), Task.Role.STANDBY));
    return new TaskAssignor.Member(
        member.memberId(),
        member.profile().processId(),
        new TaskAssignor.Tasks(Task.ids(member.target(), Task.Role.ACTIVE), standby));
  }

  @Override
  protected long inputHash(ClusterImage image) {
    return TopicInputs.mix(
        topology().topicsHash(image), config().get(STREAMS_NUM_STANDBY_REPLICAS));
  }

  @Override
  protected Cause inputCause() {
    int now = config().get(STREAMS_NUM_STANDBY_REPLICAS);
    return numStandbys.orElse(now) == now
        ? super.inputCause()
        : Cause.of(Cause.Kind.SETTINGS_CHANGED, "streams.num.standby.replicas is " + now);
  }

  @Override
  protected boolean changesAssignment(StreamsProfile before, StreamsProfile after) {
    // A static member may restart at another address without a rebalance.
    return after.client().instanceId().isEmpty()
        || !before.processId().equals(after.processId())
        || before.topologyEpoch() != after.topologyEpoch()
        || !before.client().rackId().equals(after.client().rackId())
        || !before.clientTags().equals(after.clientTags());
  }

  @Override
  protected boolean mayAssign(Step<GroupRecord> step) {
    return !waitsForMembers(step) && super.mayAssign(step);
  }

  /** Otherwise the first member restores all state, and gives most of it up a moment later. */
  boolean waitsForMembers(Step<GroupRecord> step) {
    return firstAssignmentMs.isPresent() && step.nowMs() < firstAssignmentMs.getAsLong();
  }

  @Override
  protected boolean isFree(Member<StreamsProfile, Task> member, Task task) {
    boolean taken =
        task.role() == Task.Role.ACTIVE
            ? members().isHeldByOther(member, task)
            : isHeldInProcess(member, task);
    return !taken && !isHeldInProcess(member, task.inOtherRole());
  }

  @Override
  protected Optional<Task> standbyOf(Task task) {
    return task.role() == Task.Role.ACTIVE ? Optional.of(task.inOtherRole()) : Optional.empty();
  }

  private boolean isHeldInProcess(Member<StreamsProfile, Task> member, Task task) {
    if (!members().isHeldByOther(member, task)) {
      return false;
    }
    if (processes.isEmpty()) {
      processes = Optional.of(new Processes(members().all()));
    }
    return processes.get().isHeldBeside(member, task);
  }

  @Override
  protected Object sourceOf(Task task) {
    return List.of(task.role(), task.id().subtopologyId());
  }

  // ---- offsets and administration

  @Override
  protected Optional<Task> unitOf(CommitOffsets.Offset offset) {
    return topology.flatMap(known -> known.readerOf(offset.partition()));
  }

  @Override
  public Optional<Set<String>> subscribedTopics() {
    return Optional.of(
        topology.filter(known -> !isEmpty()).map(GroupTopology::inputs).orElse(Set.of()));
  }

  @Override
  public Optional<Observed> observed() {
    return Optional.of(new StreamsObserved(this, topology));
  }

  @Override
  public String stateName() {
    return isEmpty() || wasReady.orElseGet(() -> topology.isPresent() && resolved().isReady())
        ? super.stateName()
        : "NotReady";
  }

  @Override
  public List<GroupRecord> tombstones() {
    List<GroupRecord> tombstones = new ArrayList<>();
    tombstones.add(new TopologyRecord(groupId(), Optional.empty()));
    tombstones.addAll(super.tombstones());
    return tombstones;
  }

  Described described() {
    return new Described(
        groupId(),
        ErrorCode.NONE,
        "",
        stateName(),
        groupEpoch(),
        targetEpoch(),
        topology.map(known -> known.described(table().image())),
        describedMembers(current -> current.assigned().keySet()),
        offsets.byMember(),
        description.get());
  }
}
