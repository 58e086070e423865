package io.gofka.cli;

/** The version of this program. */
public final class Version {
  private Version() {}

  /** The version in the jar's manifest. */
  static String number() {
    String version = Version.class.getPackage().getImplementationVersion();
    return version == null ? "(not from a jar)" : version;
  }

  /** One line for {@code gofka version}. */
  public static String line() {
    return "gofka "
        + number()
        + " (Java "
        + System.getProperty("java.version")
        + ", "
        + System.getProperty("os.name")
        + " "
        + System.getProperty("os.arch")
        + ")";
  }
}
