package io.gofka.node.listener;

import io.gofka.common.Loggers;
import io.gofka.node.StartException;
import io.gofka.node.config.HttpEndpoint;
import io.gofka.platform.config.Listener;
import io.gofka.platform.port.FileTcpSockets;
import io.gofka.platform.port.PortWait;
import java.io.IOException;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Tests the ports that a node opens only after it has connected to its cluster, by opening them for
 * a moment: the user learns immediately that a port is in use. If it is taken later, the listener
 * itself reports that. A port that an outgoing connection holds passes: its server waits for it.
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
        openAtStart(listener);
      } catch (StartException taken) {
        if (!known) {
          throw taken;
        }
        LOG.warn("{}", taken.getMessage());
      }
    }
    listeners.controllers().forEach(PortCheck::openAtStart);
    if (http.isPortSet()) {
      http.ports()
          .forEach(
              port ->
                  atStart(
                      port,
                      () ->
                          open(http.address(), port, cause -> http.asStartException(port, cause))));
    }
  }

  private static void openAtStart(Listener listener) {
    atStart(listener.port(), () -> open(listener));
  }

  private static void atStart(int port, Runnable check) {
    try {
      check.run();
    } catch (StartException taken) {
      if (!FileTcpSockets.isHeldByConnection(port)) {
        check.run(); // The connection may have ended just now.
      }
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
      PortWait.probe(host, port);
    } catch (IOException failure) {
      if (BindFailure.reason(failure).isPresent()
          && asStartException.apply(failure) instanceof StartException refusal) {
        throw refusal;
      }
    }
  }
}
