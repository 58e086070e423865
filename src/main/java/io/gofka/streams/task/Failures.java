package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.consume.DeadLetter;
import io.gofka.client.consume.order.FailureRule;
import io.gofka.client.consume.order.NextStep;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.state.UnknownFormatException;
import io.gofka.streams.topology.TaskId;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the steps of a task, undoes those that fail, and follows the failure policy. */
final class Failures {
  /** A step that waits for its next try. */
  private record Failed(Object identity, Tries tries, long againAtMs, String problem) {}

  private final Workplace task;
  private final Map<Stage, Failed> failed = new LinkedHashMap<>();
  private final Set<String> topicsAskedFor = new HashSet<>();
  private String waitsForTopic;
  private boolean isStopped;

  Failures(Workplace task) {
    this.task = task;
  }

  /** Whether the step is done, in one way or another. If not, the task has to wait. */
  boolean attempt(Step step) {
    Failed before = failed.isEmpty() ? null : failed.get(step.stage());
    if (before != null && !before.identity().equals(step.identity())) {
      failed.remove(step.stage());
      before = null;
    }
    if (isStopped || (before != null && task.now().nowMs() < before.againAtMs())) {
      return false;
    }
    if (waitsForTopic != null
        && task.setup.topics().apply(waitsForTopic).isEmpty()
        && step.stage().calls == null) {
      return false;
    }
    task.step = step;
    task.stage = step.stage();
    Optional<Throwable> forGood = step.failedForGood();
    if (forGood.isPresent()) {
      return onFailure(step, forGood.get(), before);
    }
    try {
      step.run();
    } catch (Output.UnknownTopicException unknown) {
      task.journal.undoStep();
      waitsForTopic = unknown.getMessage();
      if (topicsAskedFor.add(waitsForTopic)) {
        task.effects.add(new TaskEffect.TopicNeeded(waitsForTopic));
      }
      return false;
    } catch (StoreException | UnknownFormatException | OutOfMemoryError fatal) {
      throw fatal;
    } catch (Throwable failure) { // Also failed assertions, and checked ones of other languages.
      task.journal.undoStep();
      return onFailure(step, failure, before);
    }
    return done(step);
  }

  private boolean done(Step step) {
    task.journal.keepStep();
    step.finish();
    if (!failed.isEmpty()) {
      failed.remove(step.stage());
    }
    return true;
  }

  private boolean onFailure(Step step, Throwable cause, Failed before) {
    Tries tries = before == null ? new Tries() : before.tries();
    NextStep next = tries.onFailure(task.setup, cause);
    if (step.failedForGood().isPresent() && next == NextStep.TRY_AGAIN) {
      next = new FailureRule(task.setup.policy()).decide(Integer.MAX_VALUE, cause);
    }
    String problem = problem(task.stage, step.origin(), cause);
    if (next == NextStep.STOP) {
      isStopped = true;
      task.effects.add(
          new TaskEffect.Stopped("Task %s stops: %s".formatted(task.id, problem), cause));
      return false;
    }
    if (next == NextStep.SKIP
        || (next == NextStep.DEAD_LETTER && sendDeadLetter(step.origin(), cause))) {
      String how =
          next == NextStep.SKIP
              ? "skipped"
              : "sent to " + task.setup.policy().deadLetterTopic().orElseThrow();
      task.warn(
          TaskEffect.Subject.GIVEN_UP,
          cause,
          () ->
              "Task %s: %s. It is %s; the status counts further ones"
                  .formatted(task.id, problem, how));
      task.skipped++;
      step.giveUp();
      return done(step);
    }
    String waiting =
        next == NextStep.DEAD_LETTER
            ? problem + ". It can't be a dead letter, since it has been in that topic"
            : problem;
    long pauseMs =
        next == NextStep.DEAD_LETTER
            ? Math.max(1, tries.pauseMs(task.setup))
            : tries.pauseMs(task.setup);
    failed.put(
        step.stage(), new Failed(step.identity(), tries, task.now().nowMs() + pauseMs, waiting));
    task.warn(TaskEffect.Subject.TRIED_AGAIN, cause, () -> triedAgain(task.id, waiting));
    return false;
  }

  private boolean sendDeadLetter(StoredRecord origin, Throwable cause) {
    Topic<byte[], byte[]> topic =
        Topic.of(task.setup.policy().deadLetterTopic().orElseThrow(), Codec.bytes(), Codec.bytes());
    DeadLetter letter = new DeadLetter(origin, cause);
    for (int timesTooLarge = 0;
        timesTooLarge <= 2 && !letter.hasBeenIn(topic.name());
        timesTooLarge++) {
      EncodedRecord record =
          RecordToSend.of(letter.to(topic, timesTooLarge)).encode(task.now().timestampMs());
      if (task.output.fits(record)) {
        task.output.write(record);
        return true;
      }
    }
    return false;
  }

  long wakeAtMs() {
    return failed.values().stream().mapToLong(Failed::againAtMs).min().orElse(Long.MAX_VALUE);
  }

  Optional<String> problem() {
    if (waitsForTopic != null && task.setup.topics().apply(waitsForTopic).isEmpty()) {
      return Optional.of("send waits for the topic " + waitsForTopic + ", which doesn't exist");
    }
    return failed.values().stream().map(Failed::problem).findFirst();
  }

  static String problem(Stage where, StoredRecord origin, Throwable cause) {
    String what = where.node.source().isPresent() ? "reading" : where.node.label();
    return "%s fails at %s: %s"
        .formatted(
            what, place(origin), cause instanceof GofkaException ? cause.getMessage() : cause);
  }

  static String place(StoredRecord origin) {
    return origin.offset() < 0
        ? "what is due at " + Instant.ofEpochMilli(origin.timestampMs())
        : "offset %s of %s-%s".formatted(origin.offset(), origin.topic(), origin.partition());
  }

  static String triedAgain(TaskId task, String problem) {
    return "Task %s: %s. It is tried again, and the task waits; app.onFailure(…) can give it up"
        .formatted(task, problem);
  }
}
