package io.gofka.coordinator.group;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.classic.ClassicMembership;
import io.gofka.coordinator.group.consumer.ConsumerGroups;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DeleteGroups;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.message.DescribeGroups;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.share.AlterShareOffsets;
import io.gofka.coordinator.group.share.DeleteShareOffsets;
import io.gofka.coordinator.group.share.DescribeShareGroups;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.coordinator.group.share.EndOffsetsShell;
import io.gofka.coordinator.group.share.ShareHeartbeat;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.MeasureGroups;
import io.gofka.coordinator.group.story.StoryStore;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups;
import io.gofka.coordinator.group.streams.ReportFailedCreation;
import io.gofka.coordinator.group.streams.StreamsHeartbeat;
import io.gofka.coordinator.group.streams.UpdateDescription;
import io.gofka.coordinator.group.table.ClusterView;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.runtime.CoordinatorSettings;
import io.gofka.coordinator.runtime.CoordinatorVerticle;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.record.compression.Codec;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * Coordinates the groups whose partitions of {@code __consumer_offsets} this broker leads.
 *
 * <p>Committed offsets, members, and the fact that there is nothing to delete are returned only if
 * no other broker was the coordinator at the time of the request. Otherwise members could start at
 * old offsets, and read records again although they have committed later offsets on another broker.
 *
 * <p>The same holds for SyncGroup and for a heartbeat that joins. A former coordinator that still
 * knows the member would write nothing, and return an old epoch with partitions that others own by
 * now.
 */
public final class GroupCoordinatorVerticle
    extends CoordinatorVerticle<GroupRecord, GroupCoordinator> {
  private final GroupSettings settings;
  private final ClassicMembership.MemberIds memberIds;
  private final StoryStore stories = new StoryStore();
  private final ClusterView cluster;
  private final EndOffsetsShell endOffsets;

  /**
   * @param brokerId numeric id of this broker
   */
  public GroupCoordinatorVerticle(Bus bus, int brokerId, LogShards shards, GroupSettings settings) {
    this(bus, brokerId, shards, settings, Clock.SYSTEM);
  }

  public GroupCoordinatorVerticle(
      Bus bus, int brokerId, LogShards shards, GroupSettings settings, Clock clock) {
    this(bus, brokerId, shards, settings, clock, GroupCoordinatorVerticle::newMemberId);
  }

  GroupCoordinatorVerticle(
      Bus bus,
      int brokerId,
      LogShards shards,
      GroupSettings settings,
      Clock clock,
      ClassicMembership.MemberIds memberIds) {
    super(bus, brokerId, shards, runtimeSettings(settings), new GroupRecordCodec(), clock);
    this.settings = settings;
    this.memberIds = memberIds;
    this.endOffsets = new EndOffsetsShell(bus, brokerId, shards, this::image);
    this.cluster = new ClusterView(this::image, new EffectiveConfigs(settings.broker(), brokerId));
  }

  private static CoordinatorSettings runtimeSettings(GroupSettings settings) {
    int codec = settings.offsetsTopicCompressionCodec();
    return new CoordinatorSettings(
        TopicImage.CONSUMER_OFFSETS,
        settings.offsetsCommitTimeoutMs(),
        settings.offsetsLoadBufferSize(),
        Codec.ofId(codec)
            .orElseThrow(
                () -> new IllegalArgumentException("offsets.topic.compression.codec=" + codec)));
  }

  /** Like Kafka's. Random, because a client that guesses an id could act as that member. */
  private static String newMemberId(String prefix) {
    return prefix + "-" + UUID.randomUUID();
  }

  @Override
  protected GroupCoordinator newStateMachine(TopicIdPartition partition, int coordinatorEpoch) {
    return new GroupCoordinator(settings, memberIds, cluster, stories);
  }

  @Override
  protected void serveRequests() {
    serve(
        GroupAddresses.GROUP_JOIN,
        join -> {
          ClassicRequests.checkJoin(join, settings);
          return join.groupId();
        },
        (groups, step, id, request) -> groups.classic().join(step, id, request));
    serveProven(
        GroupAddresses.GROUP_SYNC,
        named(SyncGroup::groupId),
        (groups, step, id, request) -> groups.classic().sync(step, id, request));
    serve(
        GroupAddresses.GROUP_HEARTBEAT,
        named(Heartbeat::groupId),
        (groups, step, id, request) -> groups.classic().heartbeat(step, id, request));
    serve(
        GroupAddresses.GROUP_LEAVE,
        named(LeaveGroup::groupId),
        (groups, step, id, request) -> groups.classic().leave(step, id, request));
    serve(
        GroupAddresses.GROUP_COMMIT_OFFSETS,
        CommitOffsets::groupId,
        GroupCoordinator::commitOffsets);
    serve(
        GroupAddresses.GROUP_COMMIT_IN_TRANSACTION,
        named(request -> request.commit().groupId()),
        (groups, step, id, request) ->
            groups.commitInTransaction(step, id, request, partitionOf(request.commit().groupId())));
    serveMarkers(GroupAddresses.GROUP_END_TRANSACTION, GroupCoordinator::endTransaction);
    // Confirmed, because a former leader could answer without the log if there is nothing to
    // delete.
    serveConfirmed(
        GroupAddresses.GROUP_DELETE_OFFSETS,
        named(DeleteOffsets::groupId),
        (groups, step, id, request) -> groups.deletions().deleteOffsets(step, id, request));
    serveEach(
        GroupAddresses.GROUP_FETCH_OFFSETS,
        FetchOffsets::queries,
        FetchOffsets.Query::groupId,
        FetchOffsets.Query::requireStable, // An old offset would repeat the output of transactions.
        (groups, step, id, query) -> step.answer(id, groups.fetchOffsets(query)),
        (query, refused) ->
            new FetchOffsets.Result(query.groupId(), refused.errorCode(), List.of()));
    serveEach(
        GroupAddresses.GROUP_DESCRIBE,
        DescribeGroups::groupIds,
        groupId -> groupId,
        (groups, step, id, groupId) -> step.answer(id, groups.describe(groupId)),
        (groupId, refused) ->
            DescribeGroups.Described.refused(groupId, refused.errorCode(), refused.getMessage()));
    serveEach(
        GroupAddresses.GROUP_DELETE,
        DeleteGroups::groupIds,
        groupId -> groupId,
        (groups, step, id, request) -> groups.deletions().deleteGroup(step, id, request),
        (groupId, refused) -> refused.errorCode());
    serveEach(
        GroupAddresses.GROUP_STORY,
        GroupStory.Ask::groupIds,
        groupId -> groupId,
        (groups, step, id, groupId) -> step.answer(id, groups.tell(groupId, step.nowMs())),
        (groupId, refused) -> GroupStory.Told.refused(groupId, refused.errorCode()));
    serveAll(
        GroupAddresses.GROUP_MEASURE,
        (groups, question) -> groups.measure(),
        parts ->
            new MeasureGroups.Measures(
                parts.stream().flatMap(List::stream).toList(), stories.totals()));
    serveAll(
        GroupAddresses.GROUP_OFFSETS_IN_USE,
        GroupCoordinator::withOffsets,
        parts -> parts.stream().flatMap(List::stream).toList());
    serveAll(GroupAddresses.GROUP_FOLLOW, GroupCoordinator::follow, parts -> parts);
    serveAll(GroupAddresses.GROUP_LIST, GroupCoordinator::list, ListGroups.Result::ofAll);
    serveConsumerGroups();
    serveShareGroups();
    serveStreamsGroups();
  }

  private void serveStreamsGroups() {
    serve(
        GroupAddresses.STREAMS_HEARTBEAT,
        StreamsHeartbeat::groupId,
        heartbeat -> heartbeat.beat().joins(),
        (groups, step, id, heartbeat) -> groups.streams().heartbeat(step, id, heartbeat));
    serve(
        GroupAddresses.STREAMS_UPDATE_DESCRIPTION,
        UpdateDescription::groupId,
        (groups, step, id, update) -> groups.streams().updateDescription(step, id, update));
    serve(
        GroupAddresses.STREAMS_FAILED_CREATION,
        ReportFailedCreation::groupId,
        (groups, step, id, report) -> groups.streams().reportFailedCreation(step, id, report));
    serveEach(
        GroupAddresses.STREAMS_DESCRIBE,
        DescribeStreamsGroups::groupIds,
        named(groupId -> groupId),
        (groups, step, id, groupId) -> groups.streams().describe(step, id, groupId),
        DescribeStreamsGroups.Described::refused);
  }

  private void serveConsumerGroups() {
    serve(
        GroupAddresses.CONSUMER_HEARTBEAT,
        heartbeat -> {
          heartbeat
              .assignor()
              .ifPresent(
                  name ->
                      ConsumerGroups.checkAssignor(
                          name, cluster.configs().group(image(), heartbeat.groupId())));
          return heartbeat.groupId();
        },
        heartbeat -> heartbeat.beat().joins(),
        (groups, step, id, heartbeat) -> groups.consumers().heartbeat(step, id, heartbeat));
    serveEach(
        GroupAddresses.CONSUMER_DESCRIBE,
        DescribeConsumerGroups::groupIds,
        named(groupId -> groupId),
        (groups, step, id, groupId) -> groups.consumers().describe(step, id, groupId),
        DescribeConsumerGroups.Described::refused);
  }

  private void serveShareGroups() {
    serve(
        GroupAddresses.SHARE_GROUP_HEARTBEAT,
        ShareHeartbeat::groupId,
        heartbeat -> heartbeat.memberEpoch() == Current.JOINING,
        (groups, step, id, heartbeat) -> groups.shares().heartbeat(step, id, heartbeat));
    serveEach(
        GroupAddresses.SHARE_GROUP_DESCRIBE,
        DescribeShareGroups::groupIds,
        named(groupId -> groupId),
        (groups, step, id, groupId) -> groups.shares().describe(step, id, groupId),
        DescribeShareGroups.Described::refused);
    serveEach(
        GroupAddresses.SHARE_GROUP_OFFSETS,
        DescribeShareOffsets::queries,
        DescribeShareOffsets.Query::groupId,
        (groups, step, id, query) -> groups.shares().describeOffsets(step, id, query),
        (query, refused) ->
            new DescribeShareOffsets.Result(query.groupId(), refused.errorCode(), List.of()));
    serveConfirmed(
        GroupAddresses.SHARE_GROUP_ALTER_OFFSETS,
        named(AlterShareOffsets::groupId),
        (groups, step, id, alter) -> groups.shares().alterOffsets(step, id, alter));
    serveConfirmed(
        GroupAddresses.SHARE_GROUP_DELETE_OFFSETS,
        named(DeleteShareOffsets::groupId),
        (groups, step, id, delete) -> groups.shares().deleteOffsets(step, id, delete));
    register(GroupAddresses.END_OFFSETS, endOffsets::find);
    register(GroupAddresses.END_OFFSETS_HERE, endOffsets::findHere);
  }

  /**
   * For requests that need a group id: as in Kafka, every broker refuses an empty one, whether or
   * not it is the coordinator.
   */
  private static <Q> Function<Q, String> named(Function<Q, String> groupId) {
    return request -> GroupNames.checkGroupId(groupId.apply(request));
  }
}
