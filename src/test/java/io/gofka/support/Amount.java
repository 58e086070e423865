package io.gofka.support;

/**
 * How often a test tries what could be tried without end, such as seeds of a simulation. A build
 * tries a sample; {@code -Dgofka.long=true} tries as much as a release needs.
 */
public final class Amount {
  private static final boolean LONG = TestRun.CURRENT == TestRun.LONG;

  private Amount() {}

  /** Whether {@link InLongRuns} run: with {@code -Dgofka.all=true}, and in every long run. */
  public static boolean includesAllTests() {
    return LONG || Boolean.getBoolean("gofka.all");
  }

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
