package io.gofka.client.fetch;

import io.gofka.client.connection.Cluster;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A range of offsets in each of some partitions, of any topics.
 *
 * @param ends the first offset that isn't read, for each partition of {@code starts}
 */
public record OffsetRanges(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends)
    implements Range {
  public static OffsetRanges withoutEnd(Map<TopicPartition, Long> starts) {
    Map<TopicPartition, Long> ends = new HashMap<>(starts);
    ends.replaceAll((partition, start) -> RecordMixer.NO_END);
    return new OffsetRanges(starts, ends);
  }

  @Override
  public Future<OffsetRanges> find(Cluster cluster, OffsetLookup lookup) {
    return Future.succeededFuture(this);
  }

  @Override
  public Optional<String> growingTopic() {
    return Optional.empty();
  }
}
