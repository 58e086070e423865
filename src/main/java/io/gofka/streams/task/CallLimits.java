package io.gofka.streams.task;

import io.gofka.streams.topology.Node;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;

/** Lets so many calls of each {@code mapAsync} run as it allows, for all tasks of an instance. */
public final class CallLimits {
  private final Map<Node, Limit> limits = new HashMap<>();

  private static final class Limit {
    final Queue<TaskEffect.Call> waiting = new ArrayDeque<>();
    int running;
  }

  /** Whether the call may be made now. If not, {@link #onEnded} returns it later. */
  public boolean admits(TaskEffect.Call call) {
    Limit limit = limits.computeIfAbsent(call.node(), any -> new Limit());
    if (limit.running == call.node().concurrency()) {
      limit.waiting.add(call);
      return false;
    }
    limit.running++;
    return true;
  }

  /** A call has been answered or cancelled; returns the one that runs in its place. */
  public Optional<TaskEffect.Call> onEnded(TaskEffect.Call call) {
    Limit limit = limits.get(call.node());
    TaskEffect.Call next = limit.waiting.poll();
    limit.running -= next == null ? 1 : 0;
    return Optional.ofNullable(next);
  }

  /** Forgets waiting calls, such as those of a task that is gone. */
  public void removeWaiting(Predicate<TaskEffect.Call> which) {
    limits.values().forEach(limit -> limit.waiting.removeIf(which));
  }
}
