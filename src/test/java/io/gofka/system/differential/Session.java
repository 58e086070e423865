package io.gofka.system.differential;

import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/** One run of a sequence at one cluster: it sends the actions' requests, and notes the answers. */
final class Session implements AutoCloseable {
  static final Uuid UNKNOWN_ID = new Uuid(47, 11);

  /** Stands for the answer when the broker closes the connection. That ends the step. */
  static final String DISCONNECTED = "DISCONNECTED";

  private record Login(int node, String user) {}

  private record Answered(Login login, ApiMessage request, int version, Object answer) {}

  private static final class Disconnected extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final ComparedCluster cluster;
  private final Names names;
  private final MessageTrees trees;
  private final Draw draw = new Draw();
  private final Map<Login, Connection> usualConnections = new HashMap<>();
  private final List<WireClient> opened = new ArrayList<>();
  private final List<Answered> answered = new ArrayList<>();
  private final Map<String, Uuid> lastTopicIds = new HashMap<>();
  private final Set<String> expected = new HashSet<>();
  private MetadataResponseData metadata;
  private String user = ComparedCluster.ADMIN;

  Session(ComparedCluster cluster, Names names) {
    this.cluster = cluster;
    this.names = names;
    this.trees = new MessageTrees(names);
    readTopics();
    cluster.nodes().forEach(node -> alias("port", metadata.brokers().find(node).port()));
  }

  Draw draw() {
    return draw;
  }

  /** For requests whose answers are not compared. */
  ComparedCluster cluster() {
    return cluster;
  }

  /** The name of a topic, group or anything else that belongs to this run. See {@link Rights}. */
  String name(String suffix) {
    return names.prefix() + suffix;
  }

  /** Who sends the requests of this step. */
  String user() {
    return user;
  }

  /** Sends requests that must not be refused, because other requests wait for them. */
  void asAdministrator(Runnable requests) {
    String stepUser = user;
    user = ComparedCluster.ADMIN;
    requests.run();
    user = stepUser;
  }

  int anyNode() {
    return draw.from(cluster.nodes());
  }

  /** Returns node 1 for an unknown partition. */
  int leader(String topic, int partition) {
    return partitions(topic).stream()
        .filter(it -> it.partitionIndex() == partition && it.leaderId() > 0)
        .map(MetadataResponsePartition::leaderId)
        .findFirst()
        .orElse(1);
  }

  /** The coordinator of a group id, a transactional id or a share partition's key. */
  int coordinator(String key) {
    return cluster
        .replicasOf(Utils.abs(key.hashCode()) % ComparedCluster.INTERNAL_PARTITIONS)
        .get(0);
  }

  /** Is empty for an unknown topic. */
  List<MetadataResponsePartition> partitions(String topic) {
    var found = metadata.topics().find(topic);
    return found == null ? List.of() : found.partitions();
  }

  /** A deleted topic keeps its last id. A topic that never existed has {@link #UNKNOWN_ID}. */
  Uuid topicId(String topic) {
    return lastTopicIds.getOrDefault(topic, UNKNOWN_ID);
  }

  void createTopic(String name, int partitions, Map<String, String> settings) {
    cluster.createTopic(name, partitions, settings);
    awaitMetadata();
  }

  /** The session calls this itself after a request that a controller has accepted. */
  void awaitMetadata() {
    cluster.awaitMetadata();
    readTopics();
  }

  private void readTopics() {
    metadata = cluster.metadata(1);
    for (var topic : metadata.topics()) {
      lastTopicIds.put(topic.name(), topic.topicId());
      alias("id of " + topic.name(), topic.topicId());
    }
  }

  /**
   * Declares an id that the cluster has chosen. From this step on, it is compared as "the n-th id
   * of its kind". Topic ids are declared already.
   *
   * @param kind for a number, the name of the fields that hold it, such as {@code producerId}
   */
  void alias(String kind, Object id) {
    trees.alias(kind, id);
  }

  /** In this step, these fields hold ids or times: only whether they have a value is compared. */
  void mask(String... fields) {
    trees.mask(List.of(fields));
  }

  /** In this step, the cluster is in the state that this row of the deviations presumes. */
  void expect(String quote) {
    expected.add(quote);
  }

  void compare(int node, ApiMessage request, int version) {
    compare(node, request, version, ApiMessage.class);
  }

  /** Sends the request as the step's user. The answer is compared at the end of the step. */
  <R> R compare(int node, ApiMessage request, int version, Class<R> answer) {
    return connection(node).send(request, version, answer).get();
  }

  /**
   * Repeats the request until the answer is final, and compares only that answer. For errors that
   * pass by themselves, such as {@code COORDINATOR_LOAD_IN_PROGRESS}.
   */
  <R> R compareWhen(
      int node, ApiMessage request, int version, Class<R> answer, Predicate<R> isFinal) {
    int index = answered.size();
    Await.until(
        () -> "a final answer: " + answered,
        () -> {
          answered.subList(index, answered.size()).clear();
          try {
            return isFinal.test(compare(node, request, version, answer));
          } catch (Disconnected alsoFinal) {
            return true;
          }
        });
    return lastAnswer(answer);
  }

  /** Leaves an answer out of the comparison that only one of the clusters may give. */
  void forgetLastAnswer() {
    answered.remove(answered.size() - 1);
  }

  private <R> R lastAnswer(Class<R> type) {
    Object answer = answered.get(answered.size() - 1).answer();
    if (answer.equals(DISCONNECTED)) {
      throw new Disconnected();
    }
    return type.cast(answer);
  }

  /** The connection that {@link #compare} uses. */
  Connection connection(int node) {
    return usualConnections.computeIfAbsent(new Login(node, user), login -> newConnection(node));
  }

  /** For a request that waits for other requests, such as JoinGroup. */
  Connection newConnection(int node) {
    return new Connection(new Login(node, user), cluster.logIn(node, user));
  }

  Connection newConnectionWithoutLogin(int node) {
    return new Connection(new Login(node, "nobody"), cluster.connect(node));
  }

  /** Is closed with the session. */
  final class Connection {
    private final Login login;
    private final WireClient client;

    private Connection(Login login, WireClient client) {
      this.login = login;
      this.client = client;
      opened.add(client);
    }

    /** Sends at once. The result waits for the answer, which is compared in the step that waits. */
    <R> Supplier<R> send(ApiMessage request, int version, Class<R> answer) {
      try {
        RequestHeader header = client.send(request, version);
        return () -> note(request, version, receive(header), answer);
      } catch (IOException closed) {
        return () -> note(request, version, DISCONNECTED, answer);
      }
    }

    boolean hasAnswer() {
      try {
        return client.hasAnswer();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    void compare(ApiMessage request, int version) {
      var _ = send(request, version, ApiMessage.class).get();
    }

    private Object receive(RequestHeader header) {
      try {
        return client.receive(header);
      } catch (EOFException | SocketException closed) {
        return DISCONNECTED;
      } catch (IOException failure) {
        throw new UncheckedIOException("No answer to " + header, failure);
      }
    }

    private <R> R note(ApiMessage request, int version, Object answer, Class<R> type) {
      answered.add(new Answered(login, request, version, answer));
      if (answer.equals(DISCONNECTED)) {
        usualConnections.remove(login, this);
      }
      if (mayHaveChangedMetadata(request, answer)) {
        awaitMetadata();
      }
      return lastAnswer(type);
    }
  }

  private boolean mayHaveChangedMetadata(ApiMessage request, Object answer) {
    ApiKeys api = ApiKeys.forId(request.apiKey());
    return api.forwardable
        && !Exchange.onlyReads(api)
        && !trees.of(request).path("validateOnly").asBoolean()
        && trees.of(answer).findValuesAsText("errorCode").contains(Errors.NONE.name());
  }

  /** Runs one step, and returns what is to be compared. */
  List<Exchange> perform(long seed, String stepUser, Runnable step) {
    draw.reseed(seed);
    user = stepUser;
    answered.clear();
    expected.clear();
    try {
      step.run();
    } catch (Disconnected noted) {
      // The other cluster must have closed the connection too.
    }
    List<Exchange> exchanges = answered.stream().map(this::normalize).toList();
    trees.endStep();
    return exchanges;
  }

  private Exchange normalize(Answered raw) {
    return new Exchange(
        ApiKeys.forId(raw.request().apiKey()),
        raw.version(),
        raw.login().user(),
        raw.login().node(),
        trees.of(raw.request()),
        trees.of(raw.answer()),
        Set.copyOf(expected));
  }

  @Override
  public void close() {
    opened.forEach(client -> Utils.closeQuietly(client, "connection"));
    readTopics();
    cluster.deleteTopics(
        metadata.topics().stream()
            .filter(topic -> !topic.isInternal() && !names.isOfOtherRun(topic.name()))
            .map(MetadataResponseTopic::name)
            .toList());
    Rights.deleteAll(cluster);
  }
}
