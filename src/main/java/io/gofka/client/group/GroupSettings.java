package io.gofka.client.group;

/**
 * Settings of group members, by their Kafka names.
 *
 * @param sessionTimeoutMs {@code session.timeout.ms}, for the classic protocol
 * @param heartbeatIntervalMs {@code heartbeat.interval.ms}; the coordinator may ask for less
 * @param rebalanceTimeoutMs how long other members wait for this one in a rebalance
 * @param protocol {@code group.protocol}. Classic when the user has chosen the session timeout,
 *     since only that protocol lets a member do so.
 */
public record GroupSettings(
    int sessionTimeoutMs, int heartbeatIntervalMs, int rebalanceTimeoutMs, GroupProtocol protocol) {
  /**
   * In consumer and share groups, at least one of so many heartbeats has all fields, so that its
   * answer has the assignment. The coordinator tells a new assignment only once, and may tell it to
   * a delayed heartbeat whose answer the member no longer waits for.
   */
  public static final int HEARTBEATS_PER_COMPLETE_HEARTBEAT = 10;

  /** So many heartbeats fit into a session at least, even if none is answered. */
  private static final int HEARTBEATS_PER_SESSION = 3;

  /** With a session timeout of the member's own. */
  public GroupSettings(int sessionTimeoutMs, int heartbeatIntervalMs, int rebalanceTimeoutMs) {
    this(sessionTimeoutMs, heartbeatIntervalMs, rebalanceTimeoutMs, GroupProtocol.CLASSIC);
  }

  public static GroupSettings defaults() {
    return new GroupSettings(45_000, 3_000, 60_000, GroupProtocol.AUTO);
  }

  /** After this time without an answer to a heartbeat, the coordinator is looked for again. */
  public int heartbeatTimeoutMs() {
    return sessionTimeoutMs / HEARTBEATS_PER_SESSION;
  }
}
