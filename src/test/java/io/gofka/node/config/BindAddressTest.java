package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.HostPort;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BindAddressTest {
  private static ServerSettings server(Map<String, String> environment) {
    return NodeConfigReader.read(Optional.empty(), environment).server();
  }

  @Test
  void portForNodesIsOpenAtAllAddressesUnlessItsNameIsLoopback() {
    assertEquals("0.0.0.0", server(Map.of("SERVER_ADDRESS", "node-1")).bindAddress().host());
    assertEquals("127.0.0.2", server(Map.of("SERVER_ADDRESS", "127.0.0.2")).bindAddress().host());
  }

  @Test
  void bindAddressChangesWhereItIsOpenButNotWhatOthersAreTold() {
    var server = server(Map.of("SERVER_ADDRESS", "node-1", "SERVER_BIND_ADDRESS", "10.0.0.5"));
    assertEquals(new HostPort("10.0.0.5", 42069), server.bindAddress());
    assertEquals(new HostPort("node-1", 42069), server.hostPort());
  }
}
