package io.gofka.dashboard;

import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.feed.ViewType;
import io.vertx.core.Future;
import java.util.List;

/**
 * One subject of the dashboard, such as topics. Listed in {@link Areas} or an {@link Extension}.
 */
public interface Area {
  /** What browsers can watch. */
  default List<ViewType> views() {
    return List.of();
  }

  /** What browsers can ask and command. */
  default List<Call> calls() {
    return List.of();
  }

  /** What each node tells the node whose page is open. */
  default List<ReportSource<?>> sources() {
    return List.of();
  }

  /** Releases everything; the node stops. */
  default Future<Void> close() {
    return Future.succeededFuture();
  }
}
