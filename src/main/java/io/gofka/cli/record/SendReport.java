package io.gofka.cli.record;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.ServerRunner;
import io.gofka.common.Counts;
import io.gofka.common.Words;
import io.gofka.tools.input.BadLineException;
import io.gofka.tools.input.InputCheck;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine;

/** Tells which lines were not sent or are doubtful, and at the end how many were sent. */
final class SendReport implements SendRun.Complaints {
  /** Whoever presses Ctrl-C doesn't want to wait for a cluster that is away. */
  private static final long PATIENCE_AT_CTRL_C_MS = 5_000;

  /** The client gives up each record itself; this is only for its bugs. */
  private static final long MARGIN_MS = 10_000;

  private final CommandLine command;
  private final ClientConnection connection;
  private final String topic;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private volatile CommandError lastError;
  private boolean printed;

  SendReport(CommandLine command, ClientConnection connection, String topic) {
    this.command = command;
    this.connection = connection;
    this.topic = topic;
  }

  @Override
  public void add(String place, Throwable cause) {
    CommandError error =
        cause instanceof BadLineException
            ? new CommandError("BAD_LINE", cause.getMessage())
            : connection.error(cause);
    print(new CommandError(error.code(), about(place, error.message())));
  }

  /** The rest of the input is left unread. */
  void stoppedAt(String place) {
    print(new CommandError("STOPPED", "Stopped: nothing after " + place + " was sent"));
  }

  /**
   * Prints the result of a check after which nothing is sent.
   *
   * @return the exit code
   */
  int printCheck(InputCheck check, boolean withPreview) {
    check.problems().forEach(bad -> add(bad.place(), new BadLineException(bad.reason())));
    List<InputCheck.Shown> preview = withPreview ? check.preview() : List.of();
    int bad = check.problems().size();
    PrintWriter out = command.getOut();
    if (connection.json()) {
      out.println(
          JsonObject.of("topic", topic, "sent", 0, "failed", bad, "unknown", 0)
              .put("records", check.records())
              .put("preview", new JsonArray(preview.stream().map(InputCheck.Shown::json).toList()))
              .encode());
    } else {
      for (InputCheck.Shown record : preview) {
        out.println(
            about(
                record.place(),
                record.key().map(key -> "key " + key).orElse("no key")
                    + ", "
                    + record.value().map(value -> "value " + value).orElse("tombstone")));
      }
      out.println(
          bad == 0
              ? Counts.of(check.records(), "record")
                  + " would be sent to "
                  + topic
                  + ". Nothing has been sent."
              : "Nothing has been sent, because of "
                  + (bad == InputCheck.MAX_PROBLEMS ? "at least " : "")
                  + Counts.of(bad, "error")
                  + ".");
    }
    return bad == 0 ? 0 : ServerRunner.FAILURE;
  }

  private static String about(String place, String message) {
    return Words.capital(place) + ": " + message;
  }

  private void print(CommandError error) {
    lastError = error;
    error.print(command.getErr(), connection.json());
  }

  /** Prints each warning once, for the first place that it applies to. */
  void warn(String place, String warning) {
    if (warned.add(warning)) {
      connection.warn(about(place, warning));
      if (connection.json() && lastError != null) { // Programs find it in the last line.
        print(lastError);
      }
    }
  }

  /**
   * Waits for the answers that are missing, and prints the result once.
   *
   * @return the exit code
   */
  synchronized int print(SendRun run, boolean hurry) {
    long waitMs = hurry ? PATIENCE_AT_CTRL_C_MS : connection.timeout().toMillis() + MARGIN_MS;
    try {
      if (!printed) {
        printed = true;
        run.awaitAnswers(waitMs);
        print(run, command.getOut());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    return run.failed() + run.open() == 0 ? 0 : ServerRunner.FAILURE;
  }

  private void print(SendRun run, PrintWriter out) {
    if (connection.json()) {
      out.println(
          new JsonObject()
              .put("topic", topic)
              .put("sent", run.sent())
              .put("failed", run.failed())
              .put("unknown", run.open())
              .encode());
      return;
    }
    out.println(
        Counts.of(run.sent(), "record")
            + " sent to "
            + topic
            + (run.failed() == 0 ? "" : ", " + Counts.of(run.failed(), "line") + " not sent")
            + (run.open() == 0 ? "" : ", of " + Counts.text(run.open()) + " it isn't known")
            + ".");
  }
}
