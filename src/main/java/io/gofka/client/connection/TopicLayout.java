package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * A topic and the leaders of its partitions, as a node has told them.
 *
 * @param id zero when the node is older than topic ids
 * @param partitions by their index
 */
public record TopicLayout(
    String name, UUID id, boolean internal, List<PartitionLayout> partitions) {
  /**
   * @param leaderId -1 when there is no leader now
   * @param leaderEpoch -1 when the node doesn't tell it
   */
  public record PartitionLayout(
      TopicPartition partition,
      int leaderId,
      int leaderEpoch,
      List<Integer> replicas,
      List<Integer> isr) {
    public PartitionLayout {
      replicas = List.copyOf(replicas);
      isr = List.copyOf(isr);
    }

    public boolean hasLeader() {
      return leaderId >= 0;
    }
  }

  public TopicLayout {
    partitions = List.copyOf(partitions);
  }

  /**
   * @throws ClientException UNREADABLE when partitions are missing
   */
  public static TopicLayout of(MetadataResponseTopic answer) {
    List<PartitionLayout> partitions =
        answer.partitions().stream()
            .map(
                partition ->
                    new PartitionLayout(
                        new TopicPartition(answer.name(), partition.partitionIndex()),
                        partition.leaderId(),
                        partition.leaderEpoch(),
                        partition.replicaNodes(),
                        partition.isrNodes()))
            .sorted(Comparator.comparingInt(each -> each.partition().partition()))
            .toList();
    for (int i = 0; i < partitions.size(); i++) {
      if (partitions.get(i).partition().partition() != i) {
        throw new ClientException(
            Kind.UNREADABLE, "the metadata of topic " + answer.name() + " lacks partition " + i);
      }
    }
    return new TopicLayout(answer.name(), answer.topicId(), answer.isInternal(), partitions);
  }
}
