package io.gofka.coordinator.group.message;

import io.gofka.platform.bus.WaitingRequest;
import java.util.Map;
import java.util.Optional;

/**
 * A member asks for its assignment; the request of the leader contains those of all members.
 * Answered with a {@link SyncGroupResult} once the assignment is committed to the log.
 *
 * @param protocolType must be that of the group, if present (KIP-559)
 * @param protocolName must be that of the group, if present
 * @param assignments by member id; empty for members other than the leader
 */
public record SyncGroup(
    String groupId,
    int generationId,
    String memberId,
    Optional<String> groupInstanceId,
    Optional<String> protocolType,
    Optional<String> protocolName,
    Map<String, Bytes> assignments)
    implements WaitingRequest {
  public SyncGroup {
    assignments = Map.copyOf(assignments);
  }

  /** The coordinator itself limits the wait, by the longest rebalance timeout in the group. */
  @Override
  public int maxWaitMs() {
    return Integer.MAX_VALUE;
  }
}
