package io.gofka.node.listener;

import io.gofka.common.Backoff;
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
 *   <li>They don't answer: they may be down, or may have taken over. The broker goes on serving,
 *       but disconnects producers and consumers at growing intervals. A disconnected client asks
 *       another broker for metadata, and returns unless it finds a later leader.
 *   <li>They know a later leader: the broker also describes itself as fenced.
 * </ul>
 *
 * <p>Confined to one thread, without I/O or clock; {@code nowMs} is monotonic.
 */
final class LeadershipWatch {
  sealed interface Effect {}

  /** Ask the other brokers, and call {@link #onVerdict} exactly once. */
  record Confirm() implements Effect {}

  /** The broker is known to be replaced from now on, or no longer. */
  record Replaced(boolean isReplaced) implements Effect {}

  /** Close the connections of producers and consumers. */
  record Disconnect(String why) implements Effect {}

  static final long FIRST_PAUSE_MS = 2_000;
  static final long MAX_PAUSE_MS = 30_000;

  private final Backoff pauses = Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS);
  private BrokerLease lease = BrokerLease.ENDLESS;
  private boolean wasOver;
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

  /** After a pause of the process, a heartbeat has until the second tick to renew the lease. */
  List<Effect> onTick(long nowMs) {
    boolean asks = wasOver && !isAsking;
    wasOver = lease.isOver(nowMs);
    isAsking |= asks;
    return asks ? List.of(new Confirm()) : List.of();
  }

  List<Effect> onVerdict(Verdict verdict, long nowMs) {
    isAsking = false;
    return wasOver ? judge(verdict, nowMs) : List.of();
  }

  private List<Effect> judge(Verdict verdict, long nowMs) {
    List<Effect> effects = new ArrayList<>();
    if (isReplaced != (verdict == Verdict.SUPERSEDED)) {
      isReplaced = !isReplaced;
      effects.add(new Replaced(isReplaced));
    }
    if (verdict == Verdict.CONFIRMED) {
      pauses.reset();
      nextDisconnectMs = Long.MIN_VALUE;
    } else if (nowMs >= nextDisconnectMs) {
      nextDisconnectMs = nowMs + pauses.nextMs();
      effects.add(
          new Disconnect(
              isReplaced
                  ? "other brokers have taken over this broker's partitions"
                  : "neither the controllers nor the other replicas answer, so the client should look for a new leader"));
    }
    return effects;
  }
}
