package io.gofka.chaos.demo;

import io.gofka.chaos.demo.Processes.State;
import io.gofka.common.Clock;
import io.gofka.dashboard.call.Refused;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The process of one node. It ends with this one: it reads its standard input, which ends when this
 * process does. A byte on that input asks it to stop cleanly. Its methods block for some
 * milliseconds, {@link #awaitReady} for longer.
 */
final class NodeProcessShell {
  /** A paused process can't see that this one is gone; this shell lets it go on then. */
  private static final String PAUSE =
      "trap '' INT TERM HUP; kill -STOP \"$0\" && echo paused && read -r end; kill -CONT \"$0\"";

  /**
   * Ctrl-C and a closed terminal reach all processes that belong to it. This one ends the nodes
   * then, in the right order. On Windows, Java gives each process a hidden console of its own.
   */
  private static final List<String> WITHOUT_TERMINAL =
      List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh");

  /** Others, such as KAFKA_LISTENERS, would take precedence over the node's file. */
  private static final Pattern KEPT_VARIABLES =
      Pattern.compile("(?i)PATH|HOME|LANG|TZ|TMPDIR|SystemRoot|TEMP|TMP|USERPROFILE");

  private static final long POLL_MS = 20;
  private static final long START_LIMIT_MS = 180_000;
  private static final int LAST_LINES = 5;

  private final String name;
  private final List<String> command;
  private final Path log;
  private final String readyText;
  private final boolean hasSignals;
  private Process process;
  private Process pause;
  private long logStart;
  private boolean closed;

  /**
   * @param command ends when its standard input does
   * @param log gets its output, which is appended
   * @param readyText what it prints when it serves clients
   * @param hasSignals whether the system has them, and {@code /bin/sh}
   */
  NodeProcessShell(
      String name, List<String> command, Path log, String readyText, boolean hasSignals) {
    this.name = name;
    this.command =
        hasSignals ? Stream.concat(WITHOUT_TERMINAL.stream(), command.stream()).toList() : command;
    this.hasSignals = hasSignals;
    this.log = log;
    this.readyText = readyText;
  }

  synchronized State state() {
    if (process == null || !process.isAlive()) {
      return State.ENDED;
    }
    return pause == null ? State.RUNNING : State.PAUSED;
  }

  /** Of the last start. */
  synchronized long pid() {
    return process.pid();
  }

  synchronized void start() throws IOException, InterruptedException {
    expect(State.ENDED);
    if (closed) {
      throw new IllegalStateException(name + " can't start: the demo ends.");
    }
    endPause(); // Of a process that has ended while it was paused.
    logStart = Files.exists(log) ? Files.size(log) : 0;
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().keySet().removeIf(KEPT_VARIABLES.asMatchPredicate().negate());
    process = builder.start();
  }

  /**
   * Waits until the node serves clients.
   *
   * @throws IllegalStateException with the end of its log when it doesn't
   */
  void awaitReady() throws InterruptedException {
    long deadline = Clock.SYSTEM.nowMs() + START_LIMIT_MS;
    while (!output().contains(readyText)) {
      if (state() == State.ENDED) {
        throw notStarted();
      }
      if (Clock.SYSTEM.nowMs() > deadline) {
        throw new IllegalStateException(
            name + " is not ready after " + START_LIMIT_MS / 1_000 + " s:\n" + lastLines());
      }
      Thread.sleep(POLL_MS);
    }
  }

  private synchronized IllegalStateException notStarted() {
    String message = name + " did not start:\n" + lastLines();
    return !process.isAlive() && process.exitValue() == PortTakenException.EXIT_CODE
        ? new PortTakenException(message)
        : new IllegalStateException(message);
  }

  private String lastLines() {
    List<String> lines = output().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
  }

  /** What it has written since its start. */
  private String output() {
    long start;
    synchronized (this) {
      start = logStart;
    }
    try (var channel = Files.newByteChannel(log, StandardOpenOption.READ)) {
      channel.position(start);
      return new String(
          java.nio.channels.Channels.newInputStream(channel).readAllBytes(),
          StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  synchronized void kill() throws InterruptedException {
    if (state() == State.ENDED) {
      throw new IllegalStateException(name + " doesn't run.");
    }
    end();
  }

  private void end() throws InterruptedException {
    process.destroyForcibly().waitFor();
    endPause();
  }

  synchronized void pause() throws IOException {
    expect(State.RUNNING);
    if (!hasSignals) {
      throw new Refused(
          name
              + " was not paused: that takes SIGSTOP, which Windows doesn't have. Cut its links instead, or kill it.");
    }
    Process shell =
        new ProcessBuilder("/bin/sh", "-c", PAUSE, Long.toString(process.pid()))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    pause = shell;
    if (shell.inputReader().readLine() == null) {
      pause = null;
      throw new IllegalStateException(name + " could not be paused.");
    }
  }

  synchronized void resume() throws InterruptedException {
    expect(State.PAUSED);
    endPause();
  }

  private void endPause() throws InterruptedException {
    if (pause != null) {
      if (process.isAlive()) {
        closeInput(pause);
      } else {
        pause.destroyForcibly(); // Its signal could reach a new process with the same id.
      }
      pause.waitFor();
      pause = null;
    }
  }

  private static void closeInput(Process shell) {
    try {
      shell.getOutputStream().close();
    } catch (IOException gone) {
      // Then it has read the end of its input.
    }
  }

  private void expect(State expected) {
    State state = state();
    if (state != expected) {
      throw new IllegalStateException(
          switch (state) {
            case RUNNING -> name + " runs already.";
            case PAUSED -> name + " is paused.";
            case ENDED -> name + " doesn't run.";
          });
    }
  }

  /** Begins to end the process, cleanly or by killing it. It can't be started again. */
  synchronized void beginEnd(boolean cleanly) throws InterruptedException {
    closed = true;
    if (state() == State.ENDED) {
      return;
    }
    if (cleanly) {
      endPause();
      askToStop();
    } else {
      process.destroyForcibly();
    }
  }

  private void askToStop() {
    try {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
    } catch (IOException gone) {
      // It has ended by itself.
    }
  }

  /** Waits until the process is gone; after the given time it is killed. */
  synchronized void awaitEnd(long patienceMs) throws InterruptedException {
    if (process != null) {
      process.waitFor(patienceMs, TimeUnit.MILLISECONDS);
      end();
    }
  }
}
