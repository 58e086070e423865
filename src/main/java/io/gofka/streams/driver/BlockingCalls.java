package io.gofka.streams.driver;

import io.gofka.client.GofkaException;
import io.gofka.streams.task.CallLimits;
import io.gofka.streams.task.Now;
import io.gofka.streams.task.Task;
import io.gofka.streams.task.TaskEffect;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Makes the calls of {@code mapAsync}, and waits for their answers on the thread of the test. */
final class BlockingCalls {
  private static final long LIMIT_SECONDS = 10;

  private record Answer(Task task, TaskEffect.Call call, Object result, Throwable failure) {}

  private final CallLimits limits = new CallLimits();
  private final Map<TaskEffect.Call, Task> open = new HashMap<>();
  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();

  void add(Task task, TaskEffect.Call call) {
    open.put(call, task);
    if (limits.admits(call)) {
      make(call);
    }
  }

  private void make(TaskEffect.Call call) {
    Task task = open.get(call);
    call.uni()
        .subscribe()
        .with(
            result -> answers.add(new Answer(task, call, result, null)),
            failure -> answers.add(new Answer(task, call, null, failure)));
  }

  /** Hands the next answer to its task. Returns false when no call is open. */
  boolean awaitOne(Now now) {
    if (open.isEmpty()) {
      return false;
    }
    Answer answer;
    try {
      answer = answers.poll(LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(
          "interrupted while waiting for a call of mapAsync", interrupted);
    }
    if (answer == null) {
      throw new GofkaException.Unavailable(
          "a call of mapAsync has had no answer for " + LIMIT_SECONDS + " seconds", null, false);
    }
    open.remove(answer.call());
    answer.task().onAnswer(answer.call(), answer.result(), answer.failure(), now);
    limits.onEnded(answer.call()).ifPresent(this::make);
    return true;
  }
}
