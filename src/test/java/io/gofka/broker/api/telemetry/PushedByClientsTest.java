package io.gofka.broker.api.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.broker.api.NodeInTest;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Client metrics from Kafka's own producer to /metrics. */
class PushedByClientsTest {
  private static final String SENT = "kafka_client_producer_record_send_total{client_id=\"shop\"";
  private static final String FAILED = "kafka_client_producer_record_error_total";

  @Test
  void pushedMetricsFollowTheSubscription(@TempDir Path folder) throws Exception {
    NodeInTest node = new NodeInTest(folder, "telemetry.max.bytes: 100000");
    try {
      assertFalse(offersTelemetry(node), "without a subscription, clients have nothing to ask");
      subscribe(node, "org.apache.kafka.producer.record.send.");
      NodeInTest.until(() -> offersTelemetry(node));
      var text = new StringSerializer();
      try (var producer = new KafkaProducer<>(node.client("shop"), text, text)) {
        for (int record = 0; record < 3; record++) {
          producer.send(new ProducerRecord<>("orders", "order")).get();
        }
        NodeInTest.until(() -> node.metric(SENT).orElse(0.0) >= 3);
        assertEquals(Optional.empty(), node.metric(FAILED));

        subscribe(node, "org.apache.kafka.producer.record.error.");
        NodeInTest.until(() -> node.metric(FAILED).isPresent());
        assertEquals(Optional.empty(), node.metric(SENT));
      }
    } finally {
      node.stop();
    }
  }

  private static boolean offersTelemetry(NodeInTest node) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
      // ApiVersions in version 0: size, key, version, correlation id and an empty client id.
      socket
          .getOutputStream()
          .write(ByteBuffer.allocate(14).putInt(10).putShort(ApiKeys.API_VERSIONS.id).array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
      var body = new ByteBufferAccessor(frame.position(Integer.BYTES));
      return new ApiVersionsResponseData(body, (short) 0)
              .apiKeys()
              .find(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS.id)
          != null;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void subscribe(NodeInTest node, String metrics) throws Exception {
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
