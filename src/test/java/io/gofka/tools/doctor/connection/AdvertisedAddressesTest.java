package io.gofka.tools.doctor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.HostPort;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The mistakes that need a client on another machine, or a broker that accepts them. */
class AdvertisedAddressesTest {
  private static Route.Node advertising(String... addresses) {
    MetadataResponse metadata = new MetadataResponse().clusterId("c");
    for (String text : addresses) {
      HostPort address = HostPort.parse(text);
      int id = metadata.brokers().size() + 1;
      metadata
          .brokers()
          .add(new MetadataResponseBroker().nodeId(id).host(address.host()).port(address.port()));
    }
    return new Route.Node(metadata, true, true);
  }

  private static Route reached(String address, Route.Node node) {
    HostPort at = HostPort.parse(address);
    return new Route(at, List.of(Finding.ok(Check.LOGIN, "")), at.isLoopback(), Optional.of(node));
  }

  private static List<String> causes(List<Finding> findings) {
    return findings.stream()
        .map(it -> it.status() + it.cause().map(cause -> " " + cause).orElse(""))
        .toList();
  }

  private static List<String> mistakesOf(String... addresses) {
    return causes(
        new AdvertisedAddresses(reached("kafka.invalid:9092", advertising(addresses))).mistakes());
  }

  @Test
  void addressesThatCanLeadToNoBrokerFailWithoutAConnection() {
    assertEquals(List.of(), mistakesOf("a.invalid:9092", "a.invalid:9093"));
    assertEquals(List.of("FAILURE NO_BROKERS"), mistakesOf());
    assertEquals(List.of("FAILURE WILDCARD_ADDRESS"), mistakesOf("0.0.0.0:9092"));
    assertEquals(List.of("FAILURE WILDCARD_ADDRESS"), mistakesOf("[::]:9092"));
    assertEquals(List.of("FAILURE SHARED_ADDRESS"), mistakesOf("a.invalid:9092", "a.invalid:9092"));
  }

  @Test
  void loopbackAddressOfABrokerOnAnotherMachineIsTheCause() {
    Route.Node node = advertising("localhost:9092");
    var remote = new AdvertisedAddresses(reached("kafka.invalid:9092", node));
    var local = new AdvertisedAddresses(reached("127.0.0.1:9092", node));
    Finding closed = Finding.failure(Check.PORT, Cause.PORT_CLOSED, "", "");
    var refused =
        new TreeMap<>(
            Map.of(
                1,
                new Route(
                    HostPort.parse("localhost:9092"), List.of(closed), true, Optional.empty())));
    var answered = new TreeMap<>(Map.of(1, reached("localhost:9092", node)));

    assertEquals(List.of("FAILURE LOOPBACK_ADDRESS"), causes(remote.judge(refused)));
    assertEquals(List.of("WARNING LOOPBACK_ADDRESS"), causes(remote.judge(answered)));
    assertEquals(List.of("FAILURE PORT_CLOSED"), causes(local.judge(refused)));
    assertEquals(List.of("OK"), causes(local.judge(answered)));
  }
}
