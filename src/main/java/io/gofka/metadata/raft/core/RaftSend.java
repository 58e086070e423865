package io.gofka.metadata.raft.core;

import java.util.Objects;

/** A message to another node. It may be lost; Raft doesn't rely on its delivery. */
public record RaftSend(String toNodeId, RaftEnvelope envelope) {
  public RaftSend {
    Objects.requireNonNull(toNodeId, "toNodeId");
    Objects.requireNonNull(envelope, "envelope");
  }
}
