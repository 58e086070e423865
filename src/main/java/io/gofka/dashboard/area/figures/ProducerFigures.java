package io.gofka.dashboard.area.figures;

import io.gofka.log.message.WatchProducers.Counted;
import io.gofka.log.message.WatchProducers.Writer;
import io.gofka.log.message.WatchProducers.Written;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The section {@code producers}. */
final class ProducerFigures {
  /**
   * Rates are those of this time, so that a client that writes now and then doesn't come and go.
   */
  static final long WINDOW_MS = 5_000;

  private final Deque<Step> steps = new ArrayDeque<>();

  /** What was written until {@code atMs}, since the step before. */
  private record Step(long atMs, List<Written> written) {}

  /**
   * Returns the section.
   *
   * @param shards what was written since the last call
   * @param nowMs monotonic
   */
  Map<String, Map<String, Map<Integer, Double>>> measured(List<Counted> shards, long nowMs) {
    steps.add(new Step(nowMs, shards.stream().flatMap(shard -> shard.written().stream()).toList()));
    while (nowMs - steps.getFirst().atMs() > WINDOW_MS) {
      steps.remove();
    }
    long beganMs = steps.getFirst().atMs();
    Map<Writer, Long> records = new HashMap<>();
    for (Step step : steps) {
      if (step.atMs() > beganMs) { // Those of the first one were written before the time begins.
        step.written().forEach(each -> records.merge(each.writer(), each.records(), Long::sum));
      }
    }
    long durationMs = Math.max(Rate.WINDOW_MS, nowMs - beganMs);
    Map<String, Map<String, Map<Integer, Double>>> topics = new HashMap<>();
    records.forEach(
        (writer, count) ->
            topics
                .computeIfAbsent(writer.topic(), first -> new HashMap<>())
                .computeIfAbsent(writer.clientId(), first -> new HashMap<>())
                .put(writer.partition(), Rate.of(count, durationMs)));
    return topics;
  }
}
