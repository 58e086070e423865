package io.gofka.streams.task;

import io.gofka.client.consume.order.NextStep;
import io.gofka.client.observe.Span;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import java.util.Optional;

/**
 * One record, one answer of a call, or one due entry, with all that follows from it in the task.
 */
interface Step {
  /** The last failure of something that has had its tries, and what the policy makes of it. */
  record Failure(Throwable cause, NextStep next) {}

  /** Where it begins. */
  Stage stage();

  /** Equal for each try of it. */
  Object identity();

  /** The span of one try, which the runner ends. */
  default Span beginSpan() {
    return Span.NONE;
  }

  /** What it changes is in the journal. */
  void run() throws Throwable;

  /** Changes what must change although {@link #run} has failed for good. */
  default void giveUp() {}

  /** It has succeeded or has been given up, and doesn't come again. */
  default void finish() {}

  /** The record as it came into the task, for messages and dead letters. */
  StoredRecord origin();

  /** The record of a user's topic that has caused the step; {@code null} when none is known. */
  default Origin input() {
    return null;
  }

  /** The {@link #input}, if the step has got its record from an internal topic or from state. */
  default Optional<Origin> earlierInput() {
    return Optional.ofNullable(input()).filter(input -> !input.topic().equals(origin().topic()));
  }

  /** If there is one, the step doesn't run, but is given up. */
  default Optional<Failure> failedCall() {
    return Optional.empty();
  }
}
