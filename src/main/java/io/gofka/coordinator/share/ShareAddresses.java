package io.gofka.coordinator.share;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.deadletter.AppendDeadLetters;
import io.gofka.coordinator.share.deadletter.WriteDeadLetters;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.MeasureShares;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.coordinator.share.session.SessionRequest;
import io.gofka.platform.bus.Address;
import java.util.List;

/**
 * The addresses of the share partitions that this broker leads. They exist several times; {@code
 * at(member.shard(shards))} selects the one for a group. The sender has checked permissions. In the
 * results, these are possible for every partition and not repeated below: NOT_LEADER_OR_FOLLOWER
 * (also when the share state is fenced), UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION,
 * UNKNOWN_SERVER_ERROR.
 */
public final class ShareAddresses {
  /**
   * Applies acknowledgements and acquires records; may wait for them. Answered by
   * SharePartitionsVerticle. Errors in the results: KAFKA_STORAGE_ERROR; for the acknowledgements
   * those of {@link #SHARE_ACKNOWLEDGE}.
   */
  public static final Address<AcquireRecords, AcquireRecords.Reply> SHARE_ACQUIRE =
      new Address<>("share.acquire");

  /**
   * Ends the wait of a {@link #SHARE_ACQUIRE} request. Answered by SharePartitionsVerticle. No
   * errors.
   */
  public static final Address<AcquireRecords.EndWait, Void> SHARE_END_WAIT =
      new Address<>("share.end-wait");

  /**
   * Applies acknowledgements. Answered by SharePartitionsVerticle. Errors in the results:
   * INVALID_RECORD_STATE when the member doesn't hold one of the records, or renewing is turned
   * off; INVALID_REQUEST; REQUEST_TIMED_OUT when it is unknown whether they are stored.
   */
  public static final Address<AcknowledgeRecords, AcknowledgeRecords.Reply> SHARE_ACKNOWLEDGE =
      new Address<>("share.acknowledge");

  /**
   * Releases all records of a member. Answered by SharePartitionsVerticle, immediately. No errors.
   */
  public static final Address<ReleaseRecords, Void> SHARE_RELEASE = new Address<>("share.release");

  /**
   * The figures for the metrics, and the stopped partitions. Answered by SharePartitionsVerticle,
   * immediately. No errors.
   */
  public static final Address<MeasureShares, MeasureShares.Measures> SHARE_MEASURE =
      new Address<>("share.measure");

  /**
   * Opens, continues or closes a share session; the reply has its partitions. Answered by
   * ShareSessionVerticle, which exists once. Errors: SHARE_SESSION_NOT_FOUND,
   * INVALID_SHARE_SESSION_EPOCH, SHARE_SESSION_LIMIT_REACHED.
   */
  public static final Address<SessionRequest, List<PartitionId>> SHARE_SESSION =
      new Address<>("share.session");

  /**
   * Ends the share sessions of the connection with this id, and releases their records. Answered by
   * ShareSessionVerticle. No errors.
   */
  public static final Address<Long, Void> SHARE_CONNECTION_CLOSED =
      new Address<>("share.connection-closed");

  /**
   * Writes dead letters, wherever the leader of their topic is. Exists once. Answered by
   * DeadLetterVerticle, which also logs the errors: UNKNOWN_TOPIC_OR_PARTITION, POLICY_VIOLATION
   * and INVALID_TOPIC_EXCEPTION for a topic that is missing or not allowed, and those of reading
   * and appending. After an error, some of them may have been written.
   */
  public static final Address<WriteDeadLetters, Long> DEAD_LETTERS_WRITE =
      new Address<>("share.write-dead-letters");

  /**
   * Appends dead letters of another broker to a partition that this one leads. Exists once.
   * Answered by DeadLetterVerticle. Errors: as above.
   */
  public static final Address<AppendDeadLetters, Void> DEAD_LETTERS_APPEND =
      new Address<>("share.append-dead-letters");

  private ShareAddresses() {}
}
