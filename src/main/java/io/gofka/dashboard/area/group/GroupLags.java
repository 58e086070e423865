package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * How far all groups of the cluster are behind, as a number of records and as time. Calculated when
 * somebody asks, from the reports of coordinators and leaders, and a bounded number of positions
 * each time: in a very large cluster, a group's figures are some seconds old.
 */
public final class GroupLags {
  /** Reports don't come more often. */
  private static final long REFRESH_MS = 200;

  /** Even a look at groups that haven't changed takes time when there are very many. */
  private static final int GROUPS_PER_MS = 10;

  private static final int MAX_POSITIONS = 5_000;

  /** A polled cluster tells the ends of its logs at least this often. */
  private static final long POLLED_GAP_MS = 12_000;

  private static final Comparator<GroupLag> WORST_FIRST =
      Comparator.comparing(
              (GroupLag group) -> group.trouble().orElse(null),
              Comparator.nullsFirst(GroupTrouble.GRAVEST_LAST))
          .thenComparing(group -> group.members() > 0)
          .thenComparingLong(GroupLag::steadyMs)
          .thenComparingLong(GroupLag::records)
          .reversed()
          .thenComparing(GroupLag::group);

  private final Cluster cluster;
  private final RecordTimes times;
  private final boolean polled;
  private final LogEnds ends;
  private final Map<String, TrackedGroup> groups = new HashMap<>();
  private List<TrackedGroup> turns = List.of();
  private int next;
  private List<GroupLag> worstFirst = List.of();
  private long refreshedMs = Long.MIN_VALUE;

  public GroupLags(Cluster cluster) {
    this.cluster = cluster;
    this.times = new RecordTimes(cluster);
    this.polled = cluster.gap(Gap.Part.INTERNALS).isPresent();
    this.ends = polled ? new LogEnds(POLLED_GAP_MS) : new LogEnds();
  }

  /**
   * All groups, the worst first: those with a {@link GroupTrouble}, then those with members, then
   * the others, however old they are.
   */
  public List<GroupLag> all() {
    refresh();
    return worstFirst;
  }

  /** Empty when there is no such group, or nothing is known of it yet. */
  public Optional<GroupLag> of(String group) {
    refresh();
    return Optional.ofNullable(groups.get(group)).flatMap(TrackedGroup::lag);
  }

  /** Those that have read the topic, the worst first. */
  public List<GroupLag> readersOf(String topic) {
    refresh();
    TopicPartition first = new TopicPartition(topic, 0);
    return worstFirst.stream()
        .filter(
            group -> {
              var from = group.partitions().tailMap(first);
              return !from.isEmpty() && from.firstKey().topic().equals(topic);
            })
        .toList();
  }

  /**
   * How far a group was behind in the last 15 minutes, the oldest first: milliseconds, or -1 for
   * times at which nobody looked.
   */
  long[] history(String group) {
    TrackedGroup known = groups.get(group);
    return known == null ? new long[0] : known.history().points();
  }

  /** What the coordinator reports of a group. */
  ReportedGroup report(String group) {
    TrackedGroup known = groups.get(group);
    return known == null ? ReportedGroup.UNKNOWN : known.report();
  }

  private void refresh() {
    long nowMs = cluster.nowMs();
    long pauseMs = REFRESH_MS + groups.size() / GROUPS_PER_MS;
    if (nowMs >= refreshedMs && nowMs < refreshedMs + pauseMs) {
      return;
    }
    long beforeMs = refreshedMs;
    refreshedMs = nowMs;
    takeReports();
    if (polled) {
      calculatePolledSince(beforeMs, nowMs);
    }
    calculateSome(nowMs);
    times.ask();
    worstFirst = turns.stream().flatMap(group -> group.lag().stream()).sorted(WORST_FIRST).toList();
  }

  private void takeReports() {
    Map<String, ReportedGroup> reports = new HashMap<>();
    List<NodeState> nodes = new ArrayList<>(cluster.nodes().values());
    // While a group moves to another coordinator, two nodes may report it: the living one knows.
    nodes.sort(Comparator.comparing(node -> node.lost().isEmpty()));
    for (NodeState node : nodes) {
      reports.putAll(node.section(ReportedGroup.SECTION));
    }
    boolean same = groups.keySet().equals(reports.keySet());
    groups.keySet().retainAll(reports.keySet());
    reports.forEach(
        (name, report) ->
            groups.computeIfAbsent(name, TrackedGroup::new).onReport(report, refreshedMs));
    if (!same) {
      turns = List.copyOf(groups.values());
      forgetUnread();
    }
  }

  private void forgetUnread() {
    Set<TopicPartition> read = new HashSet<>();
    groups.values().forEach(group -> group.positions().forEach(one -> read.add(one.partition())));
    ends.retain(read);
  }

  /** The polls bound the number of these groups. Each remembered end may save fetching a record. */
  private void calculatePolledSince(long beforeMs, long nowMs) {
    LeaderReports leaders = new LeaderReports(cluster);
    for (TopicPartition partition : ends.partitions()) {
      leaders.log(partition).ifPresent(log -> ends.onSeen(partition, log.end(), log.seenMs()));
    }
    for (TrackedGroup group : turns) {
      if (group.lag().isEmpty() || group.report().polledAt().orElse(0L) >= beforeMs) {
        calculate(group, leaders, nowMs);
      }
    }
  }

  /** Goes on where the last call ended. */
  private void calculateSome(long nowMs) {
    LeaderReports leaders = new LeaderReports(cluster);
    int positions = 0;
    for (int i = 0; i < turns.size() && positions < MAX_POSITIONS; i++) {
      next = (next + 1) % turns.size();
      TrackedGroup group = turns.get(next);
      calculate(group, leaders, nowMs);
      positions += group.positions().size() + 1;
    }
  }

  private void calculate(TrackedGroup group, LeaderReports leaders, long nowMs) {
    group.calculate(leaders, ends, nowMs);
    // The times of its records tell whether they arrived after its members had left.
    boolean leftLately =
        group.report().emptySince().filter(ms -> nowMs - ms < GroupTrouble.QUIET_MS).isPresent();
    boolean isOpen = group.report().who().isPresent();
    BiConsumer<String, GroupPosition> want = leftLately || isOpen ? times::wantFirst : times::want;
    for (GroupPosition position : group.positions()) {
      if (position.mustAsk()) {
        leaders.log(position.partition()).ifPresent(log -> want.accept(log.leader(), position));
      }
    }
  }
}
