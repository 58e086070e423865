package io.gofka.cluster.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.gofka.common.ClusterSecret;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * The proofs of one connection that both sides know the cluster's secret.
 *
 * <p>A proof is an HMAC over the side that makes it, a fresh nonce of each side, and both node ids.
 * So it is of no use on another connection, in the other direction, or for another node. The client
 * proves first: a stranger who connects gets nothing that guesses could be tested against.
 *
 * @param expectedNodeId the node that the client expects; empty when it doesn't know it
 */
record SecretProofs(
    ByteString clientNonce, ByteString serverNonce, String clientNodeId, String expectedNodeId) {
  static final int NONCE_BYTES = 32;

  private static final SecureRandom RANDOM = new SecureRandom();

  SecretProofs {
    if (clientNonce.size() != NONCE_BYTES || serverNonce.size() != NONCE_BYTES) {
      throw new IllegalArgumentException("a nonce has " + NONCE_BYTES + " bytes");
    }
  }

  static ByteString newNonce() {
    byte[] nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    return ByteString.copyFrom(nonce);
  }

  /** Loads the JDK's classes for this, which takes too long for an event loop. */
  static void load() {
    var _ = new SecretProofs(newNonce(), newNonce(), "", "").proof("unused", "", "");
  }

  /** One for each value of the secret. */
  List<ByteString> ofClient(ClusterSecret secret) {
    return secret.values().stream().map(this::ofClient).toList();
  }

  private ByteString ofClient(String value) {
    return proof(value, "gofka client", expectedNodeId);
  }

  /** The server's proof, made with a value that the client has proved; empty when there is none. */
  Optional<ByteString> answer(ClusterSecret secret, List<ByteString> received, String nodeId) {
    if (received.size() > ClusterSecret.MAX_VALUES) {
      return Optional.empty();
    }
    return secret.values().stream()
        .filter(value -> received.stream().anyMatch(proof -> same(ofClient(value), proof)))
        .findFirst()
        .map(value -> ofServer(value, nodeId));
  }

  boolean isOfServer(ClusterSecret secret, ByteString proof, String nodeId) {
    return secret.values().stream().anyMatch(value -> same(ofServer(value, nodeId), proof));
  }

  private ByteString ofServer(String value, String nodeId) {
    return proof(value, "gofka server", nodeId);
  }

  private static boolean same(ByteString expected, ByteString received) {
    return MessageDigest.isEqual(expected.toByteArray(), received.toByteArray());
  }

  private ByteString proof(String value, String side, String serverNodeId) {
    return ByteString.copyFrom(
        ClusterSecret.sign(
            value,
            side,
            clientNonce.toByteArray(),
            serverNonce.toByteArray(),
            clientNodeId.getBytes(UTF_8),
            serverNodeId.getBytes(UTF_8)));
  }
}
