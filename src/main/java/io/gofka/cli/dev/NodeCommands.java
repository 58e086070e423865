package io.gofka.cli.dev;

import io.gofka.local.LocalCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Carries out the lines of the standard input, and answers each with a line of JSON. */
final class NodeCommands {
  private static final Pattern COMMAND = Pattern.compile("(kill|stop|start|restart)\\s+(\\d{1,9})");

  /** The rest of a longer line is dropped. No command is that long, so the line is refused. */
  private static final int MAX_LINE_CHARS = 200;

  private final LocalCluster cluster;

  NodeCommands(LocalCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns when the input has ended. */
  void serve(Reader input, PrintWriter answers) {
    for (Optional<String> line = next(input); line.isPresent(); line = next(input)) {
      if (!line.get().isBlank()) {
        answers.println(answer(line.get()).encode());
        answers.flush();
      }
    }
  }

  private static Optional<String> next(Reader input) {
    StringBuilder line = new StringBuilder();
    try {
      for (int next = input.read(); next >= 0; next = input.read()) {
        if (next == '\n') {
          return Optional.of(line.toString());
        }
        if (line.length() < MAX_LINE_CHARS) {
          line.append((char) next);
        }
      }
    } catch (IOException broken) {
      return Optional.empty(); // The other end is gone.
    }
    return line.isEmpty() ? Optional.empty() : Optional.of(line.toString());
  }

  private JsonObject answer(String line) {
    Matcher command = COMMAND.matcher(line.strip());
    if (line.length() == MAX_LINE_CHARS || !command.matches()) {
      return refusal(
          "There is no command '%s': write kill, stop, start or restart, and a node's id."
              .formatted(line.strip()));
    }
    int node = Integer.parseInt(command.group(2));
    try {
      switch (command.group(1)) {
        case "kill" -> cluster.kill(node);
        case "stop" -> cluster.stop(node);
        case "start" -> cluster.start(node);
        default -> cluster.restart(node);
      }
      return JsonObject.of("ok", true);
    } catch (RuntimeException | AssertionError failure) {
      return refusal(DevCommand.sentence(failure));
    }
  }

  private static JsonObject refusal(String error) {
    return JsonObject.of("ok", false, "error", error);
  }
}
