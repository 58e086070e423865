package io.gofka.streams.query;

import io.gofka.client.GofkaException;
import io.gofka.streams.access.Threads;
import io.gofka.streams.query.QueryRecords.Asked;
import io.gofka.streams.query.QueryRecords.QuestionId;
import io.gofka.streams.query.QueryRecords.Refusal;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Answers the questions of other instances. One that it can't answer now is dropped, since the
 * asker repeats it. Confined to the loop.
 */
final class Responder {
  /** Of a key with its value, which is a page by itself. */
  static final int MAX_ENTRY_BYTES = 16 << 20;

  /** Pages that are being read or sent. Local queries don't wait for these, nor for the broker. */
  private static final int MAX_ANSWERS = 32;

  private static final int MAX_WAITING_BYTES = 8 << 20;
  private static final int QUESTION_OVERHEAD_BYTES = 500;

  private final LocalPages pages;
  private final QueryTopic topic;
  private final Slots answers;
  private final Set<QuestionId> open = new HashSet<>();
  private long waitingBytes;

  /** Begins at random, so that the answers of two instances have different numbers. */
  private long nextAnswer;

  Responder(LocalPages pages, QueryTopic topic, Threads threads) {
    this.pages = pages;
    this.topic = topic;
    this.answers = new Slots(threads, MAX_ANSWERS);
    this.nextAnswer = threads.randomId().getLeastSignificantBits();
  }

  void onAsked(Asked asked) {
    Question question = asked.question();
    if (question.isGlobal()
        || !pages.isReadable(question.changelog())
        || waitingBytes >= MAX_WAITING_BYTES
        || !open.add(asked.id())) {
      return;
    }
    KeyRange range = question.range();
    long bytes =
        (long) QUESTION_OVERHEAD_BYTES
            + range.from().array().length
            + range.to().map(to -> to.array().length).orElse(0);
    waitingBytes += bytes;
    pages
        .read(
            question,
            answers,
            read ->
                read.compose(page -> send(asked, page), cause -> refuse(asked, cause.getMessage())))
        .onComplete(
            any -> {
              open.remove(asked.id());
              waitingBytes -= bytes;
            });
  }

  private Future<Void> send(Asked asked, Page page) {
    for (StateEntry entry : page.entries()) {
      long bytes = (long) entry.key().array().length + entry.value().length;
      if (bytes > MAX_ENTRY_BYTES) {
        return refuse(
            asked,
            "a key and its value have %s bytes, and at most %s go to another instance. Keep less in one value"
                .formatted(bytes, MAX_ENTRY_BYTES));
      }
    }
    return topic
        .send(asked.replyTo(), QueryRecords.cut(page, asked.id(), nextAnswer++))
        .recover(
            cause ->
                cause instanceof GofkaException.Unavailable
                    ? Future.failedFuture(cause)
                    : refuse(asked, cause.getMessage()));
  }

  private Future<Void> refuse(Asked asked, String reason) {
    return topic.send(asked.replyTo(), List.of(new Refusal(asked.id(), String.valueOf(reason))));
  }
}
