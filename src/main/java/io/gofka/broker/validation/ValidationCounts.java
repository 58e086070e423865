package io.gofka.broker.validation;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** What validation has found on this broker since its start. Thread-safe. */
public final class ValidationCounts {
  /** Beyond this number, the topic with the oldest finding is forgotten. */
  static final int MAX_TOPICS = 1_000;

  public static final int MAX_REASONS = 5;

  enum Outcome {
    REFUSED,
    STORED,
    UNCHECKED
  }

  /** The first finding in a batch. The text may quote the record. */
  public record Reason(long timestampMs, int partition, String clientId, String text) {}

  /**
   * @param refused invalid records whose batch was refused
   * @param stored invalid records that were only counted
   * @param unchecked records that could not be validated at the time
   * @param reasons the latest first
   */
  public record OfTopic(long refused, long stored, long unchecked, List<Reason> reasons) {
    public static final OfTopic NOTHING = new OfTopic(0, 0, 0, List.of());

    public OfTopic plus(OfTopic later) {
      return new OfTopic(
          refused + later.refused,
          stored + later.stored,
          unchecked + later.unchecked,
          Stream.concat(later.reasons.stream(), reasons.stream())
              .sorted(Comparator.comparingLong(Reason::timestampMs).reversed())
              .limit(MAX_REASONS)
              .toList());
    }
  }

  private final Map<UUID, OfTopic> topics = new LinkedHashMap<>(16, 0.75f, true);

  ValidationCounts() {}

  synchronized void add(UUID topicId, Outcome outcome, int records, Reason reason) {
    OfTopic added =
        switch (outcome) {
          case REFUSED -> new OfTopic(records, 0, 0, List.of(reason));
          case STORED -> new OfTopic(0, records, 0, List.of(reason));
          case UNCHECKED -> new OfTopic(0, 0, records, List.of(reason));
        };
    topics.merge(topicId, added, OfTopic::plus);
    if (topics.size() > MAX_TOPICS) {
      topics.remove(topics.keySet().iterator().next());
    }
  }

  synchronized Map<UUID, OfTopic> byTopicId() {
    return Map.copyOf(topics);
  }
}
