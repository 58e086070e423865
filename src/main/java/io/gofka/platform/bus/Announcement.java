package io.gofka.platform.bus;

import java.util.Objects;

/**
 * The address of one kind of event. It is delivered to all listeners; there are no replies.
 *
 * @param <T> the event
 */
@SuppressWarnings("UnusedTypeParameter") // It makes senders and listeners agree on the type.
public record Announcement<T>(String name) {
  public Announcement {
    Objects.requireNonNull(name, "name");
  }
}
