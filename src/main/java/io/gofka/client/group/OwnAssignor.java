package io.gofka.client.group;

import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.TopicPartition;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A listener that brings the assignor of its classic group, and finds its offsets itself. Members
 * keep their partitions during a rebalance, so it must leave out what another member still owns
 * (KIP-429). Called on the client's event loop.
 */
public interface OwnAssignor extends MemberListener {
  /** What one member gets. */
  record Share(Set<TopicPartition> partitions, ByteBuf userData) {}

  /** The only one that the member offers to its group. */
  String protocolName();

  /** For the leader, before each join. */
  ByteBuf userData();

  /**
   * On the member that leads the group.
   *
   * @param partitionCounts of those topics of all members that exist
   * @return for each member, by its id
   */
  Map<String, Share> assign(List<Subscriber> members, Map<String, Integer> partitionCounts);

  /**
   * After each rebalance, and after {@link #onRevoked} for it: all that the member has from now on.
   * A partition that comes back while it is being given away follows in a further call.
   */
  void onShare(Share share);

  /** Never called: {@link #onShare} takes its place. */
  @Override
  default void onAssigned(Map<TopicPartition, StartingPoint> points) {}
}
