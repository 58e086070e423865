package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.replica.LeadershipClaim;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The addresses of the partition logs. Those that LogShardVerticle answers exist once for each log
 * shard; {@code at(shard)} selects one. In their results, NOT_LEADER_OR_FOLLOWER,
 * UNKNOWN_TOPIC_OR_PARTITION and KAFKA_STORAGE_ERROR are possible for every partition and not
 * repeated below.
 */
public final class LogAddresses {
  /**
   * Appends record batches to partitions of one shard. Answered by LogShardVerticle, when the
   * records are as durable as requested. Errors in the results: NOT_ENOUGH_REPLICAS,
   * NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT, POLICY_VIOLATION for a mirrored topic, and
   * those for invalid records or sequence numbers.
   */
  public static final Address<AppendRecords, List<AppendResult>> LOG_APPEND =
      new Address<>("log.append");

  /**
   * Writes the markers that end transactions in partitions of one shard. Answered by
   * LogShardVerticle. Errors in the results: INVALID_PRODUCER_EPOCH,
   * TRANSACTION_COORDINATOR_FENCED, NOT_ENOUGH_REPLICAS, POLICY_VIOLATION for a mirrored topic.
   */
  public static final Address<WriteTransactionMarkers, List<WriteTransactionMarkers.Written>>
      LOG_WRITE_MARKERS = new Address<>("log.write-markers");

  /**
   * Appends batches of a mirror's source to partitions of one shard. Answered by LogShardVerticle.
   * Errors in the results: POLICY_VIOLATION unless the topic is COPYING, OFFSET_OUT_OF_RANGE when
   * the log ends elsewhere or after the first batch's base offset, CORRUPT_MESSAGE, INVALID_RECORD
   * for magic 0 and 1, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, NOT_ENOUGH_REPLICAS,
   * REQUEST_TIMED_OUT.
   */
  public static final Address<AppendMirrored, List<AppendResult>> LOG_APPEND_MIRRORED =
      new Address<>("log.append-mirrored");

  /**
   * Looks up the offsets and the last batch of partitions of one shard. Answered by
   * LogShardVerticle. Errors in the results: FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH.
   */
  public static final Address<FindMirroredEnds, List<FindMirroredEnds.End>> LOG_FIND_MIRRORED_ENDS =
      new Address<>("log.find-mirrored-ends");

  /**
   * Moves the log start offsets of mirrored partitions of one shard. Answered by LogShardVerticle.
   * Errors in the results: POLICY_VIOLATION unless the topic is COPYING, OFFSET_OUT_OF_RANGE when
   * the log ends elsewhere, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, NOT_ENOUGH_REPLICAS,
   * REQUEST_TIMED_OUT.
   */
  public static final Address<MoveMirroredStarts, List<MoveMirroredStarts.Moved>>
      LOG_MOVE_MIRRORED_STARTS = new Address<>("log.move-mirrored-starts");

  /**
   * Prepares mirrored partitions of one shard for their promotion. Answered by LogShardVerticle.
   * Errors in the results: POLICY_VIOLATION unless the topic is ENDING, FENCED_LEADER_EPOCH,
   * UNKNOWN_LEADER_EPOCH, NOT_ENOUGH_REPLICAS, REQUEST_TIMED_OUT.
   */
  public static final Address<EndMirroring, List<EndMirroring.Ended>> LOG_END_MIRRORING =
      new Address<>("log.end-mirroring");

  /**
   * Reads records from partitions of one shard; may wait for new ones. Answered by
   * LogShardVerticle. Errors in the results: OFFSET_OUT_OF_RANGE, FENCED_LEADER_EPOCH,
   * UNKNOWN_LEADER_EPOCH.
   */
  public static final Address<ReadRecords, List<ReadResult>> LOG_READ = new Address<>("log.read");

  /**
   * Ends the wait of a {@link #LOG_READ} request, which is then answered with the records that
   * there are. Answered by LogShardVerticle. No errors.
   */
  public static final Address<ReadRecords.CompleteRead, Void> LOG_COMPLETE_READ =
      new Address<>("log.complete-read");

  /**
   * Looks up offsets by timestamp, or those of the log's start and end, in partitions of one shard.
   * Answered by LogShardVerticle. Errors in the results: OFFSET_NOT_AVAILABLE, UNSUPPORTED_VERSION,
   * FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH.
   */
  public static final Address<FindOffsets, List<FindOffsets.Found>> LOG_FIND_OFFSETS =
      new Address<>("log.find-offsets");

  /**
   * Looks up the end offsets of leader epochs in partitions of one shard. Answered by
   * LogShardVerticle. Errors in the results: FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH.
   */
  public static final Address<FindEpochEnds, List<FindEpochEnds.EpochEnd>> LOG_FIND_EPOCH_ENDS =
      new Address<>("log.find-epoch-ends");

  /**
   * The leader epochs in the log of one partition. Answered by LogShardVerticle. Errors:
   * NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH.
   */
  public static final Address<ListLeaderEpochs, List<OffsetAndEpoch>> LOG_LIST_EPOCHS =
      new Address<>("log.list-epochs");

  /**
   * Moves the log start offsets of partitions of one shard forward. Answered by LogShardVerticle.
   * Errors in the results: OFFSET_OUT_OF_RANGE, POLICY_VIOLATION, INVALID_TOPIC_EXCEPTION,
   * REQUEST_TIMED_OUT.
   */
  public static final Address<DeleteRecordsBefore, List<DeleteRecordsBefore.Deleted>>
      LOG_DELETE_RECORDS = new Address<>("log.delete-records");

  /**
   * Finds the log of one shard that needs compaction most; empty if none does. Answered by
   * LogShardVerticle. No errors.
   */
  public static final Address<FindDirtiestLog, Optional<FindDirtiestLog.DirtyLog>>
      LOG_FIND_DIRTIEST = new Address<>("log.find-dirtiest");

  /**
   * Starts the compaction of one log. Answered by LogShardVerticle, immediately, with whether it
   * has started. No errors.
   */
  public static final Address<CleanLog, Boolean> LOG_CLEAN = new Address<>("log.clean");

  /**
   * A compaction started by {@link #LOG_CLEAN} has ended, with or without success. Announced by
   * LogShardVerticle.
   */
  public static final Announcement<CleanLog.Ended> LOG_CLEANING_ENDED =
      new Announcement<>("log.cleaning-ended");

  /**
   * Waits until no log of this node is due for compaction: a test has moved the clock on. Answered
   * by LogCleanerVerticle; after some seconds also when a log can't be compacted. No errors.
   */
  public static final Address<CleanLog.AwaitAll, Void> LOG_AWAIT_CLEAN =
      new Address<>("log.await-clean");

  /** Lists the active producers of partitions of one shard. Answered by LogShardVerticle. */
  public static final Address<DescribeProducers, List<DescribeProducers.Described>>
      LOG_DESCRIBE_PRODUCERS = new Address<>("log.describe-producers");

  /**
   * Sizes and offsets of all logs of one shard, and the states of the log directories. Answered by
   * LogShardVerticle. No errors.
   */
  public static final Address<DescribeLogs, DescribeLogs.LogDescriptions> LOG_DESCRIBE =
      new Address<>("log.describe");

  /**
   * Moves logs of one shard to other log directories of this broker. Answered by LogShardVerticle.
   * Errors in the results: LOG_DIR_NOT_FOUND, REPLICA_NOT_AVAILABLE.
   */
  public static final Address<MoveLogs, List<MoveLogs.Moved>> LOG_MOVE = new Address<>("log.move");

  /**
   * States of the log directories as one shard sees them. Announced by LogShardVerticle after its
   * start, and whenever a directory or a partition has failed or works again.
   */
  public static final Announcement<LogDirState.Changed> LOG_DIRECTORIES_CHANGED =
      new Announcement<>("log.directories-changed");

  /**
   * All log directories have failed for good; the node stops. Announced by LogShardVerticle,
   * possibly more than once.
   */
  public static final Announcement<LogDirState.AllBroken> LOG_DIRECTORIES_BROKEN =
      new Announcement<>("log.directories-broken");

  /**
   * Finds the brokers that may have been elected leader of a partition without this broker's
   * knowledge. Answered by LogShardVerticle. Error: NOT_LEADER_OR_FOLLOWER when this broker doesn't
   * lead the partition in the given leader epoch.
   */
  public static final Address<LeadershipClaim, SortedSet<Integer>> LOG_FIND_SUCCESSORS =
      new Address<>("log.find-successors");

  /**
   * The same for all partitions that one shard leads: each possible set of such brokers, with one
   * partition that they could have taken over. Answered by LogShardVerticle. No errors.
   */
  public static final Address<SampleLeaderships, Map<SortedSet<Integer>, LeadershipClaim>>
      LOG_SAMPLE_LEADERSHIPS = new Address<>("log.sample-leaderships");

  /** Figures of one shard for the metrics. Answered by LogShardVerticle. No errors. */
  public static final Address<MeasureLogs, MeasureLogs.LogMeasures> LOG_MEASURE =
      new Address<>("log.measure");

  /** The open transactions in one shard's partitions. Answered by LogShardVerticle. No errors. */
  public static final Address<FindOpenTransactions, FindOpenTransactions.Found>
      LOG_OPEN_TRANSACTIONS = new Address<>("log.open-transactions");

  /** For the search for orphaned transactions. Answered by LogShardVerticle. No errors. */
  public static final Address<FindDoubtfulTransactions, FindDoubtfulTransactions.Found>
      LOG_DOUBTFUL_TRANSACTIONS = new Address<>("log.doubtful-transactions");

  /** How much the logs of one shard need. Answered by LogShardVerticle. No errors. */
  public static final Address<MeasureDirectories, MeasureDirectories.Used> LOG_MEASURE_DIRECTORIES =
      new Address<>("log.measure-directories");

  /**
   * Offsets and sizes of some partitions of one shard, for the dashboard. Answered by
   * LogShardVerticle, without those that this broker doesn't lead now. No errors.
   */
  public static final Address<MeasurePartitions, List<MeasurePartitions.Measured>>
      LOG_MEASURE_PARTITIONS = new Address<>("log.measure-partitions");

  /**
   * How many records producers have appended to partitions of one shard, for the dashboard.
   * Answered by LogShardVerticle. No errors.
   */
  public static final Address<CountAppends, CountAppends.Appended> LOG_COUNT_APPENDS =
      new Address<>("log.count-appends");

  /**
   * Which clients append to partitions of one shard, for the dashboard. Answered by
   * LogShardVerticle. No errors.
   */
  public static final Address<WatchProducers, WatchProducers.Counted> LOG_WATCH_PRODUCERS =
      new Address<>("log.watch-producers");

  /**
   * Some of the records that are appended to partitions of one shard, for the dashboard. Answered
   * by LogShardVerticle. No errors.
   */
  public static final Address<SampleRecords, SampleRecords.Samples> LOG_SAMPLE_RECORDS =
      new Address<>("log.sample-records");

  /**
   * The same as {@code TransactionAddresses.TRANSACTION_PARTITIONS}, wherever the coordinator is.
   * Answered by TransactionRouterVerticle. Errors in the results only.
   */
  public static final Address<PartitionsInTransaction, List<ErrorCode>>
      TRANSACTION_PARTITIONS_ANYWHERE = new Address<>("transaction.partitions-anywhere");

  /**
   * The meta of the last piece of a pointer whose end is above its start. Served once for a broker
   * that has a bucket. KAFKA_STORAGE_ERROR when the bucket fails.
   */
  public static final Address<TierPointer, PieceMeta> LOG_READ_LAST_META =
      new Address<>("log.read-last-meta");

  /**
   * Answered at once with what the cache has, for each part; downloads of the rest begin. Served
   * once for a broker that has a bucket, like the next two.
   */
  public static final Address<ReadRemote, List<ReadRemote.Result>> LOG_READ_REMOTE =
      new Address<>("log.read-remote");

  /** True when one part has records or a failure; false after {@code remote.fetch.max.wait.ms}. */
  public static final Address<ReadRemote, Boolean> LOG_AWAIT_REMOTE =
      new Address<>("log.await-remote");

  /** KAFKA_STORAGE_ERROR when the bucket fails. */
  public static final Address<FindRemote, Optional<FindOffsets.Found>> LOG_FIND_REMOTE =
      new Address<>("log.find-remote");

  /** The tiered partitions that one shard leads. Answered by LogShardVerticle. No errors. */
  public static final Address<MeasureTiers, List<MeasureTiers.Partition>> LOG_MEASURE_TIERS =
      new Address<>("log.measure-tiers");

  /**
   * Whether this broker reaches the bucket, and its tiered partitions. Answered by TierVerticle,
   * which only a broker with a bucket has. No errors.
   */
  public static final Address<MeasureTiers, MeasureTiers.Status> TIER_STATUS =
      new Address<>("tier.status");

  /**
   * Sends a change to the controller, together with others. Answered by TierVerticle. Errors: those
   * of {@code Commands.UPDATE_TIERS}.
   */
  public static final Address<TierUpdate, Void> TIER_UPDATE = new Address<>("tier.update");

  /**
   * Answered by TierVerticle. Errors: those of {@code Commands.BEGIN_ROUND}; KAFKA_STORAGE_ERROR;
   * POLICY_VIOLATION during another claim.
   */
  public static final Address<ClaimBucket, Void> TIER_CLAIM = new Address<>("tier.claim");

  /** Changes nothing. The same errors. */
  public static final Address<ClaimBucket, ClaimBucket.Preview> TIER_PREVIEW_CLAIM =
      new Address<>("tier.preview-claim");

  /**
   * Only for the demo and for test clusters. Answered by LogShardVerticle; empty if nothing was
   * damaged. No errors.
   */
  public static final Address<DamageBatch, Optional<DamageBatch.Damaged>> LOG_DAMAGE_BATCH =
      new Address<>("log.damage-batch");

  /**
   * Begins to scrub logs of one shard. Answered by LogShardVerticle at once; {@link
   * #LOG_DESCRIBE_DAMAGE} has the progress. No errors.
   */
  public static final Address<ScrubLogs, Void> LOG_SCRUB = new Address<>("log.scrub");

  /**
   * Names a partition's lost offsets, and begins to give them up. Answered by LogShardVerticle;
   * {@link #LOG_DESCRIBE_DAMAGE} has the progress. Errors: NOT_LEADER_OR_FOLLOWER,
   * UNKNOWN_TOPIC_OR_PARTITION, KAFKA_STORAGE_ERROR.
   */
  public static final Address<GiveUpRecords, GiveUpRecords.Lost> LOG_GIVE_UP =
      new Address<>("log.give-up");

  /** The damage and the scrubs of one shard. Answered by LogShardVerticle. No errors. */
  public static final Address<DescribeDamage, DescribeDamage.Report> LOG_DESCRIBE_DAMAGE =
      new Address<>("log.describe-damage");

  /**
   * Batches for the repair of another replica. Answered by LogShardVerticle; without a shard's
   * number, for any partition of the broker. No errors.
   */
  public static final Address<CopyBatches, CopyBatches.Copy> LOG_COPY_BATCHES =
      new Address<>("log.copy-batches");

  private LogAddresses() {}
}
