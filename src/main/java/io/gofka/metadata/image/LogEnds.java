package io.gofka.metadata.image;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Where all logs of a broker ended when its process stopped. The logs can't change before the
 * broker registers again.
 *
 * @param byTopic by topic id and partition: the log end offset, with the leader epoch of the last
 *     record. The offset is -1 if the broker couldn't read the log. Logs that end at offset 0 are
 *     left out.
 */
public record LogEnds(SortedMap<UUID, SortedMap<Integer, OffsetAndEpoch>> byTopic) {
  private static final OffsetAndEpoch EMPTY = new OffsetAndEpoch(0, -1);

  public LogEnds {
    SortedMap<UUID, SortedMap<Integer, OffsetAndEpoch>> copy = new TreeMap<>();
    byTopic.forEach(
        (id, ends) -> copy.put(id, Collections.unmodifiableSortedMap(new TreeMap<>(ends))));
    byTopic = Collections.unmodifiableSortedMap(copy);
  }

  /** A replica that the broker got after its stop is empty. */
  public OffsetAndEpoch of(TopicIdPartition partition) {
    Map<Integer, OffsetAndEpoch> ends = byTopic.get(partition.topicId());
    return ends == null ? EMPTY : ends.getOrDefault(partition.partition(), EMPTY);
  }

  @Override
  public String toString() {
    return "the log ends of " + byTopic.size() + " topics";
  }
}
