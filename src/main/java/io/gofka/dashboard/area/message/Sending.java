package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.value.RecordToSend;
import io.gofka.common.Words;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.message.ReadPiece.Placed;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Refused;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import io.vertx.core.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends the records of one call. Records travel side by side, so a refusal says which records were
 * written, which may have been, and which were not. Confined to the loop of the HTTP server.
 */
final class Sending {
  /** Sent at once. After a failure, no further round begins. */
  private static final long ROUND_BYTES = 8 << 20;

  private final Function<NewRecord, Future<SentRecord>> sender;
  private final List<Placed> records;
  private final List<Future<SentRecord>> answers = new ArrayList<>();
  private boolean isOver;

  Sending(Function<NewRecord, Future<SentRecord>> sender, List<Placed> records) {
    this.sender = sender;
    this.records = records;
  }

  /**
   * @param undone a sentence for the case that no record was written
   */
  static Future<List<SentRecord>> all(
      DashboardContext context,
      Caller caller,
      List<Placed> records,
      String undone,
      Duration patience) {
    return context
        .client()
        .apply(caller)
        .recover(cause -> Future.failedFuture(Failures.explained(undone, cause)))
        .compose(
            client -> {
              var sending = new Sending(record -> Gofka.toFuture(client.send(record)), records);
              Future<?> answered = sending.start();
              Timer limit = context.vertx().timer(patience.toMillis());
              answered.onComplete(over -> limit.cancel());
              return limit
                  .compose(due -> Gofka.toFuture(Tools.of(client).timedOut(patience)))
                  .transform(late -> sending.end(undone, late.cause()));
            });
  }

  /** Completes when no answer is due any more. */
  Future<?> start() {
    int first = answers.size();
    long bytes = 0;
    while (!isOver && answers.size() < records.size() && bytes < ROUND_BYTES) {
      NewRecord record = records.get(answers.size()).record();
      bytes += bytes(record);
      answers.add(sender.apply(record));
    }
    return first == answers.size()
        ? Future.succeededFuture()
        : Future.join(List.copyOf(answers.subList(first, answers.size())))
            .compose(written -> start());
  }

  static long bytes(NewRecord record) {
    RecordToSend.EncodedRecord encoded = RecordToSend.of(record).encode(0);
    return length(encoded.key())
        + length(encoded.value())
        + encoded.headers().stream().mapToLong(header -> length(header.value())).sum();
  }

  private static long length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  /**
   * Sends no further record, and tells the outcome.
   *
   * @param late the cause for the records whose answers are still due
   */
  Future<List<SentRecord>> end(String undone, Throwable late) {
    isOver = true;
    List<String> unknown = new ArrayList<>();
    List<String> unwritten = new ArrayList<>();
    for (int i = 0; i < records.size(); i++) {
      if (i >= answers.size() || isRefusal(answers.get(i))) {
        unwritten.add(records.get(i).place());
      } else if (!answers.get(i).succeeded()) {
        unknown.add(records.get(i).place());
      }
    }
    if (unknown.isEmpty() && unwritten.isEmpty()) {
      return Future.succeededFuture(answers.stream().map(Future::result).toList());
    }
    Optional<Throwable> failure =
        answers.stream().filter(Future::failed).map(Future::cause).findFirst();
    Throwable cause = failure.orElse(late);
    return Future.failedFuture(
        unwritten.size() == records.size() || Failures.isBug(cause)
            ? Failures.explained(undone, cause)
            : partly(unknown, unwritten, cause));
  }

  private static boolean isRefusal(Future<SentRecord> answer) {
    return answer.failed()
        && !Failures.isBug(answer.cause())
        && !Failures.isOutcomeUnknown(answer.cause());
  }

  /** Its status keeps a program from sending all records again. */
  private Refused partly(List<String> unknown, List<String> unwritten, Throwable cause) {
    List<String> sentences = new ArrayList<>();
    if (records.size() == 1) {
      sentences.add("The record may have been written.");
    } else {
      int written = records.size() - unknown.size() - unwritten.size();
      sentences.add("Written: " + written + " of " + records.size() + " records.");
      if (!unknown.isEmpty()) {
        sentences.add("May have been written: " + Words.list(unknown) + ".");
      }
      if (!unwritten.isEmpty()) {
        sentences.add("Not written: " + Words.list(unwritten) + ".");
      }
    }
    sentences.add(Failures.sentence(cause));
    if (!answers.stream().allMatch(Future::isComplete)) {
      sentences.add("An unconfirmed record can still be written within two minutes.");
    }
    sentences.add("Look before you repeat it.");
    return new Refused(
        Refused.Kind.NO_ANSWER, Failures.refusal(cause, "").code(), String.join(" ", sentences));
  }
}
