package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.Status;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.Uuids;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;

/**
 * The sentences about nodes without the right secret or certificate. Each is logged once a minute
 * for one address, however often a node or a stranger tries.
 */
final class SecretRefusals {
  private static final Logger LOG = Loggers.of(SecretRefusals.class);

  private static final long REPEAT_MS = 60_000;
  private static final int MAX_LINES_PER_REPEAT = 100;

  /** For the rest of the cluster, such a node is the same as one that can't be reached. */
  private static final ErrorCode CODE = ErrorCode.BROKER_NOT_AVAILABLE;

  private static final String SAME = "give all nodes of the cluster the same one";

  /** When a line was last logged, by its kind and address. */
  private final Map<String, Long> logged = new HashMap<>();

  ApiException serverHasNone(HostPort address) {
    return noConnection(
        address,
        "the node at "
            + address
            + " has no server.cluster.secret, and this node requires it: "
            + SAME
            + ", or set server.cluster.secret_required: false until they have it");
  }

  ApiException serverHasAnother(HostPort address) {
    return noConnection(
        address,
        "the node at " + address + " has another server.cluster.secret than this node: " + SAME);
  }

  ApiException noConnection(HostPort address, String why) {
    if (isDue("server " + address)) {
      LOG.warn("No connection: {}", why);
    }
    return new ApiException(CODE, why);
  }

  void clientHasAnother(String nodeId, String host) {
    refused(
        host,
        "node " + nodeId + " has another server.cluster.secret than this node: " + SAME,
        "another");
  }

  /** The answer to a greeting without a proof. It says nothing about this node or its cluster. */
  HelloReply clientHasNone(String nodeId, String host) {
    String why =
        "node " + nodeId + " has not proved server.cluster.secret, which is required: " + SAME;
    refused(host, why, "none");
    // A client shows a refusal only if it can read the status.
    Status placeholder =
        Status.newBuilder()
            .setNodeId("unknown")
            .setDirectoryId(Forms.uuid(Uuids.ZERO))
            .setIncarnationId(Forms.uuid(Uuids.ZERO))
            .addRoles("BROKER")
            .setAddress(Forms.address(new HostPort("unknown", 1)))
            .setStanding("NEW")
            .build();
    return HelloReply.newBuilder()
        .setLeastVersion(Limits.LEAST_VERSION)
        .setVersion(Limits.VERSION)
        .setStatus(placeholder)
        .setRefusal(Refusals.of(CODE, why))
        .build();
  }

  void refused(String host, String why, String kind) {
    if (isDue(kind + " " + host)) {
      LOG.warn("Refused: {} (connection from {})", why, host);
    }
  }

  /** Vert.x doesn't tell the address. */
  void handshakeFailed(String why) {
    if (isDue(why)) {
      LOG.warn("Refused: a connection to server.port, because {}", why);
    }
  }

  /** A node without a secret is accepted. */
  void admitted(String node, Object where) {
    if (isDue("admitted " + where)) {
      LOG.warn(
          "The node {} has no server.cluster.secret. It is accepted because"
              + " server.cluster.secret_required is false.",
          node);
    }
  }

  void connectedInPlaintext(HostPort address, String why) {
    if (isDue("plaintext " + address + why)) {
      LOG.warn(
          "Connected in plaintext, as server.cluster.tls.required: false allows. TLS with the node at {} has failed: {}",
          address,
          why);
    }
  }

  private boolean isDue(String key) {
    long nowMs = Clock.SYSTEM.nowMs();
    logged.values().removeIf(atMs -> nowMs - atMs >= REPEAT_MS);
    return logged.size() < MAX_LINES_PER_REPEAT && logged.putIfAbsent(key, nowMs) == null;
  }
}
