package io.gofka.dashboard.remote;

import io.gofka.client.GroupDetails;
import io.gofka.client.admin.CoordinatorReader;
import io.gofka.common.ClientName;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedGroup.Member;
import io.gofka.dashboard.report.ReportedGroup.Position;
import io.gofka.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Turns the groups that were read just now into the records that a coordinator would report. */
final class GroupReports {
  private final ClusterImage image;
  private final LeaderReports leaders;
  private final long nowMs;

  GroupReports(Cluster cluster) {
    this.image = cluster.image();
    this.leaders = new LeaderReports(cluster);
    this.nowMs = cluster.nowMs();
  }

  /**
   * @param before the group's previous report, which tells what has changed
   */
  ReportedGroup of(
      CoordinatorReader.Group group, String protocol, ReportedGroup before, boolean withMembers) {
    GroupDetails details = group.details();
    Optional<Long> emptySince = before.members() > 0 ? Optional.of(nowMs) : before.emptySince();
    return new ReportedGroup(
        details.type().name().toLowerCase(Locale.ROOT),
        details.state(),
        protocol,
        details.members().size(),
        positions(group, before),
        Optional.empty(),
        emptySince.filter(since -> details.members().isEmpty()),
        withMembers ? Optional.of(members(details, protocol)) : Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(nowMs));
  }

  /** Brokers leave out the offsets in such a topic, so that the lag would look too small. */
  boolean readsHiddenTopic(GroupDetails group, String protocol) {
    return readsPartitions(group, protocol)
        && group.members().stream()
            .flatMap(member -> member.assignment().partitions().stream())
            .anyMatch(partition -> image.topic(partition.topic()).isEmpty());
  }

  /** The assignments of other classic groups, such as Kafka Connect's, have other formats. */
  private static boolean readsPartitions(GroupDetails group, String protocol) {
    return group.type() != GroupDetails.Type.CLASSIC || protocol.equals("consumer");
  }

  private Map<String, Map<Integer, Position>> positions(
      CoordinatorReader.Group group, ReportedGroup before) {
    Map<String, Map<Integer, Position>> positions = new TreeMap<>();
    group
        .offsets()
        .forEach(
            (partition, offset) -> {
              Position known =
                  before
                      .positions()
                      .getOrDefault(partition.topic(), Map.of())
                      .get(partition.partition());
              long sinceMs = known != null && known.offset() == offset ? known.at() : nowMs;
              Optional<Long> lag =
                  Optional.ofNullable(group.lags().get(partition))
                      .or(() -> lag(partition, offset, sinceMs));
              positions
                  .computeIfAbsent(partition.topic(), first -> new TreeMap<>())
                  .put(partition.partition(), new Position(offset, sinceMs, lag));
            });
    return positions;
  }

  /**
   * The lag is fixed now: against later ends, a group would seem to fall behind until it is read
   * again. An offset may be newer than the polled end. If it lies behind an end that was polled
   * later, it belongs to an earlier log, and says nothing about the lag.
   */
  private Optional<Long> lag(TopicPartition partition, long offset, long sinceMs) {
    return leaders
        .log(partition)
        .filter(log -> offset <= log.end() || sinceMs >= log.seenMs())
        .map(log -> Math.max(0, log.end() - offset));
  }

  private Map<String, Member> members(GroupDetails group, String protocol) {
    GroupDetails.Assignment none = GroupDetails.Assignment.of(Set.of());
    boolean reads = readsPartitions(group, protocol);
    Map<String, Member> members = new TreeMap<>();
    for (GroupDetails.Member member : group.members()) {
      GroupDetails.Assignment owned = reads ? member.assignment() : none;
      String has = line(group, owned);
      members.put(
          member.id(),
          new Member(
              ClientName.shown(member.clientId()),
              member.host(),
              member.instanceId().orElse(""),
              byTopic(owned),
              has,
              member.epoch().stream().boxed().findFirst(),
              Optional.of(line(group, reads ? member.target() : none))
                  .filter(target -> !target.equals(has))));
    }
    return members;
  }

  /** A task of Streams names its partition in each input topic, also in a smaller topic. */
  private Map<String, List<Integer>> byTopic(GroupDetails.Assignment assignment) {
    Map<String, List<Integer>> numbers = new TreeMap<>();
    assignment.partitions().stream()
        .filter(it -> leaders.exists(new TopicPartition(it.topic(), it.partition())))
        .forEach(it -> add(numbers, it.topic(), it.partition()));
    numbers.values().forEach(Collections::sort);
    return numbers;
  }

  private String line(GroupDetails group, GroupDetails.Assignment assignment) {
    if (group.type() != GroupDetails.Type.STREAMS) {
      return Member.line(byTopic(assignment));
    }
    Map<String, List<Integer>> tasks = new TreeMap<>();
    assignment.activeTasks().forEach(it -> add(tasks, it.subtopology() + "_", it.partition()));
    assignment
        .standbyTasks()
        .forEach(it -> add(tasks, "standby " + it.subtopology() + "_", it.partition()));
    return Member.line(tasks);
  }

  private static void add(Map<String, List<Integer>> numbers, String name, int number) {
    numbers.computeIfAbsent(name, first -> new ArrayList<>()).add(number);
  }
}
