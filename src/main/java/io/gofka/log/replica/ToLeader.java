package io.gofka.log.replica;

import java.util.List;

/** Sends messages to a leader's broker, in this order and after all earlier ones. */
public record ToLeader(int leaderId, List<FollowerMessage> messages) {
  public ToLeader {
    messages = List.copyOf(messages);
  }
}
