package io.gofka.dashboard.area.group;

import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.FollowGroups.Followed;
import io.gofka.coordinator.group.message.FollowGroups.Part;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.report.LeaderReports.LogState;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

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

  /** Records that came between two measurements this far apart count as having come evenly. */
  private static final long MAX_GAP_MS = 130_000;

  /** Positions for which one measurement checks whether retention has overtaken them. */
  private static final int MAX_CHECKED = RecordTimes.MAX_RECORDS;

  private final Vertx vertx;
  private final Bus bus;
  private final Cluster cluster;
  private final RecordTimes times;
  private final GroupReport report = new GroupReport();
  private final Map<String, TrackedGroup> groups = new HashMap<>();
  private final Map<TopicPartition, LogState> logs = new HashMap<>();
  private final LogEnds ends = new LogEnds(MAX_GAP_MS);
  private Future<List<TopicLag>> latest = Future.succeededFuture(List.of());
  private long latestMs;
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
   * @param coordinated all groups of this broker
   */
  public Future<List<TopicLag>> measure(List<Followed> coordinated) {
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

  private Future<?> takePositions(List<Followed> coordinated) {
    Set<String> ids = coordinated.stream().map(Followed::groupId).collect(Collectors.toSet());
    List<String> gone = report.section().keySet().stream().filter(id -> !ids.contains(id)).toList();
    report.onFollowed(List.of(new Part(this, coordinated, gone)), cluster.image());
    return findShareOffsets(coordinated)
        .map(
            results -> {
              long nowMs = cluster.nowMs();
              report.onShareOffsets(results, nowMs);
              groups.keySet().retainAll(ids);
              report
                  .section()
                  .forEach(
                      (id, group) ->
                          groups.computeIfAbsent(id, TrackedGroup::new).onReport(group, nowMs));
              return null;
            });
  }

  private Future<List<DescribeShareOffsets.Result>> findShareOffsets(List<Followed> coordinated) {
    List<DescribeShareOffsets.Query> queries =
        coordinated.stream()
            .filter(group -> group.type().equals(GroupType.SHARE.toString()))
            .map(group -> new DescribeShareOffsets.Query(group.groupId(), Optional.empty()))
            .toList();
    return queries.isEmpty()
        ? Future.succeededFuture(List.of())
        : bus.request(GroupAddresses.SHARE_GROUP_OFFSETS, new DescribeShareOffsets(queries))
            .timeout(MAX_OFFSETS_WAIT_MS, TimeUnit.MILLISECONDS)
            .otherwise(List.of());
  }

  /** A partition with a leader. */
  private record Led(TopicPartition partition, PartitionId id) {}

  /** One request for each leader, so that one that hangs doesn't hold up the answers of others. */
  private Future<?> findEnds() {
    ClusterImage image = cluster.image();
    Set<TopicPartition> read = new HashSet<>();
    groups.values().forEach(group -> group.positions().forEach(one -> read.add(one.partition())));
    Map<Integer, List<Led>> byLeader = new HashMap<>();
    Set<TopicPartition> existing = new HashSet<>();
    for (TopicPartition partition : read) {
      int index = partition.partition();
      image
          .topic(partition.topic())
          .filter(topic -> index < topic.partitions().size())
          .ifPresent(
              topic -> {
                existing.add(partition);
                byLeader
                    .computeIfAbsent(
                        topic.partitions().get(index).leader(), id -> new ArrayList<>())
                    .add(new Led(partition, new PartitionId(topic.id(), index)));
              });
    }
    logs.keySet().retainAll(existing);
    ends.retain(cluster.nowMs() - latestMs > MAX_GAP_MS ? Set.of() : existing);
    latestMs = cluster.nowMs();
    List<Future<?>> asked = new ArrayList<>();
    byLeader.forEach(
        (id, led) -> image.broker(id).ifPresent(broker -> asked.add(ask(broker, led))));
    return Future.join(asked)
        .timeout(MAX_ALL_OFFSETS_WAIT_MS, TimeUnit.MILLISECONDS)
        .otherwiseEmpty();
  }

  /** Some partitions after the others, so that the leader serves its clients in between. */
  private Future<Void> ask(BrokerImage leader, List<Led> led) {
    List<Led> some = led.subList(0, Math.min(led.size(), MAX_ASKED));
    return bus.request(
            GroupAddresses.END_OFFSETS, new FindEndOffsets(some.stream().map(Led::id).toList()))
        .timeout(MAX_OFFSETS_WAIT_MS, TimeUnit.MILLISECONDS)
        .compose(
            found -> {
              onEnds(leader, some, found);
              return some.size() == led.size()
                  ? Future.succeededFuture()
                  : ask(leader, led.subList(some.size(), led.size()));
            });
  }

  private void onEnds(BrokerImage leader, List<Led> led, List<EndOffset> found) {
    long nowMs = cluster.nowMs();
    for (int i = 0; i < found.size(); i++) {
      EndOffset end = found.get(i);
      if (end.error() == ErrorCode.NONE) {
        logs.put(
            led.get(i).partition(),
            new LogState(0, end.offset(), end.offset(), nowMs, 0, Map.of(), leader.nodeId()));
        ends.onSeen(led.get(i).partition(), end.offset(), nowMs);
      }
    }
  }

  private List<TopicLag> calculate() {
    long nowMs = cluster.nowMs();
    List<TopicLag> all = new ArrayList<>();
    groups.forEach((id, group) -> all.addAll(calculate(id, group, nowMs)));
    return all;
  }

  private List<TopicLag> calculate(String groupId, TrackedGroup group, long nowMs) {
    Map<String, TopicLag> topics = new HashMap<>();
    for (GroupPosition position : group.positions()) {
      LogState log = logs.get(position.partition());
      if (log != null) {
        PartitionLag lag = position.lag(log, ends, nowMs);
        String topic = position.partition().topic();
        topics.merge(
            topic,
            new TopicLag(groupId, group.report().members(), topic, lag.records(), lag.behindMs()),
            TopicLag::plus);
        if (position.mustAsk()) {
          times.want(log.leader(), position);
        }
      }
    }
    return List.copyOf(topics.values());
  }

  private Future<List<TopicLag>> withRecordTimes(List<TopicLag> estimated) {
    return times.isWanted()
        ? askForTimes()
            .timeout(MAX_TIMES_WAIT_MS, TimeUnit.MILLISECONDS)
            .otherwiseEmpty()
            .map(done -> calculate())
        : Future.succeededFuture(estimated);
  }

  /**
   * Leaders tell where their logs end, but not where they start. That shows in the answer for a
   * record's time, so the positions of groups that have stopped are asked for again, in turn.
   */
  private void checkOldest() {
    long nowMs = cluster.nowMs();
    groups.values().stream()
        .flatMap(group -> group.positions().stream())
        .filter(position -> position.mayBeDeleted(nowMs) && logs.containsKey(position.partition()))
        .sorted(Comparator.comparingLong(GroupPosition::checkedMs))
        .limit(MAX_CHECKED)
        .forEach(
            position -> {
              position.askAgain(nowMs);
              times.want(logs.get(position.partition()).leader(), position);
            });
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
