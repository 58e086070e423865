package io.gofka.chaos.traffic;

import io.gofka.client.connection.Relay;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Producers and consumers that this node runs for show and for tests. */
public final class TrafficArea implements Area {
  static final Section<JsonObject> SECTION = new Section<>("clients") {};

  private static final long TICK_MS = 1_000;

  private final DashboardContext context;
  private Optional<TrafficShell> traffic = Optional.empty();
  private long timer;

  public TrafficArea(DashboardContext context) {
    this.context = context;
  }

  @Override
  public List<Call> calls() {
    Call show =
        new Call(
            "traffic.show",
            "GET",
            "/traffic",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Shows the producers and groups that nodes run, and what their checkers have found.",
            List.of(),
            asked -> report().map(own -> AllClients.of(context.cluster(), own)));
    return Stream.concat(
            Stream.of(show),
            Stream.of(new Producers(), new Groups())
                .flatMap(
                    kind ->
                        new TrafficCalls(kind, context.cluster(), this::traffic).all().stream()))
        .toList();
  }

  private Future<JsonObject> report() {
    return traffic
        .map(shell -> shell.on(() -> Future.succeededFuture(shell.report())))
        .orElseGet(() -> Future.succeededFuture(new JsonObject()));
  }

  /** Its event loop is started by the first command. */
  private TrafficShell traffic(Caller caller) {
    if (traffic.isEmpty()) {
      TrafficShell shell = new TrafficShell();
      traffic = Optional.of(shell);
      tick(shell);
      timer = context.vertx().setPeriodic(TICK_MS, id -> tick(shell));
    }
    TrafficShell running = traffic.get();
    Optional<Relay> relay = context.relay().apply(caller);
    running.on(
        () -> {
          running.actThrough(relay);
          return Future.succeededFuture();
        });
    return running;
  }

  private void tick(TrafficShell shell) {
    ClusterImage image = context.cluster().image();
    shell.on(
        () -> {
          shell.tick(brokers(image), topic -> image.topic(topic).map(TopicImage::id));
          return Future.succeededFuture();
        });
  }

  private static String brokers(ClusterImage image) {
    return image.brokers().values().stream()
        .filter(BrokerImage::isActive)
        .flatMap(broker -> broker.endpoints().stream().limit(1))
        .map(endpoint -> endpoint.host().orElse("127.0.0.1") + ":" + endpoint.port())
        .collect(Collectors.joining(","));
  }

  @Override
  public List<ReportSource<?>> sources() {
    return List.of(
        new ReportSource<JsonObject>() {
          @Override
          public Section<JsonObject> section() {
            return SECTION;
          }

          @Override
          public Future<JsonObject> read(JsonObject interest) {
            return report();
          }
        });
  }

  @Override
  public Future<Void> close() {
    context.vertx().cancelTimer(timer);
    return traffic.map(TrafficShell::close).orElseGet(Future::succeededFuture);
  }
}
