package io.gofka.tools.letters;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.Clock;
import io.gofka.common.StateTopics;
import io.gofka.tools.letters.LetterReport.Outcome;
import io.gofka.tools.letters.LetterReport.Result;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds out which letters are to be sent, and holds each letter's result. Confined to the client's
 * event loop.
 */
final class Triage {
  private static final String INCOMPLETE =
      "They lack the content of their records, which was too large, was deleted, or wasn't copied by the share group. Their headers tell the records' offsets.";

  private final LetterClient client;
  private final TopicLayout topic;
  private final Repeat repeat;
  private final SortedMap<Letter, Result> results = new TreeMap<>(Letter.IN_LOG_ORDER);
  private final Map<String, TopicLayout> destinations = new HashMap<>();
  private final LetterReport report = new LetterReport();

  Triage(LetterClient client, TopicLayout topic, Repeat repeat) {
    this.client = client;
    this.topic = topic;
    this.repeat = repeat;
  }

  TopicLayout topic() {
    return topic;
  }

  TopicLayout destinationOf(Letter ready) {
    return destinations.get(ready.topic());
  }

  /** Skips the letters that can't go back, whatever the journal says. */
  Future<Void> add(Collection<Letter> letters, Map<String, String> excluded) {
    Map<String, Future<Optional<String>>> problems = new HashMap<>();
    letters.forEach(
        letter -> problems.computeIfAbsent(letter.topic(), name -> problemOf(name, excluded)));
    return Future.all(List.copyOf(problems.values()))
        .map(
            all -> {
              for (Letter letter : letters) {
                Optional<String> problem =
                    problems
                        .get(letter.topic())
                        .result()
                        .or(
                            () ->
                                letter.isIncomplete() ? Optional.of(INCOMPLETE) : Optional.empty());
                set(
                    letter,
                    problem.isPresent() ? Outcome.SKIPPED : Outcome.READY,
                    problem.orElse(""));
              }
              return null;
            });
  }

  private Future<Optional<String>> problemOf(String name, Map<String, String> excluded) {
    if (name.isEmpty()) {
      return problem("No header names the topic that they came from.");
    } else if (name.equals(topic.name())) {
      return problem("They are in the topic that they name.");
    } else if (excluded.containsKey(name)) {
      return problem(excluded.get(name));
    } else if (StateTopics.contents(name).isPresent() || name.startsWith(Journal.PREFIX)) {
      return problem(name + " is an internal topic.");
    }
    return client
        .find(name)
        .compose(
            found -> {
              found.ifPresent(layout -> destinations.put(name, layout));
              return found.isPresent()
                  ? Future.succeededFuture(Optional.empty())
                  : problem("There is no topic " + name + ".");
            },
            cause ->
                cause instanceof GofkaException.AccessDenied
                        || cause instanceof GofkaException.Refused
                    ? problem(cause.getMessage())
                    : Future.failedFuture(cause));
  }

  private static Future<Optional<String>> problem(String why) {
    return Future.succeededFuture(Optional.of(why));
  }

  /**
   * Takes out what must not be sent again. Returns the ready letters that must keep their batch.
   */
  Future<Map<Letter, LetterBatch>> consult(Journal journal) {
    if (ready().isEmpty()) {
      return Future.succeededFuture(Map.of());
    }
    return journal
        .read(ready())
        .compose(
            history -> {
              if (repeat != Repeat.ALL) {
                ready().stream()
                    .filter(history::isSent)
                    .forEach(
                        letter -> set(letter, Outcome.SKIPPED, "They were sent back earlier."));
              }
              Map<Letter, LetterBatch> inDoubt =
                  repeat == Repeat.NONE ? history.inDoubt() : Map.of();
              if (inDoubt.isEmpty()) {
                return Future.succeededFuture(inDoubt);
              }
              // That broker has just answered, while the leader of the destination may be away.
              int brokerId = topic.partitions().get(ready().get(0).partition()).leaderId();
              return client.producerExpirationMs(brokerId).map(ms -> youngerThan(ms / 2, inDoubt));
            });
  }

  private Map<Letter, LetterBatch> youngerThan(long ageMs, Map<Letter, LetterBatch> inDoubt) {
    Map<Letter, LetterBatch> young = new HashMap<>();
    long earliestMs = Clock.SYSTEM.timestampMs() - ageMs;
    inDoubt.forEach(
        (letter, batch) -> {
          if (batch.timestampMs() > earliestMs) {
            young.put(letter, batch);
          } else {
            set(
                letter,
                Outcome.SKIPPED,
                "Their outcome is unknown: a run was interrupted at %s. If they are missing in their topic, repeat the unknown letters."
                    .formatted(Instant.ofEpochSecond(batch.timestampMs() / 1000)));
          }
        });
    return young;
  }

  /** In the order of the log. */
  List<Letter> ready() {
    return results.entrySet().stream()
        .filter(each -> each.getValue().outcome() == Outcome.READY)
        .map(Map.Entry::getKey)
        .toList();
  }

  void set(Letter letter, Outcome outcome, String why) {
    results.put(letter, new Result(letter.topic(), outcome, why));
  }

  void onOutage() {
    report.onOutage();
  }

  /** Call it once, at the end. */
  LetterReport report(Optional<JournalRefused> refusal) {
    results.forEach(report::add);
    refusal.ifPresent(why -> report.onJournalRefused(why.getMessage()));
    return report;
  }
}
