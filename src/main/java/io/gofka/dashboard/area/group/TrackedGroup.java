package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupLag.Known;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.area.group.GroupLag.Trend;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.LeaderReports.LogState;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedGroup.Position;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** One group: its positions, and its lag as it was last calculated. */
final class TrackedGroup {
  private static final String EMPTY = "Empty";
  private static final String STABLE = "Stable";

  /** So long, leaders may take to tell when records were written; guesses don't count. */
  private static final long GUESS_MS = 5_000;

  private final String name;
  private final LagHistory history = new LagHistory();
  private final ReadRate rate = new ReadRate();
  private final SortedMap<TopicPartition, GroupPosition> positions = new TreeMap<>();
  private SortedMap<TopicPartition, PartitionLag> known = new TreeMap<>();
  private ReportedGroup report = ReportedGroup.UNKNOWN;
  private long firstMs;
  private Optional<GroupLag> lag = Optional.empty();

  TrackedGroup(String name) {
    this.name = name;
  }

  Collection<GroupPosition> positions() {
    return positions.values();
  }

  ReportedGroup report() {
    return report;
  }

  /** Empty before the first calculation. */
  Optional<GroupLag> lag() {
    return lag;
  }

  LagHistory history() {
    return history;
  }

  /** Takes over what the coordinator reports, if that is something new. */
  void onReport(ReportedGroup latest, long nowMs) {
    if (latest.equals(report)) {
      return;
    }
    report = latest;
    SortedMap<TopicPartition, GroupPosition> before = new TreeMap<>(positions);
    positions.clear();
    long read = 0;
    for (Map.Entry<String, Map<Integer, Position>> topic : latest.positions().entrySet()) {
      for (Map.Entry<Integer, Position> entry : topic.getValue().entrySet()) {
        TopicPartition partition = new TopicPartition(topic.getKey(), entry.getKey());
        Position committed = entry.getValue();
        GroupPosition position = before.getOrDefault(partition, new GroupPosition(partition));
        read += position.onCommitted(committed.offset(), committed.at());
        position.limitRecords(committed.lag().orElse(Long.MAX_VALUE));
        positions.put(partition, position);
      }
    }
    rate.add(read, nowMs);
  }

  void calculate(LeaderReports leaders, LogEnds ends, long nowMs) {
    SortedMap<TopicPartition, PartitionLag> lags = new TreeMap<>();
    firstMs = firstMs == 0 ? nowMs : firstMs;
    // The offsets of a polled group were true when they were read, and may have moved on since.
    boolean polled = report.polledAt().isPresent();
    long readMs = report.polledAt().orElse(nowMs);
    // Brokers leave out the offsets in topics that the user may not describe.
    boolean complete = !polled || !positions.isEmpty() || report.members() > 0;
    boolean exact = complete;
    long records = 0;
    long behindMs = 0;
    long arrivedMs = 0;
    for (GroupPosition position : positions.values()) {
      TopicPartition partition = position.partition();
      if (!leaders.exists(partition)) {
        continue; // The topic was deleted; its offsets follow.
      }
      Optional<LogState> log = leaders.log(partition);
      log.ifPresent(state -> ends.onSeen(partition, state.end(), state.seenMs()));
      PartitionLag one =
          log.map(state -> position.lag(state, ends, readMs))
              .orElse(polled ? null : known.get(partition));
      if (one == null) {
        complete = false;
        exact = false; // There is no leader that could tell.
        continue;
      }
      // A node soon corrects a time between two known records, but a user without Read never can.
      lags.put(partition, polled && position.isEstimated() ? one.asEstimate() : one);
      exact &= one.exact();
      records += one.records();
      behindMs = Math.max(behindMs, one.behindMs());
      arrivedMs = Math.max(arrivedMs, one.records() > 0 ? position.arrivedMs() : 0);
    }
    known = lags;
    if (exact || (!polled && nowMs > firstMs + GUESS_MS)) {
      history.add(behindMs, nowMs);
    }
    Known told =
        exact || !polled ? Known.RECORDS_AND_AGE : complete ? Known.RECORDS : Known.NOTHING;
    String state = report.state();
    int members = report.members();

    lag =
        Optional.of(
            new GroupLag(
                name,
                state,
                report.protocol(),
                members,
                records,
                behindMs,
                history.steadyMs(behindMs),
                rate.perSecond(),
                exact && lags.values().stream().allMatch(PartitionLag::exact),
                trend(told, behindMs),
                GroupTrouble.of(name, report, arrivedMs, nowMs),
                lags,
                told));
  }

  private Trend trend(Known told, long behindMs) {
    if (report.state().equals(EMPTY) || report.members() == 0) {
      return Trend.NO_MEMBERS;
    }
    if (!report.state().equals(STABLE)) {
      return Trend.REBALANCING;
    }
    return told == Known.RECORDS_AND_AGE ? history.trend(behindMs) : Trend.UNKNOWN;
  }
}
