package io.gofka.dashboard.area.now;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.node.OnPurpose;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.feed.ViewType;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/** The first page, and what every page shows beside its content. */
public final class NowArea implements Area {
  private static final int MOST_PAGES = 1_000_000;

  private final Cluster cluster;
  private final Function<Cluster, OnPurpose> onPurpose;
  private final GroupLags lags;

  /** Outlives the view, so that a page that is loaded again still has it. */
  private final TrafficMinute minute = new TrafficMinute();

  public NowArea(DashboardContext context) {
    this.cluster = context.cluster();
    this.onPurpose = context.onPurpose();
    this.lags = context.lags();
  }

  /** What the first page shows, for whoever keeps a history of it. */
  public static View picture(
      Cluster cluster, Function<Cluster, OnPurpose> onPurpose, GroupLags lags) {
    return new NowView(cluster, onPurpose, lags, new TrafficMinute());
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.shared(
            "now",
            Permission.DESCRIBE_ALL,
            ViewType.FAST_MS,
            query -> new NowView(cluster, onPurpose, lags, minute)),
        ViewType.shared(
            "partitions",
            Permission.DESCRIBE_ALL,
            ViewType.SLOW_MS,
            query -> new PartitionsView(cluster, (int) query.number("page", 0, 0, MOST_PAGES))),
        ViewType.personal(
            "shell",
            Permission.NONE,
            ViewType.SLOW_MS,
            query -> new ShellView(cluster, lags, query.caller())));
  }

  @Override
  public List<Call> calls() {
    return List.of(
        new Call(
            "clock",
            "GET",
            "/clock",
            Access.FIGURES,
            Permission.NONE,
            "The time of this node, in milliseconds since 1970.",
            List.of(),
            request -> Future.succeededFuture(new JsonObject().put("now", cluster.nowMs()))),
        new Call(
            "find",
            "GET",
            "/find",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Finds topics, groups and nodes by a part of their name.",
            List.of(
                Field.optional(
                    "text", Field.Type.TEXT, "A part of the name; without it, the first.")),
            request ->
                Future.succeededFuture(
                    Places.find(
                        cluster,
                        lags.all().stream().map(GroupLag::group).toList(),
                        request.optionalText("text").orElse("")))));
  }
}
