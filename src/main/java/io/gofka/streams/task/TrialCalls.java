package io.gofka.streams.task;

import io.gofka.streams.Origin;
import io.gofka.streams.topology.Node;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The calls of {@code mapAsync} in a {@link DryRun}. The step that needs a result is undone, and
 * the task does no step until the call has ended.
 */
final class TrialCalls {
  /** The step is to be undone, and tried again after the answer. */
  static final class AwaitedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AwaitedException() {
      super(null, null, false, false);
    }
  }

  /** The call has failed. */
  static final class FailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FailedException() {
      super(null, null, false, false);
    }
  }

  /**
   * @param number among the records that the sampled record brings to the node
   */
  private record Place(Node node, int number) {}

  private final TaskContext task;

  /** Those of one sampled record. */
  private final Map<Place, Trial> calls = new HashMap<>();

  private Origin sampled;

  /** {@code null} when no call is open. */
  private Trial open;

  TrialCalls(TaskContext task) {
    this.task = task;
  }

  /**
   * {@code null} if the call drops the record.
   *
   * @throws AwaitedException until the call has ended
   * @throws FailedException when it has failed
   */
  Object resultOf(Origin record, Node node, int number, Supplier<Uni<?>> call) {
    if (!record.equals(sampled)) {
      sampled = record;
      calls.clear();
    }
    Trial ended = calls.get(new Place(node, number));
    if (ended == null) {
      open = new Trial(node, call);
      calls.put(new Place(node, number), open);
      task.effects.add(new TaskEffect.Call(node, open));
      throw new AwaitedException();
    }
    if (ended.hasFailed) {
      throw new FailedException();
    }
    return ended.result;
  }

  boolean isAwaited() {
    return open != null;
  }

  Optional<String> problem(long nowMs) {
    return Optional.ofNullable(open)
        .filter(trial -> nowMs - trial.startedAtMs >= CallQueue.STUCK_AFTER_MS)
        .map(trial -> CallQueue.unanswered(trial.node, StepRunner.place(sampled)));
  }

  private final class Trial implements TaskEffect.Call.Caller {
    private final Node node;
    private final Supplier<Uni<?>> call;
    private final long startedAtMs = task.now().nowMs();
    private Object result;
    private boolean hasFailed;

    Trial(Node node, Supplier<Uni<?>> call) {
      this.node = node;
      this.call = call;
    }

    @Override
    public Uni<?> call() {
      return Objects.<Uni<?>>requireNonNullElse(call.get(), Uni.createFrom().nullItem());
    }

    @Override
    public void onAnswer(Object answer, Throwable cause) {
      result = answer;
      hasFailed = cause != null;
      open = null;
    }
  }
}
