package io.gofka.tools.connect;

import io.gofka.common.Counts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All connectors of a Connect cluster at one moment.
 *
 * @param connectors by name
 * @param problem why the connectors are unknown
 */
public record Overview(
    List<Worker> workers,
    List<Connector> connectors,
    Optional<ConnectException> problem,
    SinkLags lags) {

  /**
   * The answer to "is my data flowing, and if not, why?".
   *
   * @param said one sentence
   * @param rest the cause, or further facts
   * @param connector that the sentence is about
   */
  public record Headline(Level level, String said, String rest, Optional<String> connector) {
    public String text() {
      return (said + " " + rest).strip();
    }
  }

  public Overview withLags(SinkLags measured) {
    return new Overview(workers, connectors, problem, measured);
  }

  /** For a user who may not read records, which the message of a failure can quote. */
  public Overview withoutMessages() {
    return new Overview(
        workers, connectors.stream().map(Connector::withoutMessages).toList(), problem, lags);
  }

  /**
   * @throws ConnectException if the connectors are unknown
   */
  public Overview known() {
    if (problem.isPresent()) {
      throw problem.get();
    }
    return this;
  }

  /**
   * @throws ConnectException if the connector is unknown
   */
  public Overview only(String name) {
    List<Connector> named =
        known().connectors.stream().filter(each -> each.name().equals(name)).toList();
    if (named.isEmpty()) {
      throw ConnectException.noConnector(name);
    }
    return new Overview(workers, named, problem, lags);
  }

  /** The worst first. */
  public List<ConnectorRow> rows() {
    return connectors.stream()
        .map(each -> ConnectorRow.of(each, workers, each.group().flatMap(lags::of)))
        .sorted(Comparator.comparing(ConnectorRow::level).reversed())
        .toList();
  }

  /** Sentences about the workers that aren't healthy, and about lags that are unknown. */
  public List<String> notes() {
    return Stream.concat(workers.stream().map(Worker::note), lags.problem().stream())
        .filter(note -> !note.isEmpty())
        .toList();
  }

  /** Whether the workers use the Kafka cluster with this id, as far as they tell. */
  public boolean uses(String clusterId) {
    return workers.stream()
        .map(Worker::clusterId)
        .allMatch(id -> id.isEmpty() || clusterId.isEmpty() || id.equals(clusterId));
  }

  public Headline headline() {
    if (problem.isPresent()) {
      return new Headline(
          Level.BAD, "The connectors are unknown.", problem.get().getMessage(), Optional.empty());
    }
    List<ConnectorRow> rows = rows();
    Optional<Worker> missing = workers.stream().filter(each -> !each.isAvailable()).findFirst();
    Level worst = rows.isEmpty() ? Level.INFO : rows.get(0).level();
    if (worst == Level.BAD || worst == Level.WARN || (rows.size() == 1 && worst == Level.INFO)) {
      ConnectorRow row = rows.get(0);
      long count = rows.stream().filter(each -> each.level() == Level.BAD).count();
      String said =
          count > 1
              ? "%s and %s have failed."
                  .formatted(row.name(), Counts.of(count - 1, "other connector"))
              : row.sentence();
      return new Headline(worst, said, row.why(), Optional.of(row.name()));
    }
    if (missing.isPresent()) {
      return new Headline(
          Level.WARN, "A worker isn't available.", missing.get().note(), Optional.empty());
    }
    Level level = notes().isEmpty() ? worst : Level.INFO;
    return new Headline(level, running(rows), worstLag(rows), Optional.empty());
  }

  private static String running(List<ConnectorRow> rows) {
    long running = rows.stream().filter(row -> row.level() == Level.OK).count();
    if (rows.size() <= 1) {
      return rows.isEmpty() ? "There is no connector." : rows.get(0).sentence();
    }
    return running == rows.size()
        ? "All " + Counts.text(running) + " connectors are running."
        : "%s of %s connectors %s running; the rest is paused or stopped."
            .formatted(Counts.text(running), Counts.text(rows.size()), running == 1 ? "is" : "are");
  }

  private static String worstLag(List<ConnectorRow> rows) {
    return rows.stream()
        .filter(row -> row.lag().filter(lag -> lag.records() > 0).isPresent())
        .max(Comparator.comparingLong(row -> row.lag().orElseThrow().ms()))
        .map(
            row ->
                "%s is %s behind."
                    .formatted(rows.size() == 1 ? "It" : row.name(), row.lag().orElseThrow().age()))
        .orElse("");
  }
}
