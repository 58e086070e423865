package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.LeaderHints;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.cluster.ClientEndpoint;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * For one response: who leads the partitions for which the client has asked the wrong broker, and
 * where these leaders are (KIP-951).
 */
final class CurrentLeaders {
  record Leader(int id, int epoch) {
    /** The schemas' default is broker 0, which a client would believe. */
    static final Leader NOT_TOLD = new Leader(-1, -1);
  }

  record Node(int id, ClientEndpoint endpoint, Optional<String> rack) {}

  private final int brokerId;
  private final RequestContext client;
  private final ClusterImage image;
  private final Set<Integer> named = new TreeSet<>();

  CurrentLeaders(BrokerContext broker, RequestContext client) {
    this.brokerId = broker.brokerId();
    this.client = client;
    this.image = broker.image().get();
  }

  /** The leader to tell of a partition that has these errors. */
  Leader after(PartitionId id, ErrorCode... errors) {
    if (Arrays.stream(errors).noneMatch(LeaderHints::isWrongLeader)) {
      return Leader.NOT_TOLD;
    }
    Optional<PartitionImage> led =
        image
            .topic(id.topicId())
            .flatMap(topic -> PartitionLookup.partition(topic, id.partition()))
            .flatMap(partition -> LeaderHints.leader(image, partition));
    led.ifPresent(partition -> named.add(partition.leader()));
    return led.map(partition -> new Leader(partition.leader(), partition.leaderEpoch()))
        .orElse(Leader.NOT_TOLD);
  }

  /** The leaders that {@link #after} has returned, as far as this client can reach them. */
  List<Node> nodes() {
    List<Node> nodes = new ArrayList<>();
    for (BrokerImage leader : LeaderHints.brokers(image, named)) {
      ClientEndpoint.of(leader, brokerId, client.connection())
          .ifPresent(endpoint -> nodes.add(new Node(leader.id(), endpoint, leader.rack())));
    }
    return nodes;
  }
}
