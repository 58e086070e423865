package io.gofka.client.admin;

import io.gofka.client.connection.Cluster;
import io.gofka.client.fetch.FetchListener;
import io.gofka.client.fetch.FetchSettings;
import io.gofka.client.fetch.Fetcher;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;

/**
 * Finds out when the first record from an offset on was written, for many offsets in many
 * partitions. Fetches as little as possible, since whole batches come. Confined to the client's
 * event loop.
 */
public final class FirstRecords implements FetchListener {
  private static final int MAX_BYTES = 8 * 1024 * 1024;
  private static final int MAX_PARTITION_BYTES = 16 * 1024;

  /** What can't be read in this time isn't waited for. */
  private static final int MAX_MS = 10_000;

  /**
   * @param from offset
   * @param end first offset that isn't of interest
   */
  public record Range(TopicPartition partition, long from, long end) {}

  /**
   * What was found; ranges that can't be read are in neither.
   *
   * @param timesMs timestamps
   * @param empty ranges without any record: there are control records only, or none of that key is
   *     left
   */
  public record Found(Map<Range, Long> timesMs, Set<Range> empty) {}

  private final Cluster cluster;

  /** The lowest offset of each partition first. */
  private final Map<TopicPartition, Queue<Range>> open = new HashMap<>();

  private final Found found = new Found(new HashMap<>(), new HashSet<>());
  private final Map<TopicPartition, OptionalLong> offsets = new HashMap<>();
  private final Promise<Found> answer = Promise.promise();
  private final Fetcher fetcher;

  private FirstRecords(Cluster cluster, Collection<Range> ranges, boolean readCommitted) {
    this.cluster = cluster;
    ranges.stream()
        .sorted(Comparator.comparingLong(Range::from))
        .forEach(
            range -> open.computeIfAbsent(range.partition, first -> new ArrayDeque<>()).add(range));
    this.fetcher =
        new Fetcher(
            cluster,
            new FetchSettings(
                1,
                MAX_BYTES,
                FetchSettings.defaults().maxWaitMs(),
                MAX_PARTITION_BYTES,
                readCommitted,
                ""),
            this);
  }

  /** Never fails. */
  static Future<Found> find(Cluster cluster, Collection<Range> ranges) {
    return ranges.isEmpty()
        ? Future.succeededFuture(new Found(Map.of(), Set.of()))
        : new FirstRecords(cluster, ranges, true).run();
  }

  /**
   * The offset of each range's first record; empty for a range without records. Never fails: a
   * partition that can't be read is missing.
   *
   * @param ranges at most one in each partition
   */
  public static Future<Map<TopicPartition, OptionalLong>> offsets(
      Cluster cluster, Collection<Range> ranges, boolean readCommitted) {
    Map<TopicPartition, OptionalLong> all = new HashMap<>();
    ranges.stream()
        .filter(range -> range.from >= range.end)
        .forEach(range -> all.put(range.partition, OptionalLong.empty()));
    List<Range> toRead = ranges.stream().filter(range -> range.from < range.end).toList();
    if (toRead.isEmpty()) {
      return Future.succeededFuture(all);
    }
    FirstRecords search = new FirstRecords(cluster, toRead, readCommitted);
    return search
        .run()
        .map(
            found -> {
              found.empty.forEach(range -> all.put(range.partition, OptionalLong.empty()));
              all.putAll(search.offsets);
              return all;
            });
  }

  private Future<Found> run() {
    long timer =
        cluster
            .loop()
            .vertx()
            .setTimer(cluster.faults().patienceMs(MAX_MS), late -> answer.tryComplete(found));
    open.forEach((partition, ranges) -> fetcher.seek(partition, ranges.element().from));
    return answer
        .future()
        .onComplete(
            done -> {
              cluster.loop().vertx().cancelTimer(timer);
              fetcher.close();
            });
  }

  /** What was fetched for one offset often has the records of the next ones. */
  @Override
  public void onRecords(TopicPartition partition) {
    Queue<Range> ranges = open.get(partition);
    while (!ranges.isEmpty()) {
      StoredRecord record = fetcher.take(partition);
      if (record == null) {
        break;
      }
      while (!ranges.isEmpty() && ranges.element().from <= record.offset()) {
        Range range = ranges.remove();
        if (record.offset() < range.end) {
          found.timesMs.put(range, record.timestampMs());
          offsets.put(partition, OptionalLong.of(record.offset()));
        } else {
          found.empty.add(range);
        }
      }
    }
    onPassed(partition);
  }

  @Override
  public void onPassed(TopicPartition partition) {
    Queue<Range> ranges = open.get(partition);
    long position = fetcher.position(partition);
    while (!ranges.isEmpty() && position >= ranges.element().end) {
      found.empty.add(ranges.remove());
    }
    if (ranges.isEmpty()) {
      close(partition);
    } else if (ranges.element().from > position) {
      fetcher.seek(partition, ranges.element().from);
    }
  }

  /** The record was deleted meanwhile; later ones may still be there. */
  @Override
  public void onOutOfRange(TopicPartition partition, long offset) {
    Queue<Range> ranges = open.get(partition);
    ranges.remove();
    if (ranges.isEmpty()) {
      close(partition);
    } else {
      fetcher.seek(partition, ranges.element().from);
    }
  }

  @Override
  public void onFailure(TopicPartition partition, Throwable cause) {
    close(partition);
  }

  private void close(TopicPartition partition) {
    fetcher.remove(partition);
    open.remove(partition);
    if (open.isEmpty()) {
      answer.tryComplete(found);
    }
  }
}
