package io.gofka.client.value;

import io.gofka.client.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** A {@link Position}. */
public sealed interface Place extends Position {
  record Earliest() implements Place {
    @Override
    public String toString() {
      return "the oldest record";
    }
  }

  record Latest() implements Place {
    @Override
    public String toString() {
      return "the end";
    }
  }

  record At(Instant time) implements Place {
    public At {
      Objects.requireNonNull(time, "time");
    }

    @Override
    public String toString() {
      return time.toString();
    }
  }

  record Ago(Duration duration) implements Place {
    public Ago {
      Objects.requireNonNull(duration, "duration");
      if (duration.isNegative()) {
        throw new IllegalArgumentException("ago(" + duration + ") lies in the future");
      }
    }

    @Override
    public String toString() {
      return duration + " ago";
    }
  }

  record AtOffset(long offset) implements Place {
    public AtOffset {
      if (offset < 0) {
        throw new IllegalArgumentException("offsets begin at 0, not at " + offset);
      }
    }

    @Override
    public String toString() {
      return "offset " + offset;
    }
  }

  /** What the rest of the client needs to know of a position that it is given. */
  static Place of(Position position) {
    if (Objects.requireNonNull(position, "position") instanceof Place place) {
      return place;
    }
    throw OwnTypes.refuse("Position", "its methods, such as Position.earliest()");
  }

  default boolean isTime() {
    return this instanceof At || this instanceof Ago;
  }
}
