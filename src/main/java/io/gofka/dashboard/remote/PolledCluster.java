package io.gofka.dashboard.remote;

import io.gofka.client.Gofka;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.internals.Contexts;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.ClusterMemory;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.Interests;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.RecordTime;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedProducers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Any Kafka cluster, as a client sees it. Sends requests only while somebody looks. Confined to the
 * event loop of the dashboard.
 */
public final class PolledCluster implements Cluster {
  private static final Logger LOG = Loggers.of(PolledCluster.class);

  /** The polls go on for this time after the last viewer has left, in case a viewer comes back. */
  static final long LINGER_MS = 10_000;

  private static final long TICK_MS = 250;
  private static final long OUTAGE_MS = 1_000;
  private static final long REFRESH_WAIT_MS = 5_000;
  private static final Gap INTERNALS =
      new Gap(Gap.Kind.UNSUPPORTED, "Brokers don't tell this to clients.");

  private final Vertx vertx;
  private final Source source;
  private final ClusterMemory memory = new ClusterMemory();
  private final PolledQuorum quorum;
  private final PolledMetadata metadata;
  private final PolledSettings settings;
  private final PolledAccess access;
  private final PolledImage image;
  private final PolledBrokers brokers;
  private final PolledTransactions transactions;
  private final Interests interests = new Interests();
  private final Set<Object> watchers = new HashSet<>();
  private final List<Runnable> actions = new ArrayList<>();

  /** Empty while nothing is polled. */
  private List<Long> timers = List.of();

  private long wantedMs;
  private boolean closed;

  /**
   * @param client is closed by the caller
   */
  public PolledCluster(Vertx vertx, Gofka client) {
    this(vertx, client, Clock.SYSTEM);
  }

  PolledCluster(Vertx vertx, Gofka client, Clock clock) {
    this.vertx = vertx;
    this.source = new Source(client, clock);
    this.quorum = new PolledQuorum(source);
    this.metadata = new PolledMetadata(source, quorum);
    this.settings = new PolledSettings(source);
    this.access = PolledAccess.of(source);
    this.image = new PolledImage(clock, memory, metadata, quorum, settings, access);
    this.brokers = new PolledBrokers(source, this);
    this.transactions = new PolledTransactions(source);
  }

  /** Reads the brokers and topics. Fails with the client's error if no broker answers. */
  public Future<Void> start() {
    return source
        .ask(Tools::connect)
        .compose(connected -> source.ask(Tools::clusterId))
        .compose(
            answered -> {
              wake();
              return pollMetadata();
            });
  }

  /** Somebody looks, or nobody any more. */
  public void watched(boolean somebody) {
    if (somebody) {
      watchers.add(this);
      wake();
    } else {
      watchers.remove(this);
    }
  }

  @Override
  public AutoCloseable watch() {
    Object watcher = new Object();
    watchers.add(watcher);
    wake();
    return () -> watchers.remove(watcher);
  }

  /** Reads again what a command may have changed. Waits some seconds at most, and never fails. */
  public Future<Void> refresh() {
    wake();
    return Contexts.waitFor(pollEverythingAgain(), REFRESH_WAIT_MS);
  }

  private Future<Void> pollEverythingAgain() {
    return pollMetadata() // A request in flight may have been answered before the command.
        .compose(
            earlier -> {
              metadata.state().hurry();
              return pollMetadata();
            })
        .compose(
            current -> {
              access.states().forEach(Poll::hurry);
              transactions.state().hurry();
              settings.hurry();
              brokers.hurry();
              return pollFigures();
            });
  }

  public Future<Void> close() {
    closed = true;
    rest();
    return Future.succeededFuture();
  }

  private void wake() {
    wantedMs = source.clock().nowMs();
    if (timers.isEmpty() && !closed) {
      forget(); // Answers may have come after the polls had ended.
      image.onResumed();
      timers =
          List.of(
              vertx.setPeriodic(TICK_MS, id -> onTick()),
              vertx.setPeriodic(1_000, id -> actions.forEach(PolledCluster::run)));
      onTick();
    }
  }

  private void rest() {
    timers.forEach(vertx::cancelTimer);
    timers = List.of();
    forget();
  }

  private void forget() {
    List.of(metadata.state(), quorum.state(), transactions.state()).forEach(Poll::forget);
    access.states().forEach(Poll::forget);
    settings.forget();
    brokers.forget();
  }

  private static void run(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException bug) { // The other actions go on.
      LOG.error("Something that the dashboard does each second failed because of a bug", bug);
    }
  }

  /** Sends what is due. Completes when all requests in flight have ended. */
  Future<?> onTick() {
    if (!watchers.isEmpty()) {
      wantedMs = source.clock().nowMs();
    } else if (source.clock().nowMs() - wantedMs >= LINGER_MS) {
      rest();
    }
    image.renew(); // An answer may have become overdue.
    // The other polls don't wait for the metadata, so that each of them notices a silent cluster.
    return Future.join(pollMetadata(), pollFigures(), pollCoordinated());
  }

  private Future<Void> pollMetadata() {
    return timers.isEmpty() ? Future.succeededFuture() : metadata.poll(this::onMetadata);
  }

  private void onMetadata() {
    image.onMetadata();
    brokers.onMetadata(image());
    pollFigures();
    pollCoordinated();
  }

  private boolean mayPoll() {
    return !timers.isEmpty() && image().metadataOffset() >= 0;
  }

  private Future<Void> pollFigures() {
    if (!mayPoll()) {
      return Future.succeededFuture();
    }
    Set<String> openGroups =
        interests
            .of(ReportedGroup.SECTION.name())
            .getJsonObject("names", new JsonObject())
            .fieldNames();
    Set<String> openTopics =
        interests
            .of(ReportedProducers.SECTION.name())
            .getJsonArray("topics", new JsonArray())
            .stream()
            .map(String::valueOf)
            .collect(Collectors.toSet());
    return Future.join(
            brokers.poll(openGroups),
            settings.poll(openTopics).andThen(done -> image.renew()),
            access.poll(image::renew))
        .mapEmpty();
  }

  /** These polls need several nodes, and take long when a node is missing. */
  private Future<?> pollCoordinated() {
    return mayPoll()
        ? Future.join(quorum.poll(image::renew), transactions.poll(metadata.partitions()))
        : Future.succeededFuture();
  }

  @Override
  public Optional<Gap> gap(Gap.Part part) {
    return switch (part) {
      case METADATA -> metadata.state().gap().or(this::outage);
      case QUORUM -> quorum.state().gap();
      case OFFSETS -> brokers.offsetsGap();
      case RATES -> brokers.ratesGap();
      case SIZES -> brokers.sizesGap();
      case GROUPS -> brokers.groupsGap().or(this::hiddenGroups);
      case TRANSACTIONS -> transactions.gap();
      case SETTINGS -> settings.gap();
      case ACLS -> access.acls().state().gap();
      case USERS -> access.users().state().gap();
      case QUOTAS -> access.quotas().state().gap();
      case INTERNALS -> Optional.of(INTERNALS);
    };
  }

  /** The client repeats a request for metadata, while the other polls fail at once. */
  private Optional<Gap> outage() {
    return metadata.state().isUnansweredFor(OUTAGE_MS) ? brokers.outage() : Optional.empty();
  }

  /**
   * Without Describe on the cluster, ListGroups silently leaves groups out. DescribeAcls needs the
   * same permission, and says so.
   */
  private Optional<Gap> hiddenGroups() {
    return gap(Gap.Part.ACLS)
        .filter(gap -> gap.kind() == Gap.Kind.FORBIDDEN)
        .flatMap(
            gap ->
                Gaps.partial(
                    "Groups may be missing. The brokers list only the groups that this user may describe."));
  }

  @Override
  public boolean knowsSizes(String topic) {
    return brokers.knowsSizes(topic);
  }

  @Override
  public boolean knowsRates(String topic) {
    return brokers.knowsRates(topic);
  }

  @Override
  public boolean knowsSettings(String topic) {
    return image.knowsSettings(topic);
  }

  @Override
  public Optional<Map<String, String>> topicDefaults() {
    return Optional.of(settings.defaults());
  }

  @Override
  public long nowMs() {
    return source.clock().timestampMs();
  }

  /** This process is not among the {@link #nodes}. */
  @Override
  public String selfNodeId() {
    return "dashboard";
  }

  @Override
  public ClusterImage image() {
    return image.current();
  }

  @Override
  public SortedMap<String, NodeState> nodes() {
    Map<Integer, NodeState> byId = brokers.nodes(transactions);
    for (int id : quorum.controllers().keySet()) {
      byId.put(id, quorum.node(id, Optional.ofNullable(byId.get(id))));
    }
    SortedMap<String, NodeState> nodes = new TreeMap<>();
    byId.values().forEach(node -> nodes.put(node.nodeId(), node));
    return nodes;
  }

  @Override
  public List<ClusterEvent> events() {
    return memory.events();
  }

  @Override
  public void tell(
      ClusterEvent.Type type, ClusterEvent.Level level, String text, JsonObject about) {
    memory.tell(nowMs(), type, level, text, about);
  }

  @Override
  public ClusterImage imageAt(long atMs) {
    return memory.imageAt(atMs);
  }

  @Override
  public void eachSecond(Runnable action) {
    actions.add(action);
  }

  @Override
  public AutoCloseable interest(Section<?> section, JsonObject details) {
    Object caller = new Object();
    interests.put(caller, new JsonObject().put(section.name(), details.copy()));
    return () -> interests.remove(caller);
  }

  @Override
  public Future<JsonObject> ask(String nodeId, String call, JsonObject request) {
    return call.equals(RecordTime.CALL)
        ? RecordTimeAnswers.answer(source, new LeaderReports(this), request)
        : Future.failedFuture(new Refused(INTERNALS.why()));
  }
}
