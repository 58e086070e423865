package io.gofka.coordinator.share.state;

import java.util.Optional;

/**
 * The states of a record that are stored. An acquired record is stored as {@link #AVAILABLE},
 * because its lock ends with the leadership.
 *
 * <p>The order of the constants matters: a stored state is only replaced by a later one.
 */
public enum DeliveryState {
  AVAILABLE(0),
  /** Will not be delivered again, but has not been written to the dead-letter topic yet. */
  ARCHIVING(3),
  ARCHIVED(4),
  ACKNOWLEDGED(2);

  private static final DeliveryState[] ALL = values();

  private final byte id;

  DeliveryState(int id) {
    this.id = (byte) id;
  }

  /** The number in Kafka's requests and records. */
  public byte id() {
    return id;
  }

  public static Optional<DeliveryState> of(int id) {
    for (DeliveryState state : ALL) {
      if (state.id == id) {
        return Optional.of(state);
      }
    }
    return Optional.empty();
  }

  /** Whether the record counts for the DeliveryCompleteCount of KIP-1226. */
  public boolean isComplete() {
    return this == ARCHIVED || this == ACKNOWLEDGED;
  }
}
