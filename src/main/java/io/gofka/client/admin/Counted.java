package io.gofka.client.admin;

import java.util.Locale;

/** Numbers in sentences. */
public final class Counted {
  private Counted() {}

  /** {@code 1 record}, {@code 12,480 records}. */
  public static String of(long number, String thing) {
    return String.format(Locale.ROOT, "%,d %s%s", number, thing, number == 1 ? "" : "s");
  }
}
