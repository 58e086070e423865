package io.gofka.client;

import io.gofka.client.value.Place;
import java.time.Duration;
import java.time.Instant;

/** A place in each partition of a topic. A range ends before it. */
public interface Position {
  /** The oldest record that there is. */
  static Position earliest() {
    return new Place.Earliest();
  }

  /** After the newest record that there is when it is used. */
  static Position latest() {
    return new Place.Latest();
  }

  /** The first record of this time or later; after the newest record when there is none. */
  static Position at(Instant time) {
    return new Place.At(time);
  }

  /** The same, counted back from the moment of use. */
  static Position ago(Duration duration) {
    return new Place.Ago(duration);
  }

  /**
   * This offset; the nearest one that exists, when it is out of range. A plan to reset a group or
   * to delete records refuses a number that is far beyond the end and looks like a time.
   */
  static Position offset(long offset) {
    return new Place.AtOffset(offset);
  }
}
