package io.gofka.cluster.rpc.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ControllerAddressesTest {
  private static final HostPort CONFIGURED = new HostPort("configured", 1);

  @Test
  void foundControllerIsTriedNextAndThenInTurn() {
    ControllerAddresses addresses = new ControllerAddresses(List.of(CONFIGURED));
    assertTrue(addresses.find(List.of(controller(7))));
    assertEquals(
        List.of(at(7), CONFIGURED, at(7), CONFIGURED),
        Stream.generate(addresses::next).limit(4).toList());
  }

  @Test
  void sameNodesAgainAreNoNews() {
    ControllerAddresses addresses = new ControllerAddresses(List.of());
    assertTrue(addresses.find(List.of(controller(7))));
    addresses.next();
    assertFalse(addresses.find(List.of(controller(7))));
  }

  @Test
  void brokersAreNotTried() {
    ControllerAddresses addresses = new ControllerAddresses(List.of());
    assertFalse(addresses.find(List.of(new FoundNode("b", Set.of(Role.BROKER), at(7)))));
    assertTrue(addresses.isEmpty());
  }

  @Test
  void nodeThatIsNoLongerSeenIsForgotten() {
    ControllerAddresses addresses = new ControllerAddresses(List.of(CONFIGURED));
    addresses.find(List.of(controller(7)));
    addresses.find(List.of());
    assertEquals(CONFIGURED, addresses.next());
    assertEquals(CONFIGURED, addresses.next());
  }

  @Test
  void anyNumberOfWrongOnesLeavesRoomForTheOthers() {
    ControllerAddresses addresses = new ControllerAddresses(List.of(CONFIGURED));
    Set<HostPort> tried = new HashSet<>();
    for (int round = 0; round < 3; round++) {
      int first = 1 + 1_000 * round;
      addresses.find(
          IntStream.range(first, first + 1_000)
              .mapToObj(ControllerAddressesTest::controller)
              .toList());
      tried.add(addresses.next());
      tried.add(addresses.next());
    }
    assertTrue(tried.contains(CONFIGURED), tried.toString());
    addresses.add(at(9));
    addresses.find(List.of());
    assertEquals(
        Set.of(CONFIGURED, at(9)),
        Stream.generate(addresses::next).limit(2).collect(Collectors.toSet()),
        "they took no room");
  }

  private static FoundNode controller(int port) {
    return new FoundNode("c", Set.of(Role.CONTROLLER), at(port));
  }

  private static HostPort at(int port) {
    return new HostPort("found", port);
  }
}
