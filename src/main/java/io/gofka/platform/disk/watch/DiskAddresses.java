package io.gofka.platform.disk.watch;

import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;

/** The addresses of {@link DiskWatchVerticle}, which begins when the node's start is complete. */
public final class DiskAddresses {
  /** Request for {@link #DISK_STATES}. */
  public record CurrentStates() {}

  /** Asks for the health of the node's disks. The answer waits for no disk. */
  public static final Address<CurrentStates, DiskStates> DISK_STATES = new Address<>("disk.states");

  /** The health of a disk has changed, or is known for the first time. */
  public static final Announcement<DiskStates> DISK_STATES_CHANGED =
      new Announcement<>("disk.states-changed");

  private DiskAddresses() {}
}
