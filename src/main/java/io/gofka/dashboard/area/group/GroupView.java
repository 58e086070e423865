package io.gofka.dashboard.area.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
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
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** One group, partition by partition. */
final class GroupView implements View {
  private static final int PAGE_ROWS = 60;

  private record NoGroup(boolean known) {}

  /**
   * @param why from {@link LagCauses}
   * @param held from {@link HeldBackNote}
   * @param runs whether a node runs the members for the dashboard, where they can be changed
   * @param streams whether a {@link StreamsView} may have more
   */
  private record Page(
      @JsonUnwrapped GroupFigures figures,
      String type,
      Optional<String> unread,
      Optional<JsonObject> history,
      Optional<Long> lostAt,
      Optional<JsonObject> why,
      Optional<String> held,
      boolean known,
      String group,
      String state,
      String protocol,
      long reads,
      List<String> topics,
      int partitions,
      int found,
      int page,
      int pages,
      List<String> order,
      Map<String, Row> rows,
      Map<String, Members.Shown> who,
      List<ReportedGroup.News> news,
      boolean runs,
      boolean streams) {}

  /** A partition of which nothing was committed has no offset. */
  private record Row(
      String topic,
      int partition,
      String member,
      Optional<Long> offset,
      Optional<Long> end,
      Optional<Long> records,
      Optional<Double> behind,
      Optional<Boolean> exact) {}

  private record Interest(Map<String, Boolean> names) {}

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
        cluster.interest(ReportedGroup.SECTION, RecordJson.of(new Interest(Map.of(name, true))));
  }

  @Override
  public JsonObject show() {
    Optional<GroupLag> found = lags.of(name);
    if (found.isEmpty()) {
      return RecordJson.of(new NoGroup(reports.haveCome(cluster)));
    }
    GroupLag group = found.get();
    ReportedGroup report = lags.report(name);
    Members members = Members.of(report.who().orElse(Map.of()), group);
    SortedSet<TopicPartition> partitions = partitions(group, members);
    if (!topics(partitions).stream().allMatch(caller::seesTopic)) {
      return RecordJson.of(new NoGroup(true));
    }
    List<TopicPartition> matching = wanted.matching(partitions, group, members);
    int pages = Math.max(1, (matching.size() + PAGE_ROWS - 1) / PAGE_ROWS);
    int shown = Math.min(wanted.page(), pages);
    Map<String, Row> rows = new LinkedHashMap<>();
    LeaderReports leaders = new LeaderReports(cluster);
    matching.stream()
        .skip((shown - 1L) * PAGE_ROWS)
        .limit(PAGE_ROWS)
        .forEach(
            partition -> rows.put(partition.toString(), row(partition, group, members, leaders)));
    boolean seesHistory = seesHistory(report);
    boolean seesNews = caller.mayOnEvery(Operation.DESCRIBE, ResourceType.TOPIC);
    return RecordJson.of(
        new Page(
            GroupFigures.of(group),
            report.type(),
            GroupFigures.unread(group),
            report.history().filter(history -> seesHistory),
            group.trouble().map(GroupTrouble::sinceMs).filter(sinceMs -> sinceMs > 0),
            causes.onShown(group, report, members, caller).map(cause -> cause.json()),
            HeldBackNote.of(group, cluster, caller),
            true,
            name,
            group.state(),
            group.protocol(),
            Math.round(group.readsPerSecond()),
            topics(partitions),
            partitions.size(),
            matching.size(),
            shown,
            pages,
            List.copyOf(rows.keySet()),
            rows,
            members.shown(group, seesHistory),
            report.news().filter(news -> seesNews).orElse(List.of()),
            runsHere(),
            seesStreamsTopic()));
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

  private Row row(
      TopicPartition partition, GroupLag group, Members members, LeaderReports leaders) {
    Optional<PartitionLag> lag = Optional.ofNullable(group.partitions().get(partition));
    boolean knowsAge = group.knowsAge() || lag.filter(PartitionLag::exact).isPresent();
    Optional<Long> committed =
        Optional.ofNullable(lags.report(name).positions().get(partition.topic()))
            .map(positions -> positions.get(partition.partition()))
            .map(ReportedGroup.Position::offset);
    return new Row(
        partition.topic(),
        partition.partition(),
        members.nameOf(partition),
        committed.filter(offset -> !knowsAge).or(() -> lag.map(PartitionLag::offset)),
        lag.map(PartitionLag::end).or(() -> leaders.log(partition).map(log -> log.end())),
        lag.map(PartitionLag::records),
        lag.filter(known -> knowsAge).map(known -> GroupFigures.seconds(known.behindMs())),
        lag.map(PartitionLag::exact));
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
