package io.gofka.node.listener;

import io.gofka.broker.network.Eviction;
import io.gofka.common.Backoff;
import io.gofka.common.DiskHealth;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.metadata.image.BrokerLease;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when a broker whose lease has ended sends its clients to other brokers. Such a broker may
 * get no metadata, so it asks the brokers that could have taken over its partitions:
 *
 * <ul>
 *   <li>They confirm that it still leads: only the controllers are missing, and nothing changes.
 *   <li>All other brokers refuse connections: they are down, and nothing changes.
 *   <li>They don't answer: they may be down, or may have taken over. The broker goes on serving,
 *       but disconnects producers and consumers at growing intervals. A disconnected client asks
 *       another broker for metadata, and returns unless it finds a later leader.
 *   <li>One of them knows a later leader: the broker disconnects its clients at once, and describes
 *       itself as fenced. Later silence doesn't end that: clients that ignore leader epochs would
 *       return to this broker.
 * </ul>
 *
 * <p>A broker that is fenced with a stalled disk knows that it is replaced. It disconnects clients
 * at each tick, because their requests would wait for the disk.
 *
 * <p>Confined to one thread, without I/O or clock; {@code nowMs} is monotonic.
 */
final class LeadershipWatch {
  sealed interface Effect {}

  /** Ask the other brokers, and call {@link #onVerdict} or {@link #onOthersDown} exactly once. */
  record Confirm() implements Effect {}

  /** The broker is known to be replaced from now on, or no longer. */
  record Replaced(boolean isReplaced) implements Effect {}

  /** Close the connections of producers and consumers. */
  record Disconnect(Eviction eviction) implements Effect {}

  static final long FIRST_PAUSE_MS = 2_000;
  static final long MAX_PAUSE_MS = 30_000;

  private final Backoff pauses = Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS);
  private BrokerLease lease = BrokerLease.ENDLESS;
  private boolean wasOver;
  private boolean isStalled;
  private boolean isAsking;
  private boolean isReplaced;
  private long nextDisconnectMs = Long.MIN_VALUE;

  List<Effect> onLease(BrokerLease announced, long nowMs) {
    lease = announced;
    if (lease.isOver(nowMs)) {
      return List.of();
    }
    wasOver = false;
    return judge(Verdict.CONFIRMED, nowMs);
  }

  void onDisk(DiskHealth worst) {
    isStalled = worst.isStalled();
  }

  boolean isFencedForItsDisk() {
    return isStalled && lease.isRefused();
  }

  /** After a pause of the process, a heartbeat has until the second tick to renew the lease. */
  List<Effect> onTick(long nowMs) {
    if (isFencedForItsDisk()) {
      wasOver = false; // A pending verdict no longer counts.
      List<Effect> effects = becomeReplaced(true);
      effects.add(new Disconnect(Eviction.STALLED_DISK));
      return effects;
    }
    boolean asks = wasOver && !isAsking;
    wasOver = lease.isOver(nowMs);
    isAsking |= asks;
    return asks ? List.of(new Confirm()) : List.of();
  }

  List<Effect> onVerdict(Verdict verdict, long nowMs) {
    isAsking = false;
    return wasOver ? judge(verdict, nowMs) : List.of();
  }

  /** No other broker runs, so clients can find no other leader. */
  List<Effect> onOthersDown(long nowMs) {
    return onVerdict(Verdict.CONFIRMED, nowMs);
  }

  private List<Effect> becomeReplaced(boolean replaced) {
    List<Effect> effects = new ArrayList<>();
    if (isReplaced != replaced) {
      isReplaced = replaced;
      effects.add(new Replaced(replaced));
    }
    return effects;
  }

  private List<Effect> judge(Verdict verdict, long nowMs) {
    if (verdict == Verdict.CONFIRMED || (verdict == Verdict.SUPERSEDED && !isReplaced)) {
      pauses.reset();
      nextDisconnectMs = Long.MIN_VALUE;
    }
    List<Effect> effects =
        becomeReplaced(verdict == Verdict.UNCONFIRMED ? isReplaced : verdict == Verdict.SUPERSEDED);
    if (verdict != Verdict.CONFIRMED && nowMs >= nextDisconnectMs) {
      nextDisconnectMs = nowMs + pauses.nextMs();
      effects.add(new Disconnect(isReplaced ? Eviction.REPLACED : Eviction.UNCONFIRMED));
    }
    return effects;
  }
}
