package io.gofka.broker.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Principal;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RelayedRequestTest {
  @Test
  void groupsOfATokenReachAnotherDashboardAndTheBroker() {
    Principal guest = Principal.parse("User:ann").withTokenGroups(Set.of("guests", "a b"));
    InetAddress host = InetAddress.getLoopbackAddress();

    Caller passedOn = Permissions.ALL.caller(new Caller(guest, host, Permissions.ALL).id());
    var relayed = new RelayedRequest(passedOn.principal(), host, "SSL", Buffer.buffer("frame"));

    assertEquals(guest, RelayedRequest.of(relayed.bytes()).principal());
  }
}
