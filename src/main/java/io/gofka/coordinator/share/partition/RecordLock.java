package io.gofka.coordinator.share.partition;

/**
 * A member's lock on some records of one share partition. Compared by identity.
 *
 * <p>RESERVED → COUNTED → DELIVERED. The lock only expires in the last phase: before, the member
 * doesn't have the records, and the request that has made the lock is responsible for it.
 */
final class RecordLock {
  enum Phase {
    /** No other member can get the records. */
    RESERVED,
    /** Their delivery counts are raised, and are being written. */
    COUNTED,
    /** The member has been sent the records. */
    DELIVERED
  }

  private final String memberId;
  private Phase phase = Phase.RESERVED;
  private long expiresAtMs = Long.MAX_VALUE;

  RecordLock(String memberId) {
    this.memberId = memberId;
  }

  Phase phase() {
    return phase;
  }

  void becomeCounted() {
    phase = Phase.COUNTED;
  }

  void becomeDelivered(long untilMs) {
    phase = Phase.DELIVERED;
    expiresAtMs = untilMs;
  }

  /** {@link Long#MAX_VALUE} before the delivery. */
  long expiresAtMs() {
    return expiresAtMs;
  }

  boolean isDeliveredTo(String member) {
    return phase == Phase.DELIVERED && memberId.equals(member);
  }
}
