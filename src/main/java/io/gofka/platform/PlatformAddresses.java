package io.gofka.platform;

import io.gofka.common.FoundNodes;
import io.gofka.common.MovableClock;
import io.gofka.common.NodeFaults;
import io.gofka.platform.bus.Announcement;

/**
 * What is announced to the node as a whole, about its clock, its faults and the nodes around it.
 */
public final class PlatformAddresses {
  /**
   * A test has moved the node's clock on: what waits for a later date may be due. Announced by
   * GofkaNode.
   */
  public static final Announcement<MovableClock.Moved> CLOCK_MOVED =
      new Announcement<>("node.clock-moved");

  /** Something else is broken on purpose in this node, or nothing any more. By FaultVerticle. */
  public static final Announcement<NodeFaults> FAULTS_CHANGED = new Announcement<>("fault.changed");

  /**
   * All other nodes that discovery sees. Announced by DiscoveryVerticle, if there is one, at its
   * start even if there are none, whenever that changes, and again every few seconds for those who
   * listen later.
   */
  public static final Announcement<FoundNodes> NODES_FOUND =
      new Announcement<>("discovery.nodes-found");

  private PlatformAddresses() {}
}
