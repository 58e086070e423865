package io.gofka.client.fetch;

import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.value.Place;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a reader wants of a topic.
 *
 * @param partition empty for all
 * @param to empty for no end
 */
record ReadRange(String topic, OptionalInt partition, Place from, Optional<Place> to) {
  /**
   * The range in each partition.
   *
   * @param ends {@link RecordMixer#NO_END} for no end
   */
  record Offsets(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {}

  /** Whether partitions that are added to the topic later belong to it. */
  boolean grows() {
    return partition.isEmpty() && to.isEmpty();
  }

  /**
   * Finds the offsets as they are now.
   *
   * <p>Fails with UNKNOWN_TOPIC_OR_PARTITION when there is no such topic or partition.
   */
  Future<Offsets> find(Cluster cluster, OffsetLookup lookup) {
    return cluster
        .refreshNow(topic)
        .map(layout -> partitions(layout.partitions()))
        .compose(
            partitions ->
                ends(lookup, partitions)
                    .compose(
                        ends ->
                            lookup
                                .find(partitions, from)
                                .map(starts -> new Offsets(starts, ends))));
  }

  private List<TopicPartition> partitions(List<PartitionLayout> all) {
    if (partition.isEmpty()) {
      return all.stream().map(PartitionLayout::partition).toList();
    }
    int index = partition.getAsInt();
    if (index < 0 || index >= all.size()) {
      throw new ApiException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
          "%s has no partition %s, %s"
              .formatted(
                  topic,
                  index,
                  all.size() == 1 ? "only partition 0" : "only 0 to " + (all.size() - 1)));
    }
    return List.of(all.get(index).partition());
  }

  private Future<Map<TopicPartition, Long>> ends(
      OffsetLookup lookup, Collection<TopicPartition> partitions) {
    if (to.isEmpty()) {
      Map<TopicPartition, Long> none = new HashMap<>();
      partitions.forEach(one -> none.put(one, RecordMixer.NO_END));
      return Future.succeededFuture(none);
    }
    return lookup.findEnd(partitions, to.get());
  }
}
