package io.gofka.broker.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.common.HostPort;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClientEndpointTest {
  private static final int BROKER = 1;
  private static final int ANOTHER = 2;

  @Test
  void brokerOnTheClientsMachineHasOneNameWhoeverIsAsked() {
    BrokerImage broker = broker(Optional.empty(), "localhost");
    assertEquals(new ClientEndpoint("localhost", 9092), ask(ANOTHER, broker, "127.0.0.1"));
    assertEquals(new ClientEndpoint("localhost", 9092), ask(BROKER, broker, "127.0.0.1"));
  }

  @Test
  void clientOfAnotherMachineIsToldTheAddressThatItHasReached() {
    BrokerImage broker = broker(Optional.empty(), "localhost");
    assertEquals(new ClientEndpoint("10.0.0.5", 9092), ask(BROKER, broker, "10.0.0.5"));
    BrokerImage named = broker(Optional.empty(), "gofka-1.internal");
    assertEquals(new ClientEndpoint("10.0.0.5", 9092), ask(BROKER, named, "10.0.0.5"));
    assertEquals(new ClientEndpoint("gofka-1.internal", 9092), ask(ANOTHER, named, "10.0.0.6"));
  }

  @Test
  void advertisedHostIsToldAsItIs() {
    BrokerImage broker = broker(Optional.of("kafka.example.com"), "localhost");
    assertEquals(new ClientEndpoint("kafka.example.com", 9092), ask(BROKER, broker, "127.0.0.1"));
    assertEquals(new ClientEndpoint("kafka.example.com", 9092), ask(ANOTHER, broker, "10.0.0.6"));
  }

  private static ClientEndpoint ask(int askedId, BrokerImage broker, String reached) {
    Connection connection =
        new Connection(
            1,
            "PLAINTEXT",
            new InetSocketAddress(reached, 9092),
            new InetSocketAddress("10.0.0.9", 40000));
    return ClientEndpoint.of(broker, askedId, connection).orElseThrow();
  }

  private static BrokerImage broker(Optional<String> host, String address) {
    return new BrokerImage(
        BROKER,
        "gofka-1",
        7,
        new UUID(1, 1),
        List.of(new Endpoint("PLAINTEXT", host, 9092)),
        Optional.of(new HostPort(address, 42069)),
        Optional.empty(),
        false,
        false,
        List.of(),
        new TreeMap<>());
  }
}
