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
 * Appends of one partition that are written to its log with one write. Either all of them become
 * part of the log, or none.
 */
final class AppendGroup implements LogWrite {
  private final ShardPartition partition;
  private final PartitionLog log;
  private final ShardLeading leading;
  private final ShardSyncs syncs;
  private final AppendWatch watch;
  private final Optional<LedPartition> led;
  private final long timestampMs;
  private final boolean stamped;
  private final List<QueuedAppend> members = new ArrayList<>(1);
  private Optional<LogAppend> append = Optional.empty();
  private boolean waitsForGaps;
  private Map<Long, RecordBatch> lastOfProducer = Map.of();

  /**
   * @param timestampMs wall clock time of the append
   * @param stamped whether the records get that time (LogAppendTime)
   */
  AppendGroup(
      ShardPartition partition,
      ShardLeading leading,
      ShardSyncs syncs,
      AppendWatch watch,
      long timestampMs,
      boolean stamped) {
    this.partition = partition;
    this.log = partition.log();
    this.leading = leading;
    this.syncs = syncs;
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
    return members.isEmpty();
  }

  @Override
  public LogAppend append() {
    return append.orElseThrow();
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

  // ---- the result

  /** The group is part of the log: followers may receive it. */
  @Override
  public void onWritten() {
    leading.onAppended(partition, led, append());
    long logAppendTimeMs = stamped ? timestampMs : RecordBatch.NO_TIMESTAMP;
    for (QueuedAppend member : members) {
      member.onWritten();
      watch.onAppended(member, timestampMs);
      syncs.answer(partition, log, led, Parked.written(member, logAppendTimeMs));
    }
  }

  /** The repeated batch is part of the log. It waits as its first copy does. */
  void succeedAs(QueuedAppend queued, Duplicate first) {
    syncs.answer(partition, log, led, Parked.repeated(queued, first, stamped));
  }

  @Override
  public void onGone() {
    refuse(leading.lost(partition), partition.id() + " was deleted on this broker");
  }

  private void refuse(ErrorCode error, String message) {
    append.ifPresent(LogAppend::close);
    members.forEach(member -> member.refuse(error, message));
  }

  @Override
  public void onFailed() {
    append.ifPresent(LogAppend::close);
    members.forEach(QueuedAppend::refuseForStorage);
  }

  @Override
  public void onOutcomeUnknown() {
    append.ifPresent(LogAppend::close);
    members.forEach(QueuedAppend::answerOutcomeUnknown);
  }
}
