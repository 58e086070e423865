package io.gofka.common;

import java.util.Locale;

/** Writes numbers of things for users. */
public final class Counts {
  private Counts() {}

  /** {@code 12,480}. */
  public static String text(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** {@code 1 record}, {@code 12,480 records}. */
  public static String of(long number, String thing) {
    return text(number) + " " + thing + (number == 1 ? "" : "s");
  }

  /** The records in so many offsets: transaction markers and compaction make them fewer. */
  public static String recordsIn(long offsets) {
    return (offsets == 0 ? "" : "up to ") + of(offsets, "record");
  }
}
