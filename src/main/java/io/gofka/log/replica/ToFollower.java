package io.gofka.log.replica;

import java.util.List;

/**
 * Sends messages to a follower's broker, in this order and after all earlier ones. Answered when
 * they are written to the stream; until then the sender keeps its references to the records.
 */
public record ToFollower(int followerId, List<LeaderMessage> messages) {
  public ToFollower {
    messages = List.copyOf(messages);
  }
}
