package io.gofka.common;

/** For what Java leaves to the system and can't be asked about: signals and the console. */
public final class OperatingSystem {
  private OperatingSystem() {}

  public static boolean isWindows() {
    return System.getProperty("os.name").startsWith("Windows");
  }
}
