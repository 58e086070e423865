package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.DemoClients;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.streams.topology.InternalTopics;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * One group, partition by partition.
 *
 * <p>{@code {known, group, type, unread, lostAt, history, state, protocol, level, words, members,
 * behind, exact, records, reads, topics: [name], partitions, found, page, pages, order: [key],
 * rows: {key: {topic, partition, member, offset, end, records, behind, exact}}, who: {memberId:
 * {name, client, host, partitions, behind, records, has, target, epoch}}, news: [{at, text}], runs,
 * streams, why}}. {@code why} is from {@link LagCauses}. {@code streams} says that a {@link
 * StreamsView} may have more. {@code runs} says that a node runs the members for the dashboard,
 * where they can be changed. Without {@code group} there is none of this name. A partition of which
 * nothing was committed has no offset.
 */
final class GroupView implements View {
  private static final int PAGE_ROWS = 60;

  private final Cluster cluster;
  private final Caller caller;
  private final GroupLags lags;
  private final LagCauses causes;
  private final String name;
  private final PartitionOrder wanted;
  private final AutoCloseable interest;
  private final FirstReports reports;

  GroupView(
      Cluster cluster,
      GroupLags lags,
      LagCauses causes,
      String name,
      PartitionOrder wanted,
      Caller caller) {
    this.caller = caller;
    this.cluster = cluster;
    this.lags = lags;
    this.causes = causes;
    this.name = name;
    this.wanted = wanted;
    this.reports = new FirstReports(cluster.nowMs());
    this.interest =
        cluster.interest(
            ReportedGroup.SECTION, new JsonObject().put("names", new JsonObject().put(name, true)));
  }

  @Override
  public JsonObject show() {
    Optional<GroupLag> found = lags.of(name);
    if (found.isEmpty()) {
      return new JsonObject().put("known", reports.haveCome(cluster));
    }
    GroupLag group = found.get();
    ReportedGroup report = lags.report(name);
    Members members = Members.of(report.who().orElse(Map.of()), group);
    SortedSet<TopicPartition> partitions = partitions(group, members);
    if (!topics(partitions).stream().allMatch(caller::seesTopic)) {
      return new JsonObject().put("known", true);
    }
    List<TopicPartition> matching = wanted.matching(partitions, group, members);
    int pages = Math.max(1, (matching.size() + PAGE_ROWS - 1) / PAGE_ROWS);
    int shown = Math.min(wanted.page(), pages);
    JsonArray order = new JsonArray();
    JsonObject rows = new JsonObject();
    LeaderReports leaders = new LeaderReports(cluster);
    matching.stream()
        .skip((shown - 1L) * PAGE_ROWS)
        .limit(PAGE_ROWS)
        .forEach(
            partition -> {
              order.add(partition.toString());
              rows.put(partition.toString(), row(partition, group, members, leaders));
            });
    JsonObject figures = GroupFigures.of(group, report);
    if (seesHistory(report)) {
      figures.put("history", report.history().orElseThrow());
    } else {
      members.shown().forEach(member -> ((JsonObject) member.getValue()).remove("target"));
    }
    group
        .trouble()
        .filter(trouble -> trouble.sinceMs() > 0)
        .ifPresent(lost -> figures.put("lostAt", lost.sinceMs()));
    causes
        .onShown(group, report, members, caller)
        .ifPresent(cause -> figures.put("why", cause.json()));
    return figures
        .put("known", true)
        .put("group", name)
        .put("state", group.state())
        .put("protocol", group.protocol())
        .put("reads", Math.round(group.readsPerSecond()))
        .put("topics", new JsonArray(topics(partitions)))
        .put("partitions", partitions.size())
        .put("found", matching.size())
        .put("page", shown)
        .put("pages", pages)
        .put("order", order)
        .put("rows", rows)
        .put("who", members.shown())
        .put(
            "news",
            caller.mayOnEvery(Operation.DESCRIBE, ResourceType.TOPIC)
                ? RecordJson.list(report.news().orElse(List.of()))
                : new JsonArray())
        .put("runs", runsHere())
        .put("streams", seesStreamsTopic());
  }

  /** A partition that has never had an owner has no offset either, and must be shown too. */
  private SortedSet<TopicPartition> partitions(GroupLag group, Members members) {
    SortedSet<TopicPartition> all = new TreeSet<>(group.partitions().keySet());
    all.addAll(members.assigned());
    if (!group.knowsRecords()) {
      lags.report(name)
          .positions()
          .forEach(
              (topic, positions) ->
                  positions.keySet().forEach(number -> all.add(new TopicPartition(topic, number))));
    }
    if (group.members() > 0 && group.leavesRecordsUnread()) {
      for (String topic : topics(all)) {
        int count = cluster.image().topic(topic).map(known -> known.partitions().size()).orElse(0);
        IntStream.range(0, count).forEach(number -> all.add(new TopicPartition(topic, number)));
      }
    }
    return all;
  }

  private boolean seesStreamsTopic() {
    String topic = InternalTopics.streams(name);
    return cluster.image().topic(topic).isPresent() && caller.seesTopic(topic);
  }

  /** History and targets can name topics that the group doesn't read now. */
  private boolean seesHistory(ReportedGroup report) {
    return report.history().isPresent()
        && report.named().filter(topics -> topics.stream().allMatch(caller::seesTopic)).isPresent();
  }

  private boolean runsHere() {
    return cluster.nodes().values().stream()
        .map(node -> node.section(DemoClients.SECTION).groupsById())
        .anyMatch(groups -> groups.containsKey(name));
  }

  private static List<String> topics(SortedSet<TopicPartition> partitions) {
    return partitions.stream().map(TopicPartition::topic).distinct().toList();
  }

  private JsonObject row(
      TopicPartition partition, GroupLag group, Members members, LeaderReports leaders) {
    JsonObject row =
        new JsonObject()
            .put("topic", partition.topic())
            .put("partition", partition.partition())
            .put("member", members.nameOf(partition));
    Optional.ofNullable(group.partitions().get(partition))
        .ifPresentOrElse(
            lag ->
                row.put("offset", lag.offset())
                    .put("end", lag.end())
                    .put("records", lag.records())
                    .put("behind", GroupFigures.seconds(lag.behindMs()))
                    .put("exact", lag.exact()),
            () -> leaders.log(partition).ifPresent(log -> row.put("end", log.end())));
    if (!group.knowsAge() && !row.getBoolean("exact", false)) {
      row.remove("behind");
      Optional.ofNullable(lags.report(name).positions().get(partition.topic()))
          .map(positions -> positions.get(partition.partition()))
          .ifPresent(committed -> row.put("offset", committed.offset()));
    }
    return row;
  }

  @Override
  public void close() {
    try {
      interest.close();
    } catch (Exception impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
