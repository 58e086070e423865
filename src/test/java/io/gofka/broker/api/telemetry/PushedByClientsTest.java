package io.gofka.broker.api.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Client metrics from Kafka's own producer to /metrics. */
@InCi
class PushedByClientsTest {
  private static final String SENT = "kafka_client_producer_record_send_total{client_id=\"shop\"";
  private static final String FAILED = "kafka_client_producer_record_error_total";

  @RegisterExtension
  final TestNode node =
      new TestNode().with("http.port", 0).with("kafka.telemetry.max.bytes", 100_000);

  @Test
  void pushedMetricsFollowTheSubscription() throws Exception {

    assertFalse(offersTelemetry(), "without a subscription, clients have nothing to ask");
    subscribe("org.apache.kafka.producer.record.send.");
    Await.until("telemetry is offered", () -> offersTelemetry());
    try (var producer = node.producer(Map.of("client.id", "shop"))) {
      for (int record = 0; record < 3; record++) {
        producer.send(new ProducerRecord<>("orders", "order")).get();
      }
      Await.until("the sent records are shown", () -> node.metric(SENT).orElse(0.0) >= 3);
      assertEquals(Optional.empty(), node.metric(FAILED));

      subscribe("org.apache.kafka.producer.record.error.");
      Await.until("the errors are shown", () -> node.metric(FAILED).isPresent());
      assertEquals(Optional.empty(), node.metric(SENT));
    }
  }

  private boolean offersTelemetry() throws IOException {
    try (var client = new WireClient(node.address())) {
      return client.apiVersions().apiKeys().find(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS.id) != null;
    }
  }

  private void subscribe(String metrics) throws Exception {
    List<AlterConfigOp> settings =
        List.of(
                new ConfigEntry("metrics", metrics),
                new ConfigEntry("interval.ms", "100"),
                new ConfigEntry("match", "client_id=sh.*,client_software_name=apache-kafka-java"))
            .stream()
            .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
            .toList();
    var subscription = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "producers");
    node.admin().incrementalAlterConfigs(Map.of(subscription, settings)).all().get();
  }
}
