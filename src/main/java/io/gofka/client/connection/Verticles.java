package io.gofka.client.connection;

import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentManager;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Which parts of a client end with a user's verticle, and which don't. */
public final class Verticles {
  /** Of each Vert.x that is being closed: all its clients wait for the same undeployment. */
  private static final Map<DeploymentManager, Future<Void>> UNDEPLOYING = new ConcurrentHashMap<>();

  private Verticles() {}

  /**
   * Calls {@code end} after the {@code stop()} of the verticle that a context belongs to, or at
   * once if that is over. The undeployment waits for it. Does nothing for other contexts.
   *
   * @param ended completes when there is nothing to end any more
   */
  public static void endWith(UserContext context, Supplier<Future<?>> end, Future<?> ended) {
    if (!(context instanceof VertxContext ofVertx)) {
      return;
    }
    ContextInternal own = (ContextInternal) ofVertx.context();
    CloseFuture verticle = own.closeFuture();
    if (verticle == own.owner().closeFuture()) {
      return;
    }
    Closeable hook = completion -> end.get().onComplete(any -> completion.succeed());
    if (verticle.add(hook)) {
      ended.onComplete(any -> verticle.remove(hook));
    } else {
      hook.close(Promise.promise());
    }
  }

  /**
   * Creates something that only its owner closes. Otherwise Vert.x would close it with the calling
   * verticle, or as the first step of its own end, while the client still needs it.
   *
   * @param owner must stay referenced: nothing else keeps the resource from being collected
   */
  static <T> T createDetached(Context loop, CloseFuture owner, Supplier<T> resource) {
    ContextInternal detached = ((ContextInternal) loop).toBuilder().withCloseFuture(owner).build();
    ContextInternal caller = detached.beginDispatch();
    try {
      return resource.get();
    } finally {
      detached.endDispatch(caller);
    }
  }

  /**
   * Undeploys all verticles of a Vert.x that is being closed; succeeds also when some fail. Vert.x
   * itself would do that only after its close hooks, and has no hook for the time after it.
   */
  public static Future<Void> undeployAll(Vertx vertx) {
    DeploymentManager deployments = ((VertxInternal) vertx).deploymentManager();
    Promise<Void> over = Promise.promise();
    Future<Void> begun = UNDEPLOYING.putIfAbsent(deployments, over.future());
    if (begun != null) {
      return begun;
    }
    deployments
        .undeployAll()
        .onComplete(
            any -> {
              UNDEPLOYING.remove(deployments);
              over.complete();
            });
    return over.future();
  }
}
