package io.gofka.bench;

import java.util.Locale;

/**
 * Something that is measured in a broker.
 *
 * @param unit of one broker's value
 * @param goal what the ratio, ours to Kafka's, should be
 */
record Measure(String title, String unit, String goal, Part part) {
  /** A {@code VALUE} or a {@code DETAIL} has a row. The other parts are shown in that row. */
  enum Part {
    VALUE,
    /** A value that a {@link Report} leaves out. */
    DETAIL,
    WITHOUT_COMPILERS,
    COMPILERS_PERCENT,
    KERNEL_PERCENT,
    /** 1 if the time limit has ended the {@link WarmUp}, and 0 otherwise. */
    NOT_WARM
  }

  Measure(String title, String unit, String goal) {
    this(title, unit, goal, Part.VALUE);
  }

  /** Of this the less the better. */
  static Measure atMost(String title, String unit, double ratio) {
    return new Measure(title, unit, String.format(Locale.ROOT, "≤ %.2f", ratio));
  }

  /** Of this the more the better. */
  static Measure atLeast(String title, String unit, double ratio) {
    return new Measure(
        title, unit, String.format(Locale.ROOT, ratio < 10 ? "≥ %.2f" : "≥ %.0f", ratio));
  }

  /** Of this nobody has set a goal. */
  static Measure forInformation(String title, String unit) {
    return new Measure(title, unit, "");
  }

  Measure asDetail() {
    return with(Part.DETAIL);
  }

  boolean hasRow() {
    return part == Part.VALUE || part == Part.DETAIL;
  }

  /** Of a rate, more is better. Of all other measures, less is better. */
  boolean isRate() {
    return unit.endsWith("/s") || unit.equals("per s");
  }

  Measure with(Part other) {
    return new Measure(title, unit, goal, other);
  }
}
