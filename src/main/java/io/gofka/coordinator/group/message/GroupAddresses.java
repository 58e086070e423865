package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.consumer.ConsumerHeartbeat;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.share.AlterShareOffsets;
import io.gofka.coordinator.group.share.DeleteShareOffsets;
import io.gofka.coordinator.group.share.DescribeShareGroups;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.coordinator.group.share.ShareHeartbeat;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.MeasureGroups;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups;
import io.gofka.coordinator.group.streams.ReportFailedCreation;
import io.gofka.coordinator.group.streams.StreamsHeartbeat;
import io.gofka.coordinator.group.streams.UpdateDescription;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.platform.bus.Address;
import java.util.List;

/** The addresses of the group coordinator. */
public final class GroupAddresses {
  /**
   * Joins a group. Answered by GroupCoordinatorVerticle, like all addresses {@code group.*}. Errors
   * of all of them: NOT_COORDINATOR when another broker leads the group's partition of {@code
   * __consumer_offsets}; COORDINATOR_LOAD_IN_PROGRESS while that partition is being loaded;
   * COORDINATOR_NOT_AVAILABLE when it is unknown whether the change was written to the log.
   */
  public static final Address<JoinGroup, JoinGroupResult> GROUP_JOIN = new Address<>("group.join");

  /**
   * Gets a member's assignment; the group's leader also sends those of all members. Errors as for
   * {@link #GROUP_JOIN}.
   */
  public static final Address<SyncGroup, SyncGroupResult> GROUP_SYNC = new Address<>("group.sync");

  /**
   * A member's heartbeat. Errors as for {@link #GROUP_JOIN}; the reply is an error code, too, such
   * as REBALANCE_IN_PROGRESS.
   */
  public static final Address<Heartbeat, ErrorCode> GROUP_HEARTBEAT =
      new Address<>("group.heartbeat");

  /**
   * Removes members from a group. Errors as for {@link #GROUP_JOIN}, and one in the result for each
   * member.
   */
  public static final Address<LeaveGroup, LeaveGroup.Result> GROUP_LEAVE =
      new Address<>("group.leave");

  /**
   * Commits offsets. Errors as for {@link #GROUP_JOIN}, and one in the result for each partition.
   */
  public static final Address<CommitOffsets, List<ErrorCode>> GROUP_COMMIT_OFFSETS =
      new Address<>("group.commit-offsets");

  /** Fetches the committed offsets of several groups. Errors in the results, for each group. */
  public static final Address<FetchOffsets, List<FetchOffsets.Result>> GROUP_FETCH_OFFSETS =
      new Address<>("group.fetch-offsets");

  /**
   * Deletes committed offsets of a group. Errors as for {@link #GROUP_JOIN}, and one in the result
   * for each partition.
   */
  public static final Address<DeleteOffsets, DeleteOffsets.Result> GROUP_DELETE_OFFSETS =
      new Address<>("group.delete-offsets");

  /** Lists the groups that this broker coordinates. Errors as for {@link #GROUP_JOIN}. */
  public static final Address<ListGroups, ListGroups.Result> GROUP_LIST =
      new Address<>("group.list");

  /**
   * What has changed in the groups that this broker coordinates. Errors as for {@link #GROUP_JOIN}.
   */
  public static final Address<FollowGroups, List<FollowGroups.Part>> GROUP_FOLLOW =
      new Address<>("group.follow");

  /** Describes several groups with their members. Errors in the results, for each group. */
  public static final Address<DescribeGroups, List<DescribeGroups.Described>> GROUP_DESCRIBE =
      new Address<>("group.describe");

  /** Members and last rebalances of groups of any type. Errors in the results, for each group. */
  public static final Address<GroupStory.Ask, List<GroupStory.Told>> GROUP_STORY =
      new Address<>("group.story");

  /** The figures of this broker's groups. Errors as for {@link #GROUP_JOIN}. */
  public static final Address<MeasureGroups, MeasureGroups.Measures> GROUP_MEASURE =
      new Address<>("group.measure");

  /** Some groups of this broker with their offsets. Errors as for {@link #GROUP_JOIN}. */
  public static final Address<ListOffsetsInUse, List<ListOffsetsInUse.OffsetsInUse>>
      GROUP_OFFSETS_IN_USE = new Address<>("group.offsets-in-use");

  /** Deletes several groups that have no members. Errors in the results, for each group. */
  public static final Address<DeleteGroups, List<ErrorCode>> GROUP_DELETE =
      new Address<>("group.delete");

  /**
   * Commits offsets within a transaction. Errors as for {@link #GROUP_JOIN}, and one in the result
   * for each offset.
   */
  public static final Address<CommitInTransaction, List<ErrorCode>> GROUP_COMMIT_IN_TRANSACTION =
      new Address<>("group.commit-in-transaction");

  /**
   * Ends a transaction in a partition of {@code __consumer_offsets}: writes its marker, and applies
   * or drops the offsets that it has committed there. Errors as for {@link #GROUP_JOIN}; the reply
   * is that of {@code LogAddresses.LOG_WRITE_MARKERS} for this marker.
   */
  public static final Address<
          WriteTransactionMarkers.PartitionMarker, WriteTransactionMarkers.Written>
      GROUP_END_TRANSACTION = new Address<>("group.end-transaction");

  /**
   * A heartbeat of a member of a consumer group. Errors: GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID,
   * FENCED_MEMBER_EPOCH, FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID, GROUP_MAX_SIZE_REACHED,
   * UNSUPPORTED_ASSIGNOR, INVALID_REQUEST.
   */
  public static final Address<ConsumerHeartbeat, MemberHeartbeat.Answer<PartitionId>>
      CONSUMER_HEARTBEAT = new Address<>("group.consumer-heartbeat");

  /** Describes consumer groups. Errors in the results: GROUP_ID_NOT_FOUND, INVALID_GROUP_ID. */
  public static final Address<DescribeConsumerGroups, List<DescribeConsumerGroups.Described>>
      CONSUMER_DESCRIBE = new Address<>("group.consumer-describe");

  /**
   * A member of a share group joins, stays or leaves. Errors as for {@link #GROUP_JOIN}, and those
   * of ShareGroupHeartbeat.
   */
  public static final Address<ShareHeartbeat, MemberHeartbeat.Answer<PartitionId>>
      SHARE_GROUP_HEARTBEAT = new Address<>("group.share-heartbeat");

  /** Describes several share groups with their members. Errors in the results, for each group. */
  public static final Address<DescribeShareGroups, List<DescribeShareGroups.Described>>
      SHARE_GROUP_DESCRIBE = new Address<>("group.share-describe");

  /**
   * The start offsets and the lag of several share groups; asks other brokers. Errors in the
   * results, for each group and partition.
   */
  public static final Address<DescribeShareOffsets, List<DescribeShareOffsets.Result>>
      SHARE_GROUP_OFFSETS = new Address<>("group.share-offsets");

  /**
   * Sets start offsets of a share group. Errors as for {@link #GROUP_JOIN}; NON_EMPTY_GROUP;
   * GROUP_ID_NOT_FOUND for a group of another kind.
   */
  public static final Address<AlterShareOffsets, AlterShareOffsets.Result>
      SHARE_GROUP_ALTER_OFFSETS = new Address<>("group.share-alter-offsets");

  /**
   * Deletes offsets of a share group. Errors as for {@link #GROUP_JOIN}; NON_EMPTY_GROUP,
   * GROUP_ID_NOT_FOUND.
   */
  public static final Address<DeleteShareOffsets, DeleteShareOffsets.Result>
      SHARE_GROUP_DELETE_OFFSETS = new Address<>("group.share-delete-offsets");

  /**
   * The end offsets of partitions, wherever their leaders are. Errors in the results: those of
   * {@code LogAddresses.LOG_FIND_OFFSETS} and {@link Address#elsewhere}; LEADER_NOT_AVAILABLE.
   */
  public static final Address<FindEndOffsets, List<FindEndOffsets.EndOffset>> END_OFFSETS =
      new Address<>("group.end-offsets");

  /** The same for partitions that this broker leads. */
  public static final Address<FindEndOffsets, List<FindEndOffsets.EndOffset>> END_OFFSETS_HERE =
      new Address<>("group.end-offsets-here");

  /**
   * A heartbeat of a member of a streams group. Errors: GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID,
   * FENCED_MEMBER_EPOCH, GROUP_MAX_SIZE_REACHED, INVALID_REQUEST.
   */
  public static final Address<StreamsHeartbeat, StreamsHeartbeat.Result> STREAMS_HEARTBEAT =
      new Address<>("group.streams-heartbeat");

  /** Describes streams groups. Errors in the results: GROUP_ID_NOT_FOUND, INVALID_GROUP_ID. */
  public static final Address<DescribeStreamsGroups, List<DescribeStreamsGroups.Described>>
      STREAMS_DESCRIBE = new Address<>("group.streams-describe");

  /**
   * Keeps a topology description. Errors: GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID, INVALID_REQUEST,
   * STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED.
   */
  public static final Address<UpdateDescription, ErrorCode> STREAMS_UPDATE_DESCRIPTION =
      new Address<>("group.streams-update-description");

  /** Keeps why an internal topic can't be created, and warns of it. Errors: GROUP_ID_NOT_FOUND. */
  public static final Address<ReportFailedCreation, ErrorCode> STREAMS_FAILED_CREATION =
      new Address<>("group.streams-failed-creation");

  private GroupAddresses() {}
}
