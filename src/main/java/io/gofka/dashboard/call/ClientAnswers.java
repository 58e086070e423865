package io.gofka.dashboard.call;

import io.gofka.client.Gofka;
import io.gofka.client.Plan;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.Function;

/** Asks the cluster through the caller's client, and says failures as a page shows them. */
public final class ClientAnswers {
  /** Shorter than the limit of a call, whose error can't say what was waited for. */
  public static final Duration LIMIT = Duration.ofMillis(CallsShell.TIMEOUT_MS).minusSeconds(5);

  private final Function<Caller, Future<Gofka>> client;

  public ClientAnswers(Function<Caller, Future<Gofka>> client) {
    this.client = client;
  }

  /**
   * Asks a question, which changes nothing.
   *
   * @param undone a sentence about what did not happen if this fails; the reason follows
   */
  public <T> Future<T> ask(Caller caller, String undone, Function<Gofka, Uni<T>> question) {
    return request(caller, question)
        .recover(cause -> Future.failedFuture(Failures.explained(undone, cause)));
  }

  /** As {@link #ask}, for a change. Without an answer, its outcome is unknown. */
  public <T> Future<T> change(Caller caller, String undone, Function<Gofka, Uni<T>> change) {
    return request(caller, change)
        .recover(cause -> Future.failedFuture(Failures.ofChange(undone, cause)));
  }

  /** Asks for a plan, and carries it out. */
  public <P extends Plan> Future<P> carryOut(
      Caller caller, String undone, Function<Gofka, Uni<P>> planning) {
    return ask(caller, undone, planning)
        .compose(plan -> change(caller, undone, gofka -> plan.apply()).map(plan));
  }

  private <T> Future<T> request(Caller caller, Function<Gofka, Uni<T>> request) {
    return client.apply(caller).compose(gofka -> limited(gofka, request.apply(gofka)));
  }

  /** An answer of this client, or an error that names what the client has waited for. */
  public static <T> Future<T> limited(Gofka client, Uni<T> answer) {
    return Gofka.toFuture(
        answer.ifNoItem().after(LIMIT).recoverWithUni(() -> Tools.of(client).timedOut(LIMIT)));
  }
}
