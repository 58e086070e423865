package io.gofka.streams.operator;

import java.util.Arrays;

/** The change of a row; either side is {@code null} when there is no row. */
public record Update<V>(Datum<V> before, Datum<V> after) {
  public boolean changesNothing() {
    return Arrays.equals(Datum.bytesOf(before), Datum.bytesOf(after));
  }
}
