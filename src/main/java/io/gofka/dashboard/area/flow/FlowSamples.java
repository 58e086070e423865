package io.gofka.dashboard.area.flow;

import io.gofka.dashboard.report.ReportedSample;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Some of the records that were written lately, which the browser shows as marks. Each stays for so
 * long that no viewer misses it. From one producer to one partition, there are at most {@link
 * #MAX_PER_SECOND}.
 */
final class FlowSamples {
  static final int MAX_PER_SECOND = 20;
  private static final long KEPT_MS = 1_000;

  private record Edge(String client, int partition) {}

  private record Sample(Edge edge, long offset, long atMs, JsonObject shown) {}

  private final boolean withKeys;
  private final Deque<Sample> samples = new ArrayDeque<>();
  private final Map<Integer, Set<Long>> known = new HashMap<>();
  private final Map<Edge, Integer> counts = new HashMap<>();

  /**
   * @param withKeys whether viewers may see what is in records
   */
  FlowSamples(boolean withKeys) {
    this.withKeys = withKeys;
  }

  /** A leader has reported some records of a partition; the same report may come again. */
  void add(int partition, List<ReportedSample> reported, long nowMs) {
    forget(nowMs);
    for (ReportedSample record : reported) {
      long offset = record.offset();
      Edge edge = new Edge(record.client(), partition);
      // By a clock that is ahead, the record would come from the future.
      long atMs = Math.min(nowMs, record.at());
      if (atMs <= nowMs - KEPT_MS
          || known(partition).contains(offset)
          || counts.getOrDefault(edge, 0) >= MAX_PER_SECOND) {
        continue;
      }
      JsonObject shown = new JsonObject().put("at", atMs).put("client", edge.client);
      if (withKeys) {
        record.key().ifPresent(key -> shown.put("key", key));
      }
      known(partition).add(offset);
      counts.merge(edge, 1, Integer::sum);
      samples.add(new Sample(edge, offset, atMs, shown));
    }
  }

  private Set<Long> known(int partition) {
    return known.computeIfAbsent(partition, first -> new HashSet<>());
  }

  private void forget(long nowMs) {
    samples.removeIf(
        sample -> {
          boolean old = sample.atMs <= nowMs - KEPT_MS;
          if (old) {
            known(sample.edge.partition).remove(sample.offset);
            counts.merge(sample.edge, -1, (count, one) -> count == 1 ? null : count + one);
          }
          return old;
        });
  }

  /** {@code {partition: {offset: {at, client, key}}}}. */
  JsonObject shown(long nowMs) {
    forget(nowMs);
    JsonObject partitions = new JsonObject();
    for (Sample sample : samples) {
      String partition = Integer.toString(sample.edge.partition);
      if (!partitions.containsKey(partition)) {
        partitions.put(partition, new JsonObject());
      }
      partitions.getJsonObject(partition).put(Long.toString(sample.offset), sample.shown);
    }
    return partitions;
  }

  /** How many records one mark stands for, when so many are written a second. */
  long recordsPerMark(double recordsPerSecond, long nowMs) {
    forget(nowMs);
    long marks = samples.size();
    return marks == 0 ? 1 : Math.max(1, Math.round(recordsPerSecond / marks));
  }
}
