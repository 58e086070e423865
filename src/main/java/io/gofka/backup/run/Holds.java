package io.gofka.backup.run;

import io.gofka.backup.api.HoldCommitsHandler;
import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.Guarantee.Level;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.transaction.HoldCommits;
import io.gofka.protocol.message.HoldCommitsRequest;
import io.gofka.protocol.message.HoldCommitsResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A round's tries to {@link HoldCommits hold commits}. A hold counts if the same broker has granted
 * and confirmed it for each partition of {@code __transaction_state}, or if no broker knows that
 * topic before and after.
 */
final class Holds {
  /** So many tries outlast the time for which coordinators refuse a hold after a dead backup. */
  private static final int MAX_FAILURES = 7;

  /** A try that takes the whole lease stops commits for long. */
  private static final int MAX_EXPIRED_LEASES = 2;

  private static final long FIRST_PAUSE_MS = 250;

  /** Longer than a coordinator waits for markers. */
  private static final long GRANT_WAIT_MS = 1_000;

  /** Commits go on while a broker proves that it still leads. */
  private static final long RELEASE_WAIT_MS = 5_000;

  private final BackupSource source;
  private final RandomGenerator random;

  /** Why no hold is tried any more; empty until then. */
  private String refusal;

  private int failures;
  private int expiredLeases;
  private long holdId;
  private long beganMs;
  private long nextTryMs;
  private Map<Integer, HoldCommitsResponse> granted = Map.of();

  Holds(BackupSource source, RandomGenerator random, boolean areWanted) {
    this.source = source;
    this.random = random;
    this.refusal = areWanted ? "" : "The round ran with --no-hold.";
    this.nextTryMs = source.nowMs();
  }

  boolean areTried() {
    return refusal.isEmpty();
  }

  /** The monotonic time before which a further try is likely to be refused. */
  long nextTryMs() {
    return nextTryMs;
  }

  /** Returns whether all commits wait. If so, the caller must {@link #release} them. */
  boolean begin() {
    if (!areTried()) {
      return false;
    }
    Set<Integer> brokers = source.brokers();
    holdId = random.nextLong();
    beganMs = source.nowMs();
    granted = source.hold(brokers, new HoldCommitsRequest().holdId(holdId), GRANT_WAIT_MS);
    if (hasError(ErrorCode.UNSUPPORTED_VERSION)) {
      refusal = "Only Gofka can hold commits.";
    } else if (hasError(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)) {
      refusal =
          "To hold commits, the user needs Write on the transactional id %s."
              .formatted(HoldCommitsHandler.TRANSACTIONAL_ID);
    }
    if (areTried() && isConfirmedBy(granted)) {
      return true;
    }
    var _ = end();
    onFailed();
    return false;
  }

  /** Returns whether all commits have waited since {@link #begin}. */
  boolean release() {
    boolean hasLasted = isConfirmedBy(end());
    if (!hasLasted) {
      onFailed();
    }
    return hasLasted;
  }

  /** A broker that has not answered in time may hold all the same. */
  private Map<Integer, HoldCommitsResponse> end() {
    Set<Integer> holding = new TreeSet<>(granted.keySet());
    holding.removeIf(
        id ->
            !isFine(granted.get(id))
                && granted.get(id).errorCode() != ErrorCode.BROKER_NOT_AVAILABLE.code());
    var request = new HoldCommitsRequest().holdId(holdId).releases(true);
    long heldMs = source.nowMs() - beganMs;
    expiredLeases += heldMs >= HoldCommits.LEASE_MS ? 1 : 0;
    var answers = source.hold(holding, request, RELEASE_WAIT_MS);
    nextTryMs = source.nowMs() + HoldCommits.distanceAfterMs(heldMs);
    return answers;
  }

  private boolean isConfirmedBy(Map<Integer, HoldCommitsResponse> answers) {
    int partitionCount =
        Stream.concat(granted.values().stream(), answers.values().stream())
            .mapToInt(HoldCommitsResponse::partitionCount)
            .max()
            .orElse(0);
    if (partitionCount == 0) {
      return !answers.isEmpty()
          && granted.values().stream().allMatch(Holds::isFine)
          && answers.values().stream().allMatch(Holds::isFine);
    }
    Set<Integer> held = new HashSet<>();
    answers.forEach(
        (id, answer) ->
            answer.held().stream().filter(granted.get(id).held()::contains).forEach(held::add));
    return held.size() == partitionCount;
  }

  private void onFailed() {
    if (areTried()) {
      nextTryMs = Math.max(nextTryMs, source.nowMs() + (FIRST_PAUSE_MS << failures));
      failures++;
      if (expiredLeases >= MAX_EXPIRED_LEASES) {
        refusal = "Commits can be held for 2 s, and reading the offsets and the ends took longer.";
      } else if (failures == MAX_FAILURES) {
        refusal =
            "Commits couldn't be held in %s tries: a coordinator or a partition was unavailable, or another backup held them."
                .formatted(failures);
      }
    }
    if (!areTried()) {
      nextTryMs = source.nowMs();
    }
  }

  private boolean hasError(ErrorCode error) {
    return granted.values().stream().anyMatch(answer -> answer.errorCode() == error.code());
  }

  private static boolean isFine(HoldCommitsResponse answer) {
    return answer.errorCode() == ErrorCode.NONE.code();
  }

  /** The guarantee of the last cut, if that cut has met no obstacle. */
  Guarantee guarantee() {
    return new Guarantee(areTried() ? Level.EXACTLY_ONCE : Level.AT_LEAST_ONCE, refusal, List.of());
  }
}
