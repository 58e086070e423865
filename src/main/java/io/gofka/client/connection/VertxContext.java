package io.gofka.client.connection;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;

/** A context of the Vert.x that the client is linked with. */
public record VertxContext(Context context) implements UserContext {
  @Override
  public void execute(Runnable task) {
    context.runOnContext(v -> task.run());
  }

  @Override
  public boolean isCurrent() {
    return ClientLoop.isOn(context);
  }

  @Override
  public void dispatch(Runnable task) {
    ((ContextInternal) context).dispatch(task);
  }
}
