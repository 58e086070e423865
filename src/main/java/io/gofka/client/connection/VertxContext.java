package io.gofka.client.connection;

import io.gofka.common.internals.Contexts;
import io.vertx.core.Context;

/** A context of the Vert.x that the client is linked with. */
public record VertxContext(Context context) implements UserContext {
  @Override
  public void execute(Runnable task) {
    context.runOnContext(v -> task.run());
  }

  @Override
  public boolean isCurrent() {
    return Contexts.isOn(context);
  }

  @Override
  public void dispatch(Runnable task) {
    Contexts.runAs(context, task);
  }
}
