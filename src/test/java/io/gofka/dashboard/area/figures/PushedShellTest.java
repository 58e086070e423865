package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.telemetry.ClientTraits;
import io.gofka.broker.telemetry.ListPushed.Client;
import io.gofka.broker.telemetry.Series;
import io.gofka.common.Principal;
import io.gofka.common.Uuids;
import io.gofka.dashboard.cluster.RecordJson;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PushedShellTest {
  @Test
  void rowHasTheHighestLatencyOfAClient() {
    UUID id = new UUID(1, 2);
    var traits = new ClientTraits(id, Principal.ANONYMOUS, "app", "java", "4", "127.0.0.1", 1);
    String latency = "org.apache.kafka.producer.node.request.latency.avg";
    List<Series> series =
        List.of(
            new Series(latency, Map.of("node_id", "1"), false, 7.26),
            new Series(latency, Map.of("node_id", "2"), false, 3),
            new Series("other", Map.of(), false, 99));
    JsonObject row =
        JsonObject.of("client", "app", "address", "127.0.0.1", "series", 3, "latencyMs", 7.3);
    assertEquals(
        JsonObject.of(Uuids.toBase64(id), row),
        RecordJson.of(PushedShell.rows(List.of(new Client(traits, series)), 50)));
  }
}
