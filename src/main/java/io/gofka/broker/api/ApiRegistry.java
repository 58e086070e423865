package io.gofka.broker.api;

import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Who handles which API key on one data loop. ApiVersions is answered from here, so what isn't
 * registered isn't offered; a registered API is offered in all its stable versions.
 */
public final class ApiRegistry {
  private final Map<ApiKey, ApiHandler<?>> handlers = new EnumMap<>(ApiKey.class);
  private final ClientSoftware software = new ClientSoftware();

  /**
   * @throws IllegalStateException when the key has a handler already
   */
  public <Q extends ApiMessage> void register(ApiKey key, ApiHandler<Q> handler) {
    if (handlers.putIfAbsent(key, handler) != null) {
      throw new IllegalStateException(key + " has two handlers");
    }
  }

  /** For a rare API: its handler is created at the first request. */
  public <Q extends ApiMessage> void registerLazily(ApiKey key, Supplier<ApiHandler<Q>> creation) {
    register(key, new LazyHandler<>(creation));
  }

  public Optional<ApiHandler<?>> handler(ApiKey key) {
    return Optional.ofNullable(handlers.get(key));
  }

  /** The keys offered, by number. */
  public Collection<ApiKey> keys() {
    return Collections.unmodifiableSet(handlers.keySet());
  }

  public Collection<ApiHandler<?>> handlers() {
    return Collections.unmodifiableCollection(handlers.values());
  }

  /** Shared by ApiVersions and the handlers of client metrics. */
  ClientSoftware software() {
    return software;
  }
}
