package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.ReplicaKey;
import java.util.Objects;

/** A message with the replica that sends it. */
public record RaftEnvelope(ReplicaKey from, RaftMessage message) {
  public RaftEnvelope {
    Objects.requireNonNull(from, "from");
    Objects.requireNonNull(message, "message");
  }
}
