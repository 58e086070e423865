package io.gofka.cluster.rpc;

import com.google.protobuf.ByteString;
import io.gofka.cluster.rpc.proto.ProofReply;
import io.gofka.cluster.rpc.proto.ProofRequest;
import io.gofka.common.ClusterSecret;
import java.util.Optional;

/**
 * The server's side of the call {@code Prove}, for one connection: whether its client has the
 * cluster's secret.
 *
 * <p>States: NEW → CHALLENGED → PROVED or FAILED. A connection has one attempt.
 */
final class SecretCheck {
  private enum State {
    NEW,
    CHALLENGED,
    PROVED,
    FAILED
  }

  private final ClusterSecret secret;
  private State state = State.NEW;
  private SecretProofs proofs;

  SecretCheck(ClusterSecret secret) {
    this.secret = secret;
  }

  /**
   * @throws IllegalArgumentException when the request can't be read, or the attempt is over
   */
  ProofReply onRequest(ProofRequest request, String selfNodeId) {
    if (!secret.isSet()) {
      return ProofReply.getDefaultInstance();
    }
    return switch (state) {
      case NEW -> challenge(request);
      case CHALLENGED -> verify(request, selfNodeId);
      case PROVED, FAILED -> throw new IllegalArgumentException("a connection has one attempt");
    };
  }

  private ProofReply challenge(ProofRequest request) {
    proofs =
        new SecretProofs(
            request.getNonce(),
            SecretProofs.newNonce(),
            Forms.name(request.getNodeId()),
            Forms.name(request.getToNodeId()));
    state = State.CHALLENGED;
    return ProofReply.newBuilder().setNonce(proofs.serverNonce()).build();
  }

  private ProofReply verify(ProofRequest request, String selfNodeId) {
    Optional<ByteString> own = proofs.answer(secret, request.getProofsList(), selfNodeId);
    state = own.isPresent() ? State.PROVED : State.FAILED;
    return own.map(proof -> ProofReply.newBuilder().setNodeId(selfNodeId).setProof(proof).build())
        .orElse(ProofReply.getDefaultInstance());
  }

  /** The name that a client with a wrong secret has given; empty for all other clients. */
  Optional<String> failedNodeId() {
    return state == State.FAILED ? Optional.of(proofs.clientNodeId()) : Optional.empty();
  }

  /** Whether the client may greet with this name, and expect that node here. */
  boolean admits(String nodeId, String toNodeId) {
    return switch (state) {
      case NEW -> !secret.required();
      case CHALLENGED, FAILED -> false;
      case PROVED ->
          proofs.clientNodeId().equals(nodeId) && proofs.expectedNodeId().equals(toNodeId);
    };
  }

  /** Whether this node has a secret, and the client has not tried to prove it. */
  boolean isSkipped() {
    return secret.isSet() && state == State.NEW;
  }
}
