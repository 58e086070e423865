package io.gofka.system.differential;

import io.gofka.support.Hang;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/** Versions, features, nodes and the quorum. No request changes what other sequences rely on. */
final class ClusterRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "lists Kafka's APIs and features",
              it ->
                  it.isOf(ApiKeys.API_VERSIONS)
                      && it.kafka().isMissingNode()
                      && (it.gofka().path("apiKey").asInt() >= 20_000
                          || it.nearest("name").equals("gofka.version"))),
          Deviation.inAnswer(
              "checks cluster and node only after",
              it ->
                  it.isError(ApiKeys.API_VERSIONS, Errors.NONE, Errors.REBOOTSTRAP_REQUIRED)
                      && it.exchange().user().equals("nobody")),
          Deviation.inAnswer(
              "returns the voters' controller listeners",
              it ->
                  it.at(ApiKeys.DESCRIBE_QUORUM, "_unknownTaggedFields")
                      || (it.at(ApiKeys.DESCRIBE_QUORUM, "nodes.listeners")
                          && it.nearest("name").matches("CONTROLLER|GRPC"))),
          Deviation.inAnswer(
              "needs a listener name for the new voter",
              it ->
                  it.isError(ApiKeys.ADD_RAFT_VOTER, Errors.INVALID_REQUEST, Errors.DUPLICATE_VOTER)
                      && it.request().path("listeners").isEmpty()),
          Deviation.inAnswer(
              "for the last voter",
              it ->
                  it.isError(
                          ApiKeys.REMOVE_RAFT_VOTER, Errors.VOTER_NOT_FOUND, Errors.INVALID_REQUEST)
                      && it.gofkaSays("last voter")),
          Deviation.inAnswer(
              "ignores all but one update",
              it ->
                  it.at(ApiKeys.UPDATE_FEATURES, "errorCode")
                      && Set.copyOf(it.request().findValues("feature")).size()
                          < it.request().path("featureUpdates").size()
                      && !it.gofkaHas(Errors.NONE)),
          Deviation.inAnswer(
              "refuses to lower `metadata.version`",
              it ->
                  it.isError(ApiKeys.UPDATE_FEATURES, Errors.INVALID_UPDATE_VERSION, Errors.NONE)
                      && it.nearest("errorMessage").contains("might delete metadata")));

  private static final int UNKNOWN_NODE = 9;

  private final Session session;
  private final Draw draw;
  private final String clusterId;

  ClusterRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
    this.clusterId = session.cluster().metadata(1).clusterId();
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(4, this::apiVersions),
        new Action(2, this::describeCluster),
        new Action(2, this::describeQuorum),
        new Action(6, this::updateFeatures),
        new Action(2, this::addVoter),
        new Action(2, this::removeVoter),
        new Action(
            1,
            () ->
                send(new UnregisterBrokerRequestData().setBrokerId(draw.oneOf(UNKNOWN_NODE, -1)))),
        new Action(
            1,
            () ->
                send(
                    new UnregisterControllerRequestData()
                        .setControllerId(draw.oneOf(UNKNOWN_NODE, -1, quorum().leaderId())))));
  }

  private void send(ApiMessage request) {
    session.compare(session.anyNode(), request, draw.version(ApiKeys.forId(request.apiKey())));
  }

  private String drawClusterId() {
    return draw.mostly(draw.oneOf(clusterId, clusterId, null), "other", "");
  }

  private void apiVersions() {
    int node = session.anyNode();
    int version = draw.version(ApiKeys.API_VERSIONS);
    var request =
        new ApiVersionsRequestData()
            .setClientSoftwareName(draw.mostly("a-client", "", "a b", "-a", "a_b"))
            .setClientSoftwareVersion(draw.mostly("1.0", "", "1.", "1"));
    if (version >= 5) {
      request
          .setClusterId(drawClusterId())
          .setNodeId(draw.oneOf(node, node, -1, -1, -2, UNKNOWN_NODE));
    }
    session.mask("finalizedFeaturesEpoch");
    Session.Connection connection =
        draw.oneIn(3) ? session.newConnectionWithoutLogin(node) : session.connection(node);
    connection.compare(request, version);
  }

  private void describeCluster() {
    int version = draw.version(ApiKeys.DESCRIBE_CLUSTER);
    var request =
        new DescribeClusterRequestData()
            .setIncludeClusterAuthorizedOperations(draw.oneIn(2))
            .setEndpointType((byte) (version >= 1 ? draw.oneOf(1, 1, 1, 0, 2, 3) : 1))
            .setIncludeFencedBrokers(version >= 2 && draw.oneIn(2));
    session.compare(session.anyNode(), request, version);
  }

  private void describeQuorum() {
    session.mask(
        "leaderId", "leaderEpoch", "highWatermark", "logEndOffset", "replicaDirectoryId", "port");
    Supplier<DescribeQuorumRequestData.PartitionData> partition =
        () ->
            new DescribeQuorumRequestData.PartitionData().setPartitionIndex(draw.mostly(0, 1, -1));
    Supplier<DescribeQuorumRequestData.TopicData> topic =
        () ->
            new DescribeQuorumRequestData.TopicData()
                .setTopicName(draw.mostly(Topic.CLUSTER_METADATA_TOPIC_NAME, "", "other"))
                .setPartitions(draw.times(draw.mostly(1, 0, 2), partition));
    send(new DescribeQuorumRequestData().setTopics(draw.times(draw.mostly(1, 0, 2), topic)));
  }

  /** Only a validation asks for another level that exists. */
  private void updateFeatures() {
    var finalized = session.cluster().apiVersions().finalizedFeatures();
    int version = draw.version(ApiKeys.UPDATE_FEATURES);
    var request =
        new UpdateFeaturesRequestData()
            .setTimeoutMs(Hang.LIMIT_MS)
            .setValidateOnly(version >= 1 && !draw.oneIn(5));
    for (String feature : draw.some(this::feature)) {
      int present = finalized.find(feature) == null ? 0 : finalized.find(feature).maxVersionLevel();
      int level =
          request.validateOnly()
              ? draw.oneOf(present, present - 1, present + 1, draw.between(0, present))
              : draw.mostly(present, -1, 99);
      var update = new FeatureUpdateKey().setFeature(feature).setMaxVersionLevel((short) level);
      request
          .featureUpdates()
          .add(
              version == 0
                  ? update.setAllowDowngrade(draw.oneIn(2))
                  : update.setUpgradeType(draw.mostly(draw.between(1, 3), 0, 4).byteValue()));
    }
    session.compare(session.anyNode(), request, version);
  }

  private String feature() {
    return draw.mostly(
        draw.oneOf(
                "metadata",
                "kraft",
                "transaction",
                "group",
                "share",
                "streams",
                "eligible.leader.replicas")
            + ".version",
        "unknown",
        "");
  }

  private DescribeQuorumResponseData.PartitionData quorum() {
    var request = DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
    return session
        .cluster()
        .ask(1, request, DescribeQuorumResponseData.class)
        .topics()
        .get(0)
        .partitions()
        .get(0);
  }

  private ReplicaState voter(int node) {
    return quorum().currentVoters().stream()
        .filter(it -> it.replicaId() == node)
        .findFirst()
        .orElseThrow();
  }

  private void addVoter() {
    int node = session.anyNode();
    var request =
        new AddRaftVoterRequestData()
            .setClusterId(drawClusterId())
            .setTimeoutMs(Hang.LIMIT_MS)
            .setVoterId(node)
            .setVoterDirectoryId(
                draw.mostly(
                    draw.oneOf(voter(node).replicaDirectoryId(), Session.UNKNOWN_ID),
                    Uuid.ZERO_UUID));
    var broker = session.cluster().metadata(1).brokers().find(node);
    if (!draw.oneIn(10)) {
      request
          .listeners()
          .add(
              new AddRaftVoterRequestData.Listener()
                  .setName("CONTROLLER")
                  .setHost(broker.host())
                  .setPort(broker.port()));
    }
    send(request);
  }

  /** Names a real voter only if that is the last voter, which can't be removed. */
  private void removeVoter() {
    int node = session.anyNode();
    int id = draw.oneOf(node, node, UNKNOWN_NODE, -1);
    boolean isRefused = id != node || session.cluster().nodes().size() == 1;
    Uuid directory =
        isRefused && draw.oneIn(2)
            ? voter(node).replicaDirectoryId()
            : draw.oneOf(Session.UNKNOWN_ID, Uuid.ZERO_UUID);
    send(
        new RemoveRaftVoterRequestData()
            .setClusterId(drawClusterId())
            .setVoterId(id)
            .setVoterDirectoryId(directory));
  }
}
