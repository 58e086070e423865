package io.gofka.cluster.rpc.report;

import io.vertx.core.buffer.Buffer;

/**
 * A call of the dashboard that was made on another node.
 *
 * @param request its fields, a JSON object
 */
public record PassedCall(String name, Buffer request) {
  /** The call whose request is a {@link io.gofka.broker.network.RelayedRequest} instead. */
  public static final String KAFKA_REQUEST = "kafka.request";

  /** The call that is answered with the bytes of the node's DescribeNodesResponse. */
  public static final String DESCRIBE = "node.describe";

  /** The same with the node's settings, metrics and threads. */
  public static final String DESCRIBE_IN_DETAIL = "node.describe-in-detail";

  /** The call for the visualizers that the node knows. */
  public static final String VISUALIZERS = "node.visualizers";

  /** How the names of the calls about a session of single sign-on begin. */
  public static final String SESSION = "session.";
}
