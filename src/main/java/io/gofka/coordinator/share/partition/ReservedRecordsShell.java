package io.gofka.coordinator.share.partition;

import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records of one read that are reserved for a request, with their bytes. Ends with {@link #deliver}
 * or {@link #giveBack}.
 */
final class ReservedRecordsShell {
  private final BrokerShell broker;
  private final LoadedPartitionShell partition;
  private final Acquisition acquisition;
  private final ByteBuf bytes;

  /** The slice keeps all of the read in memory. */
  private final int heldBytes;

  ReservedRecordsShell(
      BrokerShell broker, LoadedPartitionShell partition, Acquisition acquisition, ByteBuf read) {
    this.broker = broker;
    this.partition = partition;
    this.acquisition = acquisition;
    this.bytes = read.retainedSlice(acquisition.firstPosition(), acquisition.sizeInBytes());
    this.heldBytes = read.readableBytes();
    onHeld(heldBytes);
  }

  /** With a key order, the bytes are on the heap. */
  private void onHeld(int moreBytes) {
    broker.onHeld(moreBytes);
    if (acquisition.isOrdered()) {
      broker.memory().addAnswerBytes(moreBytes);
    }
  }

  /**
   * Whether a further read of the partition would continue behind these bytes. With a key order, a
   * lower offset may become ready at any time.
   */
  boolean canBeContinued() {
    return !acquisition.isOrdered()
        && partition.core().keyOrder().isEmpty()
        && partition.core().nextOffset() >= acquisition.endOffset();
  }

  /** Whether the answer can't get more records of the partition. */
  boolean isLastPossible() {
    return acquisition.isOrdered() || !partition.core().canAcquire();
  }

  /** Raises the delivery counts, and completes when that is committed. */
  Future<Void> count() {
    partition.core().count(acquisition.lock());
    return partition.committed();
  }

  /**
   * False when the leader or the state has been replaced: nobody could acknowledge them. Also false
   * when the key order has been set since they were chosen.
   */
  boolean isDeliverable() {
    boolean ignoresOrder = partition.core().keyOrder().isPresent() && !acquisition.isOrdered();
    return partition.isCurrent() && !ignoresOrder;
  }

  void giveBack() {
    onHeld(-heldBytes);
    bytes.release();
    partition.change(core -> core.giveBack(acquisition.lock()));
  }

  /**
   * Starts the locks.
   *
   * @param reads of one partition, ascending
   */
  static AcquireRecords.Result deliver(List<ReservedRecordsShell> reads) {
    List<AcquireRecords.Range> ranges = new ArrayList<>();
    for (ReservedRecordsShell read : reads) {
      read.onHeld(-read.heldBytes);
      read.partition.deliver(read.acquisition);
      ranges.addAll(read.acquisition.ranges());
    }
    ByteBuf[] parts = reads.stream().map(read -> read.bytes).toArray(ByteBuf[]::new);
    return new AcquireRecords.Result(
        reads.get(0).partition.partition(),
        ErrorCode.NONE,
        Optional.empty(),
        Payload.of(parts.length == 1 ? parts[0] : Unpooled.wrappedBuffer(parts)),
        ranges);
  }
}
