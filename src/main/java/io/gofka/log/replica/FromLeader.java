package io.gofka.log.replica;

import java.util.List;

/**
 * Messages from a leader's broker for partitions of one shard. Answered when the shard has
 * processed them; until then the sender keeps its references to the records.
 */
public record FromLeader(int leaderId, List<LeaderMessage> messages) {
  public FromLeader {
    messages = List.copyOf(messages);
  }
}
