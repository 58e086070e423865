package io.gofka.metadata.raft.formation;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.ReplicaKey;
import java.util.Objects;

/**
 * The reply to a {@link PromiseRequest}.
 *
 * @param replica the controller that replies
 * @param address where other nodes reach it
 * @param state what it has promised and accepted, including the request if it was not too late
 */
public record PromiseReply(ReplicaKey replica, HostPort address, AcceptorState state) {
  public PromiseReply {
    Objects.requireNonNull(replica, "replica");
    Objects.requireNonNull(address, "address");
    Objects.requireNonNull(state, "state");
  }
}
