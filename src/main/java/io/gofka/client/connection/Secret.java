package io.gofka.client.connection;

import java.util.concurrent.CompletableFuture;

/** A password or bearer token, which is asked for at each login. Can be used from any thread. */
public interface Secret {
  /** Doesn't block. Fails with a {@link ClientException}, in bounded time. */
  CompletableFuture<String> get();

  /** The secret for a login at this host. */
  default Secret forHost(String host) {
    return this;
  }

  /** A node has refused this value. */
  default void onRefused(String value) {}

  record Fixed(String value) implements Secret {
    @Override
    public CompletableFuture<String> get() {
      return CompletableFuture.completedFuture(value);
    }

    @Override
    public String toString() {
      return "[hidden]";
    }
  }
}
