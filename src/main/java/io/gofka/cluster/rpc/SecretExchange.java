package io.gofka.cluster.rpc;

import com.google.protobuf.ByteString;
import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.HelloRequest;
import io.gofka.cluster.rpc.proto.ProofReply;
import io.gofka.cluster.rpc.proto.ProofRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ClusterSecret;
import io.vertx.core.Future;
import java.util.Optional;

/** The client's side of the call {@code Prove}, for one connection. */
final class SecretExchange {
  private final ClusterSecret secret;
  private final NodeConnection connection;
  private final SecretRefusals refusals;
  private final int timeoutMs;
  private Optional<String> provedNodeId = Optional.empty();

  SecretExchange(
      ClusterSecret secret, NodeConnection connection, SecretRefusals refusals, int timeoutMs) {
    this.secret = secret;
    this.connection = connection;
    this.refusals = refusals;
    this.timeoutMs = timeoutMs;
  }

  /** Succeeds when the greeting, which describes the cluster, may be sent. */
  Future<Void> before(HelloRequest greeting) {
    if (!secret.isSet()) {
      return Future.succeededFuture();
    }
    ProofRequest first =
        ProofRequest.newBuilder()
            .setNonce(SecretProofs.newNonce())
            .setNodeId(greeting.getStatus().getNodeId())
            .setToNodeId(greeting.getToNodeId())
            .build();
    return call(first)
        .compose(
            challenge ->
                challenge.getNonce().isEmpty() ? without() : prove(first, challenge.getNonce()));
  }

  private Future<Void> without() {
    if (secret.required()) {
      return Future.failedFuture(refusals.serverHasNone(connection.address()));
    }
    refusals.admitted("at " + connection.address(), connection.address());
    return Future.succeededFuture();
  }

  private Future<Void> prove(ProofRequest first, ByteString nonce) {
    SecretProofs proofs =
        new SecretProofs(first.getNonce(), nonce, first.getNodeId(), first.getToNodeId());
    return call(ProofRequest.newBuilder().addAllProofs(proofs.ofClient(secret)).build())
        .map(
            reply -> {
              if (!proofs.isOfServer(secret, reply.getProof(), reply.getNodeId())) {
                throw refusals.serverHasAnother(connection.address());
              }
              provedNodeId = Optional.of(reply.getNodeId());
              return null;
            });
  }

  private Future<ProofReply> call(ProofRequest request) {
    return connection.call(NodeMethods.PROVE, request, timeoutMs);
  }

  /**
   * @throws ApiException when the answer to the greeting is of another node than the proof
   */
  HelloReply checked(HelloReply reply) {
    if (provedNodeId.filter(name -> !name.equals(reply.getStatus().getNodeId())).isPresent()) {
      throw refusals.serverHasAnother(connection.address());
    }
    return reply;
  }
}
