package io.gofka.tools.connect;

import io.gofka.common.Words;
import io.gofka.tools.connect.Connector.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether the data of one connector flows, and if not, why.
 *
 * @param state of connector and tasks together, such as {@code failed}
 * @param why sentences about any other state than {@code running}
 * @param lag of a sink that has committed offsets
 * @param deadLetters the topic for the records that a sink can't process
 */
public record ConnectorRow(
    String name,
    String type,
    String plugin,
    Level level,
    String state,
    String why,
    int tasks,
    int runningTasks,
    Optional<SinkLags.Lag> lag,
    Optional<String> deadLetters) {
  /** Sinks commit once a minute by default, so a shorter lag is usual. */
  private static final Duration BEHIND = Duration.ofMinutes(5);

  private record Verdict(Level level, String state, String why) {}

  static ConnectorRow of(Connector connector, List<Worker> workers, Optional<SinkLags.Lag> lag) {
    Verdict verdict = judge(connector, workers, lag);
    return new ConnectorRow(
        connector.name(),
        connector.type(),
        connector.plugin(),
        verdict.level(),
        verdict.state(),
        verdict.why(),
        connector.tasks().size(),
        (int) connector.tasks().stream().filter(Instance::runs).count(),
        lag,
        connector.deadLetters());
  }

  private static Verdict judge(
      Connector connector, List<Worker> workers, Optional<SinkLags.Lag> lag) {
    if (!connector.failed().isEmpty()) {
      Instance first = connector.failed().get(0);
      String cause = first.failure().orElseThrow().cause();
      return new Verdict(Level.BAD, "failed", Words.sentence(first.title() + ": " + cause));
    }
    String own = connector.instance().state();
    if (own.equals("PAUSED") || own.equals("STOPPED")) {
      return new Verdict(Level.INFO, lowerCase(own), "No data flows until it is resumed.");
    }
    for (Instance each : connector.instances()) {
      if (!each.runs()) {
        String state = lowerCase(each.state());
        return new Verdict(Level.WARN, state, Words.sentence(each.title() + " is " + state));
      }
      // Connect keeps the state RUNNING for minutes after a worker has died. A URL may name
      // a worker differently than Connect does, so only a match with a good worker counts.
      if (!workers.stream().allMatch(Worker::isAvailable)
          && workers.stream().noneMatch(it -> it.isAvailable() && it.hasId(each.worker()))) {
        String why = "a worker isn't available, and %s on %s may be affected";
        return new Verdict(
            Level.WARN, "unknown", Words.sentence(why.formatted(each.title(), each.worker())));
      }
    }
    if (connector.tasks().isEmpty()) {
      return new Verdict(Level.WARN, "idle", "It has no task, so no data flows.");
    }
    return lag.filter(known -> known.ms() >= BEHIND.toMillis())
        .map(known -> new Verdict(Level.WARN, "behind", "It is " + known.age() + " behind."))
        .orElse(new Verdict(Level.OK, "running", ""));
  }

  private static String lowerCase(String state) {
    return state.toLowerCase(Locale.ROOT);
  }

  /** Such as {@code orders has failed.} */
  String sentence() {
    return switch (state) {
      case "failed" -> name + " has failed.";
      case "unknown" -> name + " may not be running.";
      default -> name + " is " + state + ".";
    };
  }
}
