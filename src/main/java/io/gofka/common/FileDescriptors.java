package io.gofka.common;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The limit of a process on its open files and sockets.
 *
 * @param limit {@link Integer#MAX_VALUE} if it is unknown
 */
public record FileDescriptors(int limit) {
  /** Enough for the segments that a broker keeps open, and for 1,500 connections. */
  private static final int RECOMMENDED_LIMIT = 4_096;

  /** For segments, the metadata log, libraries and the connections between nodes. */
  private static final int MAX_RESERVED = 2_560;

  private static final int RESERVED_PART = 4;

  /** As many as the loading of a native library takes at once. */
  private static final int SPARE = 8;

  private static final String LIMIT_LINE = "Max open files";

  /** The limit at the first call. Only Linux tells it without a library that slows the start. */
  public static FileDescriptors ofProcess() {
    return Own.LIMIT;
  }

  private static final class Own {
    static final FileDescriptors LIMIT = read();

    private static FileDescriptors read() {
      try (InputStream limits = new FileInputStream("/proc/self/limits")) {
        return parse(new String(limits.readAllBytes(), StandardCharsets.US_ASCII));
      } catch (IOException otherSystem) {
        return parse("");
      }
    }
  }

  /** Takes the soft limit from a table of Linux. The JVM has raised it to the hard limit. */
  static FileDescriptors parse(String limits) {
    int line = limits.indexOf(LIMIT_LINE);
    String soft =
        line < 0 ? "" : limits.substring(line + LIMIT_LINE.length()).strip().split(" ", 2)[0];
    try {
      return new FileDescriptors(Integer.parseInt(soft));
    } catch (NumberFormatException unlimited) {
      return new FileDescriptors(Integer.MAX_VALUE);
    }
  }

  /**
   * How many connections of clients a node serves. If clients took the last descriptor, the
   * metadata log would fail, and libraries that the JVM loads meanwhile would stay unusable.
   */
  public int maxConnections() {
    return limit == Integer.MAX_VALUE
        ? limit
        : limit - Math.min(limit / RESERVED_PART, MAX_RESERVED);
  }

  /** What the user should know of a low limit. */
  public Optional<String> warning() {
    return limit >= RECOMMENDED_LIMIT
        ? Optional.empty()
        : Optional.of(
            "This process may have only %s open files, so it serves at most %s connections, and writes to many partitions can fail. Raise the limit to %s or more: ulimit -n, LimitNOFILE of systemd, or --ulimit nofile of Docker."
                .formatted(limit, maxConnections(), RECOMMENDED_LIMIT));
  }

  /**
   * Whether the process can hardly open another file now. This tries to open some, because the text
   * of an error depends on the system's language.
   */
  public static boolean areUsedUp() {
    File harmless = new File("/dev/null");
    return harmless.canRead() && !opens(harmless, SPARE);
  }

  private static boolean opens(File file, int times) {
    if (times == 0) {
      return true;
    }
    try {
      InputStream open = new FileInputStream(file);
      try {
        return opens(file, times - 1);
      } finally {
        open.close();
      }
    } catch (IOException refused) {
      return false;
    }
  }
}
