package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.common.Clock;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.tools.letters.DeadLetters;
import io.gofka.tools.letters.JournalRefused;
import io.gofka.tools.letters.Letter;
import io.gofka.tools.letters.LetterReport;
import io.gofka.tools.letters.Repeat;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends dead letters back to the topics that their headers name, in the steps of {@link
 * ResultSteps}. The letters stay in their topic.
 *
 * <p>Anybody who can write a dead letter chooses its headers. So a letter goes only to a topic that
 * the caller has named and may write to, and it is sent with the caller's client.
 *
 * <p>Answers have {@code groups: [{topic, outcome, why, records, places}]}, where a place is
 * partition and offset of a letter: {@code 0-17}.
 */
final class DeadLetterCalls {
  private static final int MAX_SENT = 200;
  private static final int MAX_PREVIEWED = 5_000;
  private static final Duration MAX_WAIT = Duration.ofSeconds(20);
  private static final Field REPEAT =
      Field.optional(
          "repeat",
          Field.Type.TEXT,
          "Which letters are sent although they may have gone back before: none, unknown or all. Default: none, as far as the caller may use the topic __sent_back.TOPIC.");

  private final Function<Caller, Future<Gofka>> client;
  private final ResultSteps steps;
  private final WriteChecks checks;

  DeadLetterCalls(Function<Caller, Future<Gofka>> client, ResultSteps steps, WriteChecks checks) {
    this.client = client;
    this.steps = steps;
    this.checks = checks;
  }

  List<Call> calls() {
    return List.of(
        new Call(
            "letters.preview",
            "GET",
            "/topics/{topic}/dead-letters",
            Access.RECORDS,
            Permission.onTopic(Operation.READ),
            "Where the next dead letters would be sent back to. Ask again with the rest until it is empty.",
            List.of(ResultSteps.TOPIC, ResultSteps.QUERY, ResultSteps.RANGES, REPEAT),
            this::preview),
        new Call(
            "letters.send",
            "POST",
            "/topics/{topic}/dead-letters",
            Access.COMMAND,
            Permission.onTopic(Operation.READ),
            "Sends the next 200 dead letters back, each once, and tells the outcome of each. Needs Write on their topics.",
            List.of(
                ResultSteps.TOPIC,
                ResultSteps.QUERY,
                ResultSteps.RANGES,
                Field.required(
                    "destinations",
                    Field.Type.LIST,
                    "Topics whose letters are sent; others are skipped."),
                REPEAT),
            this::send));
  }

  private Selection selection(Arguments asked) {
    Selection selection = steps.selection(asked);
    if (selection.uncommitted()) {
      throw Refused.badRequest("Only committed dead letters are sent back. Leave out isolation.");
    }
    return selection;
  }

  private static Optional<Repeat> repeat(Arguments asked) {
    return asked
        .optionalText("repeat")
        .map(
            name ->
                Repeat.named(name)
                    .orElseThrow(
                        () ->
                            Refused.badRequest(
                                "repeat must be none, unknown or all, not " + name + ".")));
  }

  private Future<LetterReport> ask(
      Arguments asked, Repeat repeat, Function<DeadLetters, Uni<LetterReport>> question) {
    return client
        .apply(asked.caller())
        .map(kafka -> new DeadLetters(kafka, asked.text("topic"), repeat, MAX_WAIT))
        .compose(letters -> Gofka.toFuture(question.apply(letters)));
  }

  private Map<String, String> excluded(
      Arguments asked, Stream<Letter> letters, Predicate<String> isChosen) {
    Map<String, String> excluded = new HashMap<>();
    for (String topic : letters.map(Letter::topic).distinct().toList()) {
      if (!isChosen.test(topic)) {
        excluded.put(topic, DeadLetters.NOT_CHOSEN);
      }
      checks.ofTopic(asked.caller(), topic).ifPresent(why -> excluded.put(topic, why));
    }
    return excluded;
  }

  private Future<JsonObject> preview(Arguments asked) {
    Repeat repeat = repeat(asked).orElse(Repeat.NONE);
    List<Letter> found = new ArrayList<>();
    AtomicLong pointers = new AtomicLong(); // Each may take a read of its own.
    Future<JsonObject> step =
        steps.step(
            asked,
            selection(asked),
            record ->
                found.add(Letter.of(record))
                    && found.size() < MAX_PREVIEWED
                    && (found.getLast().pointer().isEmpty()
                        || pointers.incrementAndGet() < MAX_SENT));
    return step.map(read -> excluded(asked, found.stream(), topic -> true))
        .compose(excluded -> ask(asked, repeat, letters -> letters.preview(found, excluded)))
        .map(report -> step.result().mergeIn(report.json()))
        .recover(
            cause ->
                Future.failedFuture(Failures.explained("The letters can't be checked.", cause)));
  }

  /** A call that is refused has sent nothing: sending begins when the whole step has been read. */
  private Future<JsonObject> send(Arguments asked) {
    Optional<Repeat> repeat = repeat(asked);
    List<KafkaRecord<byte[], byte[]>> records = new ArrayList<>();
    AtomicLong bytes = new AtomicLong();
    long latestStartMs = Clock.SYSTEM.nowMs() + CallsShell.TIMEOUT_MS / 2;
    Selection selection = selection(asked);
    Future<JsonObject> step =
        steps.step(
            asked,
            selection,
            record ->
                records.add(record)
                    && bytes.addAndGet(DeadLetters.sizeOf(record)) < DeadLetters.FULL_BYTES
                    && records.size() < MAX_SENT);
    return step.compose(
            read -> {
              if (selection.filters() && step.result().containsKey("registry")) {
                throw Refused.unavailable(
                    "The search needs schemas. " + step.result().getString("registry"));
              }
              if (Clock.SYSTEM.nowMs() > latestStartMs) {
                throw Refused.unavailable(
                    "Reading the letters took too long, so these were not sent.");
              }
              return sendBack(asked, repeat, records);
            })
        .map(report -> step.result().mergeIn(report.json()))
        .recover(
            cause ->
                Future.failedFuture(Failures.explained("These letters were not sent.", cause)));
  }

  /**
   * Read on the letters and Write on their topics are enough for a caller who leaves out {@code
   * repeat}.
   */
  private Future<LetterReport> sendBack(
      Arguments asked, Optional<Repeat> repeat, List<KafkaRecord<byte[], byte[]>> records) {
    Map<String, String> excluded =
        excluded(asked, records.stream().map(Letter::of), asked.list("destinations")::contains);
    if (repeat.isEmpty()) {
      return ask(asked, Repeat.NONE, letters -> letters.sendEvenUnrecorded(records, excluded));
    }
    return ask(asked, repeat.get(), letters -> letters.send(records, excluded))
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof JournalRefused
                        ? new Refused(
                            Refused.Kind.FORBIDDEN,
                            cause.getMessage() + " To do without it, repeat all letters.")
                        : cause));
  }
}
