package io.gofka.coordinator.transaction;

import io.gofka.coordinator.runtime.Step;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Whether a backup holds the commits of one coordinator. Part of {@link TransactionCoordinator}.
 *
 * <p>A hold begins at once, and is granted when the commits that were decided before have all their
 * markers. It ends with its release, or by itself. It is only in memory and begins only once, so a
 * hold that a coordinator still has at the release was never interrupted by an election.
 */
final class CommitHold {
  /** A commit that has waited for long was refused, and its producer needs time to repeat it. */
  static final long REPEAT_MS = 1_500;

  /** A partition that takes longer for a marker is probably offline. */
  static final long MAX_MARKER_WAIT_MS = 500;

  private final BegunHolds begun;
  private final BiConsumer<Step<TransactionRecord>, String> resume;

  /** The transactional ids for whose markers the request for the hold waits. */
  private final Set<String> committing = new HashSet<>();

  private final Set<String> delayed = new LinkedHashSet<>();
  private long lastHoldId;
  private boolean isOn;
  private long requestId;
  private long beganMs;
  private long refusesUntilMs = Long.MIN_VALUE;
  private long timeoutsResumeAtMs = Long.MIN_VALUE;

  /**
   * @param resume gets each transactional id whose commit has waited, when the hold ends
   */
  CommitHold(BegunHolds begun, BiConsumer<Step<TransactionRecord>, String> resume) {
    this.begun = begun;
    this.resume = resume;
  }

  boolean isOn() {
    return isOn;
  }

  /**
   * Answered with whether the hold is granted.
   *
   * @param decided the transactional ids with a commit that lacks markers
   */
  void begin(Step<TransactionRecord> step, long request, long holdId, Collection<String> decided) {
    if (isOn || step.nowMs() < refusesUntilMs || !begun.tryBegin(holdId)) {
      step.answer(request, false);
      return;
    }
    isOn = true;
    lastHoldId = holdId;
    requestId = request;
    beganMs = step.nowMs();
    committing.addAll(decided);
    if (committing.isEmpty()) {
      step.answer(request, true);
    }
  }

  /** Answered with whether no commit has written a marker since the hold was granted. */
  void release(Step<TransactionRecord> step, long request, long holdId) {
    boolean isOwn = isOn && holdId == lastHoldId;
    step.answer(request, isOwn && committing.isEmpty());
    if (isOwn) {
      end(step);
    }
  }

  void onCommitDelayed(String transactionalId) {
    delayed.add(transactionalId);
  }

  void onMarkersWritten(Step<TransactionRecord> step, String transactionalId) {
    if (committing.remove(transactionalId) && committing.isEmpty()) {
      step.answer(requestId, true);
    }
  }

  /** No transaction times out before this time, because a backup may have delayed its commit. */
  long timeoutsResumeAtMs() {
    return isOn ? beganMs + HoldCommits.LEASE_MS : timeoutsResumeAtMs;
  }

  OptionalLong nextDeadlineMs() {
    return isOn
        ? OptionalLong.of(
            beganMs + (committing.isEmpty() ? HoldCommits.LEASE_MS : MAX_MARKER_WAIT_MS))
        : OptionalLong.empty();
  }

  void onTick(Step<TransactionRecord> step) {
    if (step.nowMs() >= nextDeadlineMs().orElse(Long.MAX_VALUE)) {
      end(step);
    }
  }

  private void end(Step<TransactionRecord> step) {
    if (!committing.isEmpty()) {
      committing.clear();
      step.answer(requestId, false);
    }
    isOn = false;
    long heldMs = step.nowMs() - beganMs;
    if (heldMs >= WaitingRequests.MAX_WAIT_MS && !delayed.isEmpty()) {
      timeoutsResumeAtMs = step.nowMs() + REPEAT_MS;
    }
    refusesUntilMs = step.nowMs() + HoldCommits.distanceAfterMs(heldMs);
    List<String> waiting = List.copyOf(delayed);
    delayed.clear();
    waiting.forEach(id -> resume.accept(step, id));
  }
}
