package io.gofka.cluster.rpc;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Limits the calls of one kind that are in progress with one broker, so that thousands of
 * transactions or share partitions don't use up the streams of its connection. Below the limit each
 * question has a call of its own, and waits for no other; above it, questions wait and share the
 * next call.
 *
 * @param <Q> a question
 * @param <A> its answer
 */
public final class GatheredCalls<Q, A> {
  static final int MAX_CALLS = 128;

  /** Questions that may wait; further ones fail. */
  static final int MAX_WAITING = 100_000;

  /** No question is added to a call that has this many partitions. */
  static final int MAX_PARTITIONS_PER_CALL = 2_000;

  private record Waiting<Q, A>(Q question, Promise<A> answer) {}

  private final ToIntFunction<Q> numPartitions;
  private final Function<List<Q>, Future<List<A>>> call;
  private final Deque<Waiting<Q, A>> waiting = new ArrayDeque<>();
  private int numCalls;
  private boolean sending;

  /**
   * @param call completes with one answer for each question, in their order
   */
  GatheredCalls(ToIntFunction<Q> numPartitions, Function<List<Q>, Future<List<A>>> call) {
    this.numPartitions = numPartitions;
    this.call = call;
  }

  Future<A> ask(Q question) {
    if (waiting.size() >= MAX_WAITING) {
      return Future.failedFuture(
          new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "too many calls wait for the broker"));
    }
    Promise<A> answer = Promise.promise();
    waiting.add(new Waiting<>(question, answer));
    sendWaiting();
    return answer.future();
  }

  private void sendWaiting() {
    if (sending) {
      return; // A call has ended at once; the loop below continues.
    }
    sending = true;
    try {
      while (numCalls < MAX_CALLS && !waiting.isEmpty()) {
        send(takeForOneCall());
      }
    } finally {
      sending = false;
    }
  }

  private List<Waiting<Q, A>> takeForOneCall() {
    List<Waiting<Q, A>> taken = new ArrayList<>();
    for (int partitions = 0; partitions < MAX_PARTITIONS_PER_CALL && !waiting.isEmpty(); ) {
      partitions += numPartitions.applyAsInt(waiting.element().question);
      taken.add(waiting.remove());
    }
    return taken;
  }

  private void send(List<Waiting<Q, A>> taken) {
    numCalls++;
    call.apply(taken.stream().map(Waiting::question).toList())
        .onComplete(
            (answers, failure) -> {
              numCalls--;
              for (int i = 0; i < taken.size(); i++) {
                taken.get(i).answer.complete(failure == null ? answers.get(i) : null, failure);
              }
              sendWaiting();
            });
  }

  /** Gives each question its part of the results of a call: one for each of its items. */
  public static <F, Q, I, R> List<List<R>> split(
      List<F> results, List<Q> questions, Function<Q, List<I>> items, BiFunction<F, I, R> read) {
    int expected = questions.stream().map(items).mapToInt(List::size).sum();
    if (results.size() != expected) {
      throw new IllegalArgumentException(
          results.size() + " results for " + expected + " partitions");
    }
    Iterator<F> next = results.iterator();
    List<List<R>> answers = new ArrayList<>(questions.size());
    for (Q question : questions) {
      List<I> asked = items.apply(question);
      List<R> answer = new ArrayList<>(asked.size());
      asked.forEach(item -> answer.add(read.apply(next.next(), item)));
      answers.add(answer);
    }
    return answers;
  }
}
