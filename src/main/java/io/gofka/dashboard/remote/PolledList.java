package io.gofka.dashboard.remote;

import io.vertx.core.Future;
import java.util.function.Supplier;

/** A list that one request tells, such as the ACLs, in the form that the image needs. */
final class PolledList<T> {
  private final Poll poll;
  private final T empty;
  private final Supplier<Future<T>> question;
  private T last;

  PolledList(Poll poll, T empty, Supplier<Future<T>> question) {
    this.poll = poll;
    this.empty = empty;
    this.question = question;
    this.last = empty;
  }

  Poll state() {
    return poll;
  }

  /** An unchanged list keeps its object, which earlier images share. */
  Future<Void> poll() {
    return poll.every(
        Poll.SLOW_MS, () -> question.get().map(read -> last = read.equals(last) ? last : read));
  }

  /** Empty while there is no current answer. */
  T current() {
    return poll.gap().isPresent() ? empty : last;
  }
}
