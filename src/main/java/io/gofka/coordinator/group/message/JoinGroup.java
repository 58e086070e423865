package io.gofka.coordinator.group.message;

import io.gofka.platform.bus.WaitingRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Adds a member to the next generation of a group. Answered with a {@link JoinGroupResult} at the
 * end of the rebalance.
 *
 * @param memberId empty for a new member, whose id the coordinator chooses
 * @param groupInstanceId set for a static member (KIP-345)
 * @param clientHost address of the client, for administrators
 * @param protocols the protocols that the member supports, the preferred one first
 * @param rebalanceTimeoutMs how long the group waits for this member in a rebalance
 * @param firstTakesMemberId whether a new dynamic member first gets only a member id and has to
 *     join again with it, so that a client that gives up a join leaves no member in the group
 *     (KIP-394)
 * @param canSkipAssignment whether the member, when it replaces the leader, knows that it need not
 *     compute a new assignment (KIP-814)
 * @param reason why the member joins, for the log (KIP-800)
 */
public record JoinGroup(
    String groupId,
    String memberId,
    Optional<String> groupInstanceId,
    String clientId,
    String clientHost,
    int sessionTimeoutMs,
    int rebalanceTimeoutMs,
    String protocolType,
    List<Protocol> protocols,
    boolean firstTakesMemberId,
    boolean canSkipAssignment,
    Optional<String> reason)
    implements WaitingRequest {

  /** One way to assign the partitions; the metadata has this member's subscription, for example. */
  public record Protocol(String name, Bytes metadata) {
    public Protocol {
      Objects.requireNonNull(name, "name");
      Objects.requireNonNull(metadata, "metadata");
    }
  }

  public JoinGroup {
    protocols = List.copyOf(protocols);
  }

  /** The coordinator itself limits the wait, by the longest rebalance timeout in the group. */
  @Override
  public int maxWaitMs() {
    return Integer.MAX_VALUE;
  }
}
