package io.gofka.client.fetch;

import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.value.Place;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a reader wants of a topic.
 *
 * @param partition empty for all
 * @param to empty for no end
 */
record ReadRange(String topic, OptionalInt partition, Place from, Optional<Place> to)
    implements Range {
  @Override
  public Optional<String> growingTopic() {
    return partition.isEmpty() && to.isEmpty() ? Optional.of(topic) : Optional.empty();
  }

  /** Fails with UNKNOWN_TOPIC_OR_PARTITION when there is no such topic or partition. */
  @Override
  public Future<OffsetRanges> find(Cluster cluster, OffsetLookup lookup) {
    return cluster
        .refreshNow(topic)
        .map(layout -> partitions(layout.partitions()))
        .compose(
            partitions ->
                to.isEmpty()
                    ? lookup.find(partitions, from).map(OffsetRanges::withoutEnd)
                    : lookup
                        .findEnd(partitions, to.get())
                        .compose(
                            ends ->
                                lookup
                                    .find(partitions, from)
                                    .map(starts -> new OffsetRanges(starts, ends))));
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
}
