package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerSaslKeys.CONNECTIONS_MAX_REAUTH_MS;
import static io.gofka.platform.config.BrokerTlsKeys.SSL_ENABLED_PROTOCOLS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ListenerConfigTest {
  private static final String REAUTH = "connections.max.reauth.ms";

  @Test
  void mechanismTakesPrecedenceOverListenerAndListenerOverBroker() {
    BrokerConfig config =
        BrokerConfig.of(
            Map.of(
                REAUTH,
                "1",
                "listener.name.sasl_ssl." + REAUTH,
                "2",
                "listener.name.sasl_ssl.scram-sha-256." + REAUTH,
                "3"));
    ListenerConfig listener = config.listener("SASL_SSL");
    assertEquals(1L, config.listener("SSL").get(CONNECTIONS_MAX_REAUTH_MS));
    assertEquals(2L, listener.get(CONNECTIONS_MAX_REAUTH_MS));
    assertEquals(2L, listener.ofMechanism("PLAIN").get(CONNECTIONS_MAX_REAUTH_MS));
    assertEquals(3L, listener.ofMechanism("SCRAM-SHA-256").get(CONNECTIONS_MAX_REAUTH_MS));
    assertEquals("listener.name.sasl_ssl." + REAUTH, listener.source(REAUTH));
    assertFalse(listener.isSet(SSL_ENABLED_PROTOCOLS));
    assertEquals(List.of("TLSv1.2", "TLSv1.3"), listener.get(SSL_ENABLED_PROTOCOLS));
  }

  @Test
  void namesOfListenersMayLookLikeSettingsOrMechanisms() {
    assertEquals(
        Optional.of(new ListenerKey("ssl", Optional.empty(), "ssl.client.auth")),
        ListenerKey.parse("listener.name.ssl.ssl.client.auth"));
    assertEquals(
        Optional.of(new ListenerKey("plain", Optional.of("plain"), "sasl.jaas.config")),
        ListenerKey.parse("listener.name.plain.plain.sasl.jaas.config"));
    assertEquals(Optional.empty(), ListenerKey.parse("listener.name.SSL.ssl.client.auth"));
  }

  @Test
  void settingForAnUnknownListenerIsRefused() {
    List<ConfigError> errors = BrokerConfigs.validate(Map.of("listener.name.typo." + REAUTH, "1"));
    assertEquals(1, errors.size());
    assertTrue(errors.get(0).message().endsWith("which has no TYPO"), errors.toString());
  }

  @Test
  void mapIsReadInUpperAndLowerCase() {
    BrokerConfig config =
        BrokerConfig.of(Map.of("listener.security.protocol.map", "inner:ssl,OUTER:SASL_SSL"));
    assertEquals(SecurityProtocol.SSL, config.listener("INNER").securityProtocol());
    assertEquals(SecurityProtocol.SASL_SSL, config.listener("outer").securityProtocol());
    assertEquals(Optional.empty(), config.securityProtocolOf("PLAINTEXT"));
  }
}
