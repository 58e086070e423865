package io.gofka.streams.instance;

import io.gofka.streams.access.Threads;
import io.gofka.streams.task.CallLimits;
import io.gofka.streams.task.Now;
import io.gofka.streams.task.TaskEffect;
import io.smallrye.mutiny.subscription.Cancellable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes the calls of {@code mapAsync} on the context that has started the instance, within their
 * {@link CallLimits}. Calls go there in lists, and answers come back in lists.
 */
final class Calls {
  private final Scope scope;
  private final Threads threads;
  private final CallLimits limits = new CallLimits();
  private final Map<TaskEffect.Call, OpenCall> open = new LinkedHashMap<>();

  // From any thread. There is at most one answer for each call that has been made.
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isLoopTold = new AtomicBoolean();

  private record Answer(TaskEffect.Call call, Object result, Throwable failure) {}

  private final class OpenCall {
    final RunningTask task;
    final TaskEffect.Call call;
    boolean isMade;

    /** Only on the callers' context. */
    Cancellable subscription;

    OpenCall(RunningTask task, TaskEffect.Call call) {
      this.task = task;
      this.call = call;
    }

    void subscribe() {
      subscription =
          call.uni()
              .subscribe()
              .with(
                  result -> onAnswer(new Answer(call, result, null)),
                  failure -> onAnswer(new Answer(call, null, failure)));
    }
  }

  Calls(Scope scope, Threads threads) {
    this.scope = scope;
    this.threads = threads;
  }

  void add(RunningTask task, List<TaskEffect.Call> calls) {
    calls.forEach(call -> open.put(call, new OpenCall(task, call)));
    make(calls.stream().filter(limits::admits).toList());
  }

  private void make(List<TaskEffect.Call> calls) {
    if (!calls.isEmpty() && !scope.hasEnded()) {
      List<OpenCall> made = calls.stream().map(open::get).toList();
      made.forEach(call -> call.isMade = true);
      threads.onCallersContext(() -> made.forEach(OpenCall::subscribe));
    }
  }

  private void onAnswer(Answer answer) {
    answers.add(answer);
    if (isLoopTold.compareAndSet(false, true)) {
      threads.onLoop(() -> scope.run(this::takeAnswers));
    }
  }

  private void takeAnswers() {
    isLoopTold.set(false);
    Now now = threads.now();
    List<TaskEffect.Call> next = new ArrayList<>();
    Set<RunningTask> answered = new LinkedHashSet<>();
    for (Answer each = answers.poll(); each != null; each = answers.poll()) {
      Answer answer = each;
      OpenCall call = open.remove(answer.call());
      if (call != null) {
        call.task.tell(task -> task.onAnswer(call.call, answer.result(), answer.failure(), now));
        answered.add(call.task);
        limits.onEnded(call.call).ifPresent(next::add);
      }
    }
    make(next);
    answered.forEach(RunningTask::wake);
  }

  /** Cancels the calls of a task that is gone. */
  void cancel(RunningTask task) {
    limits.removeWaiting(call -> open.get(call).task == task);
    List<OpenCall> made =
        open.values().stream().filter(call -> call.task == task && call.isMade).toList();
    open.values().removeIf(call -> call.task == task);
    if (!made.isEmpty()) {
      threads.onCallersContext(() -> made.forEach(call -> call.subscription.cancel()));
      make(made.stream().flatMap(call -> limits.onEnded(call.call).stream()).toList());
    }
  }
}
