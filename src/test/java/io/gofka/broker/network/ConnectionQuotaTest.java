package io.gofka.broker.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.network.ConnectionQuota.Admitted;
import io.gofka.broker.network.ConnectionQuota.QueueEmptied;
import io.gofka.broker.network.ConnectionQuota.Queued;
import io.gofka.broker.network.ConnectionQuota.Refused;
import io.gofka.broker.network.ConnectionQuota.RoomWanted;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConnectionQuotaTest {
  private static final int MANY = 1000;
  private static final InetAddress ONE = address(1);
  private static final InetAddress TWO = address(2);

  private static InetAddress address(int last) {
    try {
      return InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) last});
    } catch (UnknownHostException impossible) {
      throw new AssertionError(impossible);
    }
  }

  private static ConnectionLimits limits(int maxConnections, Map<String, Integer> perListener) {
    return new ConnectionLimits(
        maxConnections, perListener, MANY, Map.of(), Optional.of("BROKERS"));
  }

  private static ConnectionQuota quota(ConnectionLimits limits) {
    ConnectionQuota quota = new ConnectionQuota(limits);
    quota.onOpened("BROKERS");
    quota.onOpened("CLIENTS");
    return quota;
  }

  @Test
  void connectionsAboveTheLimitWaitInTheirOrder() {
    ConnectionQuota quota = quota(limits(1, Map.of()));
    assertEquals(List.of(new Admitted(1)), quota.onArrived(1, "CLIENTS", ONE));
    assertEquals(List.of(new Queued(2)), quota.onArrived(2, "CLIENTS", ONE));
    assertEquals(List.of(new Queued(3)), quota.onArrived(3, "CLIENTS", TWO));
    assertEquals(List.of(new Admitted(2)), quota.onClosed(1));
    assertEquals(List.of(new Admitted(3), new QueueEmptied("CLIENTS")), quota.onClosed(2));
    assertEquals(1, quota.connections());
  }

  @Test
  void connectionThatClosesWhileItWaitsTakesNoPlace() {
    ConnectionQuota quota = quota(limits(1, Map.of()));
    quota.onArrived(1, "CLIENTS", ONE);
    quota.onArrived(2, "CLIENTS", ONE);
    assertEquals(List.of(new QueueEmptied("CLIENTS")), quota.onClosed(2));
    assertEquals(List.of(), quota.onClosed(1));
    assertEquals(0, quota.connections());
  }

  @Test
  void listenerAtItsLimitHoldsUpNoOther() {
    ConnectionQuota quota = quota(limits(MANY, Map.of("CLIENTS", 1)));
    quota.onArrived(1, "CLIENTS", ONE);
    assertEquals(List.of(new Queued(2)), quota.onArrived(2, "CLIENTS", ONE));
    assertEquals(List.of(new Admitted(3)), quota.onArrived(3, "OTHERS", ONE));
    assertEquals(List.of(), quota.onClosed(3));
  }

  @Test
  void higherLimitAdmitsThoseWhoWait() {
    ConnectionQuota quota = quota(limits(0, Map.of()));
    assertEquals(List.of(new Queued(1)), quota.onArrived(1, "CLIENTS", ONE));
    assertEquals(
        List.of(new Admitted(1), new QueueEmptied("CLIENTS")), quota.onLimits(limits(1, Map.of())));
  }

  @Test
  void protectedListenerIsServedAboveTheLimitAtTheCostOfOthers() {
    ConnectionQuota quota = quota(limits(1, Map.of("BROKERS", 2)));
    quota.onArrived(1, "CLIENTS", ONE);
    RoomWanted room = new RoomWanted(Set.of("CLIENTS"));
    assertEquals(List.of(new Admitted(2), room), quota.onArrived(2, "BROKERS", ONE));
    assertEquals(
        List.of(new Admitted(3)), quota.onArrived(3, "BROKERS", ONE), "one closes at a time");
    assertEquals(List.of(new Queued(4)), quota.onArrived(4, "BROKERS", ONE), "its own limit holds");
    assertEquals(List.of(), quota.onClosed(1));
    assertEquals(List.of(), quota.onRoomMade(), "nobody else is left to close");
  }

  @Test
  void onlyListenerIsNotProtected() {
    ConnectionQuota quota = quota(limits(1, Map.of()));
    assertEquals(List.of(), quota.onListenerClosed("CLIENTS"));
    quota.onArrived(1, "BROKERS", ONE);
    assertEquals(List.of(new Queued(2)), quota.onArrived(2, "BROKERS", ONE));
  }

  @Test
  void lowerLimitClosesWhatIsAboveItOneByOne() {
    ConnectionQuota quota = quota(limits(MANY, Map.of()));
    for (int i = 1; i <= 3; i++) {
      quota.onArrived(i, "CLIENTS", ONE);
    }
    RoomWanted room = new RoomWanted(Set.of("CLIENTS"));
    assertEquals(List.of(room), quota.onLimits(limits(1, Map.of())));
    assertEquals(List.of(), quota.onClosed(2));
    assertEquals(List.of(room), quota.onRoomMade());
    assertEquals(List.of(), quota.onClosed(1));
    assertEquals(List.of(), quota.onRoomMade());
  }

  @Test
  void eachAddressHasItsOwnLimitAndOverridesChangeIt() {
    ConnectionQuota quota =
        quota(new ConnectionLimits(MANY, Map.of(), 1, Map.of(TWO, 2), Optional.empty()));
    quota.onArrived(1, "CLIENTS", ONE);
    assertEquals(
        List.of(new Refused(2, "max.connections.per.ip is 1 for this address")),
        quota.onArrived(2, "CLIENTS", ONE));
    assertEquals(List.of(new Admitted(3)), quota.onArrived(3, "CLIENTS", TWO));
    assertEquals(List.of(new Admitted(4)), quota.onArrived(4, "CLIENTS", TWO));
    assertEquals(3, quota.connections());
    assertEquals(List.of(), quota.onClosed(2));
    quota.onClosed(1);
    assertEquals(List.of(new Admitted(5)), quota.onArrived(5, "CLIENTS", ONE));
  }
}
