package io.gofka.dashboard.call;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.Locale;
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
        .recover(cause -> Future.failedFuture(refusal(undone, cause)));
  }

  /** Bugs stay as they are, so that they are logged. */
  public static Throwable refusal(String undone, Throwable cause) {
    if (cause instanceof GofkaException.Unavailable late && late.outcomeUnknown()) {
      return new Refused(
          "Nobody knows whether this was done. " + sentence(cause) + " Look before you repeat it.");
    }
    if (cause instanceof GofkaException
        && Failures.refusal(cause, undone).kind() == Refused.Kind.FORBIDDEN) {
      return new Refused(Refused.Kind.FORBIDDEN, undone + " " + sentence(cause));
    }
    return cause instanceof GofkaException
            || cause instanceof io.gofka.common.ApiException
            || cause instanceof IllegalArgumentException
        ? new Refused(undone + " " + sentence(cause))
        : cause;
  }

  private static String sentence(Throwable cause) {
    String text = String.valueOf(cause.getMessage()).trim();
    String begun = text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    return begun.endsWith(".") ? begun : begun + ".";
  }
}
