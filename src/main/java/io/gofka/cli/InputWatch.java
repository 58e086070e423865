package io.gofka.cli;

import java.io.IOException;
import java.io.InputStream;

/**
 * Ends this process together with the one that has started it: that one holds the other end of the
 * standard input, which the system closes when it is gone, however it ended. A byte from it asks
 * for a clean stop, as SIGTERM does, which Windows doesn't have.
 */
public final class InputWatch {
  /** Option for the JVM of a process that should end when its standard input does. */
  public static final String OPTION = "-Dgofka.ends.with.input=true";

  private static final String PROPERTY = "gofka.ends.with.input";

  private InputWatch() {}

  /** Whether this process is a node of a demo. */
  static boolean isAsked() {
    return Boolean.getBoolean(PROPERTY);
  }

  /** Starts to watch if the system property is set. */
  public static void beginIfAsked() {
    if (isAsked()) {
      Thread thread = new Thread(InputWatch::watch, "input-watch");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private static void watch() {
    try {
      InputStream input = StandardStreams.in();
      while (input.read() >= 0) {
        new Thread(() -> System.exit(0), "asked-to-stop").start(); // This one goes on watching.
      }
    } catch (IOException broken) {
      // The same as its end.
    }
    // A clean stop would wait for other nodes, which end as well. Stored records are safe.
    Runtime.getRuntime().halt(ServerRunner.FAILURE);
  }
}
