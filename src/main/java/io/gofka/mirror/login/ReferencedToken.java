package io.gofka.mirror.login;

import io.gofka.client.connection.Secret;
import io.gofka.client.security.Secrets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The token of an OAuth login with references. Each login resolves them, and the token is kept as
 * long as they give the same values. For any thread.
 */
final class ReferencedToken implements Secret {
  private record Resolved(Map<String, String> properties, Secret token) {}

  private final OAuthLogin login;
  private final LoginMachine machine;

  /** Calls {@link #resolve} on another thread, within a time limit. */
  private final Secret resolving;

  private volatile Optional<Resolved> latest = Optional.empty();

  ReferencedToken(OAuthLogin login, LoginMachine machine) {
    this.login = login;
    this.machine = machine;
    this.resolving = Secrets.password("a reference on " + machine.name(), this::resolve);
  }

  private String resolve() {
    OAuthLogin now = login.replaced(machine::value);
    if (latest.filter(last -> last.properties.equals(now.properties())).isEmpty()) {
      latest = Optional.of(new Resolved(now.properties(), now.read().secret()));
    }
    return "resolved";
  }

  @Override
  public CompletableFuture<String> get() {
    // The client expects its own exception, which thenCompose wraps.
    CompletableFuture<String> token = new CompletableFuture<>();
    var _ =
        resolving
            .get()
            .thenCompose(resolved -> latest.orElseThrow().token.get())
            .whenComplete(
                (text, wrapped) -> {
                  if (wrapped == null) {
                    token.complete(text);
                  } else {
                    token.completeExceptionally(wrapped.getCause());
                  }
                });
    return token;
  }

  @Override
  public void onRefused(String value) {
    latest.ifPresent(last -> last.token.onRefused(value));
  }
}
