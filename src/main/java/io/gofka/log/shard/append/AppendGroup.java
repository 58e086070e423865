package io.gofka.log.shard.append;

import io.gofka.common.ErrorCode;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogWrite;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.producer.ProducerState.Duplicate;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.table.LedPartition;
import io.gofka.log.shard.table.Parked;
import io.gofka.log.shard.table.QueuedAppend;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Appends of one partition that are written to its log together, with one write and, where
 * required, one sync. Either all of them succeed or none.
 */
final class AppendGroup implements LogWrite {
  private static final short ACKS_ALL = -1;

  private final ShardPartition partition;
  private final PartitionLog log;
  private final ShardLeading leading;
  private final AppendWatch watch;
  private final Optional<LedPartition> led;
  private final long timestampMs;
  private final boolean stamped;
  private final List<QueuedAppend> members = new ArrayList<>(1);
  private List<Repetition> repetitions = List.of();
  private Optional<LogAppend> append = Optional.empty();
  private boolean waitsForGaps;
  private Map<Long, RecordBatch> lastOfProducer = Map.of();

  /** A repeated batch that is in the log already, but not yet durable. */
  private record Repetition(QueuedAppend queued, Duplicate first) {}

  /**
   * @param timestampMs wall clock time of the append
   * @param stamped whether the records get that time (LogAppendTime)
   */
  AppendGroup(
      ShardPartition partition,
      ShardLeading leading,
      AppendWatch watch,
      long timestampMs,
      boolean stamped) {
    this.partition = partition;
    this.log = partition.log();
    this.leading = leading;
    this.watch = watch;
    this.led = partition.led();
    this.timestampMs = timestampMs;
    this.stamped = stamped;
  }

  @Override
  public PartitionLog log() {
    return log;
  }

  @Override
  public long timestampMs() {
    return timestampMs;
  }

  boolean isStamped() {
    return stamped;
  }

  /** The group stays empty: the log has to store the gaps of the next append first. */
  void waitForGaps() {
    waitsForGaps = true;
  }

  boolean waitsForGaps() {
    return waitsForGaps;
  }

  boolean isEmpty() {
    return members.isEmpty() && repetitions.isEmpty();
  }

  /**
   * What is to be written; empty when the group has only repeated batches, which wait for a sync.
   */
  @Override
  public Optional<LogAppend> append() {
    return append;
  }

  // ---- which appends may join

  /**
   * Whether this append can be checked while the group isn't in the log yet. Batches of one
   * producer can only be in the same group when their sequence numbers are consecutive. All others,
   * repetitions above all, are checked after the group was written, and so is whatever follows or
   * is a transaction marker.
   */
  boolean mayFollow(QueuedAppend next) {
    if (members.isEmpty()) {
      return true;
    }
    RecordBatch batch = next.firstBatch();
    if (batch.isControl() || members.get(members.size() - 1).lastBatch().isControl()) {
      return false;
    }
    return !batch.hasProducerId() || !hasProducerOf(next) || isNext(previous(batch), batch);
  }

  /** Whether the group has a batch of the same producer. */
  boolean hasProducerOf(QueuedAppend next) {
    return next.firstBatch().hasProducerId() && previous(next.firstBatch()) != null;
  }

  private static boolean isNext(RecordBatch previous, RecordBatch batch) {
    return batch.producerEpoch() == previous.producerEpoch()
        && batch.isTransactional() == previous.isTransactional()
        && batch.baseSequence() == ((previous.lastSequence() + 1) & Integer.MAX_VALUE);
  }

  /** The last batch of the same producer in this group, null if there is none. */
  private RecordBatch previous(RecordBatch batch) {
    if (lastOfProducer.isEmpty() && !members.isEmpty()) {
      lastOfProducer = new HashMap<>();
      members.forEach(this::remember);
    }
    return lastOfProducer.get(batch.producerId());
  }

  private void remember(QueuedAppend member) {
    lastOfProducer.put(member.lastBatch().producerId(), member.lastBatch());
  }

  void begin(QueuedAppend first, LogAppend written) {
    append = Optional.of(written);
    add(first);
  }

  void add(QueuedAppend member) {
    members.add(member);
    if (!lastOfProducer.isEmpty()) {
      remember(member);
    }
  }

  /** The append is answered when the batch that it repeats is durable. */
  void addRepetition(QueuedAppend queued, Duplicate first) {
    if (repetitions.isEmpty()) {
      repetitions = new ArrayList<>(1);
    }
    repetitions.add(new Repetition(queued, first));
  }

  // ---- the result

  @Override
  public boolean mustSync() {
    return !repetitions.isEmpty()
        || append.filter(each -> log.durability().mustSync(each.endOffset())).isPresent();
  }

  /** The group is part of the log, and as durable here as required: followers may receive it. */
  @Override
  public void onWritten() {
    append.ifPresent(written -> leading.onAppended(partition, led, written));
    long logAppendTimeMs = stamped ? timestampMs : RecordBatch.NO_TIMESTAMP;
    for (QueuedAppend member : members) {
      member.onWritten();
      watch.onAppended(member, timestampMs);
      if (isAnswered(member.requiredAcks(), member.lastBatch().lastOffset())) {
        member.succeed(logAppendTimeMs, partition.visibleStartOffset());
      } else {
        leading.park(partition, led, Parked.written(member, logAppendTimeMs));
      }
    }
    repetitions.forEach(repetition -> succeedAs(repetition.queued(), repetition.first()));
  }

  /** The repeated batch is part of the log, and durable here. */
  void succeedAs(QueuedAppend queued, Duplicate first) {
    if (isAnswered(queued.requiredAcks(), first.lastOffset())) {
      queued.succeedAs(first, stamped, partition.visibleStartOffset());
    } else {
      leading.park(partition, led, Parked.repeated(queued, first, stamped));
    }
  }

  /** Whether the append can be answered without waiting for other replicas. */
  private boolean isAnswered(short requiredAcks, long lastOffset) {
    return requiredAcks != ACKS_ALL || lastOffset < log.highWatermark();
  }

  @Override
  public void onGone() {
    refuse(leading.lost(partition), partition.id() + " was deleted on this broker");
  }

  private void refuse(ErrorCode error, String message) {
    append.ifPresent(LogAppend::close);
    members.forEach(member -> member.refuse(error, message));
    repetitions.forEach(repetition -> repetition.queued().refuse(error, message));
  }

  @Override
  public void onFailed() {
    append.ifPresent(LogAppend::close);
    members.forEach(QueuedAppend::refuseForStorage);
    // The batches that they repeat are in the log and may stay there.
    repetitions.forEach(repetition -> repetition.queued().answerOutcomeUnknown());
  }

  @Override
  public void onOutcomeUnknown() {
    append.ifPresent(LogAppend::close);
    members.forEach(QueuedAppend::answerOutcomeUnknown);
    repetitions.forEach(repetition -> repetition.queued().answerOutcomeUnknown());
  }
}
