package io.gofka.coordinator.group.message;

/**
 * Asks for a slice of this broker's groups, with their offsets. Copying all offsets at once could
 * delay the heartbeats on the coordinator's event loop.
 *
 * @param slice from 0 to before {@link #SLICES}
 */
public record ListOffsetsInUse(int slice) {
  public static final int SLICES = 13;

  public boolean includes(String groupId) {
    return Math.floorMod(groupId.hashCode(), SLICES) == slice;
  }
}
