package io.gofka.client.connection;

import io.gofka.common.internals.CloseHooks;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Ends parts of a client with a user's verticles. */
public final class Verticles {
  /** Of each Vert.x that is being closed: all its clients wait for the same undeployment. */
  private static final Map<Vertx, Future<Void>> UNDEPLOYING = new ConcurrentHashMap<>();

  private Verticles() {}

  /**
   * Calls {@code end} after the {@code stop()} of the verticle that a context belongs to, or at
   * once if that is over. The undeployment waits for it. Does nothing for other contexts.
   *
   * @param ended completes when there is nothing to end any more
   */
  public static void endWith(UserContext context, Supplier<Future<?>> end, Future<?> ended) {
    if (context instanceof VertxContext ofVertx) {
      CloseHooks.ofVerticle(ofVertx.context()).ifPresent(verticle -> addHook(verticle, end, ended));
    }
  }

  private static void addHook(CloseHooks verticle, Supplier<Future<?>> end, Future<?> ended) {
    Closeable hook = completion -> end.get().onComplete(any -> completion.succeed());
    if (verticle.add(hook)) {
      ended.onComplete(any -> verticle.remove(hook));
    } else {
      hook.close(Promise.promise());
    }
  }

  /**
   * Undeploys all verticles of a Vert.x that is being closed; succeeds also when some fail. Vert.x
   * itself would do that only after its close hooks, and has no hook for the time after it.
   */
  public static Future<Void> undeployAll(Vertx vertx) {
    Promise<Void> over = Promise.promise();
    Future<Void> begun = UNDEPLOYING.putIfAbsent(vertx, over.future());
    if (begun != null) {
      return begun;
    }
    CloseHooks.undeployAll(vertx)
        .onComplete(
            any -> {
              UNDEPLOYING.remove(vertx);
              over.complete();
            });
    return over.future();
  }
}
