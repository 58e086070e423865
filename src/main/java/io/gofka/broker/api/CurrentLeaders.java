package io.gofka.broker.api;

import io.gofka.broker.api.cluster.ClientEndpoint;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * For one response: who leads the partitions for which the client has asked the wrong broker, and
 * where these leaders are (KIP-951).
 */
public final class CurrentLeaders {
  public record Leader(int id, int epoch) {
    /** The default in the schemas of share groups is broker 0, which a client would believe. */
    static final Leader NOT_TOLD = new Leader(-1, -1);
  }

  public record Node(int id, ClientEndpoint endpoint, Optional<String> rack) {}

  private final int brokerId;
  private final RequestContext client;
  private final ClusterImage image;
  private final Set<Integer> named = new TreeSet<>();

  /** Takes the current image: a leader may have changed while the request waited. */
  public CurrentLeaders(BrokerContext broker, RequestContext client) {
    this.brokerId = broker.brokerId();
    this.client = client;
    this.image = broker.image().get();
  }

  /** Whether a response with this error should name the leader. */
  static boolean isWrongLeader(ErrorCode error) {
    return error == ErrorCode.NOT_LEADER_OR_FOLLOWER || error == ErrorCode.FENCED_LEADER_EPOCH;
  }

  /** The leader to tell of a partition that has these errors. */
  public Leader after(PartitionId id, ErrorCode... errors) {
    return Arrays.stream(errors).anyMatch(CurrentLeaders::isWrongLeader)
        ? of(image.topic(id.topicId()), id.partition()).orElse(Leader.NOT_TOLD)
        : Leader.NOT_TOLD;
  }

  /** The same for a topic that is named as in {@link PartitionLookup#topic}; empty for none. */
  Optional<Leader> after(String topic, UUID topicId, int index, short errorCode) {
    return isWrongLeader(ErrorCode.of(errorCode))
        ? of(PartitionLookup.topic(image, topic, topicId), index)
        : Optional.empty();
  }

  private Optional<Leader> of(Optional<TopicImage> topic, int index) {
    Optional<Leader> leader =
        topic
            .filter(found -> PartitionLookup.partition(found, index).isPresent())
            .map(found -> found.partitions().get(index))
            .filter(partition -> partition.leader() != PartitionImage.NO_LEADER)
            .map(partition -> new Leader(partition.leader(), partition.leaderEpoch()));
    leader.ifPresent(found -> named.add(found.id()));
    return leader;
  }

  /** The leaders that {@link #after} has returned, as far as this client can reach them. */
  public List<Node> nodes() {
    List<Node> nodes = new ArrayList<>();
    for (int id : named) {
      BrokerImage leader = image.brokers().get(id);
      if (leader != null) {
        ClientEndpoint.of(leader, brokerId, client.connection())
            .ifPresent(endpoint -> nodes.add(new Node(id, endpoint, leader.rack())));
      }
    }
    return nodes;
  }
}
