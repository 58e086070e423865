package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.common.Clock;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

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
  private static final long MAX_SENT_BYTES = 4 << 20;
  private static final int MAX_PREVIEWED = 5_000;
  private static final long MAX_WAIT_S = 20;

  private enum Outcome {
    /** In a preview: it would be sent. */
    READY,
    /** It isn't sent, and another attempt changes nothing. */
    SKIPPED,
    SENT,
    /** It is certainly not written. */
    FAILED,
    /** It may be written, or still be on its way. */
    UNKNOWN
  }

  /**
   * @param topic empty for a record that names none
   */
  private record Result(String topic, Outcome outcome, String why) {}

  /** What decides whether a record can go back, without the record's value. */
  private record Letter(String place, Optional<LetterOrigin> origin, boolean isIncomplete) {
    static Letter of(KafkaRecord<byte[], byte[]> record) {
      return new Letter(
          record.partition() + "-" + record.offset(),
          LetterOrigin.of(record.headers()),
          LetterOrigin.isIncomplete(record.headers()));
    }
  }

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
            List.of(ResultSteps.TOPIC, ResultSteps.QUERY, ResultSteps.RANGES),
            this::preview),
        new Call(
            "letters.send",
            "POST",
            "/topics/{topic}/dead-letters",
            Access.COMMAND,
            Permission.onTopic(Operation.READ),
            "Sends the next 200 dead letters back, and tells the outcome of each. Needs Write on their topics.",
            List.of(
                ResultSteps.TOPIC,
                ResultSteps.QUERY,
                ResultSteps.RANGES,
                Field.required(
                    "destinations",
                    Field.Type.LIST,
                    "Topics whose letters are sent; others are skipped.")),
            this::send));
  }

  private Selection selection(Arguments asked) {
    Selection selection = steps.selection(asked);
    if (selection.uncommitted()) {
      throw Refused.badRequest("Only committed dead letters are sent back. Leave out isolation.");
    }
    return selection;
  }

  private Future<JsonObject> preview(Arguments asked) {
    List<Letter> letters = new ArrayList<>();
    return steps
        .step(
            asked,
            selection(asked),
            record -> letters.add(Letter.of(record)) && letters.size() < MAX_PREVIEWED)
        .map(
            answer ->
                answer.put(
                    "groups",
                    groups(letters, letters.stream().map(one -> plan(asked, one)).toList())));
  }

  private Result plan(Arguments asked, Letter letter) {
    String topic = letter.origin().map(LetterOrigin::topic).orElse("");
    Optional<String> problem = checks.ofTopic(asked.caller(), topic);
    if (topic.isEmpty()) {
      problem = Optional.of("No header names the topic that they came from.");
    } else if (topic.equals(asked.text("topic"))) {
      problem = Optional.of("They are in the topic that they name.");
    } else if (letter.isIncomplete()) {
      problem = Optional.of("Their values were too large for this topic and are left out.");
    }
    return new Result(
        topic, problem.isPresent() ? Outcome.SKIPPED : Outcome.READY, problem.orElse(""));
  }

  /** A call that is refused has sent nothing: sending begins when the whole step has been read. */
  private Future<JsonObject> send(Arguments asked) {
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
                    && bytes.addAndGet(RecordRow.size(record)) < MAX_SENT_BYTES
                    && records.size() < MAX_SENT);
    return Future.all(step, checks.prepare())
        .compose(read -> client.apply(asked.caller()))
        .compose(
            gofka -> {
              if (selection.filters() && step.result().containsKey("registry")) {
                throw Refused.unavailable(
                    "The search needs schemas. " + step.result().getString("registry"));
              }
              if (Clock.SYSTEM.nowMs() > latestStartMs) {
                throw Refused.unavailable(
                    "Reading the letters took too long, so these were not sent.");
              }
              return Future.all(
                  records.stream().map(record -> sendBack(gofka, asked, record)).toList());
            })
        .map(
            sent ->
                step.result()
                    .put("groups", groups(records.stream().map(Letter::of).toList(), sent.list())));
  }

  private Future<Result> sendBack(
      Gofka gofka, Arguments asked, KafkaRecord<byte[], byte[]> record) {
    Letter letter = Letter.of(record);
    Result planned = plan(asked, letter);
    String topic = planned.topic();
    if (planned.outcome() == Outcome.SKIPPED) {
      return Future.succeededFuture(planned);
    }
    if (!asked.list("destinations").contains(topic)) {
      return Future.succeededFuture(
          new Result(topic, Outcome.SKIPPED, "This topic was not chosen."));
    }
    LetterOrigin origin = letter.origin().orElseThrow().within(checks.partitions(topic));
    Optional<String> problem = checks.ofPartition(topic, origin.partition(), record.key());
    if (problem.isPresent()) {
      return Future.succeededFuture(new Result(topic, Outcome.FAILED, problem.get()));
    }
    return Gofka.toFuture(gofka.send(origin.restore(record)))
        .timeout(MAX_WAIT_S, TimeUnit.SECONDS)
        .map(new Result(topic, Outcome.SENT, ""))
        .otherwise(cause -> failure(topic, cause));
  }

  private static Result failure(String topic, Throwable cause) {
    if (cause instanceof TimeoutException) {
      return new Result(
          topic,
          Outcome.UNKNOWN,
          "The cluster has not confirmed them for "
              + MAX_WAIT_S
              + " s. They can still be written within two minutes.");
    }
    boolean isCertain =
        cause instanceof GofkaException
            && !(cause instanceof GofkaException.Unavailable late && late.outcomeUnknown());
    return new Result(
        topic, isCertain ? Outcome.FAILED : Outcome.UNKNOWN, String.valueOf(cause.getMessage()));
  }

  private static JsonArray groups(List<Letter> letters, List<Result> results) {
    Map<Result, List<String>> places = new LinkedHashMap<>();
    for (int i = 0; i < letters.size(); i++) {
      places
          .computeIfAbsent(results.get(i), first -> new ArrayList<>())
          .add(letters.get(i).place());
    }
    JsonArray groups = new JsonArray();
    places.forEach(
        (result, all) ->
            groups.add(
                new JsonObject()
                    .put("topic", result.topic())
                    .put("outcome", result.outcome().name().toLowerCase(Locale.ROOT))
                    .put("why", result.why())
                    .put("records", all.size())
                    .put("places", new JsonArray(all.subList(0, Math.min(MAX_SENT, all.size()))))));
    return groups;
  }
}
