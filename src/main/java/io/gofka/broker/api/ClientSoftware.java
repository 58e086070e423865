package io.gofka.broker.api;

import io.gofka.broker.telemetry.ClientTraits;
import io.gofka.common.ClientName;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The software that the connections of one data loop have named in ApiVersions, which subscriptions
 * of client metrics can match. Confined to that loop.
 */
public final class ClientSoftware {
  private record Software(String name, String version) {}

  private static final Software UNKNOWN = new Software("unknown", "unknown");

  private final Map<Long, Software> byConnection = new HashMap<>();

  void remember(long connectionId, String name, String version) {
    byConnection.put(connectionId, new Software(ClientName.shown(name), ClientName.shown(version)));
  }

  void forget(long connectionId) {
    byConnection.remove(connectionId);
  }

  /** Of the client that has sent a request. */
  public ClientTraits traits(UUID instanceId, RequestContext client) {
    Software software = byConnection.getOrDefault(client.connection().id(), UNKNOWN);
    return new ClientTraits(
        instanceId,
        client.principal(),
        ClientName.shown(client.clientId()),
        software.name(),
        software.version(),
        client.connection().remote().getAddress().getHostAddress(),
        client.connection().remote().getPort());
  }
}
