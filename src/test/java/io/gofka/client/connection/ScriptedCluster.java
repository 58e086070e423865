package io.gofka.client.connection;

import static java.util.Map.entry;

import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.gofka.protocol.message.ApiVersionsResponse.ApiVersion;
import io.gofka.protocol.message.FindCoordinatorRequest;
import io.gofka.protocol.message.FindCoordinatorResponse;
import io.gofka.protocol.message.FindCoordinatorResponse.Coordinator;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.gofka.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * A cluster of scripted nodes with the ids 1, 2, 3 … on 127.0.0.1. It answers ApiVersions and
 * Metadata itself, from the topics and leaders that the test sets; everything else is answered by
 * the test.
 *
 * <p>The nodes run on event loops of the given Vert.x, so the test may change topics and leaders
 * from any thread. Closing that Vert.x stops the nodes.
 */
public final class ScriptedCluster {
  /** What the nodes do with requests. Called on the event loop of the node. */
  @FunctionalInterface
  public interface Script {
    /**
     * @return the response, or null for none: then the test may answer later, by {@link
     *     Asked#answer(ApiMessage)}
     */
    ApiMessage answer(int nodeId, Asked asked);
  }

  /** A request and the node that got it. */
  public record Received(int nodeId, Asked asked) {}

  private record Leader(int nodeId, int epoch) {}

  private record Topic(UUID id, List<Leader> leaders) {}

  private record Versions(int lowest, int highest) {}

  /** Highest versions, from its own client; the lowest are 0. */
  private static final Map<ApiKey, Integer> KAFKA_21 =
      Map.ofEntries(
          entry(ApiKey.PRODUCE, 7),
          entry(ApiKey.FETCH, 10),
          entry(ApiKey.LIST_OFFSETS, 4),
          entry(ApiKey.METADATA, 7),
          entry(ApiKey.OFFSET_COMMIT, 6),
          entry(ApiKey.OFFSET_FETCH, 5),
          entry(ApiKey.FIND_COORDINATOR, 2),
          entry(ApiKey.JOIN_GROUP, 3),
          entry(ApiKey.HEARTBEAT, 2),
          entry(ApiKey.LEAVE_GROUP, 2),
          entry(ApiKey.SYNC_GROUP, 2),
          entry(ApiKey.DESCRIBE_GROUPS, 2),
          entry(ApiKey.LIST_GROUPS, 2),
          entry(ApiKey.SASL_HANDSHAKE, 1),
          entry(ApiKey.API_VERSIONS, 2),
          entry(ApiKey.CREATE_TOPICS, 3),
          entry(ApiKey.DELETE_TOPICS, 3),
          entry(ApiKey.DELETE_RECORDS, 1),
          entry(ApiKey.INIT_PRODUCER_ID, 1),
          entry(ApiKey.OFFSET_FOR_LEADER_EPOCH, 2),
          entry(ApiKey.ADD_PARTITIONS_TO_TXN, 1),
          entry(ApiKey.ADD_OFFSETS_TO_TXN, 1),
          entry(ApiKey.END_TXN, 1),
          entry(ApiKey.TXN_OFFSET_COMMIT, 2),
          entry(ApiKey.DESCRIBE_ACLS, 1),
          entry(ApiKey.CREATE_ACLS, 1),
          entry(ApiKey.DELETE_ACLS, 1),
          entry(ApiKey.DESCRIBE_CONFIGS, 2),
          entry(ApiKey.ALTER_CONFIGS, 1),
          entry(ApiKey.ALTER_REPLICA_LOG_DIRS, 1),
          entry(ApiKey.DESCRIBE_LOG_DIRS, 1),
          entry(ApiKey.SASL_AUTHENTICATE, 0),
          entry(ApiKey.CREATE_PARTITIONS, 1),
          entry(ApiKey.DELETE_GROUPS, 1));

  /** All requests but ApiVersions and Metadata, in their order. */
  public final List<Received> received = new CopyOnWriteArrayList<>();

  private final Vertx vertx;
  private final Script script;
  private final SortedMap<Integer, ScriptedNode> nodes = new TreeMap<>();
  private final SortedMap<String, Topic> topics = new TreeMap<>();
  private final Map<ApiKey, Versions> offered = new EnumMap<>(ApiKey.class);
  private final Set<Integer> sendingAway = new HashSet<>();
  private final Set<Integer> withholdingLeaders = new HashSet<>();
  private final Set<Integer> silent = new HashSet<>();
  private final Set<Integer> fenced = new HashSet<>();
  private final Set<Integer> addedReplicas = new HashSet<>();
  private int controllerId = 1;
  private long topicsCreated;

  /** Offers all APIs in all versions. */
  public ScriptedCluster(Vertx vertx, int nodeCount, Script script) throws Exception {
    this.vertx = vertx;
    this.script = script;
    for (ApiKey key : ApiKey.values()) {
      offered.put(key, new Versions(key.lowestVersion(), key.highestVersion()));
    }
    for (int id = 1; id <= nodeCount; id++) {
      start(id);
    }
  }

  // ---- Nodes

  /** Starts a node, with a new port if it has run before. */
  public void start(int nodeId) throws Exception {
    start(nodeId, 0);
  }

  /** At a port that another node had before. */
  public void start(int nodeId, int port) throws Exception {
    ScriptedNode node = new ScriptedNode(vertx, port, asked -> take(nodeId, asked));
    synchronized (this) {
      nodes.put(nodeId, node);
    }
  }

  /** Breaks the node's connections and takes it out of the metadata. */
  public void stop(int nodeId) throws Exception {
    ScriptedNode node;
    synchronized (this) {
      node = nodes.remove(nodeId);
    }
    node.stop();
  }

  /** The addresses of the running nodes. */
  public synchronized List<HostPort> addresses() {
    return nodes.values().stream().map(ScriptedNode::address).toList();
  }

  public synchronized ScriptedNode node(int nodeId) {
    return nodes.get(nodeId);
  }

  /** Offers an API in these versions only. */
  public synchronized void offer(ApiKey key, int lowest, int highest) {
    offered.put(key, new Versions(lowest, highest));
  }

  /** Offers no other APIs than these. */
  public synchronized void offerOnly(Collection<ApiKey> keys) {
    offered.keySet().retainAll(keys);
  }

  /** Offers what Kafka 2.1 does, in its versions. */
  public synchronized void offerAsKafka21() {
    offered.clear();
    KAFKA_21.forEach((key, highest) -> offer(key, 0, highest));
  }

  /** From now on, the node takes connections and requests, and answers nothing. */
  public synchronized void silence(int nodeId) {
    silent.add(nodeId);
  }

  /** Takes a node out of the metadata, as brokers do whose heartbeats are missing. */
  public synchronized void fence(int nodeId) {
    fenced.add(nodeId);
  }

  private synchronized boolean isSilent(int nodeId) {
    return silent.contains(nodeId);
  }

  /** From now on, the node tells clients that ask for metadata to go elsewhere. */
  public synchronized void sendAway(int nodeId) {
    sendingAway.add(nodeId);
  }

  /** From now on, the node's metadata has LISTENER_NOT_FOUND in place of each leader. */
  public synchronized void withholdLeaders(int nodeId) {
    withholdingLeaders.add(nodeId);
  }

  public synchronized void controller(int nodeId) {
    controllerId = nodeId;
  }

  // ---- Topics

  /** Creates a topic; its partitions are led by the nodes in turn, in epoch 0. */
  public synchronized void create(String topic, int partitions) {
    List<Integer> ids = List.copyOf(nodes.keySet());
    List<Leader> leaders = new ArrayList<>();
    for (int i = 0; i < partitions; i++) {
      leaders.add(new Leader(ids.get(i % ids.size()), 0));
    }
    topics.put(topic, new Topic(new UUID(1, ++topicsCreated), leaders));
  }

  public synchronized void delete(String topic) {
    topics.remove(topic);
  }

  public synchronized UUID topicId(String topic) {
    return topics.get(topic).id;
  }

  /**
   * Gives a partition another leader, in the next epoch.
   *
   * @param nodeId -1 for none
   */
  public synchronized void lead(TopicPartition partition, int nodeId) {
    List<Leader> leaders = topics.get(partition.topic()).leaders;
    int epoch = leaders.get(partition.partition()).epoch;
    leaders.set(partition.partition(), new Leader(nodeId, epoch + 1));
  }

  /** Every partition gets a further replica, which is not in sync. */
  public synchronized void addReplica(int nodeId) {
    addedReplicas.add(nodeId);
  }

  // ---- Requests

  /** The requests of one API, in their order. */
  public List<Received> received(ApiKey key) {
    return received.stream().filter(one -> one.asked().key() == key).toList();
  }

  private void take(int nodeId, Asked asked) {
    if (isSilent(nodeId)) {
      return;
    }
    if (asked.key() == ApiKey.API_VERSIONS && !isOffered(asked)) {
      // Before 2.4, without the versions that would be right.
      asked.answer(
          new ApiVersionsResponse().errorCode(ErrorCode.UNSUPPORTED_VERSION.code()),
          (short) 0,
          asked.correlationId());
    } else if (!isOffered(asked)) {
      asked.from().close();
    } else if (asked.key() == ApiKey.API_VERSIONS) {
      asked.answer(versions());
    } else if (asked.key() == ApiKey.METADATA) {
      asked.answer(metadata(nodeId, asked));
    } else {
      received.add(new Received(nodeId, asked));
      ApiMessage response = script.answer(nodeId, asked);
      if (response != null) {
        asked.answer(response);
      }
    }
  }

  private synchronized boolean isOffered(Asked asked) {
    Versions versions = offered.get(asked.key());
    return versions != null
        && asked.version() >= versions.lowest
        && asked.version() <= versions.highest;
  }

  private synchronized ApiVersionsResponse versions() {
    ApiVersionsResponse response = new ApiVersionsResponse();
    offered.forEach(
        (key, versions) ->
            response
                .apiKeys()
                .add(
                    new ApiVersion()
                        .apiKey(key.id())
                        .minVersion((short) versions.lowest)
                        .maxVersion((short) versions.highest)));
    return response;
  }

  private synchronized MetadataResponse metadata(int nodeId, Asked asked) {
    MetadataRequest request = (MetadataRequest) asked.request();
    short version = asked.version();
    if (sendingAway.contains(nodeId)) {
      return new MetadataResponse().errorCode(ErrorCode.REBOOTSTRAP_REQUIRED.code());
    }
    MetadataResponse response =
        new MetadataResponse().clusterId("scripted").controllerId(controllerId);
    nodes.forEach(
        (id, node) -> {
          if (!fenced.contains(id)) {
            response
                .brokers()
                .add(
                    new MetadataResponseBroker()
                        .nodeId(id)
                        .host(node.address().host())
                        .port(node.address().port()));
          }
        });
    if (request.topics() == null) {
      topics.keySet().forEach(name -> response.topics().add(topic(name, version)));
    } else {
      request.topics().forEach(topic -> response.topics().add(topic(topic.name(), version)));
    }
    if (withholdingLeaders.contains(nodeId)) {
      response.topics().stream()
          .flatMap(topic -> topic.partitions().stream())
          .forEach(it -> it.leaderId(-1).errorCode(ErrorCode.LISTENER_NOT_FOUND.code()));
    }
    return response;
  }

  private MetadataResponseTopic topic(String name, short version) {
    MetadataResponseTopic answer = new MetadataResponseTopic().name(name);
    Topic topic = topics.get(name);
    if (topic == null) {
      return answer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }
    List<Integer> replicas = List.copyOf(nodes.keySet());
    for (int i = 0; i < topic.leaders.size(); i++) {
      Leader leader = topic.leaders.get(i);
      ErrorCode error = leader.nodeId < 0 ? ErrorCode.LEADER_NOT_AVAILABLE : ErrorCode.NONE;
      answer
          .partitions()
          .add(
              new MetadataResponsePartition()
                  .partitionIndex(i)
                  .errorCode(error.code())
                  .leaderId(leader.nodeId)
                  .leaderEpoch(version >= 7 ? leader.epoch : -1)
                  .replicaNodes(Stream.concat(replicas.stream(), addedReplicas.stream()).toList())
                  .isrNodes(replicas));
    }
    return answer.topicId(version >= 10 ? topic.id : new UUID(0, 0));
  }

  /** The response to FindCoordinator that names a node for every key, in any version. */
  public synchronized FindCoordinatorResponse coordinator(int nodeId, Asked asked) {
    HostPort address = nodes.get(nodeId).address();
    FindCoordinatorRequest request = (FindCoordinatorRequest) asked.request();
    FindCoordinatorResponse response = new FindCoordinatorResponse();
    if (asked.version() < 4) {
      return response.nodeId(nodeId).host(address.host()).port(address.port());
    }
    for (String key : request.coordinatorKeys()) {
      response
          .coordinators()
          .add(new Coordinator().key(key).nodeId(nodeId).host(address.host()).port(address.port()));
    }
    return response;
  }
}
