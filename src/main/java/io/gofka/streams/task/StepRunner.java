package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.consume.order.NextStep;
import io.gofka.client.observe.Span;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.ShellCommand;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.UndecodableStateException;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.state.UnknownFormatException;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.TaskId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Runs the steps of a task, undoes those that fail, and follows the failure policy. */
final class StepRunner {
  private static final long NEVER = Long.MAX_VALUE;
  private static final List<Runnable> NOTHING = List.of(() -> {});

  /**
   * A step that has been undone, and waits for its next try.
   *
   * @param topic if it waits for that to be known, and not for a time
   */
  private record Retry(
      Object identity, Tries tries, long atMs, Optional<String> topic, String problem) {}

  private final TaskContext task;

  /** By the stage where the step begins. Steps that begin elsewhere may still run. */
  private final Map<Stage, Retry> retries = new LinkedHashMap<>();

  private boolean isStopped;

  StepRunner(TaskContext task) {
    this.task = task;
  }

  /** Whether the task can go on with a step. If not, the task has to wait. */
  boolean attempt(Step step) {
    Retry retry = retries.get(step.stage());
    boolean isRetry = retry != null && retry.identity().equals(step.identity());
    if (isStopped || (isRetry && isWaiting(step.stage()))) {
      return false;
    }
    retries.remove(step.stage());
    task.step = step;
    task.essentialPart = null;
    task.beforeEssentialPart = NOTHING;
    task.stage = step.stage();
    task.span = step.beginSpan();
    Span.Scope scope = task.span.enter();
    try (scope) {
      return run(step, isRetry ? retry : null);
    } finally {
      task.span.end();
      task.span = Span.NONE;
    }
  }

  /**
   * @param retry null for the first try
   */
  private boolean run(Step step, Retry retry) {
    if (step.failedCall().isPresent()) {
      return giveUp(step, step.failedCall().get());
    }
    try {
      step.run();
    } catch (StoreException | UnknownFormatException | OutOfMemoryError fatal) {
      throw fatal;
    } catch (Throwable failure) { // Also failed assertions, and checked ones of other languages.
      task.journal.undoStep();
      return onFailure(step, failure, retry == null ? new Tries() : retry.tries());
    }
    return finish(step);
  }

  /** Whether a step that begins at this stage has failed, and may not be tried again yet. */
  boolean isWaiting(Stage stage) {
    Retry retry = retries.get(stage);
    return retry != null
        && (retry.topic().isPresent()
            ? task.setup.topics().apply(retry.topic().get()).isEmpty()
            : task.now().nowMs() < retry.atMs());
  }

  private boolean finish(Step step) {
    task.journal.keepStep();
    step.finish();
    return true;
  }

  private boolean onFailure(Step step, Throwable cause, Tries tries) {
    if (CodecFailures.causes(cause).anyMatch(HeldRecord.HeldException.class::isInstance)) {
      return true;
    }
    if (cause instanceof Output.UnknownTopicException unknown) {
      String topic = unknown.getMessage();
      String problem = "send waits for the topic " + topic + ", which doesn't exist";
      retries.put(
          step.stage(), new Retry(step.identity(), tries, NEVER, Optional.of(topic), problem));
      task.effects.add(new TaskEffect.TopicNeeded(topic));
      return false;
    }
    task.span.onFailure(cause);
    if (UndecodableStateException.isCauseOf(cause)) {
      throw undecodableState(step, cause);
    }
    NextStep next = tries.onFailure(task.setup, cause);
    if (next != NextStep.TRY_AGAIN) {
      try {
        return giveUp(step, new Step.Failure(cause, next));
      } catch (RuntimeException inEssentialPart) {
        if (!isTemporary(inEssentialPart)) {
          throw inEssentialPart;
        }
        return onFailure(step, inEssentialPart, tries);
      }
    }
    String problem = problem(task.stage, step, cause);
    long atMs = task.now().nowMs() + tries.pauseMs(task.setup, cause);
    retries.put(step.stage(), new Retry(step.identity(), tries, atMs, Optional.empty(), problem));
    task.warn(TaskEffect.Subject.TRIED_AGAIN, cause, () -> triedAgain(task.id, problem, cause));
    return false;
  }

  private StoreException undecodableState(Step step, Throwable cause) {
    String changelog =
        task.stage
            .node
            .state()
            .map(state -> " Its state is in " + state.changelog() + ".")
            .orElse("");
    return new StoreException(
        "Task %s stops: %s.%s The record is not at fault: use a codec that reads the stored state, give the state a new name, or compute everything again after: %s"
            .formatted(
                task.id,
                problem(task.stage, step, cause),
                changelog,
                ShellCommand.of("gofka streams reset %s", task.layout().topology().name())),
        cause);
  }

  private boolean giveUp(Step step, Step.Failure failure) {
    Throwable cause = failure.cause();
    Stage failed = task.stage;
    String problem = problem(failed, step, cause);
    if (failure.next() == NextStep.STOP) {
      return stop(problem, cause);
    }
    if (!runEssentialPart()) {
      return stop(
          problem
              + ". The policy can't give this up, because a table would stay wrong. Fix the cause, and start again",
          cause);
    }
    var letter = new TracedLetter(step, cause);
    Optional<String> topic =
        task.setup.policy().deadLetterTopic().filter(name -> !letter.hasBeenIn(name));
    if (topic.isPresent() && !send(letter, topic.get())) {
      return stop(problem + ". No dead letter is small enough for " + topic.get(), cause);
    }
    String how = topic.map(name -> "sent to " + name).orElse("skipped");
    task.warn(
        TaskEffect.Subject.GIVEN_UP,
        cause,
        () ->
            "Task %s: %s. It is %s; the status counts further ones"
                .formatted(task.id, problem, how));
    if (topic.isPresent()) {
      task.drops.countDeadLetter(failed.node, task.now());
    } else {
      failed.countSkipped();
    }
    step.giveUp();
    return finish(step);
  }

  /** Returns whether the rest of the step may be given up. */
  private boolean runEssentialPart() {
    if (task.essentialPart == null) {
      // A table's change that can't be read from a repartition topic has reached no operator.
      return task.stage
          .node
          .source()
          .filter(source -> source.isInternal() && source.kind() == Source.Kind.TABLE)
          .isEmpty();
    }
    // An operator that the failed step has not reached names its own alternatives during a try.
    for (int i = 0; i < task.essentialPart.length; i++) {
      for (Runnable before : task.beforeEssentialPart) {
        for (Receivers receivers : Receivers.values()) {
          if (tryEssentialPart(before, task.essentialPart[i], receivers)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private boolean tryEssentialPart(Runnable before, Runnable part, Receivers receivers) {
    task.receivers = receivers;
    try {
      before.run();
      part.run();
      return true;
    } catch (StoreException | UnknownFormatException | OutOfMemoryError fatal) {
      throw fatal;
    } catch (Throwable again) {
      task.journal.undoStep();
      if (UndecodableStateException.isCauseOf(again)) {
        throw undecodableState(task.step, again);
      }
      if (isTemporary(again)) {
        throw again;
      }
      return false;
    } finally {
      task.receivers = Receivers.ALL;
    }
  }

  private static boolean isTemporary(Throwable failure) {
    return failure instanceof Output.UnknownTopicException
        || failure instanceof HeldRecord.HeldException
        || CodecFailures.isOutage(failure);
  }

  private boolean stop(String problem, Throwable cause) {
    task.journal.undoStep();
    isStopped = true;
    task.effects.add(
        new TaskEffect.Stopped("Task %s stops: %s".formatted(task.id, problem), cause));
    return false;
  }

  /** Leaves out the value, and then key and headers, until it fits. Returns whether it did. */
  private boolean send(TracedLetter letter, String topic) {
    Topic<byte[], byte[]> bytes = Topic.of(topic, Codec.bytes(), Codec.bytes());
    for (int timesTooLarge = 0; timesTooLarge <= 2; timesTooLarge++) {
      EncodedRecord record =
          RecordToSend.of(letter.to(bytes, timesTooLarge)).encode(task.now().timestampMs());
      if (task.output.fits(record)) {
        task.output.write(record);
        return true;
      }
    }
    return false;
  }

  /** Whether a step has failed, and waits for its next try or is about to have it. */
  boolean hasRetry(Predicate<Object> identity) {
    return retries.values().stream().map(Retry::identity).anyMatch(identity);
  }

  /** Forgets the failures of a step that doesn't come again. */
  void forget(Object identity) {
    retries.values().removeIf(retry -> retry.identity().equals(identity));
  }

  long wakeAtMs() {
    return retries.values().stream().mapToLong(Retry::atMs).min().orElse(NEVER);
  }

  Optional<String> problem() {
    return retries.values().stream().map(Retry::problem).findFirst();
  }

  static String problem(Stage where, Step step, Throwable cause) {
    String what = where.node.source().isPresent() ? "reading" : where.node.label();
    return "%s fails at %s: %s"
        .formatted(what, place(step), cause instanceof GofkaException ? cause.getMessage() : cause);
  }

  static String place(Step step) {
    StoredRecord origin = step.origin();
    String own =
        origin.offset() < 0
            ? "what is due at " + Instant.ofEpochMilli(origin.timestampMs())
            : place(new Origin(origin.topic(), origin.partition(), origin.offset()));
    return own + step.earlierInput().map(input -> ", which comes from " + place(input)).orElse("");
  }

  private static String place(Origin record) {
    return "offset %s of %s-%s".formatted(record.offset(), record.topic(), record.partition());
  }

  static String triedAgain(TaskId task, String problem, Throwable cause) {
    return "Task %s: %s. It is tried again, and the task waits%s"
        .formatted(
            task,
            problem,
            CodecFailures.isOutage(cause) ? "" : "; app.onFailure(…) can give it up");
  }
}
