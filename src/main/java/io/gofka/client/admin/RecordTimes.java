package io.gofka.client.admin;

import io.gofka.client.admin.FirstRecords.Found;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.client.connection.Cluster;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells when the first record from an offset on was written, in many partitions. That needs the
 * record itself, and so a whole batch. Of more than some partitions, only the oldest ones are
 * fetched; the others are estimated by their offsets at certain times.
 */
public final class RecordTimes {
  /** So many are fetched for one group. */
  private static final int MAX_FETCHED = 200;

  /** The first age that is asked for; each further one is twice as long. */
  private static final long FIRST_AGE_MS = 1_000;

  private static final long LAST_AGE_MS = Duration.ofDays(10_000).toMillis();

  private final Cluster cluster;
  private final OffsetLookup lookup;

  public RecordTimes(Cluster cluster) {
    this.cluster = cluster;
    this.lookup = new OffsetLookup(cluster, true).skipping(leavesTheTimeUnknown -> {});
  }

  /**
   * Every range with a record has a time, unless its leader can't read that record.
   *
   * @param groups the ranges of each group; those that several have are looked up once
   */
  public Future<Found> find(List<? extends Collection<Range>> groups) {
    Set<Range> ofLargeGroups = new HashSet<>();
    groups.stream().filter(ranges -> ranges.size() > MAX_FETCHED).forEach(ofLargeGroups::addAll);
    return estimate(ofLargeGroups)
        .compose(
            estimated -> {
              Comparator<Range> oldestFirst =
                  Comparator.comparingLong(range -> estimated.getOrDefault(range, 0L));
              return fetch(
                  groups.stream()
                      .flatMap(ranges -> ranges.stream().sorted(oldestFirst).limit(MAX_FETCHED))
                      .collect(Collectors.toSet()),
                  estimated);
            });
  }

  /** What can't be read, for instance because this user may not, is estimated. */
  private Future<Found> fetch(Set<Range> ranges, Map<Range, Long> estimated) {
    return FirstRecords.find(cluster, ranges)
        .compose(
            found -> {
              Set<Range> unknown = new HashSet<>(ranges);
              unknown.removeAll(found.timesMs().keySet());
              unknown.removeAll(found.empty());
              unknown.removeAll(estimated.keySet());
              return estimate(unknown)
                  .map(
                      more -> {
                        Map<Range, Long> times = new HashMap<>(estimated);
                        times.putAll(more);
                        times.putAll(found.timesMs());
                        return new Found(times, found.empty());
                      });
            });
  }

  /** The records are at least so old, and at most twice as old. */
  private Future<Map<Range, Long>> estimate(Set<Range> ranges) {
    long nowMs = Clock.SYSTEM.timestampMs();
    Map<Range, Long> times = new HashMap<>();
    ranges.forEach(range -> times.put(range, nowMs));
    return findOlder(FIRST_AGE_MS, nowMs, ranges, times).map(times);
  }

  private Future<Void> findOlder(
      long ageMs, long nowMs, Set<Range> ranges, Map<Range, Long> times) {
    if (ranges.isEmpty() || ageMs > LAST_AGE_MS) {
      return Future.succeededFuture();
    }
    long timeMs = nowMs - ageMs;
    Set<TopicPartition> partitions =
        ranges.stream().map(Range::partition).collect(Collectors.toSet());
    return lookup
        .atWhereReadable(partitions, timeMs)
        .compose(
            offsets -> {
              Set<Range> older = new HashSet<>(ranges);
              ranges.stream()
                  .filter(range -> !offsets.containsKey(range.partition()))
                  .forEach(times::remove);
              older.removeIf(range -> offsets.getOrDefault(range.partition(), 0L) <= range.from());
              older.forEach(range -> times.put(range, timeMs));
              return findOlder(2 * ageMs, nowMs, older, times);
            });
  }
}
