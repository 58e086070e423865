package io.gofka.dashboard.area.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.View;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One page of the list of groups. */
final class GroupsView implements View {
  private record Page(
      boolean known,
      int groups,
      int found,
      int page,
      int pages,
      List<String> order,
      Map<String, Row> rows) {}

  private record Row(
      @JsonUnwrapped GroupFigures figures, String type, Optional<String> unread, List<Long> line) {}

  private final Cluster cluster;
  private final Caller caller;
  private final GroupLags lags;
  private final GroupOrder order;
  private final FirstReports reports;

  GroupsView(Cluster cluster, GroupLags lags, GroupOrder order, Caller caller) {
    this.caller = caller;
    this.cluster = cluster;
    this.lags = lags;
    this.order = order;
    this.reports = new FirstReports(cluster.nowMs());
  }

  @Override
  public JsonObject show() {
    List<GroupLag> all = lags.all().stream().filter(group -> group.isSeenBy(caller)).toList();
    List<GroupLag> matching = order.matching(all);
    Map<String, Row> rows = new LinkedHashMap<>();
    for (GroupLag group : order.onPage(matching)) {
      String name = group.group();
      rows.put(
          name,
          new Row(
              GroupFigures.of(group),
              lags.report(name).type(),
              GroupFigures.unread(group),
              GroupFigures.line(lags.history(name))));
    }
    int pages = GroupOrder.pages(matching.size());
    return RecordJson.of(
        new Page(
            !all.isEmpty() || reports.haveCome(cluster),
            all.size(),
            matching.size(),
            Math.min(order.page(), pages),
            pages,
            List.copyOf(rows.keySet()),
            rows));
  }
}
