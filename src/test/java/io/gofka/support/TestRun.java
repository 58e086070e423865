package io.gofka.support;

/** The three runs of the tests. Each run has all tests of the run before it. */
public enum TestRun {
  /** {@code ./mvnw verify}: needs only a JDK. */
  QUICK,
  /** {@code -Pci}: also the tests that are marked {@link InCi}, and the system tests. */
  CI,
  /**
   * {@code -Dgofka.long=true}: also the tests that are marked {@link InLongRuns}, with new seeds.
   */
  LONG;

  public static final TestRun CURRENT = fromProperties();

  private static TestRun fromProperties() {
    if (Boolean.getBoolean("gofka.long")) {
      return LONG;
    }
    return Boolean.getBoolean("gofka.ci") || Boolean.getBoolean("gofka.all") ? CI : QUICK;
  }
}
