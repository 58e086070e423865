package io.gofka.cli.cluster;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import java.util.List;

/**
 * Numbers of partitions of one broker.
 *
 * @param leaders partitions that it leads
 * @param replicas partitions that it has a replica of
 * @param outOfSync replicas that are not in sync
 */
record BrokerLoad(int leaders, int replicas, int outOfSync) {
  static BrokerLoad of(int brokerId, List<PartitionLayout> partitions) {
    List<PartitionLayout> own =
        partitions.stream().filter(each -> each.replicas().contains(brokerId)).toList();
    return new BrokerLoad(
        (int) own.stream().filter(each -> each.leaderId() == brokerId).count(),
        own.size(),
        (int) own.stream().filter(each -> !each.isr().contains(brokerId)).count());
  }
}
