package io.gofka.cli;

import io.vertx.core.Future;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;

/** The command line as somebody calls it who asks a cluster, and what that prints. */
public final class CommandLineCalls {
  /** The command waits while this runs, after each line of its standard output. */
  public Runnable onPrinted = () -> {};

  public final StringWriter out =
      new StringWriter() {
        @Override
        public void flush() {
          onPrinted.run();
        }
      };
  public final StringWriter err = new StringWriter();

  /** Returns the exit code. */
  public int run(List<String> arguments) {
    ServerRunner runner =
        new ServerRunner(
            config -> Future.failedFuture("no server is wanted"),
            Map.of(),
            new PrintStream(PrintStream.nullOutputStream()));
    return GofkaCommand.run(
        runner,
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        arguments.toArray(String[]::new));
  }
}
