package io.gofka.support;

/** How much a test does in each {@link TestRun}. For seeds, see {@link Seeds}. */
public final class Amount {
  private static final boolean LONG = TestRun.CURRENT == TestRun.LONG;

  private Amount() {}

  /** Whether {@link InLongRuns} run: with {@code -Dgofka.all=true}, and in every long run. */
  public static boolean includesAllTests() {
    return LONG || Boolean.getBoolean("gofka.all");
  }

  /** Repetitions, of which more are always better. They grow with the budget of {@link Seeds}. */
  public static int rounds(int sample, int inLongRun) {
    return Math.toIntExact(
        Math.max(sample, inLongRun * Seeds.budgetMinutes() / Seeds.DEFAULT_MINUTES));
  }

  /** A size that proves a bound, or a step between cases. The budget doesn't change it. */
  public static int of(int sample, int whole) {
    return of(sample, sample, whole);
  }

  /** The amount for the current {@link TestRun}. */
  public static int of(int quick, int ci, int whole) {
    return switch (TestRun.CURRENT) {
      case QUICK -> quick;
      case CI -> ci;
      case LONG -> whole;
    };
  }
}
