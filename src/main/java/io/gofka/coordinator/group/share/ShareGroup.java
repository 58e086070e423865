package io.gofka.coordinator.group.share;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.assign.Assignor;
import io.gofka.coordinator.group.assign.SimpleAssignor;
import io.gofka.coordinator.group.epoch.EpochGroup;
import io.gofka.coordinator.group.epoch.EpochObserved;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.Member;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.TopicInputs;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.share.StatePartitions.Topic;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.group.table.GroupTimer;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.GroupConfigs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * One share group. Each initialized partition of the subscribed topics has at least one member, and
 * a member gets its target with its next heartbeat.
 */
public final class ShareGroup extends EpochGroup<ShareProfile, PartitionId> {
  /**
   * So long a new target waits for partitions that are being initialized: one rebalance is enough
   * then. After that, the other partitions are assigned without them.
   */
  static final int MAX_WAIT_FOR_STATE_MS = 2_000;

  private static final long NEVER = Long.MIN_VALUE;

  private final StateChanges state;

  /** Of all members; empty after a change, until it is needed. */
  private Optional<SortedSet<String>> subscribed = Optional.empty();

  /** The image in which all subscribed partitions were known to have state. */
  private long checkedImageOffset = NEVER;

  private long waitUntilMs = NEVER;
  private boolean hasNewPartitions;
  private boolean reportedFull;

  ShareGroup(String groupId, GroupTable table, StateChanges state) {
    super(GroupType.SHARE, groupId, table);
    this.state = state;
  }

  @Override
  protected void apply(EpochRecord record) {
    if (record instanceof EpochRecord.ProfileRecord) {
      subscribed = Optional.empty();
      checkedImageOffset = NEVER;
    }
    super.apply(record);
  }

  MemberHeartbeat.Answer<PartitionId> heartbeat(Step<GroupRecord> step, ShareHeartbeat heartbeat) {
    MemberHeartbeat<PartitionId> beat = heartbeat.beat();
    if (beat.leaves()) {
      return leave(step, beat);
    }
    Member<ShareProfile, PartitionId> member = admit(step, beat, heartbeat::profile);
    maybeInitialize(step, heartbeat);
    return reconcile(step, member, beat);
  }

  private SortedSet<String> subscribed() {
    if (subscribed.isEmpty()) {
      SortedSet<String> topics = new TreeSet<>();
      members().all().forEach(member -> topics.addAll(member.profile().topics()));
      subscribed = Optional.of(Collections.unmodifiableSortedSet(topics));
    }
    return subscribed.get();
  }

  @Override
  public Optional<Set<String>> subscribedTopics() {
    return Optional.of(subscribed());
  }

  @Override
  public long heapBytes() {
    return super.heapBytes() + state.of(groupId()).heapBytes();
  }

  // ---- the state of the partitions

  /** Begins to initialize the subscribed partitions in which the group has no state. */
  private void maybeInitialize(Step<GroupRecord> step, ShareHeartbeat heartbeat) {
    ClusterImage image = table().image();
    if (image.metadataOffset() == checkedImageOffset) {
      return;
    }
    checkedImageOffset = image.metadataOffset();
    StatePartitions before = state.of(groupId());
    StatePartitions wanted = before;
    long room = StatePartitions.MAX_BYTES - before.sizeBytes();
    for (String name : subscribed()) {
      Optional<TopicImage> found = image.topic(name);
      Topic known = found.map(topic -> before.topic(topic.id(), name)).orElse(Topic.named(name));
      if (found.isPresent() && known.numPartitions() < found.get().partitions().size()) {
        Topic whole =
            known.withAllOf(found.get().partitions().size(), startOffset(known, heartbeat));
        long more = whole.sizeBytes() - known.sizeBytes();
        if (more <= room) {
          room -= more;
          wanted = wanted.with(found.get().id(), whole);
        } else {
          reportFull(step, name);
        }
      }
    }
    if (!step.tryAdmit(
        "partitions of share groups", HeapUse.ofKeys(wanted.heapBytes() - before.heapBytes()))) {
      checkedImageOffset = NEVER; // The next heartbeat tries again.
    } else if (!wanted.equals(before)) {
      waitUntilMs =
          state.isChanging(groupId()) ? waitUntilMs : step.nowMs() + MAX_WAIT_FOR_STATE_MS;
      state.change(step, groupId(), wanted);
    }
  }

  /**
   * Where partitions without state start. In a topic that the group already reads, they were added,
   * and {@code share.auto.offset.reset} would skip what they got before a member's first fetch.
   */
  private long startOffset(Topic known, ShareHeartbeat heartbeat) {
    boolean fromFirstRecord =
        known.numPartitions() > 0
            || (heartbeat.startsAtEarliest()
                && !config().isOwn(GroupConfigs.SHARE_AUTO_OFFSET_RESET));
    return fromFirstRecord ? 0 : ShareState.NOT_SET;
  }

  private void reportFull(Step<GroupRecord> step, String topic) {
    if (!reportedFull) {
      reportedFull = true;
      report(
          step,
          "topic "
              + topic
              + " is not assigned, because the group has state in too many partitions; delete offsets that it no longer needs, or use a second group");
    }
  }

  /** Partitions were initialized or deleted. */
  void onStateChanged(Step<GroupRecord> step) {
    if (isEmpty()) {
      return;
    }
    hasNewPartitions = true;
    if (!needsTarget()) {
      nextEpoch(step, inputCause(), List.of());
    }
  }

  // ---- assignment

  @Override
  protected boolean mayAssign(Step<GroupRecord> step) {
    if (step.nowMs() < waitUntilMs && state.isChanging(groupId())) {
      return false;
    }
    return hasNewPartitions || super.mayAssign(step);
  }

  @Override
  protected boolean isWaiting(Member<ShareProfile, PartitionId> member) {
    return super.isWaiting(member) || state.isChanging(groupId());
  }

  @Override
  protected Map<String, Set<PartitionId>> assign(ClusterImage image) {
    hasNewPartitions = false;
    Map<SortedSet<String>, SortedSet<UUID>> topicIds = new HashMap<>();
    List<Assignor.Subscriber> subscribers = new ArrayList<>();
    for (Member<ShareProfile, PartitionId> member : members().all()) {
      SortedSet<UUID> ids =
          topicIds.computeIfAbsent(
              member.profile().topics(), names -> TopicInputs.ids(names.stream(), image));
      subscribers.add(
          new Assignor.Subscriber(
              member.memberId(),
              Optional.empty(),
              member.profile().client().rackId(),
              ids,
              member.target()));
    }
    return new SimpleAssignor(state.of(groupId())::isInitialized).assign(subscribers, image);
  }

  /** While a group has members, the initialized partitions of a topic can only become more. */
  @Override
  protected long inputHash(ClusterImage image) {
    StatePartitions partitions = state.of(groupId());
    long hash = TopicInputs.hash(subscribed(), image);
    for (UUID topicId : TopicInputs.ids(subscribed().stream(), image)) {
      hash = TopicInputs.mix(hash, partitions.topic(topicId, "").initialized().size());
    }
    return hash;
  }

  @Override
  protected boolean changesAssignment(ShareProfile before, ShareProfile after) {
    return !before.topics().equals(after.topics());
  }

  @Override
  protected boolean isFree(Member<ShareProfile, PartitionId> member, PartitionId partition) {
    return true;
  }

  @Override
  protected Set<PartitionId> wanted(Member<ShareProfile, PartitionId> member) {
    if (!needsTarget()) {
      return member.target();
    }
    Set<UUID> topicIds = TopicInputs.ids(member.profile().topics().stream(), table().image());
    return member.target().stream()
        .filter(partition -> topicIds.contains(partition.topicId()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  protected Object sourceOf(PartitionId partition) {
    return partition.topicId();
  }

  // ---- as one of all groups

  /** Kafka's share groups have no states of a rebalance. */
  @Override
  public String stateName() {
    return isEmpty() ? "Empty" : "Stable";
  }

  @Override
  public Optional<Observed> observed() {
    return Optional.of(EpochObserved.ofPartitions(this));
  }

  @Override
  public boolean mayExpire() {
    return false;
  }

  @Override
  public boolean mayBeReplaced() {
    return false;
  }

  @Override
  protected Optional<PartitionId> unitOf(CommitOffsets.Offset offset) {
    return Optional.empty();
  }

  @Override
  public void onCommit(Step<GroupRecord> step, CommitOffsets commit) {
    throw noCommittedOffsets();
  }

  @Override
  public void checkCommitInTransaction(CommitOffsets commit) {
    throw noCommittedOffsets();
  }

  /** As in Kafka, OffsetFetch finds no offsets, and is no error. */
  @Override
  public void checkFetch(FetchOffsets.Query query) {}

  @Override
  public void checkOffsetDeletion() {
    throw noCommittedOffsets();
  }

  private ApiException noCommittedOffsets() {
    return new ApiException(
        ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId() + " is not a consumer group.");
  }

  @Override
  public void onDue(Step<GroupRecord> step, GroupTimer timer) {
    if (timer instanceof StateChanges.Retry retry) {
      state.onDue(step, retry);
    } else {
      super.onDue(step, timer);
    }
  }
}
