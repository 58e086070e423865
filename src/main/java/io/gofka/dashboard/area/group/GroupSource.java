package io.gofka.dashboard.area.group;

import io.gofka.coordinator.group.message.FollowGroups;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The groups that this node coordinates. */
final class GroupSource implements ReportSource<Map<String, ReportedGroup>> {

  /** Per partition of {@code __consumer_offsets} and reading. */
  private static final int MAX_CHANGED = 200;

  private static final int MAX_DETAILED = 20;

  private final Bus bus;
  private final Cluster cluster;
  private GroupReport report = new GroupReport();
  private boolean begun;

  GroupSource(Bus bus, Cluster cluster) {
    this.bus = bus;
    this.cluster = cluster;
  }

  @Override
  public Section<Map<String, ReportedGroup>> section() {
    return ReportedGroup.SECTION;
  }

  @Override
  public Future<Map<String, ReportedGroup>> read(JsonObject interest) {
    Set<String> names = interest.getJsonObject("names", new JsonObject()).fieldNames();
    return bus.request(GroupAddresses.GROUP_FOLLOW, new FollowGroups(!begun, MAX_CHANGED))
        .compose(
            parts -> {
              begun = true;
              report.onFollowed(parts, cluster.image());
              askForShareOffsets(names);
              List<String> missing =
                  report.missingDetails(names).stream().limit(MAX_DETAILED).toList();
              return missing.isEmpty()
                  ? Future.succeededFuture()
                  : bus.request(GroupAddresses.GROUP_STORY, new GroupStory.Ask(missing))
                      .onSuccess(report::onTold);
            })
        .transform(done -> Future.succeededFuture(report.section())); // Else as it was.
  }

  /** The report doesn't wait for them: they come from other brokers, which may hang. */
  private void askForShareOffsets(Set<String> watched) {
    GroupReport asking = report;
    List<DescribeShareOffsets.Query> queries =
        asking.dueShareGroups(watched, cluster.nowMs()).stream()
            .map(groupId -> new DescribeShareOffsets.Query(groupId, Optional.empty()))
            .toList();
    if (!queries.isEmpty()) {
      bus.request(GroupAddresses.SHARE_GROUP_OFFSETS, new DescribeShareOffsets(queries))
          .otherwise(List.of())
          .onSuccess(results -> asking.onShareOffsets(results, cluster.nowMs()));
    }
  }

  @Override
  public void rest() {
    begun = false;
    report = new GroupReport();
    bus.request(GroupAddresses.GROUP_FOLLOW, FollowGroups.END)
        .onFailure(none -> {}); // It isn't a broker, or has nothing to remember yet.
  }
}
