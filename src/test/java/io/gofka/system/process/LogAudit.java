package io.gofka.system.process;

import io.gofka.support.Alone;
import io.gofka.support.TestRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a broker's log after a test. A test that was answered well fails nevertheless when the log
 * tells of a blocked event loop, of a leaked buffer or of an error that nobody expected.
 *
 * <p>A slow machine causes warnings of a blocked event loop too. So such a warning counts by its
 * cause: the stack shows a blocking call. Only the long run also judges by time.
 */
public final class LogAudit {
  /** Errors and stack traces; a client's words in a line of lower level are its own affair. */
  private static final Pattern BAD =
      Pattern.compile(
          "has been blocked for|LEAK:|\\bERROR\\b|OutOfMemoryError"
              + "|^\\s+at [\\w.$]+\\(|^Caused by: |^(Exception in thread|[\\w.$]+(Exception|Error)\\b)");

  private static final Pattern HELD = Pattern.compile("has been blocked for (\\d+) ms");
  private static final Pattern COMPUTED = Pattern.compile("; it computed for (\\d+) ms");

  /** Frames of a thread that waits: nothing of this may ever happen on a loop. */
  private static final Pattern WAITING =
      Pattern.compile(
          "\\.force0?\\(|\\.park(Nanos)?\\(|Object\\.wait|Thread\\.sleep|Process\\w*\\.waitFor"
              + "|\\.lookupAllHostAddr\\(|NioSocketImpl\\.");

  /**
   * A thread parks for a lock as long as the holder gets no processor. The class loader of Quarkus
   * parks while another thread opens a jar.
   */
  private static final Pattern CONTENDING =
      Pattern.compile("locks\\.Reentrant\\w*Lock.*\\.lock\\(|ClassLoader\\.loadClass\\(");

  /** The longest event that a loop may have, in processor time and in real time. */
  record Limits(long computedMs, long heldMs) {
    static final Limits NONE = new Limits(Long.MAX_VALUE, Long.MAX_VALUE);

    /**
     * A node's default limit. Under load, the JVM compiles late and code is several times slower.
     */
    static final Limits BESIDE_OTHER_TESTS = new Limits(2_000, Long.MAX_VALUE);

    static final Limits ALONE = new Limits(500, 2_000);

    static Limits current() {
      if (TestRun.CURRENT != TestRun.LONG) {
        return NONE;
      }
      return Alone.Guard.isInForce() ? ALONE : BESIDE_OTHER_TESTS;
    }
  }

  private static final Pattern FRAME =
      Pattern.compile("^\\s+at |^io\\.vertx\\..*Thread blocked$|^$");

  private static final int SHOWN = 15;

  private LogAudit() {}

  static void check(String log, List<String> allowed, Path file) {
    check(log, allowed, file, Limits.current());
  }

  static void check(String log, List<String> allowed, Path file, Limits limits) {
    List<Pattern> expected = allowed.stream().map(Pattern::compile).toList();
    var bad = new ArrayList<String>();
    for (String line : withoutDelays(log.lines().toList(), limits)) {
      if (BAD.matcher(line).find() && expected.stream().noneMatch(p -> p.matcher(line).find())) {
        bad.add(line);
      }
    }
    if (!bad.isEmpty()) {
      throw new AssertionError(
          bad.size()
              + " bad lines in the log of "
              + file
              + ":\n"
              + String.join("\n", bad.subList(0, Math.min(SHOWN, bad.size()))));
    }
  }

  /** The log of any program on Vert.x, without the warnings that a slow machine explains. */
  public static String withoutDelays(String log) {
    return String.join("\n", withoutDelays(log.lines().toList(), Limits.current()));
  }

  private static List<String> withoutDelays(List<String> lines, Limits limits) {
    var rest = new ArrayList<String>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher held = HELD.matcher(lines.get(i));
      int end = i + 1;
      while (held.find(0) && end < lines.size() && FRAME.matcher(lines.get(end)).find()) {
        end++;
      }
      List<String> warning = lines.subList(i, end);
      if (!held.find(0) || isAtFault(Long.parseLong(held.group(1)), warning, limits)) {
        rest.addAll(warning);
      }
      i = end - 1;
    }
    return rest;
  }

  private static boolean isAtFault(long heldMs, List<String> warning, Limits limits) {
    String stack = String.join("\n", warning);
    Matcher computed = COMPUTED.matcher(warning.get(0));
    return (WAITING.matcher(stack).find() && !CONTENDING.matcher(stack).find())
        || (computed.find() && Long.parseLong(computed.group(1)) >= limits.computedMs())
        || heldMs >= limits.heldMs();
  }
}
