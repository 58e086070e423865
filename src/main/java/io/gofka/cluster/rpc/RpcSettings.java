package io.gofka.cluster.rpc;

import io.gofka.common.ClusterSecret;
import io.gofka.common.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * Settings for the communication between nodes.
 *
 * @param bind listening address; port 0 chooses a free port
 * @param controllers addresses of controllers; only needed by nodes that aren't controllers.
 *     Without any, the node waits for one that connects to it
 * @param followsMetadata whether the node gets the metadata from a remote controller, because it
 *     isn't a controller itself
 * @param initialBackoffMs first pause before another attempt to connect; it doubles each time
 * @param maxReconnectionRetries failed attempts after which a node is reported as unreachable
 * @param visualizer a dashboard outside the cluster, to which this node makes itself known
 * @param secret what nodes prove to each other before the greeting
 * @param tls empty for connections without encryption
 * @param answerTimeoutMs for opening a connection, and for the answer to a greeting or a ping
 */
public record RpcSettings(
    HostPort bind,
    List<HostPort> controllers,
    boolean followsMetadata,
    long initialBackoffMs,
    int maxReconnectionRetries,
    Optional<HostPort> visualizer,
    ClusterSecret secret,
    Optional<NodeTls> tls,
    int answerTimeoutMs) {
  public static final int ANSWER_TIMEOUT_MS = 2_000;

  public RpcSettings {
    controllers = List.copyOf(controllers);
  }

  /** A connection on which nothing has come in for this long is closed: the other side pings. */
  public int idleTimeoutMs() {
    return 3 * answerTimeoutMs;
  }

  /** See {@link Limits#HANDSHAKE_TIMEOUT_MS}. */
  int handshakeTimeoutMs() {
    return Math.max(Limits.HANDSHAKE_TIMEOUT_MS, answerTimeoutMs);
  }
}
