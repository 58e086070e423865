package io.gofka.streams.task;

import io.gofka.client.consume.order.NextStep;
import io.gofka.client.observe.Span;
import io.gofka.client.value.StoredRecord;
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

  /** If there is one, the step doesn't run, but is given up. */
  default Optional<Failure> failedCall() {
    return Optional.empty();
  }
}
