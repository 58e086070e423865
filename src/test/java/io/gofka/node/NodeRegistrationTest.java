package io.gofka.node;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeRegistrationTest {
  @TempDir Path folder;

  @Test
  void listenerIsToldByTheHostThatItIsConfiguredWith() throws Exception {
    assertEquals(
        List.of(
            new Endpoint("PLAINTEXT", Optional.of("localhost"), 9092),
            new Endpoint("INSIDE", Optional.of("10.0.0.5"), 9093),
            new Endpoint("OUTSIDE", Optional.of("kafka.example.com"), 19094),
            new Endpoint("ANY", Optional.empty(), 9095),
            new Endpoint("LINK", Optional.empty(), 9096)),
        endpoints(
            """
            kafka:
              listeners: PLAINTEXT://localhost:9092,INSIDE://10.0.0.5:9093,OUTSIDE://0.0.0.0:9094,ANY://0.0.0.0:9095,LINK://[fe80::1%2]:9096
              advertised.listeners: OUTSIDE://kafka.example.com:19094
              listener.security.protocol.map: PLAINTEXT:PLAINTEXT,INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,ANY:PLAINTEXT,LINK:PLAINTEXT
            """));
  }

  private List<Endpoint> endpoints(String yaml) throws Exception {
    Path file = Files.writeString(folder.resolve("node.yaml"), yaml);
    NodeConfig config = NodeConfigReader.read(Optional.of(file), Map.of());
    return new NodeRegistration(null, config, new UUID(1, 1))
        .endpoints(config.kafka().get(LISTENERS));
  }
}
