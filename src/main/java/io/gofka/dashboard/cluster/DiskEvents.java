package io.gofka.dashboard.cluster;

import io.gofka.common.DiskHealth;
import io.gofka.dashboard.cluster.ClusterEvent.Level;
import io.gofka.platform.disk.watch.DiskStates;
import io.vertx.core.json.JsonObject;

/** Adds an event when a disk of this node stalls or recovers. */
public final class DiskEvents {
  private final ClusterMemory memory;
  private final String nodeId;
  private DiskStates known = DiskStates.NONE;

  public DiskEvents(ClusterMemory memory, String nodeId) {
    this.memory = memory;
    this.nodeId = nodeId;
  }

  /**
   * @param atMs in milliseconds since 1970
   */
  public void onChange(DiskStates disks, long atMs) {
    disks.newsSince(known).forEach((directory, health) -> tell(directory, health, atMs));
    known = disks;
  }

  private void tell(String directory, DiskHealth health, long atMs) {
    memory.tell(
        atMs,
        ClusterEvent.Type.DISK_CHANGED,
        health.isStalled() ? Level.BAD : health == DiskHealth.RECOVERING ? Level.INFO : Level.OK,
        "The disk of %s on %s %s.".formatted(directory, nodeId, health.predicate()),
        new JsonObject().put("node", nodeId).put("directory", directory));
  }
}
