package io.gofka.broker.api;

import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;

/**
 * The operations that a client may perform on a resource, in the form of responses: bit n is set if
 * the operation with code n is allowed.
 */
public final class AuthorizedOperations {
  /** The value when the request doesn't ask for them. */
  public static final int NOT_ASKED = Integer.MIN_VALUE;

  private static final int NONE = 0;

  private AuthorizedOperations() {}

  public static int of(
      BrokerContext broker, RequestContext client, ResourceType type, String name) {
    int bits = NONE;
    for (Operation operation : type.operations()) {
      if (broker.mayQuietly(client, operation, type, name)) {
        bits |= 1 << operation.code();
      }
    }
    return bits;
  }

  /** Those on the cluster; none if the client may not describe it. */
  public static int ofCluster(BrokerContext broker, RequestContext client) {
    return broker.mayQuietly(
            client, Operation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
        ? of(broker, client, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
        : NONE;
  }
}
