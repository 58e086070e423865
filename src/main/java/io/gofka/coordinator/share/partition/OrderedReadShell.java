package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.log.message.ReadResult;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * One request's turn at a share partition with a {@link KeyOrder}. It reads further keys if too few
 * records are ready, then reads the chosen records, and reserves them. Workers decode the batches.
 */
final class OrderedReadShell {
  private static final int LOOK_AHEAD_RECORDS = 2_000;

  /** The chosen records may lie far apart. An answer has what this many reads return. */
  private static final int MAX_READS = 32;

  private final BrokerShell broker;
  private final SharePartitionShell owner;
  private final LoadedPartitionShell partition;
  private final KeyOrder order;
  private final ShareRules rules;
  private final Allowance allowance;

  OrderedReadShell(
      BrokerShell broker,
      SharePartitionShell owner,
      LoadedPartitionShell partition,
      Allowance allowance) {
    this.broker = broker;
    this.owner = owner;
    this.partition = partition;
    this.order = partition.core().keyOrder().orElseThrow();
    this.rules = owner.rules();
    this.allowance = allowance;
  }

  /** As {@link SharePartitionShell#acquire}. A failed read doesn't keep back earlier records. */
  Future<Optional<ReservedRecordsShell>> acquire(String memberId) {
    return maybeLookAhead()
        .recover(cause -> order.hasReady() ? Future.succeededFuture() : Future.failedFuture(cause))
        .compose(done -> acquireChosen(memberId));
  }

  private Future<Optional<ReservedRecordsShell>> acquireChosen(String memberId) {
    long[] offsets = isCurrent() ? partition.core().choose(allowance) : new long[0];
    if (offsets.length == 0) {
      return Future.succeededFuture(Optional.empty());
    }
    long firstReadyOffset = order.nextOffset();
    var chosen = new ChosenBatches(offsets, owner.log().maxBytes(allowance), allowance.isUnused());
    return readChosen(chosen, MAX_READS)
        .andThen(done -> broker.memory().addAnswerBytes(-chosen.sizeBytes()))
        // The choice may skip ready records. While the bucket is awaited, it must not be repeated.
        .andThen(done -> owner.log().extendWatch(offsets[0], firstReadyOffset))
        .map(
            done ->
                isCurrent() ? partition.reserve(memberId, chosen, allowance) : Optional.empty());
  }

  /** Other rules may have replaced the order, or given up a chosen record. */
  @SuppressWarnings("ReferenceEquality") // Also after a change and its reversal.
  private boolean isCurrent() {
    return !partition.isClosed() && owner.rules() == rules;
  }

  private Future<Void> maybeLookAhead() {
    long offset = order.lookAheadOffset();
    if (!order.canLookAhead()
        || order.readyCount() >= Math.min(allowance.recordsLeft(), partition.core().locksLeft())
        || (order.hasReady() && owner.log().isExhaustedAt(offset))) {
      return Future.succeededFuture();
    }
    return read(
            offset,
            Math.min(order.room(), LOOK_AHEAD_RECORDS),
            (bytes, batches) -> broker.decode(() -> new RecordKeys(offset, bytes, batches)))
        .map(
            keys -> {
              if (keys.isPresent() && isCurrent()) {
                partition.change(core -> core.onKeys(keys.get()));
              }
              return null;
            });
  }

  private Future<Void> readChosen(ChosenBatches chosen, int readsLeft) {
    if (!chosen.wantsMore() || readsLeft == 0) {
      return Future.succeededFuture();
    }
    return read(
            chosen.nextOffset(),
            chosen.nextSpan(owner.log().recordsInSmallestRead()),
            (bytes, batches) -> add(chosen, bytes, batches))
        .compose(
            added ->
                added.isPresent()
                    ? readChosen(chosen, readsLeft - 1).otherwiseEmpty()
                    : Future.succeededFuture());
  }

  /** Claims the heap before the worker fills it, because other partitions encode meanwhile. */
  private Future<ChosenBatches> add(ChosenBatches chosen, ByteBuf bytes, List<LogBatch> batches) {
    int sizeBefore = chosen.sizeBytes();
    // Compressed anew, the records may take more than they do in the log.
    long roomBytes = broker.memory().claimAnswerBytes(2L * bytes.readableBytes());
    return broker
        .decode(
            () -> {
              chosen.add(bytes, batches, roomBytes);
              return chosen;
            })
        .andThen(
            done -> broker.memory().addAnswerBytes(chosen.sizeBytes() - sizeBefore - roomBytes));
  }

  /** Reads about this number of records, and decodes them. Empty if there are none. */
  private <T> Future<Optional<T>> read(
      long offset, long records, BiFunction<ByteBuf, List<LogBatch>, Future<T>> decode) {
    return owner
        .log()
        .read(offset, owner.log().bytesFor(records), rules.isolationLevel())
        .compose(read -> decode(offset, read, decode).andThen(done -> read.records().release()));
  }

  private <T> Future<Optional<T>> decode(
      long offset, ReadResult read, BiFunction<ByteBuf, List<LogBatch>, Future<T>> decode) {
    List<LogBatch> batches;
    try {
      batches = isCurrent() ? partition.batchesOf(offset, read) : List.of();
    } catch (RuntimeException failure) {
      return Future.failedFuture(failure);
    }
    if (batches.isEmpty()) {
      return Future.succeededFuture(Optional.empty());
    }
    ByteBuf bytes = (ByteBuf) read.records().part();
    int heldBytes = bytes.readableBytes();
    broker.onHeld(heldBytes);
    return decode
        .apply(bytes, batches)
        .map(Optional::of)
        .andThen(done -> broker.onHeld(-heldBytes));
  }
}
