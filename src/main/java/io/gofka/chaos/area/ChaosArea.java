package io.gofka.chaos.area;

import io.gofka.chaos.demo.Processes;
import io.gofka.client.connection.Relay;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.feed.ViewType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Faults made on purpose, and how the cluster recovers from them. */
public final class ChaosArea implements Area {
  private final Cluster cluster;
  private final FaultsShell faults;
  private final Function<Caller, Optional<Relay>> relay;
  private final StoriesShell stories;

  public ChaosArea(DashboardContext context, Optional<Processes> processes, boolean enabled) {
    this(
        context.vertx(),
        context.cluster(),
        new FaultsShell(context.vertx(), context.bus(), context.cluster(), processes, enabled),
        context.relay());
  }

  ChaosArea(
      Vertx vertx, Cluster cluster, FaultsShell faults, Function<Caller, Optional<Relay>> relay) {
    this.relay = relay;
    this.cluster = cluster;
    this.faults = faults;
    this.stories = new StoriesShell(vertx, cluster, faults);
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.shared(
            "faults", Permission.DESCRIBE_ALL, ViewType.FAST_MS, query -> new FaultsView(cluster)),
        ViewType.shared(
            "chaos",
            Permission.DESCRIBE_ALL,
            ViewType.FAST_MS,
            query -> new ChaosView(cluster, stories::ledPartitions, query)));
  }

  @Override
  public List<ReportSource<?>> sources() {
    Abilities abilities = new Abilities(faults.isAllowed(), faults.processNames());
    return List.of(
        ReportSource.of(SeenFault.SECTION, faults::running),
        ReportSource.of(Abilities.SECTION, () -> Future.succeededFuture(abilities)),
        ReportSource.of(StoriesShell.SECTION, () -> Future.succeededFuture(stories.report())));
  }

  @Override
  public List<Call> calls() {
    return List.of(
        new Call(
            FaultsShell.BEGIN,
            "POST",
            "/faults",
            Access.COMMAND,
            Permission.FAULTS,
            "Breaks something on purpose, for a time.",
            FaultOrder.FIELDS,
            asked -> {
              FaultOrder order = FaultOrder.read(asked, cluster);
              return asked.truth("told", false) ? faults.begin(order, true) : stories.begin(order);
            }),
        new Call(
            FaultsShell.END,
            "DELETE",
            "/faults/{id}",
            Access.COMMAND,
            Permission.FAULTS,
            "Ends a fault. It is no error if the fault has already ended.",
            List.of(
                Field.required("id", Field.Type.TEXT, "As POST /faults has answered."),
                Field.optional("told", Field.Type.TRUTH, "Set by a node that passes this on.")),
            asked -> faults.end(asked.text("id"), asked.truth("told", false))),
        new Call(
            "faults.undo-all",
            "DELETE",
            "/faults",
            Access.COMMAND,
            Permission.FAULTS,
            "Ends all faults of the cluster.",
            List.of(),
            asked -> faults.endAll()),
        new Call(
            "scenarios.list",
            "GET",
            "/scenarios",
            Access.FIGURES,
            Permission.NONE,
            "Lists the ready scenarios of faults.",
            List.of(),
            asked -> Future.succeededFuture(Scenario.all())),
        new Call(
            "scenarios.run",
            "POST",
            "/scenarios/{scenario}",
            Access.COMMAND,
            Permission.FAULTS,
            "Breaks what a scenario says. The view “chaos” with the answered story shows how the"
                + " cluster recovers.",
            List.of(
                Field.required("scenario", Field.Type.TEXT, "As GET /scenarios lists it."),
                Field.optional("by", Field.Type.TEXT, "Who runs it, for the story and the logs.")),
            asked ->
                stories.run(
                    Scenario.of(asked.text("scenario")), asked.by(), relay.apply(asked.caller()))));
  }

  @Override
  public Future<Void> close() {
    stories.close();
    return Future.succeededFuture();
  }
}
