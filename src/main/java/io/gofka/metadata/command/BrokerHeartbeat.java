package io.gofka.metadata.command;

import io.gofka.common.DiskHealth;

/**
 * A broker's heartbeat. The active controller answers with a {@link Reply}.
 *
 * @param brokerEpoch of its registration
 * @param metadataOffset of the image that the broker has
 * @param wantFence whether the broker asks to be fenced
 * @param wantShutDown whether the broker asks for a controlled shutdown
 * @param disk the worst of the node's disks
 */
public record BrokerHeartbeat(
    int brokerId,
    long brokerEpoch,
    long metadataOffset,
    boolean wantFence,
    boolean wantShutDown,
    DiskHealth disk) {
  /** Of a broker whose disks aren't probed. */
  public BrokerHeartbeat(
      int brokerId,
      long brokerEpoch,
      long metadataOffset,
      boolean wantFence,
      boolean wantShutDown) {
    this(brokerId, brokerEpoch, metadataOffset, wantFence, wantShutDown, DiskHealth.UNKNOWN);
  }

  /**
   * The broker's state according to the controller.
   *
   * @param caughtUp whether the broker's image includes its own registration
   * @param shouldShutDown whether the controlled shutdown is complete, so that the broker may stop
   * @param shouldFence whether the broker should ask to be fenced, because its disk is stalled
   */
  public record Reply(
      boolean caughtUp, boolean fenced, boolean shouldShutDown, boolean shouldFence) {
    public Reply(boolean caughtUp, boolean fenced, boolean shouldShutDown) {
      this(caughtUp, fenced, shouldShutDown, false);
    }

    public Reply withShouldFence(boolean should) {
      return new Reply(caughtUp, fenced, shouldShutDown, should);
    }
  }

  /** The stream that brought a broker's heartbeats has broken. */
  public record StreamBroken(int brokerId, long brokerEpoch) {}
}
