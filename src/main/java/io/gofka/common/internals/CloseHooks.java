package io.gofka.common.internals;

import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.Optional;
import java.util.function.Supplier;

/** What is closed together: with a Vert.x instance, with a verticle, or by another owner. */
public final class CloseHooks {
  private final CloseFuture hooks;

  /** Only {@link #close} runs these hooks. */
  public CloseHooks() {
    this(new CloseFuture());
  }

  private CloseHooks(CloseFuture hooks) {
    this.hooks = hooks;
  }

  /** These hooks run as the first step of {@link Vertx#close}, before the verticles stop. */
  public static CloseHooks of(Vertx vertx) {
    return new CloseHooks(((VertxInternal) vertx).closeFuture());
  }

  /** These hooks run after the verticle's {@code stop()}. Empty for a context of no verticle. */
  @SuppressWarnings("ReferenceEquality") // The very hooks of Vert.x itself.
  public static Optional<CloseHooks> ofVerticle(Context context) {
    CloseFuture hooks = ((ContextInternal) context).closeFuture();
    return hooks == of(context.owner()).hooks
        ? Optional.empty()
        : Optional.of(new CloseHooks(hooks));
  }

  /** Stops all verticles, in the order in which {@link Vertx#close} would. */
  public static Future<Void> undeployAll(Vertx vertx) {
    return ((VertxInternal) vertx).deploymentManager().undeployAll();
  }

  /** Returns false, and adds nothing, when the closing has begun. */
  public boolean add(Closeable hook) {
    return hooks.add(hook);
  }

  public void remove(Closeable hook) {
    hooks.remove(hook);
  }

  /**
   * Creates a resource of Vert.x that closes with these hooks, instead of with the calling verticle
   * or the Vert.x instance. Keep a reference to the hooks, or the resource may be collected.
   */
  public <T> T create(Context loop, Supplier<T> resource) {
    return Contexts.callAs(
        ((ContextInternal) loop).toBuilder().withCloseFuture(hooks).build(), resource);
  }

  public Future<Void> close() {
    return hooks.close();
  }
}
