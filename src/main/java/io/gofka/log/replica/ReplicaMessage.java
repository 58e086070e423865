package io.gofka.log.replica;

import java.util.UUID;

/**
 * A message between the brokers that have replicas of a partition, in either direction.
 *
 * <p>A message of another leader epoch or another session is ignored. A session is the time in
 * which a follower copies from a leader without interruption: it begins with a {@link
 * FollowerMessage.Follow}, and the follower numbers it. So messages that were left over from a
 * broken stream, or arrive twice or late, can't count as acknowledgements or truncate a log again.
 */
public sealed interface ReplicaMessage permits FollowerMessage, LeaderMessage {
  UUID topicId();

  int partition();

  /** The epoch in which the sender leads or follows. */
  int leaderEpoch();

  /**
   * Number of the {@link FollowerMessage.Follow} that began the session; a broker's process uses a
   * higher one each time, for each partition.
   */
  long session();
}
