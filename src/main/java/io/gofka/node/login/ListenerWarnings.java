package io.gofka.node.login;

import static io.gofka.platform.config.BrokerTlsKeys.SSL_CLIENT_AUTH;

import io.gofka.common.Loggers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.ListenerConfig;
import io.gofka.platform.config.SaslConfig;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Warns once each about listeners that let everybody in, let nobody in, or lack a check of tokens.
 */
public final class ListenerWarnings {
  private static final Logger LOG = Loggers.of(ListenerWarnings.class);

  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|::1|(0{1,4}:){7}0{0,3}1");

  private final AtomicBoolean warnedOfOpen = new AtomicBoolean();
  private final AtomicBoolean warnedOfNoUsers = new AtomicBoolean();
  private final Set<String> tokenWarnings = ConcurrentHashMap.newKeySet();

  /**
   * Called whenever listeners were opened; from any thread.
   *
   * @param config with the dynamic settings
   */
  public void check(BrokerConfig config, List<Listener> opened, ClusterImage image) {
    // A stored protocol map may lack the listeners of the file, which are opened if no other can
    // be.
    List<Listener> listeners =
        opened.stream().filter(each -> config.securityProtocolOf(each.name()).isPresent()).toList();
    List<Listener> open = listeners.stream().filter(each -> isOpen(config, each)).toList();
    if (!open.isEmpty() && !warnedOfOpen.getAndSet(true)) {
      LOG.warn(
          "Everybody who can reach {} may connect without a login. To require one, use SASL_SSL or"
              + " SASL_PLAINTEXT in kafka.listeners and set a first user, such as"
              + " login.users.admin: PASSWORD (docs/security.md)",
          open.stream().map(Listener::toString).collect(Collectors.joining(", ")));
    }
    listeners.forEach(listener -> warnOfTokens(config, listener));
    if (ScramCredentialImage.users(image).isEmpty()) {
      for (Listener listener : listeners) {
        if (needsStoredUsers(config.listener(listener.name()))
            && !warnedOfNoUsers.getAndSet(true)) {
          LOG.warn(
              "Nobody can log in at {}, because the cluster has no users. Set a first one, such as"
                  + " login.users.admin: PASSWORD",
              listener);
        }
      }
    }
  }

  private void warnOfTokens(BrokerConfig config, Listener listener) {
    ListenerConfig own = config.listener(listener.name());
    if (!own.securityProtocol().sasl()) {
      return;
    }
    for (String warning : new SaslConfig(own).bearerWarnings()) {
      if (tokenWarnings.add(warning)) {
        LOG.warn("At {}, {}", listener, warning);
      }
    }
  }

  private static boolean isOpen(BrokerConfig config, Listener listener) {
    ListenerConfig own = config.listener(listener.name());
    boolean needsCertificate =
        own.securityProtocol().tls() && own.get(SSL_CLIENT_AUTH).equalsIgnoreCase("required");
    return !LOOPBACK.matcher(listener.host()).matches()
        && !own.securityProtocol().sasl()
        && !needsCertificate;
  }

  private static boolean needsStoredUsers(ListenerConfig listener) {
    if (!listener.securityProtocol().sasl()) {
      return false;
    }
    SaslConfig sasl = new SaslConfig(listener);
    return sasl.plainUsers().isEmpty() && sasl.bearer().isEmpty() && !sasl.offersGssapi();
  }
}
