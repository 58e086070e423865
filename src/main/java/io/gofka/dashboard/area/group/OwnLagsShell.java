package io.gofka.dashboard.area.group;

import io.gofka.common.ErrorCode;
import io.gofka.common.internals.Contexts;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.ListOffsetsInUse.OffsetsInUse;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.dashboard.area.group.OwnGroup.Reading;
import io.gofka.dashboard.area.group.ReadLogs.Led;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The lag of the groups that this broker coordinates, for its metrics. It is calculated as in
 * {@link GroupLags}, but needs no reports, which cost every node something four times a second:
 * each measurement asks the leaders once where their logs end.
 */
public final class OwnLagsShell {
  /** A broker that takes longer counts with the offsets of its last answer. */
  private static final long MAX_OFFSETS_WAIT_MS = 1_000;

  /** The same for all questions of a measurement; Prometheus waits 10 seconds by default. */
  private static final long MAX_ALL_OFFSETS_WAIT_MS = 4_000;

  /** Partitions in one question for their ends. */
  private static final int MAX_ASKED = 250;

  /** Record times that come later count from the next measurement on. */
  private static final long MAX_TIMES_WAIT_MS = 100;

  /** Positions for which one measurement checks whether retention has overtaken them. */
  private static final int MAX_CHECKED = RecordTimes.MAX_RECORDS;

  private final Vertx vertx;
  private final Bus bus;
  private final Cluster cluster;
  private final RecordTimes times;
  private final ReadLogs logs = new ReadLogs();
  private final ShareStarts shares = new ShareStarts();
  private Map<String, OwnGroup> groups = new HashMap<>();
  private Future<List<TopicLag>> latest = Future.succeededFuture(List.of());
  private long timer = -1;

  public OwnLagsShell(Vertx vertx, Bus bus, Cluster cluster) {
    this.vertx = vertx;
    this.bus = bus;
    this.cluster = cluster;
    this.times = new RecordTimes(cluster);
  }

  /**
   * A caller that comes during a measurement gets the result of that one.
   *
   * @param coordinated the groups of this broker that have offsets, and its share groups
   */
  public Future<List<TopicLag>> measure(List<OffsetsInUse> coordinated) {
    if (latest.isComplete()) {
      latest =
          takePositions(coordinated)
              .compose(done -> findEnds())
              .map(done -> calculate())
              .compose(this::withRecordTimes)
              .andThen(done -> checkOldest());
    }
    return latest;
  }

  private Future<?> takePositions(List<OffsetsInUse> coordinated) {
    Map<String, OwnGroup> before = groups;
    groups = new LinkedHashMap<>(2 * coordinated.size());
    List<String> shareGroups =
        coordinated.stream().filter(OffsetsInUse::isShareGroup).map(OffsetsInUse::groupId).toList();
    coordinated.forEach(listed -> take(listed, before));
    before.keySet().forEach(shares::remove);
    before.values().forEach(OwnGroup::close);
    return shareGroups.isEmpty() ? Future.succeededFuture() : takeShareStarts(shareGroups);
  }

  /** Moves the group from the groups of the last measurement to those of this measurement. */
  private void take(OffsetsInUse listed, Map<String, OwnGroup> before) {
    String groupId = listed.groupId();
    OwnGroup group =
        groups.computeIfAbsent(
            groupId, id -> before.containsKey(id) ? before.remove(id) : new OwnGroup(id, logs));
    group.setMembers(listed.members());
    if (listed.isShareGroup()) {
      group.onShareStarts(shares.of(groupId));
    } else {
      shares.remove(groupId);
      group.onOffsets(listed.offsets(), cluster.image());
    }
  }

  private Future<Void> takeShareStarts(List<String> groupIds) {
    List<DescribeShareOffsets.Query> queries =
        groupIds.stream().map(id -> new DescribeShareOffsets.Query(id, Optional.empty())).toList();
    return Contexts.timeout(
            bus.request(GroupAddresses.SHARE_GROUP_OFFSETS, new DescribeShareOffsets(queries)),
            MAX_OFFSETS_WAIT_MS)
        .otherwise(List.of())
        .map(
            results -> {
              for (String changed : shares.onAnswer(results, cluster.nowMs())) {
                groups.get(changed).onShareStarts(shares.of(changed));
              }
              return null;
            });
  }

  /** One request for each leader, so that one that hangs doesn't hold up the answers of others. */
  private Future<?> findEnds() {
    ClusterImage image = cluster.image();
    List<Future<?>> asked = new ArrayList<>();
    logs.byLeader(image, cluster.nowMs())
        .forEach((id, led) -> image.broker(id).ifPresent(broker -> asked.add(ask(broker, led, 0))));
    return Contexts.waitFor(Future.join(asked), MAX_ALL_OFFSETS_WAIT_MS);
  }

  /** Some partitions after the others, so that the leader serves its clients in between. */
  private Future<Void> ask(BrokerImage leader, Led led, int first) {
    int end = Math.min(led.ids().size(), first + MAX_ASKED);
    return Contexts.timeout(
            bus.request(
                GroupAddresses.END_OFFSETS, new FindEndOffsets(led.ids().subList(first, end))),
            MAX_OFFSETS_WAIT_MS)
        .compose(
            found -> {
              onEnds(leader, led.logs().subList(first, end), found);
              return end == led.ids().size() ? Future.succeededFuture() : ask(leader, led, end);
            });
  }

  private void onEnds(BrokerImage leader, List<ReadLogs.Log> asked, List<EndOffset> found) {
    long nowMs = cluster.nowMs();
    for (int i = 0; i < found.size(); i++) {
      EndOffset end = found.get(i);
      if (end.error() == ErrorCode.NONE) {
        logs.onEnd(asked.get(i), end.offset(), leader.nodeId(), nowMs);
      }
    }
  }

  private List<TopicLag> calculate() {
    long nowMs = cluster.nowMs();
    List<TopicLag> all = new ArrayList<>(groups.size());
    groups.values().forEach(group -> group.calculate(all, times, nowMs));
    return all;
  }

  private Future<List<TopicLag>> withRecordTimes(List<TopicLag> estimated) {
    return times.isDue()
        ? Contexts.waitFor(askForTimes(), MAX_TIMES_WAIT_MS).map(done -> calculate())
        : Future.succeededFuture(estimated);
  }

  /**
   * Leaders tell where their logs end, but not where they start. That shows in the answer for a
   * record's time, so the positions of groups that have stopped are asked for again, in turn.
   */
  private void checkOldest() {
    long nowMs = cluster.nowMs();
    List<Reading> due = new ArrayList<>();
    for (OwnGroup group : groups.values()) {
      for (Reading reading : group.readings()) {
        if (reading.position().mayBeDeleted(nowMs) && reading.log().state().isPresent()) {
          due.add(reading);
        }
      }
    }
    due.sort(Comparator.comparingLong(reading -> reading.position().checkedMs()));
    for (Reading reading : due.subList(0, Math.min(due.size(), MAX_CHECKED))) {
      reading.position().askAgain(nowMs);
      times.want(reading.log().state().orElseThrow().leader(), reading.position());
    }
    askForTimes();
  }

  /** Goes on between measurements: a question has only some records. */
  private Future<?> askForTimes() {
    Future<?> answered = times.ask();
    vertx.cancelTimer(timer);
    if (times.isWanted()) {
      timer = vertx.setTimer(RecordTimes.PAUSE_MS / 2, due -> askForTimes());
    }
    return answered;
  }
}
