package io.gofka.client.facade;

import io.gofka.common.internals.Contexts;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;

/** Between Mutiny and Vert.x. */
public final class Bridge {
  private Bridge() {}

  /** Subscribes at once. The future completes on the caller's context, if it has one. */
  public static <T> Future<T> toFuture(Uni<T> uni) {
    Promise<T> promise = Contexts.callersPromise();
    uni.subscribe().with(promise::complete, promise::fail);
    return promise.future();
  }

  /** Calls once per subscription. */
  public static <T> Uni<T> toUni(Supplier<Future<T>> call) {
    return Uni.createFrom()
        .emitter(emitter -> call.get().onComplete(emitter::complete, emitter::fail));
  }
}
