package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.MeasureShares.Event;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadResult;
import io.gofka.protocol.StoppedPartition;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * A share partition whose state has been read: passes events to the core, and afterwards has its
 * changes written, its next lock ended in time, and its available records offered.
 */
final class LoadedPartitionShell {
  private static final Logger LOG = Loggers.of(LoadedPartitionShell.class);

  private final BrokerShell broker;
  private final SharePartitionShell owner;
  private final SharePartition core;
  private final StateWritesShell writes;
  private final DeadLettersShell deadLetters;
  private long lockTimer = BrokerShell.NO_TIMER;
  private long lockTimerMs = Long.MAX_VALUE;
  private boolean warnedOfStart;
  private boolean closed;

  LoadedPartitionShell(BrokerShell broker, SharePartitionShell owner, StateLoadShell.Loaded from) {
    this.broker = broker;
    this.owner = owner;
    this.core =
        new SharePartition(
            from.startOffset(),
            from.state().batches(),
            owner.rules(),
            broker.counts(),
            broker.memory(),
            broker.lockTimeMs());
    this.writes = new StateWritesShell(broker, owner, core, from.state().stateEpoch());
    this.deadLetters = new DeadLettersShell(broker, owner, this);
    // A start offset of "latest" is stored at once: the next leader would find a later one.
    if (!core.isAtRest() || from.startOffset() != from.state().startOffset()) {
      writes.writeSoon();
    }
    armLockTimer();
  }

  SharePartition core() {
    return core;
  }

  TopicIdPartition partition() {
    return owner.partition();
  }

  boolean isClosed() {
    return closed;
  }

  /**
   * Asks the image too: dropping one partition can complete an answer before the next is dropped.
   */
  boolean isCurrent() {
    return !closed && broker.leads(partition(), owner.leaderEpoch());
  }

  /**
   * False while writes fail: a request would wait for the next failure, and with it the records
   * that it has from other partitions.
   */
  boolean canCountDeliveries() {
    return !writes.isFailing();
  }

  /** See {@link StateWritesShell#committed}. */
  Future<Void> committed() {
    return writes.committed();
  }

  /** Finds out whether the stored state has been replaced, unless a write has just told. */
  void checkStateIfOlder(long ageMs) {
    if (writes.msSinceLastWrite() >= ageMs) {
      writes.writeSoon();
    }
  }

  /**
   * Reserves records of a read, of which the caller keeps its reference.
   *
   * @throws ApiException when the read has an error
   */
  Optional<ReservedRecordsShell> reserve(
      String memberId, long offset, ReadResult read, Allowance allowance) {
    List<LogBatch> batches = batchesOf(offset, read);
    return batches.isEmpty()
        ? Optional.empty()
        : reserved(
            core.reserve(memberId, offset, batches, allowance), (ByteBuf) read.records().part());
  }

  /** Reserves the records that the key order has chosen. */
  Optional<ReservedRecordsShell> reserve(
      String memberId, ChosenBatches chosen, Allowance allowance) {
    return reserved(core.reserve(memberId, chosen, allowance), chosen.bytes());
  }

  private Optional<ReservedRecordsShell> reserved(Acquisition acquisition, ByteBuf bytes) {
    if (acquisition.ranges().isEmpty()) {
      afterChange();
      return Optional.empty();
    }
    return Optional.of(new ReservedRecordsShell(broker, this, acquisition, bytes));
  }

  /**
   * The batches of a read. Without any, the partition has skipped deleted records, or now waits for
   * the log.
   *
   * @throws ApiException when the read has an error
   */
  List<LogBatch> batchesOf(long offset, ReadResult read) {
    if (read.error() == ErrorCode.OFFSET_OUT_OF_RANGE) {
      onOutOfRange(offset, read);
      return List.of();
    }
    if (read.error() != ErrorCode.NONE) {
      if (read.error() == ErrorCode.KAFKA_STORAGE_ERROR && read.highWatermark() >= 0) {
        // The bucket has failed. Clients ask again without a pause, so the next read waits.
        owner.log().watch(offset, owner.rules().isolationLevel());
      }
      throw new ApiException(read.error(), partition() + " can't be read here now");
    }
    if (read.records().size() == 0) {
      owner.log().watch(offset, owner.rules().isolationLevel());
      return List.of();
    }
    ByteBuf bytes = (ByteBuf) read.records().part();
    List<LogBatch> batches = LogBatch.scan(bytes, read.abortedTransactions());
    owner.log().onRead(batches);
    return batches;
  }

  private void onOutOfRange(long offset, ReadResult read) {
    if (offset < read.logStartOffset()) {
      core.onLogStart(read.logStartOffset());
      afterChange();
      return;
    }
    if (!warnedOfStart) {
      warnedOfStart = true;
      LOG.warn(
          "{} continues at offset {}, but the log ends at {}. Records in between will be skipped;"
              + " reset the group's offsets to have them delivered",
          owner,
          offset,
          read.highWatermark());
    }
    IsolationLevel isolation = owner.rules().isolationLevel();
    boolean committed = isolation == IsolationLevel.READ_COMMITTED;
    owner.log().watch(committed ? read.lastStableOffset() : read.highWatermark(), isolation);
  }

  /**
   * Starts no write: the caller asks for {@link #committed}, possibly after more changes.
   *
   * @throws ApiException as {@link SharePartition#acknowledge}
   */
  void acknowledge(String memberId, List<Acknowledgement> acknowledgements) {
    core.acknowledge(memberId, acknowledgements, broker.lockTimeMs());
    armLockTimer();
    owner.offerSoon();
  }

  void deliver(Acquisition acquisition) {
    core.deliver(acquisition.lock(), broker.lockTimeMs());
    for (AcquireRecords.Range range : acquisition.ranges()) {
      broker.counts().add(Event.DELIVERED, range.lastOffset() - range.firstOffset() + 1);
    }
    armLockTimer();
  }

  /** Changes the core, unless it is closed. */
  void change(Consumer<SharePartition> event) {
    if (!closed) {
      event.accept(core);
      afterChange();
    }
  }

  void onRules(ShareRules rules) {
    owner.log().stopWatching(); // The isolation level may be another one.
    change(partition -> partition.onRules(rules));
  }

  /** A lock may have expired. */
  void onTime() {
    broker.cancel(lockTimer);
    lockTimerMs = Long.MAX_VALUE;
    change(partition -> partition.onTime(broker.lockTimeMs()));
  }

  void onCommitted() {
    deadLetters.maybeWrite();
    owner.offerSoon(); // Runs that were joined may have made room.
  }

  private void afterChange() {
    if (core.needsWrite()) {
      writes.writeSoon();
    }
    armLockTimer();
    owner.offerSoon();
  }

  /** A timer that is too early stays: most locks end by an acknowledgement. */
  private void armLockTimer() {
    if (core.nextExpiryMs() < lockTimerMs) {
      broker.cancel(lockTimer);
      lockTimerMs = core.nextExpiryMs();
      lockTimer = broker.after(lockTimerMs - broker.lockTimeMs(), this::onTime);
    }
  }

  /** See {@link KeyOrder#stoppedBy}. */
  Optional<StoppedPartition> stopped() {
    return core.keyOrder()
        .flatMap(KeyOrder::stoppedBy)
        .map(
            by ->
                new StoppedPartition(
                    partition().topicPartition(),
                    by.offset(),
                    by.deliveryCount(),
                    by.waitingRecords()));
  }

  boolean isAtRest() {
    return core.isAtRest() && !writes.isBusy();
  }

  void close(ApiException cause) {
    closed = true;
    core.forgetKeys();
    broker.cancel(lockTimer);
    writes.close(cause);
  }
}
