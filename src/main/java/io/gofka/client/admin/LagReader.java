package io.gofka.client.admin;

import io.gofka.client.GroupLag;
import io.gofka.client.admin.FirstRecords.Found;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.client.admin.ProgressReader.Listed;
import io.gofka.client.connection.Fault;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds out how far groups are behind, with some requests to each coordinator and leader. */
public final class LagReader {
  private static final MeasuredLag NONE =
      new MeasuredLag(new GroupLag(0, Duration.ZERO, List.of()), Set.of(), Map.of());

  private final AdminCalls calls;
  private final GroupReader groups;
  private final ProgressReader offsets;
  private final RecordTimes times;

  LagReader(AdminCalls calls, GroupReader groups, ProgressReader offsets) {
    this.calls = calls;
    this.groups = groups;
    this.offsets = offsets;
    this.times = new RecordTimes(calls.cluster());
  }

  /** Waits a while for what can't be measured. */
  Future<GroupLag> lag(String group) {
    return measured(group, false, waitedFor -> {})
        .compose(
            first ->
                first.isComplete()
                    ? Future.succeededFuture(first.lag())
                    : calls.repeat(
                        ApiKey.LIST_OFFSETS,
                        () -> measured(group, false, waitedFor -> {}).map(MeasuredLag::complete)));
  }

  /**
   * @param skipped gets the faults of the partitions that can't be measured
   */
  public Future<MeasuredLag> measured(String group, Consumer<Fault> skipped) {
    return measured(group, true, skipped);
  }

  private Future<MeasuredLag> measured(
      String group, boolean namesTransactions, Consumer<Fault> skipped) {
    return offsets
        .of(group, false)
        .compose(
            progress ->
                progress.offsets().isEmpty()
                    ? groups.group(group).map(NONE)
                    : lags(List.of(progress), namesTransactions, skipped).map(lags -> lags.get(0)));
  }

  /** Needs no leaders. Fails if there is no such group. */
  public Future<SortedMap<io.gofka.client.TopicPartition, Long>> committed(String group) {
    return offsets
        .of(group, false)
        .compose(
            progress ->
                progress.offsets().isEmpty()
                    ? groups.group(group).map(List.of(progress))
                    : existing(List.of(progress)))
        .map(
            left ->
                new MeasuredLag(
                        NONE.lag(), Set.of(), GroupLags.unmeasured(left.get(0).offsets(), Map.of()))
                    .committedOffsets());
  }

  /** Of all groups whose coordinators answer, in the order of their names. */
  public Future<List<GroupWithLag>> all(Consumer<Fault> skipped) {
    return groups
        .<Listed>fromReachableCoordinators(offsets::of, skipped)
        .compose(
            found -> {
              found.sort(Comparator.comparing(each -> each.group().name()));
              return lags(found.stream().map(Listed::progress).toList(), true, skipped)
                  .map(
                      lags ->
                          IntStream.range(0, found.size())
                              .mapToObj(i -> new GroupWithLag(found.get(i).group(), lags.get(i)))
                              .toList());
            });
  }

  /** In the same order. A partition is asked for once, however many groups read it. */
  private Future<List<MeasuredLag>> lags(
      List<GroupProgress> progress, boolean namesTransactions, Consumer<Fault> skipped) {
    return calls.repeat( // A topic may be deleted meanwhile.
        ApiKey.LIST_OFFSETS,
        () -> existing(progress).compose(left -> measure(left, namesTransactions, skipped)));
  }

  /** The broker keeps offsets of a deleted topic for a while. */
  private Future<List<GroupProgress>> existing(List<GroupProgress> progress) {
    Map<String, Future<Integer>> partitions = new TreeMap<>();
    progress.stream()
        .flatMap(group -> group.offsets().keySet().stream())
        .forEach(each -> partitions.computeIfAbsent(each.topic(), this::numberOfPartitions));
    Predicate<TopicPartition> gone =
        each -> each.partition() >= partitions.get(each.topic()).result();
    return Future.all(List.copyOf(partitions.values()))
        .map(known -> progress.stream().map(group -> group.without(gone)).toList());
  }

  private Future<Integer> numberOfPartitions(String topic) {
    return calls
        .cluster()
        .topic(topic)
        .map(layout -> layout.partitions().size())
        .recover(
            cause ->
                cause instanceof ApiException refused
                        && refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                    ? Future.succeededFuture(0)
                    : Future.failedFuture(cause));
  }

  /**
   * The ends of the logs that some groups read.
   *
   * @param written the first offsets and the high watermarks
   */
  private record Logs(OffsetRanges written, Map<TopicPartition, Long> lastStableOffsets) {
    Map<TopicPartition, UnreadOffsets> unreadBy(GroupProgress group) {
      return GroupLags.unread(group.offsets(), written, lastStableOffsets);
    }

    Map<TopicPartition, Long> withOpenTransactions() {
      Map<TopicPartition, Long> open = new HashMap<>(lastStableOffsets);
      open.entrySet().removeIf(it -> it.getValue() >= written.ends().get(it.getKey()));
      return open;
    }
  }

  /** In the order that {@link UnreadOffsets#of} needs. */
  private Future<Logs> logs(List<GroupProgress> progress, Consumer<Fault> skipped) {
    Set<TopicPartition> partitions = new HashSet<>();
    progress.forEach(group -> partitions.addAll(group.offsets().keySet()));
    return calls
        .ranges(partitions, false, skipped)
        .compose(
            written ->
                calls
                    .offsets(true)
                    .skipping(skipped)
                    .latest(written.ends().keySet())
                    .map(lastStableOffsets -> new Logs(written, lastStableOffsets)));
  }

  private Future<List<MeasuredLag>> measure(
      List<GroupProgress> progress, boolean namesTransactions, Consumer<Fault> skipped) {
    return logs(progress, skipped)
        .compose(
            logs -> {
              var named =
                  new HoldingTransactionReader(calls)
                      .at(namesTransactions ? logs.withOpenTransactions() : Map.of());
              Future<Found> first =
                  times.find(progress.stream().map(it -> toRead(logs.unreadBy(it))).toList());
              return Future.all(named, first)
                  .map(
                      both ->
                          progress.stream()
                              .map(group -> calculate(group, logs, first.result(), named.result()))
                              .toList());
            });
  }

  private static List<Range> toRead(Map<TopicPartition, UnreadOffsets> unread) {
    return GroupLags.readable(unread).values().stream()
        .filter(range -> range.from() < range.end())
        .toList();
  }

  private static MeasuredLag calculate(
      GroupProgress group,
      Logs logs,
      Found first,
      Map<TopicPartition, HoldingTransaction> transactions) {
    Map<TopicPartition, UnreadOffsets> unread = logs.unreadBy(group);
    Map<TopicPartition, Range> ranges = GroupLags.readable(unread);
    GroupLag uncorrected = GroupLags.of(group.offsets(), ranges, first, Clock.SYSTEM.timestampMs());
    GroupLag lag = GroupLags.corrected(uncorrected, group.lags());
    return new MeasuredLag(
        lag,
        GroupLags.withoutAge(lag, ranges, first),
        GroupLags.unmeasured(group.offsets(), ranges),
        GroupLags.heldBack(unread, logs.lastStableOffsets(), transactions));
  }
}
