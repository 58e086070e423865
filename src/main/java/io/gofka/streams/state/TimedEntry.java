package io.gofka.streams.state;

/** An entry of a {@link TimedState}. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record TimedEntry(TimedKey key, byte[] value) {
  public static TimedEntry of(StateEntry stored) {
    return new TimedEntry(TimedKey.parse(stored.key()), stored.value());
  }
}
