package io.gofka.client.consume;

import io.gofka.client.observe.Gauges;
import io.gofka.client.observe.Meters;
import io.gofka.client.observe.Metric;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The lag of each partition that a consumer has. The answers to fetches tell where a partition
 * ends. A consumer that is stuck or paused fetches nothing, so then the leaders are asked. Confined
 * to the client's event loop.
 */
final class LagGauges {
  /** An end that is older is asked for. */
  private static final long MAX_AGE_MS = 5_000;

  private record End(long offset, long askedAtMs) {}

  private final Gauges<TopicPartition> gauges;
  private final Function<List<TopicPartition>, Future<Map<TopicPartition, Long>>> askLeaders;
  private final Map<TopicPartition, End> ends = new HashMap<>();
  private long askAtMs = Long.MIN_VALUE;

  LagGauges(
      Meters meters, Function<List<TopicPartition>, Future<Map<TopicPartition, Long>>> askLeaders) {
    this.askLeaders = askLeaders;
    this.gauges =
        new Gauges<>(
            meters,
            Metric.CONSUMER_LAG,
            of -> List.of("topic", of.topic(), "partition", Integer.toString(of.partition())));
  }

  void onEnd(TopicPartition partition, long offset, long askedAtMs) {
    ends.put(partition, new End(offset, askedAtMs));
  }

  /**
   * @param nextOffsets of the first record that isn't done, for each partition that is read
   */
  void onTick(Map<TopicPartition, Long> nextOffsets, long nowMs) {
    ends.keySet().retainAll(nextOffsets.keySet());
    Map<TopicPartition, Long> lags = new HashMap<>();
    ends.forEach((of, end) -> lags.put(of, Math.max(0, end.offset - nextOffsets.get(of))));
    gauges.set(lags);
    List<TopicPartition> unknown =
        nextOffsets.keySet().stream()
            .filter(of -> !ends.containsKey(of) || nowMs - ends.get(of).askedAtMs >= MAX_AGE_MS)
            .toList();
    if (!unknown.isEmpty() && nowMs >= askAtMs) {
      askAtMs = Long.MAX_VALUE;
      askLeaders
          .apply(unknown)
          .onSuccess(found -> found.forEach((of, offset) -> onEnd(of, offset, nowMs)))
          .onComplete(any -> askAtMs = nowMs + MAX_AGE_MS);
    }
  }
}
