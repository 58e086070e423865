package io.gofka.dashboard.remote;

import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.Gap;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/** A question that is asked again and again, and never twice at a time. */
final class Poll {
  /** The pause for what is small and changes quickly. */
  static final long QUICK_MS = 2_000;

  /** The pause for what rarely changes, and after a refusal, which brokers write to their logs. */
  static final long SLOW_MS = 60_000;

  /** After this time without an answer, the previous answer counts as outdated. */
  static final long OVERDUE_MS = 8_000;

  private static final long RETRY_MS = 5_000;

  private final Clock clock;
  private final String consequence;
  private Future<Void> running = Future.succeededFuture();
  private Optional<Gap> gap = Optional.of(Gap.PENDING);
  private boolean hurried = true;
  private long begunMs;

  /**
   * @param consequence a sentence that says what is unknown without an answer
   */
  Poll(Clock clock, String consequence) {
    this.clock = clock;
    this.consequence = consequence;
  }

  /**
   * @return the question in flight, if there is any; it never fails
   */
  Future<Void> every(long pauseMs, Supplier<Future<?>> question) {
    if (running.isComplete() && isDue(pauseMs)) {
      hurried = false;
      begunMs = clock.nowMs();
      running =
          Future.succeededFuture()
              .compose(now -> question.get().mapEmpty())
              .transform(
                  result -> {
                    gap = Optional.ofNullable(result.cause()).map(it -> Gaps.of(consequence, it));
                    return Future.succeededFuture();
                  });
    }
    return running;
  }

  private boolean isDue(long pauseMs) {
    long agoMs = clock.nowMs() - begunMs;
    if (gap.filter(it -> it.kind() == Gap.Kind.FORBIDDEN || it.kind() == Gap.Kind.UNSUPPORTED)
        .isPresent()) {
      return agoMs >= SLOW_MS;
    }
    return hurried || agoMs >= (gap.isPresent() ? Math.min(pauseMs, RETRY_MS) : pauseMs);
  }

  /** Skips the next pause. */
  void hurry() {
    hurried = true;
  }

  /** The last answer counts no longer. */
  void forget() {
    hurried = true;
    gap = Optional.of(Gap.PENDING);
  }

  boolean isUnansweredFor(long ms) {
    return !running.isComplete() && clock.nowMs() - begunMs >= ms;
  }

  /** Empty while the last answer is current. */
  Optional<Gap> gap() {
    return isUnansweredFor(OVERDUE_MS) && gap.filter(it -> it.kind() == Gap.Kind.FAILED).isEmpty()
        ? Optional.of(
            new Gap(
                Gap.Kind.FAILED,
                consequence + " No answer has come within " + OVERDUE_MS / 1_000 + " s."))
        : gap;
  }
}
