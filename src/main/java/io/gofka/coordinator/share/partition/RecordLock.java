package io.gofka.coordinator.share.partition;

/**
 * A member's lock on some records of one share partition. Compared by identity.
 *
 * <p>RESERVED → COUNTED → DELIVERED. The lock only expires in the last phase: before, the member
 * doesn't have the records, and the request that has made the lock is responsible for it.
 *
 * <p>A lock in the phase BACKOFF belongs to no member, and never changes its phase.
 */
final class RecordLock {
  enum Phase {
    /** No other member can get the records. */
    RESERVED,
    /** Their delivery counts are raised, and are being written. */
    COUNTED,
    /** The member has been sent the records. */
    DELIVERED,
    /** The records wait for their next delivery. */
    BACKOFF
  }

  private final String memberId;
  private Phase phase = Phase.RESERVED;
  private long expiresAtMs = Long.MAX_VALUE;

  RecordLock(String memberId) {
    this.memberId = memberId;
  }

  /** Keeps records from all members until that time. */
  static RecordLock backoff(long untilMs) {
    RecordLock lock = new RecordLock("");
    lock.phase = Phase.BACKOFF;
    lock.expiresAtMs = untilMs;
    return lock;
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
