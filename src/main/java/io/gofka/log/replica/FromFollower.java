package io.gofka.log.replica;

import java.util.List;

/**
 * Messages from a follower's broker for partitions of one shard.
 *
 * @param brokerEpoch of the process that sent them (KIP-903)
 */
public record FromFollower(int followerId, long brokerEpoch, List<FollowerMessage> messages) {
  public FromFollower {
    messages = List.copyOf(messages);
  }
}
