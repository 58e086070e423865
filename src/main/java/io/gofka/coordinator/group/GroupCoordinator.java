package io.gofka.coordinator.group;

import static io.gofka.common.GroupType.CONSUMER;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.classic.ClassicGroup;
import io.gofka.coordinator.group.classic.ClassicMembership;
import io.gofka.coordinator.group.consumer.ConsumerGroups;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DescribeGroups.Described;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.FollowGroups;
import io.gofka.coordinator.group.message.FollowGroups.Committed;
import io.gofka.coordinator.group.message.FollowGroups.Followed;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.coordinator.group.message.ListGroups.Listed;
import io.gofka.coordinator.group.message.ListOffsetsInUse;
import io.gofka.coordinator.group.message.ListOffsetsInUse.Offset;
import io.gofka.coordinator.group.message.ListOffsetsInUse.OffsetsInUse;
import io.gofka.coordinator.group.migration.Migration;
import io.gofka.coordinator.group.share.ShareGroup;
import io.gofka.coordinator.group.share.ShareGroups;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.MeasureGroups;
import io.gofka.coordinator.group.story.Stories;
import io.gofka.coordinator.group.story.StoryStore;
import io.gofka.coordinator.group.streams.StreamsGroups;
import io.gofka.coordinator.group.table.ClusterView;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupChanges;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.group.table.GroupTimer;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Spare;
import io.gofka.coordinator.runtime.StateMachine;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.metadata.image.ImageChange;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The groups of one partition of {@code __consumer_offsets}: their members and their offsets.
 *
 * <p>Offsets and their deletion take effect when their records are committed to the log, so a
 * refused append changes nothing. In classic groups, membership changes in memory first; the record
 * of a generation only tells the next coordinator the members and their assignment. If that record
 * is refused, the group rebalances. No member has received the assignment by then.
 *
 * <p>Each kind of group has a class for its requests; this one loads the groups, runs their timers,
 * and answers the questions that are the same for all kinds.
 */
public final class GroupCoordinator implements StateMachine<GroupRecord> {
  private final GroupSettings settings;
  private final GroupTable groups;
  private final GroupChanges changes = new GroupChanges();
  private final GroupOffsets offsets;
  private final Deadlines<GroupTimer> deadlines;
  private final OffsetCommits commits;
  private final Deletions deletions;
  private final OffsetExpiry expiry;
  private final ClassicRequests classicRequests;
  private final ClassicMembership classic;
  private final Stories stories;
  private final ConsumerGroups consumers;
  private final ShareGroups shares;
  private final StreamsGroups streams;
  private final Migration migration;
  private OptionalLong nextExpiryCheckMs = OptionalLong.empty();

  GroupCoordinator(
      GroupSettings settings,
      ClassicMembership.MemberIds memberIds,
      ClusterView cluster,
      StoryStore store) {
    this.settings = settings;
    this.offsets = new GroupOffsets(settings, changes);
    this.groups = new GroupTable(cluster, changes, offsets, store);
    this.deadlines = groups.deadlines();
    this.commits = new OffsetCommits(offsets, groups);
    this.stories = groups.stories();
    this.classic = new ClassicMembership(settings, deadlines, memberIds, changes, stories);
    this.migration = new Migration(groups, settings, classic);
    this.consumers = new ConsumerGroups(groups, migration);
    this.shares = new ShareGroups(groups);
    this.streams = new StreamsGroups(groups);
    this.deletions = new Deletions(groups, offsets, shares);
    this.expiry = new OffsetExpiry(settings, groups, offsets, deletions);
    this.classicRequests = new ClassicRequests(settings, groups, classic, migration);
  }

  ClassicRequests classic() {
    return classicRequests;
  }

  Deletions deletions() {
    return deletions;
  }

  public StreamsGroups streams() {
    return streams;
  }

  public ConsumerGroups consumers() {
    return consumers;
  }

  public ShareGroups shares() {
    return shares;
  }

  // ---- loading

  @Override
  public void replay(GroupRecord record) {
    switch (record) {
      case OffsetRecord offset -> offsets.apply(offset, Retention.BEFORE_LOADING);
      case GroupMetadataRecord group -> {
        if (group.value().isPresent()) {
          add(classic.savedGroup(group.groupId(), group.value().get()));
        } else if (groups.get(group.groupId()) instanceof ClassicGroup) {
          groups.remove(group.groupId());
        }
      }
      case EpochRecord other -> {
        switch (other.type()) {
          case CONSUMER -> consumers.replay(other);
          case SHARE -> shares.replay(other);
          case STREAMS -> streams.replay(other);
          default -> throw new IllegalStateException("nobody applies " + other);
        }
      }
      default -> {}
    }
  }

  @Override
  public void replayInTransaction(long producerId, GroupRecord record) {
    if (record instanceof OffsetRecord offset) {
      offsets.applyPending(producerId, offset);
    }
  }

  @Override
  public void replayMarker(long producerId, EndTxnMarker.Type type) {
    offsets.applyMarker(producerId, type, Retention.BEFORE_LOADING);
  }

  /** A group of any kind, in place of the one with this id. */
  void add(Group group) {
    groups.put(group);
  }

  @Override
  public void onLoaded(Step<GroupRecord> step) {
    offsets.onLoaded(step.nowMs());
    nextExpiryCheckMs = OptionalLong.of(step.nowMs() + settings.offsetsRetentionCheckIntervalMs());
    groups.all().forEach(group -> stories.onLoaded(step, group.groupId()));
    groups.all().forEach(group -> group.onLoaded(step));
    shares.onLoaded(step);
    expiry.onLoaded(step);
  }

  @Override
  public HeapUse heapUse() {
    return groups.heapUse();
  }

  @Override
  public List<Spare> spare() {
    return expiry.spare();
  }

  @Override
  public void dropSpare(Step<GroupRecord> step, long untilTimestampMs) {
    expiry.dropSpare(step, untilTimestampMs);
  }

  // ---- offsets

  /** Answered with one {@link ErrorCode} for each offset. */
  void commitOffsets(Step<GroupRecord> step, long requestId, CommitOffsets commit) {
    commits.commit(step, requestId, commit);
  }

  /**
   * Answered with one {@link ErrorCode} for each offset.
   *
   * @param partition the one of {@code __consumer_offsets} that these groups are in
   */
  void commitInTransaction(
      Step<GroupRecord> step,
      long requestId,
      CommitInTransaction commit,
      TopicIdPartition partition) {
    commits.commit(step, requestId, commit, partition);
  }

  /** Answered with what the log says about the marker. */
  void endTransaction(Step<GroupRecord> step, long requestId, PartitionMarker marker) {
    commits.endTransaction(step, requestId, marker);
  }

  /** What is committed to the log. */
  public FetchOffsets.Result fetchOffsets(FetchOffsets.Query query) {
    groups.get(query.groupId()).checkFetch(query);
    return new FetchOffsets.Result(query.groupId(), ErrorCode.NONE, offsets.fetch(query));
  }

  /** When topics are gone, so are the offsets in them. */
  @Override
  public void onMetadataChanged(Step<GroupRecord> step, ImageChange change) {
    stories.onTopicsChanged(step);
    consumers.onMetadataChanged(change);
    shares.onMetadataChanged(step, change);
    if (!change.deletedTopics().isEmpty()) {
      Map<String, UUID> deleted = new TreeMap<>();
      change.deletedTopics().forEach(topic -> deleted.put(topic.name(), topic.id()));
      deletions.onTopicsDeleted(step, deleted);
    }
  }

  // ---- groups

  /** Groups in the order of their ids. */
  List<Listed> list(ListGroups wanted) {
    return groups.ids().stream()
        .map(groups::get)
        .filter(group -> group.matches(wanted))
        .map(Group::listed)
        .toList();
  }

  /** What has changed since the last call. */
  FollowGroups.Part follow(FollowGroups request) {
    if (request.equals(FollowGroups.END)) {
      changes.end();
    } else if (request.begins() || !changes.isFollowed()) {
      changes.begin(groups.ids());
    }
    List<Followed> changed = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    for (String groupId : changes.take(request.atMost())) {
      if (groups.find(groupId).isPresent() || offsets.has(groupId)) {
        changed.add(followed(groups.get(groupId)));
      } else {
        gone.add(groupId);
      }
    }
    return new FollowGroups.Part(changes, changed, gone);
  }

  List<OffsetsInUse> withOffsets(ListOffsetsInUse request) {
    List<OffsetsInUse> found = new ArrayList<>();
    groups.forEach(
        request::includes,
        group -> {
          boolean isShareGroup = group instanceof ShareGroup;
          if (isShareGroup || offsets.has(group.groupId())) {
            found.add(
                new OffsetsInUse(group.groupId(), isShareGroup, group.size(), offsetsInUse(group)));
          }
        });
    return found;
  }

  private Followed followed(Group group) {
    Map<TopicPartition, Committed> committed = new HashMap<>();
    for (Offset offset : offsetsInUse(group)) {
      committed.put(
          offset.partition(),
          new Committed(offset.offset(), offset.timestampMs(), offset.topicId()));
    }
    return new Followed(
        group.groupId(),
        group.type(),
        group.stateName(),
        group.protocolType().orElse(""),
        group.size(),
        committed,
        group.news(),
        stories.unowned(group.groupId()),
        group.emptySince().map(since -> since.timestampMs()).filter(atMs -> atMs > 0));
  }

  /** Members that no longer subscribe to a topic are not behind there, whatever they committed. */
  private List<Offset> offsetsInUse(Group group) {
    List<Offset> committed = offsets.committed(group.groupId());
    if (group.size() > 0) {
      group
          .subscribedTopics()
          .ifPresent(
              topics -> committed.removeIf(offset -> !topics.contains(offset.partition().topic())));
    }
    return committed;
  }

  Described describe(String groupId) {
    try {
      return groups.existing(groupId).describe();
    } catch (ApiException refused) {
      return Described.refused(groupId, refused.errorCode(), refused.getMessage());
    }
  }

  /** The members and the last rebalances of a group of any type. */
  public GroupStory.Told tell(String groupId, long nowMs) {
    try {
      GroupStory story = stories.tell(groupId, groups.existing(groupId).stateName(), nowMs);
      return new GroupStory.Told(groupId, ErrorCode.NONE, Optional.of(story));
    } catch (ApiException refused) {
      return GroupStory.Told.refused(groupId, refused.errorCode());
    }
  }

  List<MeasureGroups.Measured> measure() {
    List<MeasureGroups.Measured> measured = new ArrayList<>();
    groups.forEach(
        groupId -> true,
        group -> measured.add(stories.measure(group.groupId(), group.type(), group.stateName())));
    return measured;
  }

  // ---- time

  @Override
  public OptionalLong nextDeadlineMs() {
    return Deadlines.earliest(
        Deadlines.earliest(deadlines.next(), nextExpiryCheckMs), stories.nextDeadlineMs());
  }

  @Override
  public void onTick(Step<GroupRecord> step) {
    deadlines.allowForStandstill(step.nowMs());
    Optional<GroupTimer> timer = deadlines.pollDue(step.nowMs());
    while (timer.isPresent()) {
      onDue(step, timer.get());
      timer = deadlines.pollDue(step.nowMs());
    }
    stories.onTick(step);
    if (nextExpiryCheckMs.isPresent() && step.nowMs() >= nextExpiryCheckMs.getAsLong()) {
      nextExpiryCheckMs =
          OptionalLong.of(step.nowMs() + settings.offsetsRetentionCheckIntervalMs());
      expiry.check(step);
      stories.dropVanished();
    }
  }

  @Override
  public void onTimeSkipped(Step<GroupRecord> step, long byMs) {
    offsets.onTimeSkipped(step.nowMs(), byMs);
    deadlines.skip(step.nowMs(), byMs, this::patienceMs);
    nextExpiryCheckMs = OptionalLong.of(step.nowMs());
  }

  /** Time that clients need to show that they are alive. */
  private long patienceMs(GroupTimer timer) {
    return groups.get(timer.groupId()).patienceMs(timer);
  }

  private void onDue(Step<GroupRecord> step, GroupTimer timer) {
    groups.get(timer.groupId()).onDue(step, timer); // A deleted group may have left timers.
    migration.afterRemoval(step, timer.groupId());
    groups.removeIfBlank(timer.groupId());
  }

  /** The whole durable state, for a comparison with that of another coordinator. */
  Map<String, ?> offsetsSnapshot() {
    return Map.of("committed", offsets.snapshot(), "pending", offsets.pendingSnapshot());
  }
}
