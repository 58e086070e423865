package io.gofka.log.shard.append;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.WatchProducers.Counted;
import io.gofka.log.message.WatchProducers.Writer;
import io.gofka.log.message.WatchProducers.Written;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the records that each client appends to each partition of some topics. */
final class ProducerCounts {
  /** Clients and partitions that are counted from one request to the next. */
  static final int MAX_WRITERS = 5_000;

  static final Counted NONE = new Counted(List.of());

  private final Set<String> topics;
  private final Map<Writer, Long> records = new HashMap<>();

  ProducerCounts(Set<String> topics) {
    this.topics = topics;
  }

  Set<String> topics() {
    return topics;
  }

  void add(TopicIdPartition partition, String clientId, long count) {
    if (topics.contains(partition.topic())) {
      Writer writer = new Writer(partition.topic(), partition.partition(), clientId);
      if (records.size() < MAX_WRITERS || records.containsKey(writer)) {
        records.merge(writer, count, Long::sum);
      }
    }
  }

  /** What was counted since the last call. */
  Counted take() {
    List<Written> written =
        records.entrySet().stream()
            .map(each -> new Written(each.getKey(), each.getValue()))
            .toList();
    records.clear();
    return new Counted(written);
  }
}
