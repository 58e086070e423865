package io.gofka.broker.api;

import io.gofka.common.Principal;
import java.net.InetSocketAddress;

/**
 * What a handler knows about the request besides its body.
 *
 * @param apiVersion version of both the request and the response
 * @param clientId from the request's header, empty if there is none
 * @param connection on which the request came
 * @param principal the connection's identity when the request was passed to its handler. Commands
 *     to the controllers are sent in its name
 * @param byToken whether the client has logged in with a delegation token
 */
public record RequestContext(
    short apiVersion,
    String clientId,
    Connection connection,
    Principal principal,
    boolean byToken) {
  /** For a client without a delegation token. */
  public RequestContext(
      short apiVersion, String clientId, Connection connection, Principal principal) {
    this(apiVersion, clientId, connection, principal, false);
  }

  /**
   * A client's connection.
   *
   * @param id unique in the process, or {@link #RELAYED_ID}
   * @param listener name of the listener it came through
   * @param local address of this node that the client has connected to
   * @param remote address of the client
   */
  public record Connection(
      long id, String listener, InetSocketAddress local, InetSocketAddress remote) {
    /** For requests that a dashboard, a mirror or the node itself passes on. */
    public static final long RELAYED_ID = -1;

    /** Whether the client itself has connected from a loopback address. */
    public boolean isDirectLoopback() {
      return id != RELAYED_ID && remote.getAddress().isLoopbackAddress();
    }
  }
}
