package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.NodeNames;
import io.gofka.protocol.message.DescribeClusterRequest;
import io.gofka.protocol.message.DescribeClusterResponse;
import io.gofka.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.DescribeQuorumResponse.PartitionData;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.ClusterDescription.Controller;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.ClusterDescription.Quorum;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Describes the nodes of a cluster, at a broker's listener or at a controller's. */
public final class ClusterReader {
  private static final String METADATA_TOPIC = "__cluster_metadata";
  private static final byte BROKERS = 1;
  private static final byte CONTROLLERS = 2;

  private final Cluster cluster;

  ClusterReader(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The nodes with their roles and states. */
  public Uni<ClusterDescription> describe() {
    return cluster.loop().uniWithCause(this::read);
  }

  /**
   * The same. While no controller answers, only the brokers are described, as one of them knows
   * them; the quorum is {@link Quorum#UNKNOWN}.
   */
  public Uni<Partial<ClusterDescription>> describeAsKnown() {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                Partial.of(
                    skipped ->
                        read()
                            .recover(
                                cause -> {
                                  Optional<Fault> fault =
                                      Fault.of(cause)
                                          .filter(it -> it.code() == ErrorCode.NOT_CONTROLLER);
                                  fault.ifPresent(skipped);
                                  return fault.isEmpty()
                                      ? Future.failedFuture(cause)
                                      : describeCluster(BROKERS).map(ClusterReader::onlyBrokers);
                                })));
  }

  /** The brokers by id, also the fenced brokers. It needs no controller and no permission. */
  public Uni<List<Node>> brokers() {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                describeCluster(BROKERS)
                    .map(ClusterReader::onlyBrokers)
                    .onSuccess(this::updateAddresses)
                    .map(ClusterDescription::nodes));
  }

  private static ClusterDescription onlyBrokers(DescribeClusterResponse cluster) {
    return new ClusterDescription(
        cluster.clusterId(),
        Quorum.UNKNOWN,
        cluster.brokers().stream()
            .sorted(Comparator.comparingInt(DescribeClusterBroker::brokerId))
            .map(
                it ->
                    new Node(
                        it.brokerId(), Optional.empty(), Optional.of(role(it)), Optional.empty()))
            .toList());
  }

  private static Broker role(DescribeClusterBroker broker) {
    return new Broker(
        new HostPort(broker.host(), broker.port()),
        Optional.ofNullable(broker.rack()),
        broker.isFenced());
  }

  Future<ClusterDescription> read() {
    return describeQuorum()
        .compose(
            quorum ->
                describeCluster(BROKERS)
                    .recover(this::otherwiseControllers)
                    .map(cluster -> description(cluster, quorum)))
        .onSuccess(this::updateAddresses);
  }

  /**
   * The registry of one of the brokers; empty when it has none that this client can reach.
   *
   * @param onlyIfUsed also empty while that has never had a schema
   */
  public Uni<Optional<String>> registryUrl(boolean onlyIfUsed) {
    var request =
        new DescribeClusterRequest()
            .unknownTaggedFields(GofkaField.of(onlyIfUsed ? GofkaField.IF_USED : ""));
    return cluster
        .loop()
        .uni(
            () ->
                cluster
                    .askOnce(Call.of(request))
                    .map(response -> GofkaField.in(response.unknownTaggedFields())));
  }

  private void updateAddresses(ClusterDescription description) {
    Map<Integer, HostPort> alive = new TreeMap<>();
    description
        .nodes()
        .forEach(
            node ->
                node.broker()
                    .filter(broker -> !broker.fenced())
                    .ifPresent(broker -> alive.put(node.id(), broker.address())));
    cluster.onNodes(alive);
  }

  /**
   * A controller's listener refuses requests about brokers, so the controllers are requested there.
   */
  private Future<DescribeClusterResponse> otherwiseControllers(Throwable cause) {
    return cause instanceof ApiException refused
            && refused.errorCode() == ErrorCode.MISMATCHED_ENDPOINT_TYPE
        ? describeCluster(CONTROLLERS)
        : Future.failedFuture(cause);
  }

  private Future<DescribeClusterResponse> describeCluster(byte endpointType) {
    return cluster
        .askOnce(
            new Call<>(
                ApiKey.DESCRIBE_CLUSTER,
                version -> {
                  DescribeClusterRequest request = new DescribeClusterRequest();
                  if (version >= 1) {
                    request.endpointType(endpointType);
                  }
                  return version >= 2
                      ? request.includeFencedBrokers(endpointType == BROKERS)
                      : request;
                },
                DescribeClusterResponse.class))
        .map(
            response -> {
              AdminCalls.check(response.errorCode(), response.errorMessage());
              return response;
            });
  }

  private Future<DescribeQuorumResponse> describeQuorum() {
    DescribeQuorumRequest request = new DescribeQuorumRequest();
    DescribeQuorumRequest.TopicData topic =
        new DescribeQuorumRequest.TopicData().topicName(METADATA_TOPIC);
    topic.partitions().add(new DescribeQuorumRequest.PartitionData());
    request.topics().add(topic);
    return cluster
        .askOnce(Call.of(request))
        .map(
            response -> {
              AdminCalls.check(response.errorCode(), response.errorMessage());
              partition(response);
              return response;
            });
  }

  private static PartitionData partition(DescribeQuorumResponse response) {
    if (response.topics().size() != 1 || response.topics().get(0).partitions().size() != 1) {
      throw new ClientException(Kind.UNREADABLE, "the node's answer contains no quorum");
    }
    PartitionData partition = response.topics().get(0).partitions().get(0);
    AdminCalls.check(partition.errorCode(), partition.errorMessage());
    return partition;
  }

  private static ClusterDescription description(
      DescribeClusterResponse cluster, DescribeQuorumResponse quorum) {
    PartitionData partition = partition(quorum);
    Map<Integer, Controller> controllers = new QuorumReader(quorum, partition).controllers();
    Map<Integer, String> names = NodeNames.in(quorum.unknownTaggedFields());
    Map<Integer, Node> nodes = new TreeMap<>();
    controllers.forEach(
        (id, controller) ->
            nodes.put(
                id,
                new Node(
                    id,
                    Optional.ofNullable(names.get(id)),
                    Optional.empty(),
                    Optional.of(controller))));
    if (cluster.endpointType() == BROKERS) {
      for (DescribeClusterBroker broker : cluster.brokers()) {

        nodes.put(
            broker.brokerId(),
            new Node(
                broker.brokerId(),
                Optional.ofNullable(names.get(broker.brokerId())),
                Optional.of(role(broker)),
                Optional.ofNullable(controllers.get(broker.brokerId()))));
      }
    }
    OptionalInt leader =
        partition.leaderId() < 0 ? OptionalInt.empty() : OptionalInt.of(partition.leaderId());
    return new ClusterDescription(
        cluster.clusterId(),
        new Quorum(leader, partition.leaderEpoch(), partition.highWatermark()),
        List.copyOf(nodes.values()));
  }
}
