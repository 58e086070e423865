package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.MetadataResponse;
import io.vertx.core.Future;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A Kafka cluster as a client sees it: its nodes, who leads which partition, and connections to
 * them. Confined to the client's event loop.
 */
public final class Cluster {
  /** After this time without an answer, a node is suspected to be gone. */
  static final int SILENCE_MS = 3_000;

  /** What every node answers at once. */
  private static final Set<ApiKey> PROMPT =
      EnumSet.of(ApiKey.FIND_COORDINATOR, ApiKey.INIT_PRODUCER_ID);

  private final Random random = new Random();
  private final ClientLoop loop;
  private final ClientSettings settings;
  private final NodeAddresses addresses;
  private final Connector connector;
  private final TopicMetadata metadata;
  private final AnyNode any;
  private final ActiveController controller;
  private final ControllerCheck controllerCheck;
  private boolean isClosed;

  public Cluster(ClientLoop loop, List<HostPort> bootstrap, ClientSettings settings) {
    this.loop = loop;
    this.settings = settings;
    this.addresses = new NodeAddresses(bootstrap, settings, random);
    this.connector = new Connector(loop, settings, addresses);
    this.metadata = new TopicMetadata(loop, settings, random, this::askForMetadata);
    this.any = new AnyNode(loop, addresses, connector);
    this.controllerCheck = new ControllerCheck(loop, any, connector);
    this.controller = new ActiveController(connections(), metadata::refreshNodes);
  }

  public ClientLoop loop() {
    return loop;
  }

  public ClientSettings settings() {
    return settings;
  }

  /**
   * Connects to the first address that answers. Not needed before other calls; it tells at once
   * that no address does.
   *
   * <p>Fails with a {@link ClientException} that contains each address with its error.
   */
  public Future<Void> connect() {
    return any.connect().mapEmpty();
  }

  /** Connections for a part of the client that must not wait for others. */
  public NodeConnections connections() {
    return new NodeConnections(this, false);
  }

  /**
   * The same for administration: while {@link #faults} is on, a request to a silent broker fails
   * with its {@link Fault}.
   */
  public NodeConnections adminConnections() {
    return new NodeConnections(this, true);
  }

  public FaultWatch faults() {
    return connector.faults();
  }

  /** While {@link #faults} is on, fails with a {@link Fault} if no controller answers. */
  public Future<Void> requireController() {
    return faults().isOn()
        ? controllerCheck.run(faults().patienceMs(Integer.MAX_VALUE))
        : Future.succeededFuture();
  }

  private <R> Future<R> afterControllerCheck(Call<?> call, Supplier<Future<R>> request) {
    return faults().isOn() && ControllerCheck.NEEDED_BY.contains(call.key())
        ? requireController().compose(passed -> request.get())
        : request.get();
  }

  /** The address of a node; one that isn't known is asked for. */
  Future<HostPort> address(int nodeId) {
    Optional<HostPort> known = addresses.of(nodeId);
    return known.isPresent()
        ? Future.succeededFuture(known.get())
        : metadata
            .refreshNodes()
            .map(
                refreshed ->
                    addresses
                        .of(nodeId)
                        .orElseThrow(
                            () ->
                                new ClientException(
                                    Kind.UNREACHABLE, "the cluster has no node " + nodeId)));
  }

  /** Whether a node is still where it was; a node that isn't known any more may be. */
  boolean isAt(int nodeId, HostPort address) {
    return addresses.of(nodeId).map(address::equals).orElse(true);
  }

  /** A node that can't be reached may have moved, so the addresses are asked for again. */
  Future<KafkaConnection> open(HostPort address) {
    return isClosed
        ? Future.failedFuture(Connector.closed())
        : connector.open(address).onFailure(cause -> metadata.refreshNodes());
  }

  /** Asks for the addresses of the nodes, because one doesn't answer. */
  void refreshNodes() {
    metadata.refreshNodes();
  }

  /** Remembers the addresses of all nodes that are alive, and forgets the others. */
  public void onNodes(Map<Integer, HostPort> alive) {
    if (!alive.isEmpty()) { // A broker that has just started may know none.
      addresses.replaceAll(alive);
    }
  }

  /** The address that a node has advertised, if it is known. */
  public Optional<HostPort> knownAddress(int nodeId) {
    return addresses.of(nodeId);
  }

  /** Whether the node was among those that were alive last. */
  public boolean knows(int nodeId) {
    return addresses.of(nodeId).isPresent();
  }

  /**
   * Remembers the address of a node that a response names, such as a coordinator or a new leader.
   */
  public void onNode(int nodeId, HostPort address) {
    addresses.add(nodeId, address);
  }

  /**
   * Remembers the leader that a response to Produce or Fetch names (KIP-951).
   *
   * @return whether that was new: then the request can be sent there at once. Otherwise {@link
   *     #refresh} has to find the leader.
   */
  public boolean onLeader(TopicPartition partition, int leaderId, int leaderEpoch) {
    return metadata.topics().onLeader(partition, leaderId, leaderEpoch);
  }

  /** Sends a request once, to any node. */
  public <R extends ApiMessage> Future<R> askOnce(Call<R> call) {
    return afterControllerCheck(call, () -> any.send(call));
  }

  /**
   * Sends a request that any node can answer, and that may safely be sent twice: when a node
   * doesn't answer, others are asked, until the time-out of one request has passed. An error code
   * in the answer is the caller's business.
   */
  public <R extends ApiMessage> Future<R> ask(Call<R> call) {
    return repeat(() -> PROMPT.contains(call.key()) ? any.sendTwice(call) : askOnce(call));
  }

  /** The same, sent to the active controller where the cluster has one that clients can reach. */
  public <R extends ApiMessage> Future<R> askController(Call<R> call) {
    return repeat(() -> afterControllerCheck(call, () -> controller.send(call)));
  }

  /**
   * As {@link #ask}. If the node refuses because it isn't the controller, as brokers with ZooKeeper
   * do, the request goes to the controller.
   */
  public <R extends ApiMessage> Future<R> askAnyThenController(Call<R> call) {
    return ask(call)
        .compose(
            answer ->
                ControllerAnswers.isNotController(answer)
                    ? askController(call)
                    : Future.succeededFuture(answer));
  }

  /**
   * Repeats what fails with a temporary {@link ClientException}, until the time-out of one request
   * has passed.
   */
  public <R> Future<R> repeat(Supplier<Future<R>> attempt) {
    return repeat(
        attempt,
        cause -> cause instanceof ClientException failure && failure.kind().isTemporary(),
        settings.requestTimeoutMs(),
        settings.retries().begin(random));
  }

  /**
   * Repeats an attempt after each temporary failure, until the time is up or the client is closed.
   * A {@link Fault} ends the attempts.
   */
  public <R> Future<R> repeat(
      Supplier<Future<R>> attempt,
      Predicate<Throwable> isTemporary,
      long timeoutMs,
      Backoff pauses) {
    return repeatUntil(
        attempt, isTemporary, Clock.SYSTEM.nowMs() + timeoutMs, pauses, new Attempts());
  }

  private <R> Future<R> repeatUntil(
      Supplier<Future<R>> attempt,
      Predicate<Throwable> isTemporary,
      long deadlineMs,
      Backoff pauses,
      Attempts attempts) {
    return attempt
        .get()
        .recover(
            cause -> {
              Throwable last = attempts.onFailure(cause);
              faults().onRetry(cause);
              long pauseMs = pauses.nextMs();
              return !isClosed
                      && Fault.of(cause).isEmpty()
                      && isTemporary.test(cause)
                      && Clock.SYSTEM.nowMs() + pauseMs < deadlineMs
                  ? pause(pauseMs)
                      .compose(
                          over -> repeatUntil(attempt, isTemporary, deadlineMs, pauses, attempts))
                  : Future.failedFuture(last);
            });
  }

  /**
   * The pauses for the attempts of one request: as the user has set them, or else these defaults.
   */
  public Backoff retryPauses(int defaultFirstMs, int defaultMaxMs) {
    return settings.backoff().or(defaultFirstMs, defaultMaxMs).begin(random);
  }

  /** Completes after a time. */
  public Future<Void> pause(long ms) {
    return loop.pause(ms);
  }

  /**
   * A topic as it is known, or else asked for.
   *
   * <p>Fails with an {@link ApiException}, such as UNKNOWN_TOPIC_OR_PARTITION.
   */
  public Future<TopicLayout> topic(String name) {
    return known(name).map(Future::succeededFuture).orElseGet(() -> refresh(name));
  }

  /**
   * The same for a topic that is written to: the brokers may create it, if {@code
   * auto.create.topics.enable} is set there. It fails all the same until they have.
   */
  public Future<TopicLayout> topicOrNew(String name) {
    return known(name).map(Future::succeededFuture).orElseGet(() -> metadata.refresh(name, true));
  }

  private Optional<TopicLayout> known(String name) {
    return metadata.topics().get(name, Clock.SYSTEM.nowMs());
  }

  /** What is known of a partition now; empty when nothing is. */
  public Optional<PartitionLayout> partition(TopicPartition partition) {
    return known(partition.topic())
        .filter(topic -> partition.partition() < topic.partitions().size())
        .map(topic -> topic.partitions().get(partition.partition()));
  }

  /**
   * Asks for a topic again, because what was known of it has turned out to be wrong. May be called
   * in a loop without pauses: requests for the same topic are sent with growing pauses, and those
   * of different callers together.
   */
  public Future<TopicLayout> refresh(String name) {
    return metadata.refresh(name, false);
  }

  /**
   * The same without a pause, for a question of the user's, which is no attempt after a failure.
   */
  public Future<TopicLayout> refreshNow(String name) {
    return metadata.refreshNow(name);
  }

  /** All topics that this user may see, by their names. */
  public Future<Map<String, TopicLayout>> allTopics() {
    return askForMetadata(TopicMetadata.request(null, false))
        .map(
            response -> {
              Map<String, TopicLayout> all = new TreeMap<>();
              response.topics().stream()
                  .filter(topic -> topic.errorCode() == ErrorCode.NONE.code())
                  .forEach(topic -> all.put(topic.name(), TopicLayout.of(topic)));
              all.values().forEach(topic -> metadata.topics().renew(topic, Clock.SYSTEM.nowMs()));
              return all;
            });
  }

  /** As {@link io.gofka.client.ConsumerStatus#isConnected}. From any thread. */
  public boolean isReached() {
    return connector.isReached();
  }

  private Future<MetadataResponse> askForMetadata(Call<MetadataResponse> call) {
    return repeat(() -> any.sendTwice(call).map(this::take));
  }

  private MetadataResponse take(MetadataResponse response) {
    connector.onAnswered();
    ErrorCode error = ErrorCode.of(response.errorCode());
    if (error == ErrorCode.REBOOTSTRAP_REQUIRED) { // KIP-1102
      addresses.forgetNodes();
      any.leave();
      throw new ClientException(Kind.UNREACHABLE, "the node sends its clients away");
    }
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, "the metadata of the cluster: " + error);
    }
    Map<Integer, HostPort> nodes = new TreeMap<>();
    response.brokers().forEach(node -> nodes.put(node.nodeId(), address(node.host(), node.port())));
    onNodes(nodes);
    controller.onMetadata(response.controllerId());
    return response;
  }

  private static HostPort address(String host, int port) {
    try {
      return new HostPort(host, port);
    } catch (IllegalArgumentException wrong) {
      throw new ClientException(
          Kind.UNREADABLE, "the metadata has a node at " + host + ": " + wrong.getMessage());
    }
  }

  /** Closes the client's own connections; each {@link NodeConnections} is closed by its user. */
  public Future<Void> close() {
    isClosed = true;
    metadata.close();
    return controller.close().eventually(any::close).eventually(connector::close);
  }
}
