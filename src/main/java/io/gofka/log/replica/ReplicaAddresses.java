package io.gofka.log.replica;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.SampleLeaderships;
import io.gofka.log.report.ShardStopped;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.protocol.message.ReportReplicasCommand;
import java.util.List;

/**
 * The addresses of replication. Some exist once for each log shard, like the {@code LogAddresses}.
 */
public final class ReplicaAddresses {
  /**
   * Checks whether this broker still leads a partition. Needed after the end of the {@code
   * ImageAddresses.BROKER_LEASE}, before anything that only the leader may do. Answered by
   * LeadershipVerticle, after it has asked each broker that could have been elected instead. No
   * errors: without an answer from them, the verdict is UNCONFIRMED.
   */
  public static final Address<LeadershipClaim, LeadershipClaim.Verdict> CONFIRM_LEADERSHIP =
      new Address<>("replica.confirm-leadership");

  /**
   * The same for all partitions that this broker leads, with one verdict. Answered by
   * LeadershipVerticle. No errors.
   */
  public static final Address<SampleLeaderships, LeadershipClaim.Verdict> CONFIRM_ALL_LEADERSHIPS =
      new Address<>("replica.confirm-all-leaderships");

  /**
   * The latest leader epochs that this broker knows of some partitions. Answered by
   * LeadershipVerticle. No errors.
   */
  public static final Address<FindLeaderEpochs, List<Integer>> FIND_LEADER_EPOCHS =
      new Address<>("replica.find-leader-epochs");

  /**
   * Sends messages to a broker that leads partitions which this one follows. Answered by
   * ReplicaFetcherVerticle, when they are sent. Error: NETWORK_EXCEPTION when there is no stream to
   * that broker; the messages are lost.
   */
  public static final Address<ToLeader, Void> REPLICA_TO_LEADER =
      new Address<>("replica.to-leader");

  /**
   * Sends messages to a broker that follows partitions which this one leads, at {@code followerId %
   * shards}. Answered by ReplicaServerVerticle, when they are written to the stream. Error:
   * NETWORK_EXCEPTION when there is no stream to that broker; the messages are lost.
   */
  public static final Address<ToFollower, Void> REPLICA_TO_FOLLOWER =
      new Address<>("replica.to-follower");

  /**
   * Messages from a follower for partitions of one shard. Answered by LogShardVerticle. No errors.
   */
  public static final Address<FromFollower, Void> REPLICA_FROM_FOLLOWER =
      new Address<>("replica.from-follower");

  /**
   * Messages from a leader for partitions of one shard. Answered by LogShardVerticle, when it has
   * processed them; the stream is read no further until then. No errors.
   */
  public static final Address<FromLeader, Void> REPLICA_FROM_LEADER =
      new Address<>("replica.from-leader");

  /**
   * The stream to another broker is open or closed. Sent to each shard before any message from that
   * stream. Answered by LogShardVerticle. No errors.
   */
  public static final Address<StreamChanged, Void> REPLICA_STREAM = new Address<>("replica.stream");

  /**
   * Requests new ISRs for partitions that this broker leads. Answered by IsrVerticle, when the
   * active controller has decided. Errors: STALE_BROKER_EPOCH when this process isn't the
   * registered one; those of {@code CommandAddresses.ASK_CONTROLLER}; one in the result for each
   * partition.
   */
  public static final Address<ChangeIsrs, List<ErrorCode>> REPLICA_CHANGE_ISRS =
      new Address<>("replica.change-isrs");

  /**
   * Replicas of one shard that can't be used because their disk has failed. Announced by
   * LogShardVerticle whenever that changes.
   */
  public static final Announcement<ReplicasUnusable> REPLICAS_UNUSABLE =
      new Announcement<>("replica.unusable");

  /**
   * This broker leads the partition with damage that it can't repair, and another replica should
   * lead. The replica leaves the ISR for that, and joins it again as a follower.
   */
  public static final Announcement<TopicIdPartition> REPLICA_HANDS_OVER =
      new Announcement<>("replica.hands-over");

  /**
   * Sends losses and logs to the active controller, in the name of this process. Answered by
   * FailedReplicasVerticle. Errors: those of {@code Commands.REPORT_REPLICAS}.
   */
  public static final Address<ReportReplicasCommand, Void> REPLICA_REPORT =
      new Address<>("replica.report");

  /** Announced by each LogShardVerticle of a cluster's broker, before it closes its logs. */
  public static final Announcement<ShardStopped> SHARD_STOPPED =
      new Announcement<>("replica.shard-stopped");

  private ReplicaAddresses() {}
}
