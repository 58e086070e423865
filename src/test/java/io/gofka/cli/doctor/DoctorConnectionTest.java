package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import io.gofka.tools.doctor.Cause;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@InLongRuns
class DoctorConnectionTest extends ConnectionScenario {
  private final TestNode node = TestNode.inMemory().with("http.port", 0);

  @Override
  protected void startBroker(Map<String, String> settings) {
    settings.forEach((name, value) -> node.with("kafka." + name, value));
    node.start();
  }

  @Override
  protected void stopBroker() {
    node.close();
  }

  @Override
  protected boolean createsOffsetsTopicWithFewerReplicas() {
    return true;
  }

  @Test
  void administratorGetsEveryCheckButThatOfRacks() {
    assertEquals(List.of("racks"), notChecked());
  }

  @Test
  void clientUsesThePortOfAnHttpServer() {
    String page = node.running().page().orElseThrow().getAuthority();
    Doctor.at(page).assertStopsAt("port", Cause.HTTP_PORT);
    Doctor.at(page, "--tls").assertStopsAt("port", Cause.HTTP_PORT);
  }

  @Test
  void addressesLeadToTwoClusters() {
    try (TestNode other = TestNode.inMemory()) {
      int port = Ports.free();
      other
          .with("kafka.listeners", "PLAINTEXT://127.0.0.1:" + port)
          .with("kafka.advertised.listeners", "PLAINTEXT://" + address("PLAINTEXT"))
          .start();
      Doctor.at("127.0.0.1:" + port)
          .assertStopsAt("advertised_addresses", Cause.OTHER_CLUSTER, "advertised.listeners");
      Doctor.at(address("PLAINTEXT") + ",127.0.0.1:" + port)
          .assertStopsAt("advertised_addresses", Cause.OTHER_CLUSTER, "bootstrap.servers");
    }
  }
}
