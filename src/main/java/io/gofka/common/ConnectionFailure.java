package io.gofka.common;

import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/**
 * Describes for users why a connection failed; messages of libraries contain names of system
 * functions.
 */
public final class ConnectionFailure {
  private static final String REFUSED = "connection refused";
  private static final String RESET = "connection reset";

  /** Part of a system message, and the description. */
  private static final Map<String, String> WORDS =
      new TreeMap<>(
          Map.of(
              "connection refused",
              REFUSED,
              "connection reset",
              RESET,
              "broken pipe",
              RESET,
              "forcibly closed by the remote host",
              RESET,
              "established connection was aborted",
              RESET,
              "operation timed out",
              "no answer",
              "connection timed out",
              "no answer",
              "no route to host",
              "no route to host",
              "network is unreachable",
              "network is unreachable"));

  private ConnectionFailure() {}

  /** Whether no process listens at the port. The JDK tells that only in the system's message. */
  public static boolean isRefused(Throwable cause) {
    return reason(cause).equals(REFUSED);
  }

  /** Whether the other side has ended an open connection abruptly. */
  public static boolean isReset(Throwable cause) {
    return reason(cause).equals(RESET);
  }

  /** The reason, without the address. */
  public static String reason(Throwable cause) {
    if (cause instanceof UnknownHostException) {
      return "there is no host of that name"; // Its message is about DNS queries.
    }
    if (cause instanceof NoRouteToHostException) {
      return "no route to host"; // Netty's native transport gives it no message.
    }
    if (cause instanceof TimeoutException) {
      return "no answer";
    }
    String message = cause.getMessage();
    if (message == null) {
      return cause.getClass().getSimpleName();
    }
    String lower = message.toLowerCase(Locale.ROOT);
    return WORDS.entrySet().stream()
        .filter(known -> lower.contains(known.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(message);
  }
}
