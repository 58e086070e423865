package io.gofka.log.shard.append;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.log.message.ContentCheck;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.QueuedAppend;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.record.BatchValidator;
import io.gofka.protocol.record.CheckedRecords;
import io.gofka.protocol.record.Recompressor;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordContent;
import io.gofka.protocol.record.RecordRules;
import io.gofka.protocol.record.RecordsRefusedException;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;

/**
 * Checks appends: whether this broker may accept them now, and whether the records are valid for
 * their topic.
 *
 * <p>Checking the records of a usual batch costs less than handing it to a worker thread. Workers
 * check large batches, those that have to be recompressed, and all but the smallest once the
 * current turn of the event loop has taken long: no client can block the event loop by what it
 * sends.
 */
final class AppendChecks {
  private static final Logger LOG = Loggers.of(AppendChecks.class);

  private static final short ACKS_ALL = -1;

  /** Up to this size, uncompressed records are checked on the event loop. */
  private static final int MAX_PLAIN_BYTES = 2 << 20;

  /** Compressed records are checked on the event loop if they inflate to no more than this. */
  private static final int MAX_INFLATED_BYTES = 512 * 1024;

  /** Above this compressed size, inflating on the event loop isn't attempted. */
  private static final int MAX_COMPRESSED_BYTES = MAX_INFLATED_BYTES / 2;

  /** Once a turn of the event loop has taken this long, workers check the remaining records. */
  private static final long MAX_TURN_MS = 2;

  /**
   * Uncompressed records up to this size are checked on the event loop even then: handing them to a
   * worker would take it longer.
   */
  static final int SMALL_BYTES = 4 * 1024;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private long turnBeganMs;

  AppendChecks(PartitionTable table, Loop loop, ShardWork work) {
    this.table = table;
    this.loop = loop;
    this.work = work;
  }

  /** The first append of an event loop turn has arrived. */
  void beginTurn() {
    turnBeganMs = loop.nowMs();
  }

  /**
   * When this returns, the append is accepted, refused, or being checked by a worker.
   *
   * @param checked called later, when a worker has finished
   */
  void check(QueuedAppend queued, Runnable checked) {
    ShardPartition partition = queued.partition();
    try {
      if (partition.state() != LogState.OPENING) {
        checkLeader(queued);
      }
      checkOrigin(queued);
      checkAllowed(queued);
      ByteBuf records = queued.records();
      if (queued.isMirrored()) {
        queued.accepted(mirrored(queued), records.readableBytes());
        return;
      }
      if (!queued.isFromClient()) {
        queued.accepted(BatchValidator.batches(records), records.readableBytes());
        return;
      }
      RecordRules rules = partition.config().rules();
      RecordBatch batch = BatchValidator.singleBatch(records);
      BatchValidator.checkHeader(batch, rules);
      checkTransactionalId(queued, batch);
      checkProducer(queued, batch);
      queued.maybeBeginContentCheck();
      Optional<CheckedRecords> found = checkAtOnce(batch, rules, observer(queued));
      if (found.isPresent()) {
        accept(queued, batch, found.get());
        maybeCheckContent(queued, batch, checked);
      } else {
        checkOnWorker(queued, batch, rules, checked);
      }
    } catch (RecordsRefusedException refused) {
      queued.refuse(refused);
    } catch (ApiException refused) {
      queued.refuse(refused.errorCode(), refused.getMessage());
    } catch (RuntimeException | Error failure) {
      // For example out of memory, or a codec's library is missing. Unanswered, the append would
      // block those behind it forever.
      LOG.error("Failed to check records for {}", queued.id(), failure);
      queued.refuseForStorage();
    }
  }

  /**
   * Whether the records may be appended now. Checked when they arrive and again right before they
   * are appended: if the leader epoch has changed in between they must be refused, even when this
   * broker leads again.
   *
   * @throws ApiException NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH,
   *     UNKNOWN_TOPIC_OR_PARTITION, KAFKA_STORAGE_ERROR
   */
  void checkLeader(QueuedAppend queued) {
    ShardPartition partition = queued.partition();
    table.checkWritable(partition);
    partition.leaderLog(queued.expectedLeaderEpoch());
    if (partition.leaderEpoch() != queued.leaderEpoch()) {
      throw new ApiException(
          ErrorCode.NOT_LEADER_OR_FOLLOWER,
          queued.id()
              + " has leader epoch "
              + partition.leaderEpoch()
              + ", the records arrived in epoch "
              + queued.leaderEpoch());
    }
    checkEpochHasBegun(partition);
  }

  /**
   * Refuses appends to a log that has records of a later leader epoch than the current one. Either
   * the log is damaged in a field that no CRC covers, or this broker's metadata is outdated.
   * Records appended after those would be removed by the next recovery.
   */
  private static void checkEpochHasBegun(ShardPartition partition) {
    int latest = partition.log().latestEpoch();
    if (latest > partition.leaderEpoch()) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          partition.id()
              + " has leader epoch "
              + partition.leaderEpoch()
              + ", its log has records of epoch "
              + latest);
    }
  }

  /**
   * Checked when the records arrive and again right before they are appended.
   *
   * @throws ApiException POLICY_VIOLATION, see {@link TopicWriters}
   */
  void checkOrigin(QueuedAppend queued) {
    queued.partition().checkWriter(queued.origin());
  }

  /** Puts the leader epoch into a mirror's batches, and checks them as a follower does. */
  private static List<RecordBatch> mirrored(QueuedAppend queued) throws RecordsRefusedException {
    int epoch = queued.leaderEpoch();
    for (RecordBatch batch : BatchValidator.batches(queued.records())) {
      if (batch.nextOffset() < 0) {
        throw new ApiException(ErrorCode.CORRUPT_MESSAGE, batch + " has invalid offsets");
      }
      batch.assign(batch.baseOffset(), epoch);
    }
    return BatchesWithOffsets.check(
        queued.records(), queued.expectedOffset().orElseThrow(), epoch, epoch);
  }

  private static void checkAllowed(QueuedAppend queued) {
    if (queued.isFromClient() && TopicImage.isInternal(queued.id().topic())) {
      throw new ApiException(
          ErrorCode.INVALID_TOPIC_EXCEPTION,
          "Cannot append to internal topic " + queued.id().topic() + ": only brokers write to it");
    }
  }

  /**
   * Whether the ISR is large enough; checked right before the records are appended.
   *
   * @throws ApiException NOT_ENOUGH_REPLICAS
   */
  static void checkInSync(QueuedAppend queued) {
    ShardPartition partition = queued.partition();
    // Never more than the partition has replicas, as in Kafka.
    int replicas = partition.image().replicas().size();
    int minIsr = Math.min(partition.config().minInsyncReplicas(), replicas);
    if (queued.requiredAcks() == ACKS_ALL && partition.isrSize() < minIsr && !endsGap(queued)) {
      throw new ApiException(
          ErrorCode.NOT_ENOUGH_REPLICAS,
          "Messages are rejected with fewer in-sync replicas than required: "
              + queued.id()
              + " has "
              + partition.isrSize()
              + " in-sync replicas, min.insync.replicas is "
              + minIsr);
    }
    if (queued.requiredAcks() == ACKS_ALL && partition.hasTooManyParked()) {
      throw new ApiException(
          ErrorCode.NOT_ENOUGH_REPLICAS,
          "too many appends to " + queued.id() + " are waiting for in-sync replicas");
    }
  }

  /** No follower can join the ISR before this append, see {@link PartitionLog#batchesEndOffset}. */
  private static boolean endsGap(QueuedAppend queued) {
    PartitionLog log = queued.partition().log();
    return log.batchesEndOffset() < log.logEndOffset();
  }

  /** Without a transactional id, nobody has checked that the client may use this producer id. */
  private static void checkTransactionalId(QueuedAppend queued, RecordBatch batch) {
    if (batch.isTransactional() && !queued.hasTransactionalId()) {
      throw new ApiException(
          ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
          "producer "
              + batch.producerId()
              + " sends transactional records without a transactional id");
    }
  }

  private void checkProducer(QueuedAppend queued, RecordBatch batch) {
    Optional<String> refusal = refusalOfProducer(queued, batch);
    if (refusal.isPresent()) {
      throw new ApiException(ErrorCode.POLICY_VIOLATION, refusal.get());
    }
  }

  /**
   * Whether {@link #check} will refuse the producer. The partition must not be added to its
   * transaction then: the marker would be applied to the source's producer with the same id.
   */
  boolean refusesProducer(QueuedAppend queued) {
    return queued.header().flatMap(batch -> refusalOfProducer(queued, batch)).isPresent();
  }

  private Optional<String> refusalOfProducer(QueuedAppend queued, RecordBatch batch) {
    return TopicWriters.refusalOf(table.image(), queued.id(), batch.producerId());
  }

  // ---- the records

  /** Empty when a worker has to check it. */
  private Optional<CheckedRecords> checkAtOnce(
      RecordBatch batch, RecordRules rules, Optional<RecordContent.Observer> observer)
      throws RecordsRefusedException {
    int maxBytes = batch.isCompressed() ? MAX_COMPRESSED_BYTES : MAX_PLAIN_BYTES;
    boolean small = !batch.isCompressed() && batch.sizeInBytes() <= SMALL_BYTES;
    if (BatchValidator.needsRecompression(batch, rules)
        || batch.sizeInBytes() > maxBytes
        || (!small && loop.nowMs() - turnBeganMs > MAX_TURN_MS)) {
      return Optional.empty();
    }
    return BatchValidator.checkRecords(
            batch, rules, loop.timestampMs(), MAX_INFLATED_BYTES, observer)
        .filter(CheckedRecords::inOrder);
  }

  private static void accept(QueuedAppend queued, RecordBatch batch, CheckedRecords found) {
    batch.correct(found.maxTimestampMs());
    queued.accepted(List.of(batch), batch.sizeInBytes());
  }

  private sealed interface Verdict {}

  private record Accepted(CheckedRecords found) implements Verdict {}

  /**
   * @param batch to be written instead of the producer's
   */
  private record Rewritten(ByteBuf batch) implements Verdict {}

  private record Refused(RecordsRefusedException why) implements Verdict {}

  private void checkOnWorker(
      QueuedAppend queued, RecordBatch batch, RecordRules rules, Runnable checked) {
    long timestampMs = loop.timestampMs();
    Optional<RecordContent.Observer> observer = observer(queued);
    work.inflate(
        queued.partition(),
        () -> checkRecords(batch, rules, timestampMs, observer),
        verdict -> {
          settle(queued, batch, verdict);
          maybeCheckContent(queued, batch, checked);
          checked.run();
        },
        () -> {
          queued.refuseForStorage();
          checked.run();
        });
  }

  private static Verdict checkRecords(
      RecordBatch batch,
      RecordRules rules,
      long timestampMs,
      Optional<RecordContent.Observer> observer) {
    try {
      CheckedRecords found = BatchValidator.checkRecords(batch, rules, timestampMs, observer);
      if (found.inOrder() && !BatchValidator.needsRecompression(batch, rules)) {
        return new Accepted(found);
      }
      Compression target =
          rules.compression().orElseGet(() -> Compression.of(batch.codec().orElseThrow()));
      return new Rewritten(
          Recompressor.recompress(
              batch, found, target, rules.maxMessageBytes(), PooledByteBufAllocator.DEFAULT));
    } catch (RecordsRefusedException refused) {
      return new Refused(refused);
    }
  }

  private static void settle(QueuedAppend queued, RecordBatch batch, Verdict verdict) {
    switch (verdict) {
      case Refused(RecordsRefusedException why) -> queued.refuse(why);
      case Rewritten rewritten -> queued.acceptedAs(rewritten.batch());
      case Accepted accepted -> accept(queued, batch, accepted.found());
    }
  }

  // ---- schema validation

  private static Optional<RecordContent.Observer> observer(QueuedAppend queued) {
    return queued.contentCheck().map(ContentCheck::observer);
  }

  private void maybeCheckContent(QueuedAppend queued, RecordBatch batch, Runnable checked) {
    if (queued.contentCheck().isEmpty() || queued.isAnswered()) {
      return;
    }
    CompletableFuture<ContentCheck.Verdict> verdict = queued.contentCheck().get().judge(batch);
    if (verdict.isDone()) {
      queued.onContentVerdict(verdict.join());
    } else {
      // The verdict may come on any thread.
      var _ =
          verdict.thenAccept(
              late ->
                  loop.soon(
                      () -> {
                        queued.onContentVerdict(late);
                        checked.run();
                      }));
    }
  }
}
