package io.gofka.streams.task;

import io.gofka.client.consume.order.FailureRule;
import io.gofka.client.consume.order.NextStep;
import io.gofka.client.value.CodecFailures;

/** How often one step or call has failed, and what the policy makes of that. */
final class Tries {
  private int failures;

  /** Without those in which a codec couldn't work. */
  private int counted;

  NextStep onFailure(TaskSetup setup, Throwable cause) {
    failures++;
    if (CodecFailures.isOutage(cause)) {
      return setup.hasPauses() ? NextStep.TRY_AGAIN : NextStep.STOP;
    }
    return new FailureRule(setup.policy()).decide(++counted, cause);
  }

  long pauseMs(TaskSetup setup, Throwable cause) {
    return setup.hasPauses()
        ? new FailureRule(setup.policy()).pauseMs(failures, counted, cause)
        : 0;
  }
}
