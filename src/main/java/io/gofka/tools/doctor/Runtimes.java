package io.gofka.tools.doctor;

/** Describes what this process runs on, for bug reports. */
public final class Runtimes {
  private Runtimes() {}

  /** Java, operating system, processors and heap in one line. */
  public static String describe() {
    return "Java %s (%s), %s %s %s, %s processors, %s MiB heap"
        .formatted(
            System.getProperty("java.version"),
            System.getProperty("java.vendor"),
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"),
            Runtime.getRuntime().availableProcessors(),
            Runtime.getRuntime().maxMemory() >> 20);
  }
}
