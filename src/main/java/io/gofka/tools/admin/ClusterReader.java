package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.RegistryQuery;
import io.gofka.protocol.NodeNames;
import io.gofka.protocol.message.DescribeClusterRequest;
import io.gofka.protocol.message.DescribeClusterResponse;
import io.gofka.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.DescribeQuorumResponse.PartitionData;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.ClusterDescription.Controller;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.ClusterDescription.Quorum;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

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

  /** The same; with ZooKeeper, only the brokers and the id of the controller. */
  public Uni<ClusterDescription> describeWithAnyController() {
    return describe()
        .onFailure(Failures::isUnsupported)
        .recoverWithUni(() -> cluster.loop().uniWithCause(this::readWithZooKeeper));
  }

  /**
   * As {@link #describe}. While no controller answers, only the brokers are described, as one of
   * them knows them; the quorum is {@link Quorum#UNKNOWN}.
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

  /**
   * As {@link #describeAsKnown}. Only the brokers are described also if the cluster has ZooKeeper,
   * or if the user may not describe the cluster.
   */
  public Uni<Partial<ClusterDescription>> describeAsAllowed() {
    return describeAsKnown()
        .onFailure(Failures::isUnsupported)
        .recoverWithUni(
            lacking ->
                withoutQuorum(
                    this::readWithZooKeeper,
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the metadata log is unknown: the brokers have no DescribeQuorum, which needs"
                        + " Kafka 3.3 without ZooKeeper"))
        .onFailure(ClusterReader::isDenied)
        .recoverWithUni(
            denied ->
                withoutQuorum(
                    this::readBrokers,
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "the controllers and the nodes' names are unknown: this user lacks Describe on"
                        + " the cluster"));
  }

  private static boolean isDenied(Throwable failure) {
    return Failures.original(failure) instanceof ApiException refused
        && refused.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
  }

  private Uni<Partial<ClusterDescription>> withoutQuorum(
      Supplier<Future<ClusterDescription>> question, ErrorCode code, String why) {
    var faults = List.of(new Fault(code, why, Set.of()));
    return cluster.loop().uniWithCause(() -> question.get().map(it -> new Partial<>(it, faults)));
  }

  /** Only with ZooKeeper does Metadata name the real controller. */
  private Future<ClusterDescription> readWithZooKeeper() {
    return metadata()
        .map(
            answer -> {
              ClusterDescription brokers = onlyBrokers(answer);
              int id = answer.controllerId();
              var quorum = new Quorum(id < 0 ? OptionalInt.empty() : OptionalInt.of(id), -1, -1);
              return new ClusterDescription(brokers.clusterId(), quorum, brokers.nodes());
            })
        .onSuccess(this::updateAddresses);
  }

  /**
   * The brokers by id; from Kafka 4.0 on, also the fenced brokers. It needs no controller and no
   * permission.
   */
  public Uni<List<Node>> brokers() {
    return cluster
        .loop()
        .uniWithCause(
            () -> readBrokers().onSuccess(this::updateAddresses).map(ClusterDescription::nodes));
  }

  private Future<ClusterDescription> readBrokers() {
    return describeCluster(BROKERS)
        .map(ClusterReader::onlyBrokers)
        .recover(
            cause ->
                Failures.isUnsupported(cause)
                    ? metadata().map(ClusterReader::onlyBrokers)
                    : Future.failedFuture(cause));
  }

  private Future<MetadataResponse> metadata() {
    return cluster.askOnce(Call.of(new MetadataRequest().allowAutoTopicCreation(false)));
  }

  private static ClusterDescription onlyBrokers(MetadataResponse metadata) {
    var cluster =
        new DescribeClusterResponse()
            .clusterId(Objects.requireNonNullElse(metadata.clusterId(), ""));
    for (var broker : metadata.brokers()) {
      cluster
          .brokers()
          .add(
              new DescribeClusterBroker()
                  .brokerId(broker.nodeId())
                  .host(broker.host())
                  .port(broker.port())
                  .rack(broker.rack()));
    }
    return onlyBrokers(cluster);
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
            .unknownTaggedFields(
                GofkaField.REGISTRY_QUERY.of(
                    onlyIfUsed ? RegistryQuery.IF_USED : RegistryQuery.ALWAYS));
    return cluster
        .loop()
        .uni(
            () ->
                cluster
                    .askOnce(Call.of(request))
                    .map(response -> GofkaField.REGISTRY_URL.in(response.unknownTaggedFields()))
                    .recover(
                        cause ->
                            Failures.isUnsupported(cause)
                                ? Future.succeededFuture(Optional.empty())
                                : Future.failedFuture(cause)));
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
