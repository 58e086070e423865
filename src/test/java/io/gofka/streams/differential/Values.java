package io.gofka.streams.differential;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The functions that both libraries are given. */
public final class Values {
  private Values() {}

  /** An aggregate that shows the order in which values were added and merged. */
  public static String inOrder(String earlier, String later) {
    return earlier.isEmpty() || later.isEmpty() ? earlier + later : earlier + "," + later;
  }

  public static String inAnyOrder(String earlier, String later) {
    return Arrays.stream(inOrder(earlier, later).split(","))
        .sorted()
        .collect(Collectors.joining(","));
  }

  public static String pair(String left, String right) {
    return left + "+" + right;
  }

  public static String window(long startMs, long endMs, String value) {
    return "[" + startMs + " " + endMs + " " + value + "]";
  }

  /** From 0 up to, but without, the bound. */
  public static int number(String value, int bound) {
    return Math.floorMod(value.hashCode(), bound);
  }

  public static String key(String value) {
    return Event.KEYS.get(number(value, Event.KEYS.size()));
  }

  public static String keyOrNull(String value) {
    return number(value, 5) == 0 ? null : key(value);
  }

  public static String plus(String sum, String value) {
    return Long.toString(Long.parseLong(sum) + 1 + number(value, 1_000));
  }

  public static String minus(String sum, String value) {
    return Long.toString(Long.parseLong(sum) - 1 - number(value, 1_000));
  }
}
