package io.gofka.log.replica;

/**
 * How far one follower has copied the log, as its leader knows it. Belongs to one leader epoch.
 *
 * <p>When the follower was last caught up is derived from its acknowledgements. A follower whose
 * log ends where the leader's does is caught up now. Under steady writes no follower ever reaches
 * the current end. Therefore the leader remembers its log end at some moment; once the follower
 * reaches that offset, it counts as caught up at that moment, and only then is a new end
 * remembered. Kafka remembers a new end with each fetch, which has the same result when a follower
 * sends one fetch at a time. Here many pushes are in flight at once, and an end that moved with
 * each acknowledgement would never be reached.
 */
final class FollowerProgress {
  static final long UNKNOWN = -1;

  /**
   * Earlier than any time; far enough from Long.MIN_VALUE that subtracting from it can't overflow.
   */
  private static final long NEVER_MS = Long.MIN_VALUE / 2;

  private final int brokerId;
  private long brokerEpoch = UNKNOWN;
  private long session = UNKNOWN;
  private boolean live;
  private long endOffset = UNKNOWN;
  private long logStartOffset = UNKNOWN;
  private long caughtUpAtMs = NEVER_MS;
  private long markedEndOffset = Long.MAX_VALUE;
  private long markedAtMs;
  private long continuableFrom = UNKNOWN;

  FollowerProgress(int brokerId) {
    this.brokerId = brokerId;
  }

  int brokerId() {
    return brokerId;
  }

  /** Broker epoch of the following process, {@link #UNKNOWN} before its first message. */
  long brokerEpoch() {
    return brokerEpoch;
  }

  long session() {
    return session;
  }

  /** Whether it has a session: begun and not ended. */
  boolean isLive() {
    return live;
  }

  /** The follower has everything below this offset; {@link #UNKNOWN} before it has reported one. */
  long endOffset() {
    return endOffset;
  }

  long logStartOffset() {
    return logStartOffset;
  }

  /**
   * The follower's log lacks no tombstone if it is continued at or after this offset. {@link
   * #UNKNOWN} before its first session; a restart changes nothing, as its log can only get shorter.
   */
  long continuableFrom() {
    return continuableFrom;
  }

  void continuableFrom(long offset) {
    continuableFrom = offset;
  }

  /** Counts the follower as caught up now, without a message from it. */
  void assumeCaughtUp(long nowMs) {
    caughtUpAtMs = Math.max(caughtUpAtMs, nowMs);
  }

  /** Another process of the same broker follows now; it may have lost any part of its log. */
  void restarted(long newBrokerEpoch) {
    brokerEpoch = newBrokerEpoch;
    session = UNKNOWN;
    live = false;
    endOffset = UNKNOWN;
    logStartOffset = UNKNOWN;
  }

  /** The follower asks for a session. Until its log is compared, its end offset is unknown. */
  void asked(long newSession) {
    session = newSession;
    live = false;
    endOffset = UNKNOWN;
  }

  /** The session begins: the follower's log is a prefix of the leader's. */
  void began(long fetchOffset, long itsLogStartOffset, long leaderEndOffset, long nowMs) {
    live = true;
    endOffset = fetchOffset;
    logStartOffset = itsLogStartOffset;
    markedEndOffset = leaderEndOffset;
    markedAtMs = nowMs;
    if (fetchOffset >= leaderEndOffset) {
      assumeCaughtUp(nowMs);
    }
  }

  void ended() {
    live = false;
  }

  void acked(long itsEndOffset, long itsLogStartOffset, long leaderEndOffset, long nowMs) {
    endOffset = Math.max(endOffset, itsEndOffset);
    logStartOffset = Math.max(logStartOffset, itsLogStartOffset);
    if (endOffset >= leaderEndOffset) {
      assumeCaughtUp(nowMs);
    } else if (endOffset >= markedEndOffset) {
      assumeCaughtUp(markedAtMs);
      markedEndOffset = leaderEndOffset;
      markedAtMs = nowMs;
    }
  }

  /** The leader's log has grown: a follower that had all of it was caught up until now. */
  void leaderAppended(long oldEndOffset, long newEndOffset, long nowMs) {
    if (endOffset >= oldEndOffset) {
      assumeCaughtUp(nowMs);
      markedEndOffset = newEndOffset;
      markedAtMs = nowMs;
    }
  }

  boolean isCaughtUp(long leaderEndOffset, long nowMs, long lagTimeMaxMs) {
    return endOffset == leaderEndOffset || nowMs - caughtUpAtMs <= lagTimeMaxMs;
  }
}
