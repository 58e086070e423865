package io.gofka.streams.state;

import java.util.Optional;

/**
 * The keys from one up to, but without, another.
 *
 * @param to empty for all the rest
 */
public record KeyRange(Bytes from, Optional<Bytes> to) {
  public static final KeyRange ALL = new KeyRange(Bytes.EMPTY, Optional.empty());

  public static KeyRange of(Bytes from, Bytes to) {
    return new KeyRange(from, Optional.of(to));
  }

  public static KeyRange only(Bytes key) {
    return of(key, key.next());
  }

  public static KeyRange beginningWith(Bytes prefix) {
    return of(prefix, prefix.endOfPrefix());
  }

  /** The rest of this range behind one of its keys. */
  public KeyRange after(Bytes key) {
    return new KeyRange(key.next(), to);
  }

  public boolean isOneKey() {
    return to.isPresent() && to.get().equals(from.next());
  }

  public boolean endsBefore(Bytes key) {
    return to.isPresent() && key.compareTo(to.get()) >= 0;
  }
}
