package io.gofka.client.value;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs steps in their order, each when the codecs have the schemas for it or have failed to get
 * them. Confined to one context. Its user limits how many steps are open.
 */
public final class PreparedSteps {
  private record Step(CompletableFuture<?> ready, Runnable action) {}

  private final Executor context;
  private final Queue<Step> waiting = new ArrayDeque<>();

  public PreparedSteps(Executor context) {
    this.context = context;
  }

  /** At once, if nothing has to be waited for. */
  public void run(CompletableFuture<?> ready, Runnable action) {
    if (waiting.isEmpty() && ready.isDone()) {
      action.run();
      return;
    }
    waiting.add(new Step(ready, action));
    var _ = ready.whenComplete((any, failure) -> context.execute(() -> goOn()));
  }

  private void goOn() {
    while (!waiting.isEmpty() && waiting.peek().ready.isDone()) {
      waiting.remove().action.run();
    }
  }
}
