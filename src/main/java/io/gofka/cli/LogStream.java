package io.gofka.cli;

/**
 * The output stream of {@link StandardLogging}; a class of its own, for programs without Logback.
 */
public final class LogStream {
  private static volatile boolean standardError;

  private static volatile boolean warnings;

  private LogStream() {}

  /** Must be called before the first line is logged. */
  public static void useStandardError() {
    standardError = true;
  }

  /** For a command that runs nodes. Must be called before the first line is logged. */
  public static void showWarnings() {
    warnings = true;
  }

  static boolean showsWarnings() {
    return warnings;
  }

  static boolean isStandardError() {
    return standardError;
  }
}
