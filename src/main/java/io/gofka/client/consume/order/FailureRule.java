package io.gofka.client.consume.order;

import io.gofka.client.GofkaException;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.HandlerPolicy.End;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;

/** Decides what happens to a record whose handler has failed, by the policy that the user chose. */
public final class FailureRule {
  private static final Logger LOG = Loggers.of(FailureRule.class);

  /** Longer pauses are cut, so that sums of times don't overflow. */
  private static final Duration LONGEST_PAUSE = Duration.ofDays(36_500);

  static final long FIRST_PAUSE_MS = 200;
  static final long MAX_PAUSE_MS = 30_000;

  private static final Set<String> TOO_LARGE =
      Set.of(ErrorCode.MESSAGE_TOO_LARGE.toString(), ErrorCode.RECORD_LIST_TOO_LARGE.toString());

  private final HandlerPolicy policy;

  public FailureRule(HandlerPolicy policy) {
    this.policy = policy;
  }

  /**
   * @param failures so many times the handler has failed at this record
   */
  public NextStep decide(int failures, Throwable cause) {
    if (policy.end() == End.NONE || policy.triesAgain(failures, cause)) {
      return NextStep.TRY_AGAIN;
    }
    return switch (policy.end()) {
      case DEAD_LETTER -> NextStep.DEAD_LETTER;
      case SKIP -> NextStep.SKIP;
      case STOP -> NextStep.STOP;
      case NONE -> NextStep.TRY_AGAIN;
    };
  }

  /** Whether a dead letter was refused for its size, so that only a smaller one can be stored. */
  public static boolean isTooLarge(Throwable notStored) {
    return notStored.getCause() instanceof GofkaException.Refused refused
        && refused.code().filter(TOO_LARGE::contains).isPresent();
  }

  /**
   * The pause before a handler is tried again.
   *
   * @param counted those of the failures that the policy counts
   */
  @SuppressWarnings("CatchingThrowable")
  public long pauseMs(int failures, int counted, Throwable cause) {
    if (policy.backoff().isEmpty() || CodecFailures.isOutage(cause)) {
      return pauseMs(failures);
    }
    try {
      Duration pause = policy.backoff().get().apply(counted, HandlerPolicy.unwrapped(cause));
      if (pause != null && !pause.isNegative()) {
        return (pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause).toMillis();
      }
      LOG.error("The backoff function has returned {}; the default pause applies", pause);
    } catch (Throwable failure) { // The record has to be tried again all the same.
      LOG.error("The backoff function has failed; the default pause applies", failure);
    }
    return pauseMs(failures);
  }

  /** The default pause after a failure: each is twice as long as the one before. */
  public static long pauseMs(int failures) {
    return HandlerPolicy.doubled(
            Duration.ofMillis(FIRST_PAUSE_MS), Duration.ofMillis(MAX_PAUSE_MS), failures)
        .toMillis();
  }
}
