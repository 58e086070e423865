package io.gofka.coordinator.share.partition;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateBatch;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateResult;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/** The stored state of one share partition, offset by offset, by the rules of the coordinator. */
final class MemoryShareState {
  int stateEpoch = 1;
  int leaderEpoch = ShareState.NOT_SET;
  long startOffset = ShareState.NOT_SET;
  boolean exists = true;
  int writes;

  /** Kept below the start offset too, for assertions. */
  private final TreeMap<Long, StateBatch> offsets = new TreeMap<>();

  void reset(long offset) {
    stateEpoch++;
    leaderEpoch = ShareState.NOT_SET;
    startOffset = offset;
    offsets.clear();
  }

  int deliveryCount(long offset) {
    return offsets.containsKey(offset) ? offsets.get(offset).deliveryCount() : 0;
  }

  boolean isComplete(long offset) {
    return offset < startOffset
        || (offsets.containsKey(offset) && offsets.get(offset).deliveryState().isComplete());
  }

  /** How many batches the coordinator would store. */
  int rangeCount() {
    int count = 0;
    StateBatch last = null;
    for (StateBatch one : offsets.tailMap(startOffset).values()) {
      boolean continues =
          last != null
              && last.lastOffset() + 1 == one.firstOffset()
              && last.deliveryState() == one.deliveryState()
              && last.deliveryCount() == one.deliveryCount();
      count += continues ? 0 : 1;
      last = one;
    }
    return count;
  }

  StateResult apply(StateOperation operation) {
    if (operation instanceof StateOperation.ReadSummary) {
      return StateResult.of(exists ? state() : ShareState.NONE);
    }
    if (!exists) {
      return StateResult.failed(ErrorCode.GROUP_ID_NOT_FOUND, "not initialized");
    }
    return operation instanceof StateOperation.Read read
        ? read(read)
        : write((StateOperation.Write) operation);
  }

  private StateResult read(StateOperation.Read read) {
    if (read.leaderEpoch() < leaderEpoch) {
      return StateResult.failed(ErrorCode.FENCED_LEADER_EPOCH, "fenced");
    }
    read.epochEnd()
        .filter(end -> end.leaderEpoch() == leaderEpoch)
        .ifPresent(
            end -> {
              startOffset = Math.min(startOffset, end.offset());
              offsets.tailMap(end.offset()).clear();
            });
    leaderEpoch = read.leaderEpoch();
    return StateResult.of(state());
  }

  private StateResult write(StateOperation.Write write) {
    if (write.leaderEpoch() < leaderEpoch) {
      return StateResult.failed(ErrorCode.FENCED_LEADER_EPOCH, "fenced");
    }
    if (write.stateEpoch() != stateEpoch) {
      return StateResult.failed(ErrorCode.FENCED_STATE_EPOCH, "fenced");
    }
    writes++;
    startOffset = Math.max(startOffset, write.startOffset());
    for (StateBatch batch : write.batches()) {
      for (long offset = batch.firstOffset(); offset <= batch.lastOffset(); offset++) {
        var one = new StateBatch(offset, offset, batch.deliveryState(), batch.deliveryCount());
        offsets.merge(offset, one, MemoryShareState::later);
      }
    }
    return StateResult.DONE;
  }

  private static StateBatch later(StateBatch one, StateBatch other) {
    return new StateBatch(
        one.firstOffset(),
        one.lastOffset(),
        Collections.max(List.of(one.deliveryState(), other.deliveryState())),
        Math.max(one.deliveryCount(), other.deliveryCount()));
  }

  private ShareState state() {
    return new ShareState(
        stateEpoch,
        leaderEpoch,
        startOffset,
        0,
        List.copyOf(offsets.tailMap(startOffset).values()));
  }
}
