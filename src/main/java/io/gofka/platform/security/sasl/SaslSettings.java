package io.gofka.platform.security.sasl;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How the clients of one listener log in.
 *
 * @param maxSessionMs by offered mechanism, in the order in which they are offered: {@code
 *     connections.max.reauth.ms}, 0 for no limit
 * @param maxMessageBytes {@code sasl.server.max.receive.size}
 * @param failureDelayMs {@code connection.failed.authentication.delay.ms}
 */
public record SaslSettings(
    String listener, Map<String, Long> maxSessionMs, int maxMessageBytes, int failureDelayMs) {
  public SaslSettings {
    maxSessionMs = Collections.unmodifiableMap(new LinkedHashMap<>(maxSessionMs));
  }

  public List<String> mechanisms() {
    return List.copyOf(maxSessionMs.keySet());
  }
}
