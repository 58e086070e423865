package io.gofka.dashboard.area.event;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.node.OnPurpose;
import io.gofka.dashboard.area.now.NowArea;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ReportedEvents;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.feed.ViewType;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/** What has happened in the cluster, and how it looked at any moment of the last minutes. */
public final class EventArea implements Area {
  private static final long MOST_REACH_S = 86_400;

  private final Cluster cluster;
  private final Function<Cluster, OnPurpose> onPurpose;
  private final GroupLags lags;
  private final View picture;
  private final Moments moments = new Moments();
  private final RecordSeries records = new RecordSeries();

  public EventArea(DashboardContext context) {
    this.cluster = context.cluster();
    this.onPurpose = context.onPurpose();
    this.lags = context.lags();
    this.picture = NowArea.picture(cluster, onPurpose, lags);
    cluster.eachSecond(this::remember);
  }

  /** Only while somebody looks: what it costs is spent then anyway. */
  private void remember() {
    long nowMs = cluster.nowMs();
    OptionalLong rate = Picture.records(cluster);
    rate.ifPresent(known -> records.add(nowMs, known));
    JsonObject flow = rate.isPresent() ? BusiestTopic.of(cluster, lags) : new JsonObject();
    moments.add(nowMs, Picture.of(picture.show(), rate, flow));
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.shared(
            "events",
            Permission.DESCRIBE_ALL,
            ViewType.FAST_MS,
            query ->
                new EventView(
                    cluster,
                    records,
                    moments,
                    1_000 * query.number("reach", 900, 60, MOST_REACH_S))));
  }

  @Override
  public List<Call> calls() {
    return List.of(
        new Call(
            "events",
            "GET",
            "/events",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "The last events of the cluster, the oldest first.",
            List.of(
                Field.optional(
                    "before",
                    Field.Type.WHOLE,
                    "Only those before this time, in milliseconds since 1970.")),
            request -> {
              long before = request.optionalWhole("before").orElse(Long.MAX_VALUE);
              return Future.succeededFuture(
                  ReportedEvents.answer(
                      cluster.events().stream().filter(event -> event.atMs() < before).toList()));
            }),
        new Call(
            "moment",
            "GET",
            "/moments/{at}",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "How the cluster was at an earlier time.",
            List.of(Field.required("at", Field.Type.WHOLE, "The time in milliseconds since 1970.")),
            request -> Future.succeededFuture(moment(request.whole("at")))));
  }

  /** As it was seen, or else as the metadata was at that time. */
  private JsonObject moment(long atMs) {
    return moments
        .at(atMs)
        .orElseGet(
            () -> {
              Cluster past = new PastCluster(cluster, atMs);
              return Picture.of(
                      NowArea.picture(past, onPurpose, new GroupLags(past)).show(),
                      OptionalLong.of(0),
                      new JsonObject())
                  .put("seen", false);
            });
  }
}
