package io.gofka.cli.text;

import io.gofka.common.Counts;
import java.time.Duration;
import java.util.List;

/** Durations as people read them. */
public final class Ages {
  /** Above it, the next smaller unit tells nothing that anybody needs. */
  private static final int ONE_UNIT_FROM = 10;

  private enum Unit {
    MS("ms", 1, null),
    S("s", 1_000, null),
    MIN("min", 60_000, S),
    H("h", 3_600_000, MIN),
    D("d", 86_400_000, H);

    private final String symbol;
    private final long ms;

    /** Tells the rest; null where nobody needs it. */
    private final Unit next;

    Unit(String symbol, long ms, Unit next) {
      this.symbol = symbol;
      this.ms = ms;
      this.next = next;
    }
  }

  private Ages() {}

  /** {@code 350 ms}, {@code 12 s}, {@code 1 h 20 min}, {@code 35 d}. */
  public static String text(Duration age) {
    long ms = age.toMillis();
    for (Unit unit : List.of(Unit.D, Unit.H, Unit.MIN, Unit.S, Unit.MS)) {
      if (ms >= unit.ms) {
        return text(ms, unit);
      }
    }
    return "0 s";
  }

  private static String text(long ms, Unit unit) {
    String first = Counts.text(ms / unit.ms) + " " + unit.symbol;
    if (ms / unit.ms >= ONE_UNIT_FROM || unit.next == null) {
      return first;
    }
    long rest = ms % unit.ms / unit.next.ms;
    return rest == 0 ? first : first + " " + rest + " " + unit.next.symbol;
  }
}
