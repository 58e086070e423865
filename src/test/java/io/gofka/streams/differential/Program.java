package io.gofka.streams.differential;

import io.gofka.client.Topic;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * An application that writes to {@link Event#OUT}, and another way to compute the same.
 *
 * @param topics those that it reads
 */
record Program(
    String name,
    List<String> topics,
    Consumer<Streams> definition,
    UnaryOperator<List<Event>> reference,
    Comparison comparison) {
  private static final Instant WALL_CLOCK = Instant.ofEpochMilli(10 * Event.FAR_MS);

  /** How the driver runs it. */
  record Run(int partitions, boolean restartsAfterEachRecord) {
    /** For input with late records: which those are depends on the time of their partition. */
    static final List<Run> ONE_PARTITION = List.of(new Run(1, false), new Run(1, true));

    static final List<Run> ALL =
        List.of(new Run(1, false), new Run(1, true), new Run(5, false), new Run(5, true));
  }

  /** Fails with the shortest input that shows a difference. */
  void check(List<Event> input, List<Run> runs) {
    List<String> expected = comparison.of(reference.apply(input));
    for (Run run : runs) {
      if (!expected.equals(comparison.of(output(input, run)))) {
        List<Event> shortest = shortest(input, run);
        throw new AssertionError(
            "%s, %s, %s\ninput:    %s\nexpected: %s\nbut was:  %s"
                .formatted(
                    name,
                    run,
                    comparison,
                    shortest,
                    comparison.of(reference.apply(shortest)),
                    comparison.of(output(shortest, run))));
      }
    }
  }

  private List<Event> shortest(List<Event> input, Run run) {
    return withoutOneRecord(input, run).map(shorter -> shortest(shorter, run)).orElse(input);
  }

  private Optional<List<Event>> withoutOneRecord(List<Event> input, Run run) {
    for (int i = input.size() - 1; i >= 0; i--) {
      List<Event> shorter = new ArrayList<>(input);
      shorter.remove(i);
      if (!comparison.of(reference.apply(shorter)).equals(comparison.of(output(shorter, run)))) {
        return Optional.of(shorter);
      }
    }
    return Optional.empty();
  }

  private List<Event> output(List<Event> input, Run run) {
    Streams app = Streams.named("app");
    definition.accept(app);
    TestDriver driver = TestDriver.start(app, WALL_CLOCK, run.partitions());
    for (Event event : Event.closed(input, topics)) {
      driver.send(
          Topic.ofStrings(event.topic())
              .record(event.key(), event.value())
              .timestamp(Instant.ofEpochMilli(event.timestampMs())));
      if (run.restartsAfterEachRecord()) {
        driver.restart(app);
      }
    }
    if (run.partitions() > 1) {
      driver.advance(Duration.ofMinutes(1)); // The far later records are in one partition only.
    }
    return driver.take(Topic.ofStrings(Event.OUT)).stream()
        .map(out -> new Event(Event.OUT, out.key(), out.value(), out.timestamp().toEpochMilli()))
        .filter(Event::counts)
        .toList();
  }
}
