package io.gofka.client.consume.order;

import io.gofka.client.GofkaException;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.HandlerPolicy.End;
import io.gofka.common.ErrorCode;
import java.util.Set;

/** Decides what happens to a record whose handler has failed, by the policy that the user chose. */
public final class FailureRule {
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

  /** The pause after a failure: each is twice as long as the one before. */
  public static long pauseMs(int failures) {
    long pauseMs = FIRST_PAUSE_MS;
    for (int i = 1; i < failures && pauseMs < MAX_PAUSE_MS; i++) {
      pauseMs *= 2;
    }
    return Math.min(pauseMs, MAX_PAUSE_MS);
  }
}
