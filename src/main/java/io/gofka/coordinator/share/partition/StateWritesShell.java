package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Writes the changes of one share partition to the share coordinator, one write at a time; what
 * changes meanwhile goes into the next one. A write with an unknown outcome is repeated as part of
 * the next one. Reading the state again instead would count deliveries that have not happened.
 */
final class StateWritesShell {
  private static final Logger LOG = Loggers.of(StateWritesShell.class);
  private static final int FIRST_PAUSE_MS = 100;
  private static final int MAX_PAUSE_MS = 2_000;

  private final BrokerShell broker;
  private final SharePartitionShell owner;
  private final SharePartition core;
  private final int stateEpoch;
  private final Backoff backoff = Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS);
  private List<Promise<Void>> waitingForNext = new ArrayList<>();
  private List<Promise<Void>> waitingForCurrent = List.of();
  private Optional<ApiException> closed = Optional.empty();
  private boolean due;
  private boolean busy;
  private long lastWriteMs;

  StateWritesShell(
      BrokerShell broker, SharePartitionShell owner, SharePartition core, int stateEpoch) {
    this.broker = broker;
    this.owner = owner;
    this.core = core;
    this.stateEpoch = stateEpoch;
    this.lastWriteMs = broker.nowMs();
  }

  /**
   * Completes when all changes so far are committed. Even without a change that takes a write,
   * which proves that neither the leader nor the state has been replaced.
   */
  Future<Void> committed() {
    if (closed.isPresent()) {
      return Future.failedFuture(closed.get());
    }
    Promise<Void> promise = Promise.promise();
    waitingForNext.add(promise);
    writeSoon();
    return promise.future();
  }

  /** Has a write made that nobody waits for. */
  void writeSoon() {
    due = true;
    if (!busy) {
      busy = true;
      broker.soon(this::maybeWrite);
    }
  }

  long msSinceLastWrite() {
    return broker.nowMs() - lastWriteMs;
  }

  /** Whether the last write has failed. It is repeated until one succeeds. */
  boolean isFailing() {
    return backoff.tries() > 0;
  }

  boolean isBusy() {
    return busy;
  }

  /** Fails all who wait, now and later. */
  void close(ApiException cause) {
    closed = Optional.of(cause);
    List.copyOf(waitingForCurrent).forEach(promise -> promise.tryFail(cause));
    List.copyOf(waitingForNext).forEach(promise -> promise.tryFail(cause));
  }

  private void maybeWrite() {
    if (!due || closed.isPresent()) {
      busy = false;
      return;
    }
    due = false;
    lastWriteMs = broker.nowMs();
    waitingForCurrent = waitingForNext;
    waitingForNext = new ArrayList<>();
    SharePartition.Write write = core.nextWrite();
    broker
        .askState(
            new StateOperation.Write(
                owner.key(),
                stateEpoch,
                owner.leaderEpoch(),
                write.startOffset(),
                ShareState.NOT_SET,
                write.batches()))
        .onSuccess(result -> onResult(write, result));
  }

  private void onResult(SharePartition.Write write, StateResult result) {
    if (closed.isPresent()) {
      return;
    }
    switch (result.error()) {
      case NONE -> onCommitted(write);
      case FENCED_STATE_EPOCH, GROUP_ID_NOT_FOUND -> owner.onStateReplaced();
      case FENCED_LEADER_EPOCH ->
          owner.drop(new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, result.message()));
      case UNKNOWN_TOPIC_OR_PARTITION ->
          owner.drop(new ApiException(result.error(), result.message()));
      case INVALID_REQUEST, MESSAGE_TOO_LARGE -> {
        LOG.error("The state of {} can't be written: {}", owner, result.message());
        owner.drop(new ApiException(ErrorCode.UNKNOWN_SERVER_ERROR, result.message()));
      }
      default -> onUnknownOutcome(result);
    }
  }

  private void onCommitted(SharePartition.Write write) {
    backoff.reset();
    core.onWritten(write.number());
    waitingForCurrent.forEach(Promise::tryComplete);
    owner.onCommitted();
    maybeWrite();
  }

  private void onUnknownOutcome(StateResult result) {
    if (!isFailing()) {
      LOG.warn(
          "The state of {} can't be written, and no records are delivered until it can: {}",
          owner,
          result.message());
    }
    ApiException unknown =
        new ApiException(
            ErrorCode.REQUEST_TIMED_OUT,
            "the share coordinator has not confirmed the change: " + result.message());
    waitingForCurrent.forEach(promise -> promise.tryFail(unknown));
    due = true;
    broker.after(backoff.nextMs(), this::maybeWrite);
  }
}
