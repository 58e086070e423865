package io.gofka.client.admin;

import io.gofka.client.GroupLag;
import io.gofka.client.admin.FirstRecords.Found;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.client.admin.ProgressReader.Listed;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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
    return measured(group, waitedFor -> {})
        .compose(
            first ->
                first.isComplete()
                    ? Future.succeededFuture(first.lag())
                    : calls.repeat(
                        ApiKey.LIST_OFFSETS,
                        () -> measured(group, waitedFor -> {}).map(MeasuredLag::complete)));
  }

  /**
   * @param skipped gets the faults of the partitions that can't be measured
   */
  public Future<MeasuredLag> measured(String group, Consumer<Fault> skipped) {
    return offsets
        .of(group, false)
        .compose(
            progress ->
                progress.offsets().isEmpty()
                    ? groups.group(group).map(NONE)
                    : lags(List.of(progress), skipped).map(lags -> lags.get(0)));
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
              return lags(found.stream().map(Listed::progress).toList(), skipped)
                  .map(
                      lags ->
                          IntStream.range(0, found.size())
                              .mapToObj(i -> new GroupWithLag(found.get(i).group(), lags.get(i)))
                              .toList());
            });
  }

  /** In the same order. A partition is asked for once, however many groups read it. */
  private Future<List<MeasuredLag>> lags(List<GroupProgress> progress, Consumer<Fault> skipped) {
    return calls.repeat( // A topic may be deleted meanwhile.
        ApiKey.LIST_OFFSETS, () -> existing(progress).compose(left -> measure(left, skipped)));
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

  private Future<List<MeasuredLag>> measure(List<GroupProgress> progress, Consumer<Fault> skipped) {
    return ranges(progress, skipped)
        .compose(
            ranges ->
                times
                    .find(ranges.stream().map(LagReader::unread).toList())
                    .map(first -> calculate(progress, ranges, first)));
  }

  private static List<MeasuredLag> calculate(
      List<GroupProgress> progress, List<Map<TopicPartition, Range>> ranges, Found first) {
    long nowMs = Clock.SYSTEM.timestampMs();
    List<MeasuredLag> lags = new ArrayList<>();
    for (int i = 0; i < progress.size(); i++) {
      GroupProgress group = progress.get(i);
      GroupLag uncorrected = GroupLags.of(group.offsets(), ranges.get(i), first, nowMs);
      GroupLag lag = GroupLags.corrected(uncorrected, group.lags());
      lags.add(
          new MeasuredLag(
              lag,
              GroupLags.withoutAge(lag, ranges.get(i), first),
              GroupLags.unmeasured(group.offsets(), ranges.get(i))));
    }
    return lags;
  }

  private static List<Range> unread(Map<TopicPartition, Range> ranges) {
    return ranges.values().stream().filter(range -> range.from() < range.end()).toList();
  }

  private Future<List<Map<TopicPartition, Range>>> ranges(
      List<GroupProgress> progress, Consumer<Fault> skipped) {
    Map<TopicPartition, Long> highest = new HashMap<>();
    progress.forEach(
        group -> group.offsets().forEach((each, offset) -> highest.merge(each, offset, Math::max)));
    return calls
        .ranges(highest.keySet(), true, skipped)
        .compose(
            known -> {
              Map<TopicPartition, Long> starts = known.starts();
              Map<TopicPartition, Long> ends = known.ends();
              List<TopicPartition> beyond =
                  ends.keySet().stream()
                      .filter(each -> highest.get(each) > ends.get(each))
                      .toList();
              return calls
                  .offsets(false)
                  .latest(beyond)
                  .map(
                      watermarks ->
                          progress.stream()
                              .map(one -> GroupLags.ranges(one.offsets(), starts, ends, watermarks))
                              .toList());
            });
  }
}
