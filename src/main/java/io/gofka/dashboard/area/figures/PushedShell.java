package io.gofka.dashboard.area.figures;

import io.gofka.broker.telemetry.ListPushed;
import io.gofka.broker.telemetry.ListPushed.Client;
import io.gofka.broker.telemetry.TelemetryAddresses;
import io.gofka.common.Uuids;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedPush;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The main figures that clients have pushed, if a viewer wants to know: section {@code pushed}. */
final class PushedShell implements ReportSource<Map<String, ReportedPush>> {
  private static final int MOST_CLIENTS = 50;
  private static final long EVERY_MS = 1_000;
  private static final String STANDARD = "org.apache.kafka.";

  private final Bus bus;

  PushedShell(Bus bus) {
    this.bus = bus;
  }

  @Override
  public Section<Map<String, ReportedPush>> section() {
    return ReportedPush.SECTION;
  }

  @Override
  public long everyMs() {
    return EVERY_MS;
  }

  @Override
  public Future<Map<String, ReportedPush>> read(JsonObject interest) {
    return interest.isEmpty()
        ? Future.succeededFuture(Map.of())
        : bus.request(TelemetryAddresses.TELEMETRY_LIST, new ListPushed())
            .map(pushed -> rows(pushed.clients(), interest.getInteger("most", MOST_CLIENTS)))
            .otherwise(noBroker -> Map.of());
  }

  static Map<String, ReportedPush> rows(List<Client> clients, int most) {
    Map<String, ReportedPush> rows = new LinkedHashMap<>();
    clients.stream()
        .filter(client -> !client.series().isEmpty())
        .limit(Math.min(most, MOST_CLIENTS))
        .forEach(client -> rows.put(Uuids.toBase64(client.traits().instanceId()), row(client)));
    return rows;
  }

  private static ReportedPush row(Client client) {
    return new ReportedPush(
        client.traits().clientId(),
        client.traits().address(),
        client.series().size(),
        highest(
            client,
            "producer.request.latency.avg",
            "producer.node.request.latency.avg",
            "consumer.fetch.manager.fetch.latency.avg"),
        highest(client, "producer.record.queue.time.avg"),
        highest(client, "consumer.fetch.manager.records.lag.max"));
  }

  /** Of the series with these names; not negative, and with one decimal place. */
  private static Optional<Double> highest(Client client, String... names) {
    List<String> wanted = Stream.of(names).map(name -> STANDARD + name).toList();
    return client.series().stream()
        .filter(series -> wanted.contains(series.name()))
        .map(series -> Math.max(0, Math.rint(series.value() * 10) / 10))
        .reduce(Math::max);
  }
}
