package io.gofka.dashboard.remote;

import io.gofka.client.connection.Fault;
import io.gofka.client.fetch.LeaderOffsets;
import io.gofka.client.fetch.LeaderOffsets.Question;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Gap;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The first and the end offsets of the partitions that one broker leads. A broker that leads
 * nothing is asked, too: the answer shows that it can be reached.
 */
final class PolledOffsets {
  private static final int MS_PER_PARTITION = 2;
  private static final long MAX_PAUSE_MS = 10_000;

  /** A rate of a shorter time would mostly show how producers batch. */
  private static final long LEAST_RATE_MS = 1_000;

  /**
   * @param end the high watermark
   * @param recordsPerSecond empty until the end was read twice
   */
  record Log(long start, long end, OptionalDouble recordsPerSecond) {}

  private final Source source;
  private final int brokerId;
  private final Poll poll;
  private Set<TopicIdPartition> led = Set.of();
  private Map<TopicIdPartition, Log> logs = Map.of();
  private Optional<Gap> refused = Optional.empty();
  private long askedAtMs;

  PolledOffsets(Source source, int brokerId) {
    this.source = source;
    this.brokerId = brokerId;
    this.poll = new Poll(source.clock(), "The offsets on broker " + brokerId + " are unknown.");
  }

  Poll state() {
    return poll;
  }

  /** Returns whether the broker leads other partitions than before. */
  boolean onLeading(Set<TopicIdPartition> partitions) {
    if (led.equals(partitions)) {
      return false;
    }
    led = partitions;
    logs = new HashMap<>(logs);
    logs.keySet().retainAll(led);
    poll.hurry();
    return true;
  }

  Future<Void> poll() {
    long pauseMs =
        Math.min(MAX_PAUSE_MS, Math.max(Poll.QUICK_MS, (long) led.size() * MS_PER_PARTITION));
    return poll.every(pauseMs, this::read);
  }

  /** In the other order, a first offset could lie behind its end. */
  private Future<Void> read() {
    Set<TopicIdPartition> asked = led;
    List<TopicPartition> partitions = asked.stream().map(TopicIdPartition::topicPartition).toList();
    int timeoutMs = (int) Poll.OVERDUE_MS;
    return ask(Question.starts(partitions, timeoutMs))
        .compose(
            starts -> {
              long atMs = source.clock().timestampMs();
              return ask(Question.highWatermarks(partitions, timeoutMs))
                  .map(ends -> onAnswers(asked, starts, ends, atMs));
            });
  }

  private Future<LeaderOffsets> ask(Question question) {
    return source.ask(tools -> tools.topics().offsetsOn(brokerId, question));
  }

  private Void onAnswers(
      Set<TopicIdPartition> asked, LeaderOffsets first, LeaderOffsets last, long atMs) {
    SortedMap<TopicPartition, ErrorCode> errors = new TreeMap<>();
    Map<TopicPartition, Long> starts = offsets(first, errors);
    Map<TopicPartition, Long> ends = offsets(last, errors);
    Map<TopicIdPartition, Log> next = new HashMap<>();
    for (TopicIdPartition partition : asked) {
      Long start = starts.get(partition.topicPartition());
      Long end = ends.get(partition.topicPartition());
      if (start != null && end != null && led.contains(partition)) {
        next.put(partition, new Log(start, end, rate(partition, end, atMs - askedAtMs)));
      }
    }
    logs = next;
    askedAtMs = atMs;
    refused =
        errors.values().stream()
            .findFirst()
            .map(
                error ->
                    Gaps.of(
                        "The offsets of " + Fault.names(errors.keySet()) + " are unknown.", error))
            .flatMap(gap -> Gaps.partial(gap.why()));
    return null;
  }

  private static Map<TopicPartition, Long> offsets(
      LeaderOffsets answer, Map<TopicPartition, ErrorCode> errors) {
    errors.putAll(answer.errors());
    Map<TopicPartition, Long> offsets = new HashMap<>();
    answer
        .offsets()
        .forEach(
            (partition, offset) -> {
              if (offset < 0) {
                errors.put(partition, ErrorCode.OFFSET_NOT_AVAILABLE);
              } else {
                offsets.put(partition, offset);
              }
            });
    return offsets;
  }

  private OptionalDouble rate(TopicIdPartition partition, long end, long passedMs) {
    Log before = logs.get(partition);
    if (before == null || end < before.end()) {
      return OptionalDouble.empty();
    }
    return passedMs < LEAST_RATE_MS
        ? before.recordsPerSecond()
        : OptionalDouble.of(1_000.0 * (end - before.end()) / passedMs);
  }

  /** The same object until something changes; empty without a current answer. */
  Map<TopicIdPartition, Log> logs() {
    return poll.gap().isPresent() ? Map.of() : logs;
  }

  /** Wall-clock time from before the ends were read; 0 until the first answer. */
  long askedAtMs() {
    return askedAtMs;
  }

  Optional<Gap> gap() {
    return poll.gap().or(() -> refused);
  }
}
