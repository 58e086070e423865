package io.gofka.dashboard.area.flow;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.List;

/**
 * Records on their way from producers through partitions to groups. The view {@code flow.keys} is
 * {@code flow} with the keys of the records that it shows.
 */
public final class FlowArea implements Area {
  private final DashboardContext context;

  public FlowArea(DashboardContext context) {
    this.context = context;
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.shared(
            "flow", Permission.DESCRIBE_ALL, ViewType.FAST_MS, query -> open(query, false)),
        ViewType.shared(
                "flow.keys",
                Permission.DESCRIBE_ALL.and(Permission.onEvery(ResourceType.TOPIC, Operation.READ)),
                ViewType.FAST_MS,
                query -> open(query, true))
            .withRecords());
  }

  private View open(Query query, boolean withKeys) {
    return new FlowView(context.cluster(), context.lags(), query.text("topic"), withKeys);
  }
}
