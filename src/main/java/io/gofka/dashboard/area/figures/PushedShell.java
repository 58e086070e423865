package io.gofka.dashboard.area.figures;

import io.gofka.broker.telemetry.ListPushed;
import io.gofka.broker.telemetry.ListPushed.Client;
import io.gofka.broker.telemetry.Series;
import io.gofka.broker.telemetry.TelemetryAddresses;
import io.gofka.common.Uuids;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The main figures that clients have pushed, if a viewer wants to know: section {@code pushed}. */
final class PushedShell implements ReportSource<JsonObject> {
  static final Section<JsonObject> SECTION = new Section<>("pushed") {};
  private static final int MOST_CLIENTS = 50;
  private static final long EVERY_MS = 1_000;
  private static final String STANDARD = "org.apache.kafka.";

  private final Bus bus;

  PushedShell(Bus bus) {
    this.bus = bus;
  }

  @Override
  public Section<JsonObject> section() {
    return SECTION;
  }

  @Override
  public long everyMs() {
    return EVERY_MS;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
    return interest.isEmpty()
        ? Future.succeededFuture(new JsonObject())
        : bus.request(TelemetryAddresses.TELEMETRY_LIST, new ListPushed())
            .map(pushed -> rows(pushed.clients(), interest.getInteger("most", MOST_CLIENTS)))
            .otherwise(noBroker -> new JsonObject());
  }

  static JsonObject rows(List<Client> clients, int most) {
    JsonObject rows = new JsonObject();
    clients.stream()
        .filter(client -> !client.series().isEmpty())
        .limit(Math.min(most, MOST_CLIENTS))
        .forEach(client -> rows.put(Uuids.toBase64(client.traits().instanceId()), row(client)));
    return rows;
  }

  private static JsonObject row(Client client) {
    JsonObject row =
        new JsonObject()
            .put("client", client.traits().clientId())
            .put("address", client.traits().address())
            .put("series", client.series().size());
    for (Series series : client.series()) {
      String name = series.name();
      String column =
          switch (name.startsWith(STANDARD) ? name.substring(STANDARD.length()) : "") {
            case "producer.request.latency.avg",
                "producer.node.request.latency.avg",
                "consumer.fetch.manager.fetch.latency.avg" ->
                "latencyMs";
            case "producer.record.queue.time.avg" -> "queueMs";
            case "consumer.fetch.manager.records.lag.max" -> "lag";
            default -> "";
          };
      if (!column.isEmpty()) {
        row.put(column, Math.max(row.getDouble(column, 0.0), Math.rint(series.value() * 10) / 10));
      }
    }
    return row;
  }
}
