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
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds out which letters are to be sent, and holds each letter's result. Confined to the client's
 * event loop.
 */
final class Triage {
  private static final String NO_ORIGIN = "No header names the topic that they came from.";
  private static final String IN_ORIGIN = "They are in the topic that they name.";
  private static final String SENT_EARLIER = "They were sent back earlier.";

  /** The reasons for skipping a record that leave nothing to do. */
  static final Set<String> HARMLESS =
      Set.of(NO_ORIGIN, IN_ORIGIN, SENT_EARLIER, DeadLetters.NOT_CHOSEN);

  private static final String INCOMPLETE =
      "They lack the content of their records. Their headers tell the records' offsets.";
  static final String GONE = "They only point to their records, which are deleted.";

  private final LetterClient client;
  private final TopicLayout topic;
  private final Repeat repeat;
  private final SortedMap<Letter, Result> results = new TreeMap<>(Letter.IN_LOG_ORDER);
  private final Map<String, TopicLayout> destinations = new HashMap<>();
  private final Map<Letter, Long> pointedSizes = new HashMap<>();
  private final LetterReport report = new LetterReport();
  private Map<Letter, LetterBatch> inDoubt = Map.of();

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
      return problem(NO_ORIGIN);
    } else if (name.equals(topic.name())) {
      return problem(IN_ORIGIN);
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

  /** Takes out the letters that must not be sent again. */
  Future<Void> consult(Journal journal) {
    return ready().isEmpty()
        ? Future.succeededFuture()
        : journal
            .read(ready())
            .compose(
                history -> repeat == Repeat.ALL ? Future.succeededFuture() : onHistory(history));
  }

  private Future<Void> onHistory(LetterHistory history) {
    ready().stream()
        .filter(history::isSent)
        .forEach(letter -> set(letter, Outcome.SKIPPED, SENT_EARLIER));
    inDoubt = history.inDoubt();
    if (inDoubt.isEmpty()) {
      return Future.succeededFuture();
    }
    // That broker has just answered, while the leader of the destination may be away.
    int brokerId = topic.partitions().get(ready().get(0).partition()).leaderId();
    return client
        .producerExpirationMs(brokerId)
        .map(
            expirationMs -> {
              keepBatchesAfter(Clock.SYSTEM.timestampMs() - expirationMs / 2);
              return null;
            });
  }

  private void keepBatchesAfter(long timestampMs) {
    Map<LetterBatch, List<Letter>> batches =
        inDoubt.keySet().stream().collect(Collectors.groupingBy(inDoubt::get));
    inDoubt.values().removeIf(batch -> batch.timestampMs() <= timestampMs);
    batches.forEach(
        (batch, letters) -> {
          if (batch.timestampMs() > timestampMs) {
            String note =
                batch.size() > letters.size()
                    ? "This completes an interrupted batch: all its %s letters go back, chosen or not."
                        .formatted(batch.size())
                    : "";
            letters.forEach(letter -> set(letter, Outcome.READY, note));
          } else if (repeat == Repeat.NONE) {
            String why =
                "Their outcome is unknown: a run was interrupted at %s. If they are missing in their topic, repeat the unknown letters."
                    .formatted(Instant.ofEpochSecond(batch.timestampMs() / 1000));
            letters.forEach(letter -> set(letter, Outcome.SKIPPED, why));
          }
        });
  }

  /** Takes out the ready letters that point to a record which the user can't get. */
  Future<?> findPointedRecords() {
    Map<String, List<Letter>> byTopic =
        ready().stream()
            .filter(letter -> letter.pointer().isPresent() && !pointedSizes.containsKey(letter))
            .collect(Collectors.groupingBy(Letter::topic));
    return Future.all(byTopic.values().stream().map(this::findPointedRecords).toList());
  }

  /** Keeps only their sizes: small letters can point to more than fits into memory. */
  private Future<Void> findPointedRecords(List<Letter> ofOneTopic) {
    return new PointedRecords(client, destinationOf(ofOneTopic.getFirst()))
        .read(ofOneTopic, DeadLetters::sizeOf)
        .map(
            sizes -> {
              pointedSizes.putAll(sizes);
              return GONE;
            })
        .recover(
            cause ->
                cause instanceof GofkaException.AccessDenied
                    ? Future.succeededFuture(
                        "They only point to their records, and that needs Read on their topic.")
                    : Future.failedFuture(cause))
        .map(
            why -> {
              ofOneTopic.stream()
                  .filter(letter -> !pointedSizes.containsKey(letter))
                  .forEach(letter -> set(letter, Outcome.SKIPPED, why));
              return null;
            });
  }

  /** The size of the record that a ready letter points to; empty if it has the content itself. */
  Optional<Long> pointedSizeOf(Letter letter) {
    return Optional.ofNullable(pointedSizes.get(letter));
  }

  /** The batch that a ready letter must keep, because another sender has claimed it. */
  Optional<LetterBatch> earlierBatchOf(Letter letter) {
    return Optional.ofNullable(inDoubt.get(letter));
  }

  /** Keeps the note of the preview. */
  void onSent(Letter letter) {
    set(letter, Outcome.SENT, results.get(letter).why());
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
  LetterReport report(Optional<Throwable> journalFailure) {
    results.forEach(report::add);
    journalFailure.ifPresent(why -> report.onUnrecorded(String.valueOf(why.getMessage())));
    return report;
  }
}
