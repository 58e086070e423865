package io.gofka.client.admin;

import io.gofka.client.Plan;
import io.gofka.client.connection.ClientLoop;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** A {@link Plan}: a sentence about what would happen, and the requests that do it. */
public final class PlannedAction implements Plan {
  private final String sentence;
  private final Uni<Void> action;

  public PlannedAction(ClientLoop loop, String sentence, Supplier<Future<Void>> action) {
    this.sentence = sentence;
    this.action = loop.uni(action);
  }

  @Override
  public Uni<Void> apply() {
    return action;
  }

  @Override
  public String toString() {
    return sentence;
  }
}
