package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.TopicNames;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.NodeNames;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.DescribeQuorumResponse.Listener;
import io.gofka.protocol.message.DescribeQuorumResponse.Node;
import io.gofka.protocol.message.DescribeQuorumResponse.PartitionData;
import io.gofka.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.gofka.protocol.message.DescribeQuorumResponse.TopicData;
import io.vertx.core.Future;

/**
 * DescribeQuorum, key 55, versions 0 to 2: state of the metadata quorum (KIP-595). v1 times of the
 * last fetch (KIP-836); v2 directory ids and addresses of the voters (KIP-853).
 *
 * <p>Any node answers, after it has asked the active controller. The metadata log has its name from
 * Kafka, {@code __cluster_metadata}, although no client can read it here. The addresses of a voter
 * are its listeners for Kafka's tools and, under the name {@value #NODE_LISTENER}, its address for
 * other nodes. A tagged field that only Gofka has contains the names of all nodes ({@link
 * NodeNames}).
 */
public final class DescribeQuorumHandler implements ApiHandler<DescribeQuorumRequest> {
  private static final String TOPIC = TopicNames.CLUSTER_METADATA;
  private static final String NODE_LISTENER = "GRPC";
  private static final long UNKNOWN_TIMESTAMP_MS = -1;

  /** Shorter than the time-out of clients, so that they get an error with the reason. */
  private static final int TIMEOUT_MS = 10_000;

  private static final short FIRST_WITH_TIMES = 1;
  private static final short FIRST_WITH_DIRECTORIES = 2;

  private final BrokerContext broker;

  public DescribeQuorumHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeQuorumRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    if (!asksForTheLog(request)) {
      return Future.succeededFuture(Reply.of(unknown(request)));
    }
    return broker
        .askController(Commands.DESCRIBE_QUORUM, request, TIMEOUT_MS, context)
        .map(response -> Reply.of(inVersionOf(response, context)));
  }

  private static boolean asksForTheLog(DescribeQuorumRequest request) {
    return request.topics().size() == 1
        && request.topics().get(0).topicName().equals(TOPIC)
        && request.topics().get(0).partitions().size() == 1
        && request.topics().get(0).partitions().get(0).partitionIndex() == 0;
  }

  /** Removes what the client's version doesn't have, and adds the addresses of the voters. */
  private DescribeQuorumResponse inVersionOf(
      DescribeQuorumResponse response, RequestContext context) {
    short version = context.apiVersion();
    ClusterImage image = broker.image().get();
    for (TopicData topic : response.topics()) {
      for (PartitionData partition : topic.partitions()) {
        partition.currentVoters().forEach(replica -> limit(replica, version));
        partition.observers().forEach(replica -> limit(replica, version));
        if (version >= FIRST_WITH_DIRECTORIES) {
          response.nodes(
              partition.currentVoters().stream()
                  .map(voter -> node(voter.replicaId(), image, context))
                  .toList());
        }
      }
    }
    return response;
  }

  private static void limit(ReplicaState state, short version) {
    if (version < FIRST_WITH_TIMES) {
      state.lastFetchTimestamp(UNKNOWN_TIMESTAMP_MS).lastCaughtUpTimestamp(UNKNOWN_TIMESTAMP_MS);
    }
    if (version < FIRST_WITH_DIRECTORIES) {
      state.replicaDirectoryId(Uuids.ZERO);
    }
  }

  private Node node(int id, ClusterImage image, RequestContext context) {
    Node node = new Node().nodeId(id);
    ControllerImage controller = image.controllers().get(id);
    if (controller != null) {
      for (Endpoint endpoint : controller.endpoints()) {
        ClientEndpoint reached =
            ClientEndpoint.of(endpoint, controller, broker.brokerId(), context.connection());
        node.listeners()
            .add(
                new Listener().name(endpoint.listener()).host(reached.host()).port(reached.port()));
      }
      controller
          .address()
          .ifPresent(
              at ->
                  node.listeners()
                      .add(new Listener().name(NODE_LISTENER).host(at.host()).port(at.port())));
    }
    return node;
  }

  /** The answer for any other topic: Raft replicates only the metadata log. */
  private static DescribeQuorumResponse unknown(DescribeQuorumRequest request) {
    DescribeQuorumResponse response = new DescribeQuorumResponse();
    for (DescribeQuorumRequest.TopicData asked : request.topics()) {
      TopicData topic = new TopicData().topicName(asked.topicName());
      for (DescribeQuorumRequest.PartitionData partition : asked.partitions()) {
        topic
            .partitions()
            .add(
                new PartitionData()
                    .partitionIndex(partition.partitionIndex())
                    .errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .errorMessage("only " + TOPIC + "-0 is replicated by a quorum"));
      }
      response.topics().add(topic);
    }
    return response;
  }
}
