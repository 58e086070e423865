package io.gofka.system.process;

import io.gofka.support.TestRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a broker's log after a test. A test that was answered well fails nevertheless when the log
 * tells of a blocked event loop, of a leaked buffer or of an error that nobody expected.
 */
final class LogAudit {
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

  /** It parks for a lock, as for a monitor, for as long as the holder gets no processor. */
  private static final Pattern LOCKING = Pattern.compile("locks\\.Reentrant\\w*Lock.*\\.lock\\(");

  /** A loop that computes for so long in one event is at fault whatever it does. */
  private static final int MAX_COMPUTED_MS = 500;

  /**
   * For a loop that neither computes nor shows a wait: the limit that a node has by default. Only
   * the long run applies it, since a busy machine can hold any thread for longer.
   */
  private static final Duration MAX_HELD = Duration.ofSeconds(2);

  private static final Pattern FRAME = Pattern.compile("^\\s+at |^io\\.vertx\\..*Thread blocked$");

  /** A peer that dies while it is being connected to: Netty finds nobody to tell, and says so. */
  private static final Pattern DEAD_WHILE_CONNECTING =
      Pattern.compile(
          "java\\.nio\\.channels\\.NotYetConnectedException\\R\\s+at io\\.netty\\.channel\\.unix"
              + "\\.Errors\\.ioResult.*\\R(\\s+at .*\\R)+");

  /**
   * A connection that dies while Vert.x writes to it: a promise that nobody asked for is failed.
   */
  private static final Pattern DEAD_WHILE_WRITING =
      Pattern.compile(
          ".*DefaultHttp2Connection - Caught Throwable from listener onStreamClosed.*\\R"
              + "java\\.lang\\.NullPointerException: .*io\\.vertx\\.core\\.Promise\\.fail.*\\R"
              + "(\\s+at .*\\R)+");

  private static final int SHOWN = 15;

  private LogAudit() {}

  static void check(String log, List<String> allowed, Path file) {
    check(log, allowed, file, TestRun.CURRENT);
  }

  static void check(String log, List<String> allowed, Path file, TestRun run) {
    List<Pattern> expected = allowed.stream().map(Pattern::compile).toList();
    var bad = new ArrayList<String>();
    String examined = DEAD_WHILE_CONNECTING.matcher(log).replaceAll("");
    examined = DEAD_WHILE_WRITING.matcher(examined).replaceAll("");
    for (String line : withoutExcused(examined.lines().toList(), run)) {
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

  /** Leaves out warnings of a loop that the machine held up, with their stacks. */
  private static List<String> withoutExcused(List<String> lines, TestRun run) {
    var rest = new ArrayList<String>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher held = HELD.matcher(lines.get(i));
      int end = i + 1;
      while (held.find(0) && end < lines.size() && FRAME.matcher(lines.get(end)).find()) {
        end++;
      }
      List<String> warning = lines.subList(i, end);
      if (warning.size() == 1 || isAtFault(Long.parseLong(held.group(1)), warning, run)) {
        rest.addAll(warning);
      }
      i = end - 1;
    }
    return rest;
  }

  private static boolean isAtFault(long heldMs, List<String> warning, TestRun run) {
    String stack = String.join("\n", warning);
    Matcher computed = COMPUTED.matcher(warning.get(0));
    return (WAITING.matcher(stack).find() && !LOCKING.matcher(stack).find())
        || (computed.find() && Long.parseLong(computed.group(1)) >= MAX_COMPUTED_MS)
        || (run == TestRun.LONG && heldMs >= MAX_HELD.toMillis());
  }
}
