package io.gofka.dashboard.call;

import io.gofka.client.Gofka;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.function.Function;

/** Asks the cluster through the caller's client, and says failures as a page shows them. */
public final class ClientAnswers {
  private final Function<Caller, Future<Gofka>> client;

  public ClientAnswers(Function<Caller, Future<Gofka>> client) {
    this.client = client;
  }

  /**
   * @param undone a sentence about what did not happen if this fails; the reason follows
   */
  public <T> Future<T> ask(Caller caller, String undone, Function<Gofka, Uni<T>> question) {
    return client
        .apply(caller)
        .compose(gofka -> Gofka.toFuture(question.apply(gofka)))
        .recover(cause -> Future.failedFuture(Failures.explained(undone, cause)));
  }
}
