package io.gofka.broker.api.cluster;

import io.gofka.platform.bus.Address;
import io.gofka.protocol.message.DescribeNodesRequest;
import io.gofka.protocol.message.DescribeNodesResponse;
import io.vertx.core.buffer.Buffer;

/** Where nodes are asked to describe themselves. */
public final class DescriptionAddresses {
  /**
   * The descriptions of the cluster's nodes. Answered by DescriptionVerticle. Errors in the
   * results; INVALID_REQUEST for the details of an unknown node.
   */
  public static final Address<DescribeNodesRequest, DescribeNodesResponse> DESCRIBE_NODES =
      new Address<>("node.describe-all");

  /**
   * This node's description for another node, as the bytes of a DescribeNodesResponse. Answered by
   * DescriptionVerticle. No errors.
   */
  public static final Address<DescribeSelf, Buffer> DESCRIBE_SELF =
      new Address<>("node.describe-self");

  private DescriptionAddresses() {}

  /** Request for {@link #DESCRIBE_SELF}. */
  public record DescribeSelf(boolean withDetails) {}
}
