package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.tools.lag.GroupSample;
import io.gofka.tools.lag.GroupSample.Offsets;
import io.gofka.tools.lag.LagCause;
import io.gofka.tools.lag.LagWatch;
import io.gofka.tools.lag.NextRecord;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Watches the groups whose pages are open, to tell why they lag. A watch outlives its view, so that
 * a visitor can look at a record and come back. Each user has a separate watch, because records are
 * read with the user's permissions.
 */
final class LagCauses {
  private static final int MAX_WATCHES = 64;
  private static final long FORGET_MS = 300_000;

  /** Logs are read again after this time, because a transaction may have ended. */
  private static final long REREAD_MS = 10_000;

  /** The least pause between two reads, for each partition that was read. */
  private static final long PAUSE_PER_PARTITION_MS = 100;

  /** Reads what the logs have at these offsets. */
  interface Logs {
    Future<Map<TopicPartition, NextRecord>> nextRecords(
        Caller caller, Map<TopicPartition, Long> from);
  }

  private record Key(String group, String user) {}

  private static final class Watched {
    final LagWatch watch = new LagWatch();
    long sampledMs;
    boolean reading;
    long readMs;
    Map<TopicPartition, Long> readAt = Map.of();
    Map<TopicPartition, NextRecord> next = Map.of();
    Optional<LagCause> cause = Optional.empty();
  }

  private final Cluster cluster;
  private final Logs logs;

  /** The watch that was used longest ago is first. */
  private final Map<Key, Watched> watches = new LinkedHashMap<>(MAX_WATCHES, 1, true);

  LagCauses(Cluster cluster, Logs logs) {
    this.cluster = cluster;
    this.logs = logs;
  }

  /** Takes a sample. Empty for a share group, and for a group that was never seen with members. */
  Optional<LagCause> onShown(GroupLag group, ReportedGroup report, Members members, Caller caller) {
    if (report.type().equals("share")
        || report.who().isEmpty()
        || !coordinatorAnswers(group.group())) {
      return Optional.empty();
    }
    Watched watched = watchOf(new Key(group.group(), caller.id()));
    watched.watch.onSample(sample(report, members), watched.sampledMs);
    if (report.members() == 0 && watched.watch.watchedMs() < LagWatch.MIN_WATCH_MS) {
      return Optional.empty();
    }
    Map<TopicPartition, Long> standing = watched.watch.standingOffsets();
    maybeRead(watched, standing, caller);
    if (isRead(watched, standing)) {
      watched.cause = Optional.of(watched.watch.cause(watched.next));
    }
    return watched.cause;
  }

  /** The last report of a lost coordinator would look like a group that stands still. */
  private boolean coordinatorAnswers(String group) {
    return cluster.nodes().values().stream()
        .anyMatch(
            node ->
                node.lost().isEmpty() && node.section(ReportedGroup.SECTION).containsKey(group));
  }

  private Watched watchOf(Key key) {
    long nowMs = cluster.nowMs();
    watches.values().removeIf(old -> Math.abs(nowMs - old.sampledMs) > FORGET_MS);
    Watched watched = watches.computeIfAbsent(key, first -> new Watched());
    watched.sampledMs = nowMs;
    if (watches.size() > MAX_WATCHES) {
      watches.remove(watches.keySet().iterator().next());
    }
    return watched;
  }

  private GroupSample sample(ReportedGroup report, Members members) {
    Map<TopicPartition, Long> committed = new HashMap<>();
    members.assigned().forEach(partition -> committed.put(partition, GroupSample.NOT_COMMITTED));
    report
        .positions()
        .forEach(
            (topic, positions) ->
                positions.forEach(
                    (number, position) ->
                        committed.put(new TopicPartition(topic, number), position.offset())));
    LeaderReports leaders = new LeaderReports(cluster);
    committed.keySet().removeIf(partition -> !leaders.exists(partition));
    Map<TopicPartition, Offsets> measured = new HashMap<>();
    committed.forEach(
        (partition, offset) ->
            leaders
                .log(partition)
                .ifPresent(
                    log ->
                        measured.put(
                            partition,
                            new Offsets(
                                offset, log.start(), log.end(), members.nameOf(partition)))));
    return new GroupSample(report.members() > 0, measured, committed.size() - measured.size());
  }

  private static boolean isRead(Watched watched, Map<TopicPartition, Long> standing) {
    return watched.readAt.entrySet().containsAll(standing.entrySet());
  }

  private void maybeRead(Watched watched, Map<TopicPartition, Long> standing, Caller caller) {
    long pauseMs =
        PAUSE_PER_PARTITION_MS * watched.readAt.size()
            + (isRead(watched, standing) ? REREAD_MS : 0);
    if (standing.isEmpty()
        || watched.reading
        || Math.abs(cluster.nowMs() - watched.readMs) < pauseMs) {
      return;
    }
    watched.reading = true;
    logs.nextRecords(caller, standing)
        .otherwise(Map.of()) // The cause then says that the record could not be read.
        .onSuccess(
            next -> {
              watched.reading = false;
              watched.readMs = cluster.nowMs();
              watched.readAt = standing;
              watched.next = next;
            });
  }
}
