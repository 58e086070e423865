package io.gofka.node;

import io.gofka.chaos.demo.DemoNode;
import io.gofka.chaos.demo.Processes;
import io.gofka.chaos.fault.FaultVerticle;
import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.common.Loggers;
import io.gofka.common.MovableClock;
import io.gofka.common.internals.Contexts;
import io.gofka.common.tls.FileTls;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.DamageBatch;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.MeasureLogs;
import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.node.BeforeStopVerticle;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.metadata.node.MetadataCopyVerticle;
import io.gofka.metadata.node.MetadataFollowerVerticle;
import io.gofka.metadata.node.MetadataVerticle;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.ServerSettings;
import io.gofka.node.login.LoginVerticle;
import io.gofka.node.metrics.ResourcesVerticle;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.DiskFaults;
import io.gofka.platform.disk.FileCalls;
import io.gofka.platform.disk.watch.DiskWatchVerticle;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.schema.Registry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * One node: all verticles of the process. They start in the order in which they need each other,
 * and stop in reverse order.
 *
 * <ol>
 *   <li>metadata, and gRPC connections to other nodes if there are any,
 *   <li>on a controller, the quorum: it is formed, and the metadata log is replayed ({@link
 *       NodeController}),
 *   <li>with an authorizer, the ACLs ({@link NodePermissions}),
 *   <li>the registration of this node with the active controller, and on a broker ({@link
 *       NodeBroker})
 *   <li>log shards, which recover their partitions, and the streams to the leaders of followed
 *       ones,
 *   <li>coordinators,
 *   <li>the Kafka listeners ({@link NodeClients}); no client can connect to a broker that isn't
 *       ready,
 *   <li>dashboard and metrics ({@link NodeHttp}). Their HTTP server opens beside the first steps,
 *       and before all other ports, since it also answers health checks.
 * </ol>
 */
public final class GofkaNode implements RunningNode {
  static {
    // Netty's first buffer would otherwise wait for the initialisation of Java Flight Recorder,
    // which blocks the event loop for hundreds of milliseconds; these events are not used.
    if (System.getProperty("io.netty.jfr.enabled") == null) {
      System.setProperty("io.netty.jfr.enabled", "false");
    }
  }

  /** Time between checks whether a full disk has free space again. */
  private static final long RESERVE_INTERVAL_MS = 5_000;

  private static final String KILLED = "The node was killed";

  private final MachineRun run;
  private final NodeContext context;
  private final NodeConfig config;
  private final Stages stages;
  private final NodeDirectories directories;
  private final NodeTraffic traffic;
  private final OtherNodes others;
  private final NodeRegistration registration;
  private final NodeClients clients;
  private final NodeController controller;
  private final NodeBroker broker;
  private final NodeHttp http;
  private volatile Optional<URI> page = Optional.empty();
  private volatile boolean isKilled;
  private final NodeStop ending;
  private boolean isStopping;
  private final Runnable ignoreClock;

  private GofkaNode(
      NodeConfig config,
      MachineRun run,
      Optional<Processes> processes,
      NodeDirectories directories,
      Vertx vertx) {
    this.run = run;
    this.config = config;
    this.directories = directories;
    EventLoops loops = EventLoops.of(vertx, EventLoops.dataLoops(run.processors()));
    this.stages = new Stages(loops);
    this.ending = new NodeStop(stages, vertx, directories);
    Bus bus = new Bus(vertx);
    // The audit log's timer must not end with the listener whose request has set it.
    Context auditLoop = loops.dataContext(0);
    Promise<String> broken = Promise.promise();
    this.context =
        new NodeContext(
            config,
            run.clock(),
            UUID.randomUUID(),
            vertx,
            bus,
            stages,
            new LogShards(run.processors()),
            new NodePermissions(vertx, bus, loops, config.kafka(), broken),
            new AuditLog(
                (delayMs, action) -> Contexts.setTimer(auditLoop, delayMs, id -> action.run())),
            broken);
    this.traffic = new NodeTraffic(bus, loops);
    this.registration = new NodeRegistration(bus, config, context.incarnationId());
    this.others = new OtherNodes(vertx, bus, stages, config, context.shards());
    this.clients = new NodeClients(context, traffic, registration);
    this.controller = new NodeController(context, directories);
    this.broker = new NodeBroker(context, directories, registration, clients, others);
    this.ignoreClock = run.onClockMoved(this::onClockMoved);
    this.http =
        new NodeHttp(
            vertx,
            bus,
            stages,
            config,
            context.shards(),
            others.links(),
            processes,
            context.permissions().authorizer(),
            context.audit());
  }

  /**
   * Starts a node on this machine; completes when it serves clients.
   *
   * <p>Fails with a {@link StartException} when the user can correct the cause.
   */
  public static Future<GofkaNode> start(NodeConfig config) {
    return start(config, Machine.real());
  }

  /** The same on another machine, for clusters inside a test. */
  public static Future<GofkaNode> start(NodeConfig config, Machine machine) {
    return start(config, machine, Optional.empty(), Optional.empty());
  }

  /** Starts the node with the page of a demo cluster, from which its processes are controlled. */
  public static Future<GofkaNode> start(NodeConfig config, Processes processes) {
    return start(config, Machine.real(), Optional.of(processes), Optional.empty());
  }

  /**
   * @param vertx made for the real machine; called once the directories are locked for this node
   */
  static Future<GofkaNode> start(NodeConfig config, Supplier<Vertx> vertx) {
    return start(config, Machine.real(), Optional.empty(), Optional.of(vertx));
  }

  /** For the real machine. */
  static Vertx makeVertx() {
    return makeVertx(Machine.real().begin());
  }

  private static Vertx makeVertx(MachineRun run) {
    return run.makeVertx(EventLoops.options(EventLoops.dataLoops(run.processors())));
  }

  private static Future<GofkaNode> start(
      NodeConfig config,
      Machine machine,
      Optional<Processes> processes,
      Optional<Supplier<Vertx>> vertx) {
    MachineRun run = machine.begin();
    NodeDirectories directories;
    try {
      directories = NodeDirectories.open(config, run.disks());
    } catch (StartException refused) {
      return Future.failedFuture(refused);
    }
    GofkaNode node =
        new GofkaNode(
            config,
            run,
            processes,
            directories,
            vertx.isPresent() ? vertx.get().get() : makeVertx(run));
    machine.onStarting(node);
    Promise<Void> started = Promise.promise();
    // The stop after a kill refuses the next stage, perhaps before the node counts as broken.
    node.startAll()
        .onComplete(
            started::tryComplete,
            cause -> started.tryFail(node.isKilled ? new StartException(KILLED) : cause));
    // Otherwise the start would wait for a controller for ever.
    node.broken().onComplete(why -> started.tryFail(new StartException(why)), started::tryFail);
    return started
        .future()
        .map(node)
        .recover(
            cause ->
                node.stop()
                    .transform(
                        stopped ->
                            Future.failedFuture(
                                directories.asStartFailure(cause, config.server()))));
  }

  private Future<Void> startAll() {
    return startParts(others.load(), http.open())
        .compose(next -> measureResources())
        .compose(next -> watchDisks())
        .compose(next -> http.serve(broker.initialSync(), broker.registry(), context.clock()))
        .onSuccess(opened -> page = opened)
        .mapEmpty();
  }

  private Future<Void> measureResources() {
    return stages.control(
        new ResourcesVerticle(
            context.bus(), run.disks(), directories.paths(), this::tls, context.audit()));
  }

  /** After the recovery of the logs, which may keep a healthy disk busy for minutes. */
  private Future<Void> watchDisks() {
    if (!run.disks().mayBeSlow()) {
      return Future.succeededFuture();
    }
    return stages.control(
        new DiskWatchVerticle(
            context.bus(),
            directories.probedDisks(run.disks()),
            FileCalls::running,
            this::longestAppendWaitMs,
            directories.dataPath(),
            DiskWatchVerticle.TICK_MS));
  }

  /** Every append of a node that is only a controller waits for a sync. */
  private Future<Long> longestAppendWaitMs() {
    if (!config.server().isBroker()) {
      return Future.succeededFuture(Long.MAX_VALUE);
    }
    Future<Long> longest = Future.succeededFuture(0L);
    for (int shard = 0; shard < shards().count(); shard++) {
      var measured =
          context.bus().request(LogAddresses.LOG_MEASURE.at(shard), MeasureLogs.WITHOUT_PARTITIONS);
      longest = longest.compose(ms -> measured.map(it -> Math.max(ms, it.longestAppendWaitMs())));
    }
    return longest;
  }

  /** The keys in use, by listener or setting. */
  private Map<String, FileTls> tls() {
    Map<String, FileTls> keys = new HashMap<>(clients.tls());
    others.tls().ifPresent(files -> keys.put("server.cluster.tls", files));
    http.tls().ifPresent(files -> keys.put("http.tls", files));
    return keys;
  }

  /** Neither other nodes nor clients hear of a node whose HTTP port can't be opened. */
  private Future<Void> startParts(Future<?> protocol, Future<Void> httpOpen) {
    Bus bus = context.bus();
    ServerSettings server = config.server();
    return stages
        .control(new ReserveVerticle(directories.reserves(), RESERVE_INTERVAL_MS))
        .compose(next -> broker.readClusterFile())
        .compose(next -> stages.control(new MetadataVerticle(bus)))
        .compose(next -> stages.control(new ForwardingVerticle(bus)))
        .compose(
            next -> stages.control(new BeforeStopVerticle(bus, server.nodeId(), context.clock())))
        .compose(next -> controller.identify())
        .compose(next -> broker.rollbackGuard().start())
        .compose(next -> config.opensNodePort() ? httpOpen : Future.succeededFuture())
        .compose(next -> protocol)
        .compose(loaded -> others.connect())
        .compose(next -> server.isController() ? startController() : followMetadata())
        .compose(next -> refuseOldCluster())
        .compose(next -> context.permissions().load())
        .compose(
            next ->
                stages.data(
                    1,
                    only ->
                        new LoginVerticle(bus, config.kafka(), config.login(), context.clock())))
        .compose(next -> httpOpen)
        .compose(next -> startRole())
        .onSuccess(started -> warnOfRestrictions())
        .compose(next -> traffic.serve(server.isBroker() ? context.shards().count() : 0))
        .compose(next -> allowFaults());
  }

  private Future<Void> startController() {
    return stages
        .loops()
        .callOnControlLoop(registration::keepControllerRegistered)
        .compose(listening -> controller.start());
  }

  /** A node that is only a visualizer decides nothing, and starts without an active controller. */
  private Future<Void> refuseOldCluster() {
    if (!config.server().isBroker() && !config.server().isController()) {
      return Future.succeededFuture();
    }
    return stages
        .loops()
        .callOnControlLoop(
            () ->
                registration
                    .requireNoOldNodes()
                    .onSuccess(none -> controller.allowRequiredLevel()));
  }

  private Future<Void> followMetadata() {
    Bus bus = context.bus();
    Future<Void> following = stages.control(new MetadataFollowerVerticle(bus));
    return config.server().isBroker()
        ? following.compose(
            next ->
                stages.control(
                    new MetadataCopyVerticle(bus, directories.metadata().disk(), context.clock())))
        : following;
  }

  private void warnOfRestrictions() {
    context
        .bus()
        .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .onSuccess(
            image ->
                RestrictionWarnings.of(
                        config.kafka(),
                        config.server().nodeId(),
                        config.server().isController(),
                        image)
                    .forEach(warning -> Loggers.of(GofkaNode.class).warn(warning)));
  }

  private Future<Void> startRole() {
    if (config.server().isBroker()) {
      return broker.start();
    }
    return config.server().isController()
        ? registration
            .controller(clients.configured().controllers(), config.server().id())
            .compose(clients::listenForTools)
        : Future.succeededFuture();
  }

  /** Last, because faults end when this verticle stops, and the others need working disks then. */
  private Future<Void> allowFaults() {
    return directories.faults().isPresent()
        ? stages.control(
            new FaultVerticle(
                context.bus(),
                directories.faults().get(),
                context.shards(),
                DemoNode.isThisProcess()))
        : Future.succeededFuture();
  }

  /**
   * Completes when all who wait for a date have done what is due then. A node that starts or stops
   * meanwhile compacts its logs later.
   */
  private CompletionStage<Void> onClockMoved(MovableClock.Moved moved) {
    return ending.unlessStopped(() -> catchUpWith(moved)).otherwiseEmpty().toCompletionStage();
  }

  private Future<Void> catchUpWith(MovableClock.Moved moved) {
    bus().announce(PlatformAddresses.CLOCK_MOVED, moved);
    Future<Void> told = bus().delivered(PlatformAddresses.CLOCK_MOVED);
    return isBroker()
        ? told.compose(v -> bus().request(LogAddresses.LOG_AWAIT_CLEAN, new CleanLog.AwaitAll()))
        : told;
  }

  /** Only for a {@link Machine} of a test. */
  Future<Boolean> damage(DamageBatch.Target target) {
    int shard = shards().of(target.partition().topic(), target.partition().partition());
    var request = new DamageBatch(Optional.of(target));
    return ending
        .unlessStopped(() -> bus().request(LogAddresses.LOG_DAMAGE_BATCH.at(shard), request))
        .map(Optional::isPresent);
  }

  /** Asks the dashboard, as the page of another node does. */
  public Future<JsonObject> ask(String call, JsonObject request) {
    PassedCall passed = new PassedCall(call, request.toBuffer());
    return ending
        .unlessStopped(() -> bus().request(ReportAddresses.DASHBOARD_CALL, passed))
        .map(JsonObject::new);
  }

  @Override
  public Future<String> broken() {
    return context.broken().future();
  }

  @Override
  public boolean isBroker() {
    return config.server().isBroker();
  }

  @Override
  public List<String> bootstrapAddresses() {
    return clients.bootstrapAddresses();
  }

  @Override
  public Optional<URI> page() {
    return page;
  }

  /** As {@code http.registry_port} does, but on a broker that has started. */
  public Future<Void> openRegistryPort(int port) {
    return http.openRegistryPort(port);
  }

  /** The schema registry; empty on a node that is no broker. */
  public Optional<Registry> registry() {
    return broker.registry();
  }

  /** Also for tests that send requests to single verticles. */
  Bus bus() {
    return context.bus();
  }

  /** For tests that run their own code on the node's event loops. */
  Vertx vertx() {
    return context.vertx();
  }

  /** How partitions are distributed over shards. */
  LogShards shards() {
    return context.shards();
  }

  @Override
  public synchronized Future<Void> awaitTurnToStop() {
    directories.faults().ifPresent(DiskFaults::onStopping);
    if (isStopping || broken().isComplete()) {
      return Future.succeededFuture();
    }
    return ending
        .unlessStopped(() -> bus().request(CommandAddresses.STOPPING, new AskToStop.Stopping()))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  @Override
  public synchronized Future<Void> stop() {
    return stopAfter(broker::shutDown);
  }

  /**
   * @param departure from the cluster; completes with the epoch of a controlled shutdown
   */
  private Future<Void> stopAfter(Supplier<Future<OptionalLong>> departure) {
    if (!isStopping) {
      isStopping = true;
      ignoreClock.run();
      directories.faults().ifPresent(DiskFaults::onStopping);
      departure.get().onComplete(ending::begin, cause -> ending.begin(OptionalLong.empty()));
    }
    return ending.ended();
  }

  /** For tests: as if the stop's time limit had passed. */
  void giveUpStop() {
    ending.giveUp(0);
  }

  /**
   * Ends the node as {@code kill -9} ends a process: its connections break without a last message,
   * its files stay as they are. Completes when nothing of it is left. Only on a {@link Machine} for
   * tests.
   */
  public synchronized Future<Void> kill() {
    isKilled = true;
    Future<Void> cut = run.cut();
    // The rest is about memory and threads: nobody outside notices it.
    Future<Void> ended = stopAfter(() -> cut.map(OptionalLong.empty()));
    context.broken().tryComplete(KILLED); // A start waits for that.
    return ended;
  }
}
