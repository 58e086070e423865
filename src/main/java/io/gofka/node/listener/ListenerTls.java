package io.gofka.node.listener;

import static io.gofka.platform.config.BrokerTlsKeys.SSL_CLIENT_AUTH;
import static io.gofka.platform.config.BrokerTlsKeys.SSL_PRINCIPAL_MAPPING_RULES;
import static io.gofka.platform.config.BrokerTlsKeys.SSL_PROVIDER;

import io.gofka.broker.network.TlsEngines;
import io.gofka.common.Loggers;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.PrincipalRules;
import io.gofka.common.tls.ServerTls;
import io.gofka.common.tls.ServerTls.ClientAuth;
import io.gofka.common.tls.TlsException;
import io.gofka.common.tls.TlsSettings;
import io.gofka.node.StartException;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.ListenerConfig;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;

/** Turns the {@code ssl.*} settings of a listener into its TLS. Reads files, and so blocks. */
public final class ListenerTls {
  private static final Logger LOG = Loggers.of(ListenerTls.class);

  private ListenerTls() {}

  /** The {@code ssl.*} settings as this listener sees them. */
  public static TlsSettings settings(ListenerConfig listener) {
    return new TlsSettings(listener::text, listener::source);
  }

  /**
   * Tests the keys and certificates of those listeners that have TLS.
   *
   * @throws StartException for the first that can't be used
   */
  public static void check(BrokerConfig config, List<Listener> listeners) {
    for (Listener listener : listeners) {
      if (config.listener(listener.name()).securityProtocol().tls()) {
        var _ = load(config.listener(listener.name()));
      }
    }
  }

  /**
   * For a listener that is about to be opened; the log says what it uses.
   *
   * @throws StartException when the settings or files can't be used
   */
  static TlsEngines open(ListenerConfig listener) {
    ServerTls tls = load(listener);
    LOG.info("The listener {} uses TLS with {}.", listener.name(), tls.files().current());
    if (tls.clientAuth() != asWritten(listener)) {
      LOG.warn(
          "The listener {} doesn't ask for client certificates: with SASL_SSL, only"
              + " listener.name.{}.ssl.client.auth counts, as in Kafka.",
          listener.name(),
          listener.name().toLowerCase(Locale.ROOT));
    }
    return new TlsEngines(tls, listener.name(), listener.find(SSL_PROVIDER).orElse(""));
  }

  private static ServerTls load(ListenerConfig listener) {
    TlsSettings settings = settings(listener);
    boolean sasl = listener.securityProtocol().sasl();
    // KIP-684: the setting without a prefix has never applied to SASL_SSL.
    boolean ignored =
        sasl && listener.source(SSL_CLIENT_AUTH.name()).equals(SSL_CLIENT_AUTH.name());
    ClientAuth clientAuth = ignored ? ClientAuth.NONE : asWritten(listener);
    if (clientAuth != ClientAuth.NONE && !settings.hasTrust()) {
      // Kafka would accept every certificate of a public CA.
      throw refusal(
          listener,
          listener.source(SSL_CLIENT_AUTH.name())
              + " needs the CAs of the clients, in ssl.truststore.location or"
              + " ssl.truststore.certificates");
    }
    try {
      PrincipalRules rules =
          new PrincipalRules(
              listener.get(SSL_PRINCIPAL_MAPPING_RULES),
              listener.source(SSL_PRINCIPAL_MAPPING_RULES.name()));
      return new ServerTls(
          FileTls.load(
              clientAuth == ClientAuth.NONE ? settings.askingForNoCertificates() : settings,
              "The listener " + listener.name()),
          clientAuth,
          sasl ? Optional.empty() : Optional.of(rules));
    } catch (TlsException unusable) {
      throw refusal(listener, unusable.getMessage());
    }
  }

  private static ClientAuth asWritten(ListenerConfig listener) {
    return ClientAuth.valueOf(listener.get(SSL_CLIENT_AUTH).toUpperCase(Locale.ROOT));
  }

  private static StartException refusal(ListenerConfig listener, String reason) {
    return new StartException(
        "The Kafka listener " + listener.name() + " can't use TLS: " + reason + ".");
  }
}
