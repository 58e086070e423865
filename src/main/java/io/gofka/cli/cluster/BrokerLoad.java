package io.gofka.cli.cluster;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.metadata.image.PartitionCount;
import java.util.List;
import java.util.stream.Stream;

/**
 * Numbers of partitions of one broker.
 *
 * @param leaders partitions that it leads
 * @param replicas partitions that it has a replica of
 * @param outOfSync replicas that are not in sync
 */
record BrokerLoad(PartitionCount leaders, PartitionCount replicas, PartitionCount outOfSync) {
  static BrokerLoad of(int brokerId, List<PartitionLayout> partitions) {
    List<PartitionLayout> own =
        partitions.stream().filter(each -> each.replicas().contains(brokerId)).toList();
    return new BrokerLoad(
        count(own.stream().filter(each -> each.leaderId() == brokerId)),
        count(own.stream()),
        count(own.stream().filter(each -> !each.isr().contains(brokerId))));
  }

  private static PartitionCount count(Stream<PartitionLayout> partitions) {
    return partitions
        .map(each -> PartitionCount.one(each.partition().topic()))
        .reduce(PartitionCount.NONE, PartitionCount::plus);
  }
}
