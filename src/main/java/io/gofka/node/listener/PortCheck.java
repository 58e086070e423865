package io.gofka.node.listener;

import io.gofka.common.Loggers;
import io.gofka.node.StartException;
import io.gofka.node.config.HttpEndpoint;
import io.gofka.platform.config.Listener;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Tests the ports that a node opens only after it has connected to its cluster, by opening them for
 * a moment: the user learns immediately that a port is in use. If it is taken later, the listener
 * itself reports that.
 */
public final class PortCheck {
  private static final Logger LOG = Loggers.of(PortCheck.class);

  private PortCheck() {}

  /**
   * @param known whether this node has run before: then {@code listeners} may have a dynamic value
   *     that only the controllers know, and a port in use is only a warning
   * @throws StartException for the first port that can't be opened
   */
  public static void run(NodeListeners listeners, HttpEndpoint http, boolean known) {
    for (Listener listener : listeners.brokers()) {
      try {
        open(listener);
      } catch (StartException taken) {
        if (!known) {
          throw taken;
        }
        LOG.warn("{}", taken.getMessage());
      }
    }
    listeners.controllers().forEach(PortCheck::open);
    if (http.isPortSet()) {
      http.ports()
          .forEach(port -> open(http.address(), port, cause -> http.asStartException(port, cause)));
    }
  }

  /**
   * @throws StartException when the port can't be opened
   */
  static void open(Listener listener) {
    open(
        KafkaListener.addressToBind(listener),
        listener.port(),
        cause -> KafkaListener.asStartException(listener, cause));
  }

  private static void open(String host, int port, Function<Throwable, Throwable> asStartException) {
    try {
      InetAddress address = InetAddress.getByName(host);
      boolean four = address instanceof Inet4Address;
      try (ServerSocketChannel channel =
          ServerSocketChannel.open(
              four ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6)) {
        channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        channel.bind(new InetSocketAddress(address, port));
      }
    } catch (IOException failure) {
      if (BindFailure.reason(failure).isPresent()
          && asStartException.apply(failure) instanceof StartException refusal) {
        throw refusal;
      }
    }
  }
}
