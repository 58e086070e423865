package io.gofka.log.replica;

import io.gofka.common.Backoff;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The committed state of one partition within one leader epoch, and the ISR that the leader has
 * proposed since.
 *
 * <p>A proposal names the partition epoch that it is based on. Of all proposals with the same one,
 * at most one is ever committed; a higher partition epoch proves that none of the others will be.
 * Until then, a proposal without a definite answer may have been committed, or may still be.
 * Therefore a proposed broker counts as in sync from the moment of the proposal until either the
 * partition epoch grows, or the controllers have refused the proposal and no other one is
 * undecided. Source: KIP-497 (maximal ISR).
 *
 * <p>One proposal at a time is in flight.
 */
final class IsrAgreement {
  static final long FIRST_BACKOFF_MS = 50;
  static final long MAX_BACKOFF_MS = 2_000;

  private PartitionImage agreed;
  private final Set<Integer> perhapsInSync = new TreeSet<>();
  private Optional<IsrChange> inFlight = Optional.empty();
  private boolean undecided;
  private final Backoff backoff = Backoff.withoutJitter(FIRST_BACKOFF_MS, MAX_BACKOFF_MS);
  private OptionalLong retryAtMs = OptionalLong.empty();

  IsrAgreement(PartitionImage agreed) {
    this.agreed = agreed;
  }

  /**
   * This broker has already led in this epoch, and its proposals from then are unknown: any replica
   * may have been in them.
   */
  void proposedBefore() {
    perhapsInSync.addAll(agreed.replicas());
    undecided = true;
  }

  PartitionImage agreed() {
    return agreed;
  }

  /** Whether the broker is in the ISR, or may be according to the controllers. */
  boolean mayBeInSync(int brokerId) {
    return agreed.isr().contains(brokerId) || perhapsInSync.contains(brokerId);
  }

  /**
   * Brokers that the controllers may have elected without this leader's knowledge, including this
   * one. No broker joins the ISR unless its leader proposed it, and a broker that leaves the ISR
   * was in it.
   */
  SortedSet<Integer> electable() {
    SortedSet<Integer> electable = new TreeSet<>(perhapsInSync);
    electable.addAll(agreed.isr());
    electable.addAll(agreed.elr());
    return electable;
  }

  /**
   * Takes over the committed state of the partition.
   *
   * @return false when it is not newer than the known one
   */
  boolean onAgreed(PartitionImage state) {
    if (state.partitionEpoch() <= agreed.partitionEpoch()) {
      return false;
    }
    agreed = state;
    perhapsInSync.clear();
    inFlight = Optional.empty();
    undecided = false;
    backoff.reset();
    retryAtMs = OptionalLong.empty();
    return true;
  }

  boolean mayPropose(long nowMs) {
    return inFlight.isEmpty() && (retryAtMs.isEmpty() || nowMs >= retryAtMs.getAsLong());
  }

  /**
   * Whether a proposal is needed even if the ISR stays as it is: a leader elected uncleanly has to
   * report that it has recovered, and a new proposal makes an undecided one void.
   */
  boolean mustPropose() {
    return undecided || agreed.leaderRecoveryState() == LeaderRecoveryState.RECOVERING;
  }

  void proposed(IsrChange change) {
    inFlight = Optional.of(change);
    retryAtMs = OptionalLong.empty();
    change.isr().forEach(each -> perhapsInSync.add(each.brokerId()));
  }

  /** The controllers have refused the proposal and will never commit it. */
  void onRefused(IsrChange change, long nowMs) {
    if (endsAttempt(change, nowMs) && !undecided) {
      perhapsInSync.clear();
    }
  }

  /** The proposal may have been committed, or may still be. */
  void onUnanswered(IsrChange change, long nowMs) {
    if (endsAttempt(change, nowMs)) {
      undecided = true;
    }
  }

  /** Something has changed that may lead to another answer. */
  void retryNow() {
    retryAtMs = OptionalLong.empty();
    backoff.reset();
  }

  OptionalLong retryAtMs() {
    return retryAtMs;
  }

  private boolean endsAttempt(IsrChange change, long nowMs) {
    if (inFlight.filter(change::equals).isEmpty()) {
      return false; // The partition epoch has grown since, which made the proposal void.
    }
    inFlight = Optional.empty();
    retryAtMs = OptionalLong.of(nowMs + backoff.nextMs());
    return true;
  }
}
