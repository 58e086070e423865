package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.log.replica.LeadershipClaim;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks whether this broker still leads a partition that it leads according to its image. Until
 * its lease ends, no other broker can have been elected. The lease ends when the process was paused
 * or no controller answers. Then this class asks the brokers that could have been elected ({@link
 * LeadershipClaim}). Part of {@link CoordinatorVerticle}.
 */
final class LeadershipCheckShell {
  private final Bus bus;
  private final Clock clock;
  private BrokerLease lease = BrokerLease.ENDLESS;

  /** Claims that are being checked in the background. */
  private final Set<LeadershipClaim> beingChecked = new HashSet<>();

  LeadershipCheckShell(Bus bus, Clock clock) {
    this.bus = bus;
    this.clock = clock;
  }

  void onLease(BrokerLease announced) {
    lease = announced;
  }

  /** Whether a claim has to be {@link #confirm confirmed} before it can be relied on. */
  boolean isLeaseOver() {
    return lease.isOver(clock.nowMs());
  }

  /**
   * Completes when no other broker was the leader at the time of this call, and fails with
   * NOT_COORDINATOR when there may have been one.
   *
   * @param onSuperseded called when another broker is known to lead
   */
  Future<Void> confirm(LeadershipClaim claim, Runnable onSuperseded) {
    if (lease.isRefused()) {
      return Future.failedFuture(notConfirmed(claim, "the controllers have fenced this broker"));
    }
    return bus.request(ReplicaAddresses.CONFIRM_LEADERSHIP, claim)
        .compose(verdict -> judge(claim, verdict, onSuperseded));
  }

  /**
   * Checks the claim while requests are served, so that a former leader soon stops serving them.
   */
  void confirmInBackground(LeadershipClaim claim, Runnable onSuperseded) {
    if (!lease.isRefused() && beingChecked.add(claim)) {
      confirm(claim, onSuperseded).onComplete(done -> beingChecked.remove(claim));
    }
  }

  private static Future<Void> judge(LeadershipClaim claim, Verdict verdict, Runnable onSuperseded) {
    return switch (verdict) {
      case CONFIRMED -> Future.succeededFuture();
      case SUPERSEDED -> {
        onSuperseded.run();
        yield Future.failedFuture(notConfirmed(claim, "another broker leads it"));
      }
      default ->
          Future.failedFuture(
              notConfirmed(
                  claim, "no controller answers, nor does a broker that may lead it by now"));
    };
  }

  private static ApiException notConfirmed(LeadershipClaim claim, String why) {
    return new ApiException(
        ErrorCode.NOT_COORDINATOR,
        "%s may have another coordinator: %s".formatted(claim.partition(), why));
  }
}
