package io.gofka.broker.api.cluster;

import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.common.HostPort;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Where a client that came through a certain listener reaches a broker.
 *
 * @param host name or address
 */
public record ClientEndpoint(String host, int port) {
  /** The listener of relayed requests whose client belongs to none. */
  public static final String NO_LISTENER = "";

  /** What a client without a listener is told. Only its relay can reach this address. */
  public static HostPort withoutListener(int brokerId) {
    return new HostPort("broker-" + brokerId, 1);
  }

  /**
   * The broker's address for this client; empty when the broker doesn't have the client's listener.
   *
   * @param askedId id of the node that the client asks
   */
  public static Optional<ClientEndpoint> of(
      BrokerImage broker, int askedId, Connection connection) {
    if (connection.listener().equals(NO_LISTENER)) {
      HostPort relayed = withoutListener(broker.id());
      return Optional.of(new ClientEndpoint(relayed.host(), relayed.port()));
    }
    return broker.endpoints().stream()
        .filter(endpoint -> endpoint.listener().equals(connection.listener()))
        .findFirst()
        .map(endpoint -> of(endpoint, broker.address(), broker.id() == askedId, connection));
  }

  /** The controller's address for this client, in the same way. */
  public static Optional<ClientEndpoint> of(
      ControllerImage controller, int askedId, Connection connection) {
    return controller.endpoints().stream()
        .filter(endpoint -> endpoint.listener().equals(connection.listener()))
        .findFirst()
        .map(endpoint -> of(endpoint, controller, askedId, connection));
  }

  /** One of the controller's addresses for this client. */
  static ClientEndpoint of(
      Endpoint endpoint, ControllerImage controller, int askedId, Connection connection) {
    return of(endpoint, controller.address(), controller.id() == askedId, connection);
  }

  /**
   * @param address where other nodes reach the node, so that clients may reach it there, too
   * @param asked whether this node is the one that the client asks
   */
  private static ClientEndpoint of(
      Endpoint endpoint, Optional<HostPort> address, boolean asked, Connection connection) {
    String host =
        endpoint
            .host()
            .or(
                () ->
                    address
                        .filter(known -> !asked || isSamePlace(known, connection))
                        .map(HostPort::host))
            .orElseGet(() -> reached(connection));
    return new ClientEndpoint(host, endpoint.port());
  }

  /**
   * The other nodes tell the client that address of this one; clients take a broker that has two
   * names for two places.
   */
  private static boolean isSamePlace(HostPort address, Connection connection) {
    InetAddress reached = connection.local().getAddress();
    return address.isLoopback() && reached != null && reached.isLoopbackAddress();
  }

  /**
   * Where clients are to send what changes metadata. Any broker takes that, so when the active
   * controller is no broker itself, the one that is asked is named.
   */
  public static int controllerId(ClusterImage image, int brokerId) {
    return image
        .broker(image.controllerId())
        .filter(controller -> !controller.fenced())
        .map(BrokerImage::id)
        .orElse(brokerId);
  }

  /**
   * The address at which this client has reached us; it is the only one of which we know that it
   * leads here from where the client is.
   */
  private static String reached(Connection connection) {
    InetSocketAddress local = connection.local();
    if (local.getAddress() == null) {
      return local.getHostString();
    }
    String address = local.getAddress().getHostAddress();
    int scope = address.indexOf('%'); // The zone of a link-local address means nothing elsewhere.
    return scope < 0 ? address : address.substring(0, scope);
  }
}
