package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.cluster.rpc.NodeConnection.NotConnected;
import io.gofka.common.HostPort;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

/** What is known of a process when none of its host's addresses takes a connection. */
class SeveralAddressesTest {
  private final Exception refused = new ConnectException("Connection refused");
  private final Exception silent = new ConnectTimeoutException("timed out");

  private static void assertGone(boolean gone, Exception atOne, Exception atOther) {
    for (Throwable cause :
        new Throwable[] {
          NodeConnection.ofBoth(atOne, atOther), NodeConnection.ofBoth(atOther, atOne)
        }) {
      NotConnected failure = new NotConnected(new HostPort("host", 1), cause);
      assertEquals(gone, NodeConnection.isRefusal(failure), atOne + " and " + atOther);
    }
  }

  /** The dialer then tries another way of connecting. */
  @Test
  void failedHandshakeCountsBesideASilentAddress() {
    Exception ofTls = new SSLHandshakeException("handshake_failure");

    assertEquals(ofTls, NodeConnection.ofBoth(ofTls, silent));
    assertEquals(ofTls, NodeConnection.ofBoth(silent, ofTls));
  }

  @Test
  void processIsGoneWhenEachAddressRefuses() {
    assertGone(true, refused, new ConnectException("Connection refused"));
    assertGone(false, refused, silent);
  }

  /** A name may have an IPv6 address, and this machine no way there. */
  @Test
  void addressThatThisMachineHasNoWayToTellsNothing() {
    assertGone(true, refused, new NoRouteToHostException());
    assertGone(false, silent, new NoRouteToHostException());
    assertGone(false, new NoRouteToHostException(), new NoRouteToHostException());
  }
}
