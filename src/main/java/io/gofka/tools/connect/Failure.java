package io.gofka.tools.connect;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a connector or a task has failed.
 *
 * @param exception the simple name of the root cause's class
 * @param cause the root cause with its message, in one line
 * @param trace the worker's stack trace; a long trace lacks its middle
 */
public record Failure(String exception, String cause, String trace) {
  private static final int MAX_LINE_CHARS = 600;
  private static final int MAX_TRACE_CHARS = 20_000;
  private static final String CAUSED_BY = "\nCaused by: ";
  private static final Pattern END_OF_MESSAGE =
      Pattern.compile("\\n\\t(?:at |\\.\\.\\. |Suppressed: )");
  private static final Pattern THROWN = Pattern.compile("(?s)(\\w++\\.[\\w.$]++)(?:: (.*))?");

  private record Thrown(String type, String message) {
    static Thrown of(String section) {
      String head = END_OF_MESSAGE.split(section, 2)[0].strip();
      Matcher parts = THROWN.matcher(head);
      return parts.matches()
          ? new Thrown(parts.group(1), parts.group(2) == null ? "" : parts.group(2))
          : new Thrown("", head);
    }

    String simpleName() {
      return oneLine(type.substring(type.lastIndexOf('.') + 1));
    }

    String text() {
      return type.isEmpty() || message.isEmpty()
          ? simpleName() + message
          : simpleName() + ": " + message;
    }
  }

  /**
   * @param trace without secrets
   */
  static Failure of(String trace) {
    List<Thrown> chain = new ArrayList<>();
    for (String section : trace.split(CAUSED_BY, -1)) {
      chain.add(Thrown.of(section));
    }
    Thrown root = chain.get(chain.size() - 1);
    String cause = trace.isBlank() ? "The worker tells no cause" : oneLine(describe(chain, root));
    return new Failure(root.simpleName(), cause, shortened(trace));
  }

  /** Java's own "Connection refused" names no address; the library's exception around it does. */
  private static String describe(List<Thrown> chain, Thrown root) {
    if (root.type().startsWith("java.") || root.message().isEmpty()) {
      for (int i = chain.size() - 2; i >= 0; i--) {
        Thrown around = chain.get(i);
        if (!around.type().startsWith("java.")
            && !around.message().isEmpty()
            && !around.message().startsWith(root.type())) {
          return root.text() + "; " + around.text();
        }
      }
    }
    return root.text();
  }

  static String oneLine(String text) {
    String line = text.strip().replaceAll("\\s+", " ");
    return line.length() <= MAX_LINE_CHARS ? line : line.substring(0, MAX_LINE_CHARS) + "…";
  }

  private static String shortened(String trace) {
    int half = MAX_TRACE_CHARS / 2;
    return trace.length() <= MAX_TRACE_CHARS
        ? trace
        : trace.substring(0, half) + "\n…\n" + trace.substring(trace.length() - half);
  }

  /** For a user who may not read records, which a message can quote. */
  Failure withoutMessages() {
    String withheld = "The message is withheld, because it can quote records";
    return new Failure(exception, exception.isEmpty() ? withheld : exception + ". " + withheld, "");
  }
}
