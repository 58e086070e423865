package io.gofka.chaos.traffic;

import io.gofka.client.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The latest acknowledged records that were found, and the latest that are lost. Neither is final:
 * an unclean election removes records that were read, and another one may bring them back. Part of
 * {@link Checker}.
 */
final class Findings {
  /** Of each kind. A found record that is older is not missed when its log loses it. */
  static final int MOST = 200_000;

  private record Id(String producer, long number) {}

  private record Found(String producer, long number, TopicPartition partition, long offset) {}

  private final Deque<Found> found = new ArrayDeque<>();
  private final Set<Id> lost = new LinkedHashSet<>();
  private long numLost;

  long numLost() {
    return numLost;
  }

  void onFound(String producer, long number, TopicPartition partition, long offset) {
    found.add(new Found(producer, number, partition, offset));
    if (found.size() > MOST) {
      found.remove();
    }
  }

  void onLost(String producer, long number) {
    numLost++;
    lost.add(new Id(producer, number));
    if (lost.size() > MOST) {
      lost.remove(lost.iterator().next());
    }
  }

  /** A record was read that nobody waits for. */
  void onUnexpected(String producer, long number, TopicPartition partition, long offset) {
    if (lost.remove(new Id(producer, number))) {
      numLost--;
      onFound(producer, number, partition, offset);
    }
  }

  /**
   * The partition has lost what was read from this offset on.
   *
   * @return the highest number of each producer that is left
   */
  Map<String, Long> onTruncated(TopicPartition partition, long offset) {
    Map<String, Long> lastNumbers = new HashMap<>();
    for (Found record : found) {
      if (record.partition.equals(partition) && record.offset >= offset) {
        onLost(record.producer, record.number);
      } else if (record.partition.equals(partition)) {
        lastNumbers.merge(record.producer, record.number, Math::max);
      }
    }
    found.removeIf(record -> record.partition.equals(partition) && record.offset >= offset);
    return lastNumbers;
  }

  void onTopicGone(String topic) {
    found.removeIf(record -> record.partition.topic().equals(topic));
  }
}
