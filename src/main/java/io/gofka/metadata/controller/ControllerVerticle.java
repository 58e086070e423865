package io.gofka.metadata.controller;

import static io.gofka.platform.config.BrokerClusterKeys.AUTO_LEADER_REBALANCE_ENABLE;
import static io.gofka.platform.config.BrokerClusterKeys.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.controller.MetadataStateMachine.Prepared;
import io.gofka.metadata.decision.BrokerDecisions;
import io.gofka.metadata.decision.DefaultMinIsr;
import io.gofka.metadata.decision.DefaultReplicas;
import io.gofka.metadata.decision.FeatureDecisions;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.decision.MetadataDecisions;
import io.gofka.metadata.decision.PartitionSweep;
import io.gofka.metadata.decision.Steps;
import io.gofka.metadata.decision.Steps.Step;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.record.MetadataRecordCodec;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.MetadataRecord;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;

/**
 * Executes the commands that change metadata, on its control loop: it decides a command, proposes
 * the records, and replies when they are committed and the new image is announced. While it is the
 * active controller, it monitors the brokers. In any case it follows the log and announces
 * committed metadata to this node.
 *
 * <p>A reply without records waits until all earlier proposals are committed, since it may be based
 * on them; if there are none, until a majority has confirmed that this node is still the leader.
 */
public final class ControllerVerticle extends BusVerticle implements ReplicatedLog.Listener {
  private static final Logger LOG = Loggers.of(ControllerVerticle.class);

  /** How often silent brokers are looked for. */
  static final long TICK_MS = 100;

  /** Pause before a sweep continues after the log has refused a proposal. */
  static final long SWEEP_RETRY_MS = 50;

  /** A larger snapshot is decoded on a worker thread. */
  static final int MAX_SNAPSHOT_BYTES_ON_LOOP = 64 * 1024;

  /** A proposal that is not committed yet; completes when its image is announced. */
  private record PendingProposal(long index, long proposedMs, Promise<Void> committed) {}

  /**
   * The functions that the monitoring of brokers uses. The result of a probe can arrive after the
   * stop, and must then begin no change.
   */
  private final class Access implements BrokerLivenessShell.ControllerAccess {
    @Override
    public boolean leading() {
      return leading && !isStopped();
    }

    @Override
    public void checkLeading() {
      if (isStopped()) {
        throw stopRefusal();
      }
      ControllerVerticle.this.checkLeading();
    }

    @Override
    public long term() {
      return term;
    }

    @Override
    public Future<?> provedToLead() {
      return Future.fromCompletionStage(log.readIndex(), context);
    }

    @Override
    public boolean partitionsInOrder() {
      return sweep.isEmpty();
    }

    @Override
    public <R> Future<CommandResult<R>> perform(Steps<R> steps) {
      return ControllerVerticle.this.perform(steps);
    }
  }

  private final ReplicatedLog log;
  private final BrokerConfig config;
  private final ControllerSettings settings;
  private final MetadataStateMachine machine = new MetadataStateMachine();
  private final MetadataDecisions decisions;
  private final Map<Command<?, ?>, Function<?, ?>> byCommand = new HashMap<>();
  private final Supplier<UUID> newIds;
  private final BrokerLivenessShell brokers;
  private final LogElectionShell elections;
  private final QuorumAdminShell quorum;
  private final QuorumWatchShell watch;
  private final LeaderReturns returns;
  private final DiskHandover handover = new DiskHandover();
  private final StopPermits permits = new StopPermits();
  private final DepartedControllers departed = new DepartedControllers();
  private final FormingCluster forming = new FormingCluster();
  private final Deque<PendingProposal> pendingProposals = new ArrayDeque<>();
  private final Promise<Void> loaded = Promise.promise();
  private final Promise<Void> clusterNamed = Promise.promise();

  /** Events of the log that wait while a snapshot is decoded; empty unless {@link #loading}. */
  private final Deque<Runnable> saidMeanwhile = new ArrayDeque<>();

  private boolean loading;
  private boolean replaying = true;
  private boolean mayRaiseLevel;
  private boolean leading;
  private long term;
  private String leaderNodeId = "";
  private Optional<PartitionSweep> sweep = Optional.empty();
  private boolean sweepAgain;
  private Future<Void> announced = Future.succeededFuture();
  private Future<Void> lastDecision = Future.succeededFuture();
  private int scheduledSteps;
  private boolean takingSnapshot;
  private long bytesSinceSnapshot;
  private long lastSnapshotMs;

  /** A controller without a broker in its process. */
  public ControllerVerticle(Bus bus, ReplicatedLog log, BrokerConfig config) {
    this(bus, log, config, ControllerSettings.DEFAULTS);
  }

  /**
   * @param log opened and closed here
   * @param config this node's static configuration
   */
  public ControllerVerticle(
      Bus bus, ReplicatedLog log, BrokerConfig config, ControllerSettings settings) {
    this(bus, log, config, settings, new SplittableRandom(), Uuids::random);
  }

  /**
   * @param random for the placement of replicas
   * @param newIds generates unique ids for topics and clusters
   */
  public ControllerVerticle(
      Bus bus,
      ReplicatedLog log,
      BrokerConfig config,
      ControllerSettings settings,
      RandomGenerator random,
      Supplier<UUID> newIds) {
    super(bus);
    this.log = log;
    this.config = config;
    this.settings = settings;
    this.decisions = new MetadataDecisions(config, random, newIds);
    this.newIds = newIds;
    this.brokers = new BrokerLivenessShell(bus, log, settings, machine, decisions, new Access());
    this.elections =
        new LogElectionShell(log, settings, machine, decisions, new Access(), brokers::isHeard);
    this.quorum = new QuorumAdminShell(log);
    this.watch = new QuorumWatchShell(bus, log);
    this.returns = new LeaderReturns(settings.sessionTimeoutMs());
    bindCommands();
  }

  /** Completes when this node has read its log and, if it is the leader, the cluster has an id. */
  @Override
  public Future<?> start() {
    return Future.all(
            List.of(
                handlers.serve(
                    CommandAddresses.CONTROLLER_COMMAND,
                    request -> onCommand(request).map(result -> result)),
                handlers.serve(CommandAddresses.BROKER_HEARTBEAT, brokers::onHeartbeat),
                handlers.serve(CommandAddresses.BROKER_STREAM_BROKEN, brokers::onStreamBroken),
                handlers.listen(
                    DiskAddresses.DISK_STATES_CHANGED,
                    disks -> handover.onDisk(disks.of(disks.dataDirectory())))))
        .compose(served -> Future.fromCompletionStage(log.open(this), context))
        .compose(opened -> onceLoaded())
        .compose(loaded -> leading ? clusterNamed.future() : Future.succeededFuture())
        .onSuccess(
            ready -> {
              endReplay();
              lastSnapshotMs = log.nowMs();
              every(TICK_MS, this::onTick);
              startRebalancing();
            });
  }

  /** A command that has begun proposes all its steps. A command that still waits is refused. */
  @Override
  public Future<?> stop() {
    return super.stop()
        .compose(withdrawn -> Future.<Void>future(this::completeAfterLastStep))
        .compose(done -> Future.fromCompletionStage(log.close(), context))
        .andThen(closed -> refuseWaitingCommands());
  }

  private void completeAfterLastStep(Promise<Void> proposed) {
    if (scheduledSteps == 0) {
      proposed.complete();
    } else {
      vertx.runOnContext(turn -> completeAfterLastStep(proposed));
    }
  }

  /** They wait for a tick, and no tick comes after the stop. */
  private void refuseWaitingCommands() {
    brokers.refuseWaiting(stopRefusal());
    elections.refuseWaiting(stopRefusal());
    forming.refuseWaiting(stopRefusal());
  }

  private static ApiException stopRefusal() {
    return new ApiException(ErrorCode.NOT_CONTROLLER, "the controller has stopped");
  }

  // Events of the log

  @Override
  public void onCommitted(List<LogEntry> entries) {
    inOrder(() -> commit(entries));
  }

  @Override
  public void onSnapshot(SnapshotMeta meta, ByteBuf content) {
    inOrder(() -> load(meta, content));
  }

  @Override
  public void onLeadershipChanged(ReplicatedLog.Leadership leadership) {
    inOrder(() -> change(leadership));
  }

  private void inOrder(Runnable event) {
    if (loading) {
      saidMeanwhile.add(event);
    } else {
      event.run();
    }
  }

  private Future<Void> onceLoaded() {
    inOrder(loaded::tryComplete);
    return loaded.future();
  }

  private void commit(List<LogEntry> entries) {
    ClusterImage before = machine.committed();
    List<ImageChange> changes = new ArrayList<>(entries.size());
    List<Promise<Void>> answered = new ArrayList<>();
    for (LogEntry entry : entries) {
      changes.add(machine.onCommitted(entry.index(), () -> records(entry)));
      bytesSinceSnapshot += entry.payload().readableBytes();
      if (!pendingProposals.isEmpty() && pendingProposals.element().index == entry.index()) {
        handover.onCommitted(pendingProposals.element().proposedMs, log.nowMs());
        answered.add(pendingProposals.remove().committed);
      }
    }
    if (!replaying && !changes.isEmpty()) {
      announce(ImageDifference.sum(before, changes));
    }
    answered.forEach(announced::onComplete);
    maybeTakeSnapshot();
  }

  private void load(SnapshotMeta meta, ByteBuf content) {
    if (content.readableBytes() <= MAX_SNAPSHOT_BYTES_ON_LOOP) {
      use(MetadataSnapshot.decode(meta.index(), content));
      return;
    }
    loading = true;
    vertx
        .executeBlocking(() -> MetadataSnapshot.decode(meta.index(), content))
        .onComplete(
            image -> {
              try {
                use(image);
                loading = false;
                while (!loading && !saidMeanwhile.isEmpty()) {
                  saidMeanwhile.remove().run();
                }
              } catch (RuntimeException bug) {
                giveUp(bug);
              }
            },
            this::giveUp);
  }

  /** An entry could not be applied, so this node can't follow the log any further. */
  private void giveUp(Throwable bug) {
    saidMeanwhile.clear();
    loading = false; // The log's last event, that there is no leader, must get through.
    loaded.tryFail(bug);
    log.fail(bug);
  }

  private void use(ClusterImage image) {
    LOG.info(
        "Metadata up to {} from a snapshot: {} topics, {} brokers",
        image.metadataOffset(),
        image.topicsByName().size(),
        image.brokers().size());
    ImageChange change = machine.onSnapshot(image);
    bytesSinceSnapshot = 0;
    if (!replaying) {
      announce(change);
    }
  }

  private void change(ReplicatedLog.Leadership leadership) {
    LOG.info(
        "Active controller in term {}: {}",
        leadership.term(),
        leadership.leaderNodeId().isEmpty() ? "none" : leadership.leaderNodeId());
    leading = leadership.self();
    term = leadership.term();
    leaderNodeId = leadership.leaderNodeId();
    watch.onLeader(!leaderNodeId.isEmpty());
    elections.onLeadershipChanged();
    List<PendingProposal> lost = List.copyOf(pendingProposals);
    pendingProposals.clear();
    lastDecision = Future.succeededFuture();
    sweep = Optional.empty();
    sweepAgain = false;
    ImageChange change = machine.onLeadershipChanged(leadership.leaderNodeId());
    if (!replaying) {
      announce(change);
    }
    lost.forEach(proposal -> proposal.committed.fail(unknownFate()));
    forming.refuseWaiting(
        new ApiException(ErrorCode.NOT_CONTROLLER, "the active controller has changed"));
    if (leading) {
      endReplay(); // So that all requests from now on see earlier commits.
      lead();
    }
  }

  private void endReplay() {
    if (replaying) {
      replaying = false;
      announce(ImageDifference.between(ClusterImage.EMPTY, machine.committed()));
    }
  }

  private void lead() {
    String clusterId = settings.newClusterId().orElseGet(() -> Uuids.toBase64(newIds.get()));
    perform(
            (image, index) -> {
              var decision = BrokerDecisions.createCluster(image, clusterId, config);
              return Step.last(decision.records(), decision.reply());
            })
        .onSuccess(named -> tellClusterId(named.reply()))
        .<Void>mapEmpty()
        .onComplete(
            done -> clusterNamed.tryComplete(),
            cause -> {
              if (isNotActive(cause)) {
                clusterNamed.tryComplete(); // The leader sets the cluster id.
              } else {
                clusterNamed.tryFail(cause);
              }
            });
    maybeRaiseLevel();
    putPartitionsInOrder(); // The previous controller may have failed during an update.
    decisions.defaultMinIsr().checkAll();
    maybeStoreDefaultMinIsr();
    forming.onActive(machine.decided(), log.state().voters().voters().keySet(), log.nowMs());
    brokers.onActive();
    departed.onActive();
    permits.onActive(log.nowMs());
    returns.onActive(log.nowMs());
    handover.onActive();
  }

  /**
   * Lets this controller raise gofka.version to the required level, now or when it becomes active.
   * To be called on its loop, once {@link OldNodesShell} has found no old node that the level would
   * lock out.
   */
  public void allowRequiredLevel() {
    mayRaiseLevel = true;
    maybeRaiseLevel();
  }

  private void maybeRaiseLevel() {
    if (!leading || !mayRaiseLevel || Features.hasRequiredLevel(machine.decided())) {
      return;
    }
    try {
      propose(FeatureDecisions.requiredLevel(machine.decided()));
    } catch (ApiException refused) {
      LOG.debug("The level of gofka.version is raised later", refused);
    }
  }

  private void tellClusterId(String clusterId) {
    LOG.info("Cluster id {}", clusterId);
    settings
        .newClusterId()
        .filter(wanted -> !wanted.equals(clusterId))
        .ifPresent(
            wanted ->
                LOG.warn(
                    "The cluster keeps its id; the configured id {} is only for a new cluster",
                    wanted));
  }

  // Commands

  private void bindCommands() {
    decisions.commands().forEach(this::decideFromMetadata);
    decide(Commands.REGISTER_BROKER, brokers::register);
    decide(Commands.ALTER_PARTITION, brokers::alterIsrs);
    decide(Commands.REPORT_REPLICAS, elections::onReport);
    decide(Commands.ELECT_BY_LOGS, elections::elect);
    decide(Commands.ELECT_LEADERS, elections::elect);
    decide(Commands.DESCRIBE_QUORUM, asked -> readIndex().map(read -> asResult(describeQuorum())));
    decide(
        Commands.ADD_RAFT_VOTER,
        voter -> quorum.add(machine.committed(), voter).map(this::asResult));
    decide(
        Commands.REMOVE_RAFT_VOTER,
        voter -> quorum.remove(machine.committed(), voter).map(this::asResult));
    decide(
        Commands.UNREGISTER_CONTROLLER,
        asked ->
            perform(
                decisions.unregisterController(
                    asked.controllerId(), log.state().voters().voters().keySet())));
    decide(
        Commands.ALLOCATE_PRODUCER_IDS,
        asked -> perform(decisions.allocateProducerIds(asked, log.timestampMs())));
    decide(Commands.ASK_TO_STOP, asked -> readIndex().map(read -> mayStop(asked)));
    for (Command<?, ?> command : Commands.all()) {
      if (!byCommand.containsKey(command)) {
        throw new IllegalStateException("the command " + command + " has no decision");
      }
    }
  }

  private <Q, R> void decideFromMetadata(Command<Q, R> command) {
    decide(command, asked -> perform(decisions.steps(command, asked)));
  }

  private <Q, R> void decide(
      Command<Q, R> command, Function<Q, Future<CommandResult<R>>> decision) {
    byCommand.put(command, decision);
  }

  @SuppressWarnings("unchecked") // decide has checked the types.
  private <Q, R> Future<CommandResult<R>> onCommand(CommandRequest<Q, R> request) {
    checkLeading();
    var decision = (Function<Q, Future<CommandResult<R>>>) byCommand.get(request.command());
    if (request.asked() instanceof CreateTopicsRequest topics
        && DefaultReplicas.dependOnBrokers(machine.decided(), config, topics)) {
      return onceFormed(request.timeoutMs()).compose(formed -> decision.apply(request.asked()));
    }
    return decision.apply(request.asked());
  }

  private Future<Void> onceFormed(int timeoutMs) {
    Promise<Void> formed = Promise.promise();
    // Early enough for the refusal, with its reason, to reach the sender.
    long deadlineMs = log.nowMs() + timeoutMs - 3 * TICK_MS;
    forming.await(
        new FormingCluster.Waiting(deadlineMs, formed::complete, formed::fail),
        machine.decided(),
        log.nowMs());
    return formed.future();
  }

  private Future<?> readIndex() {
    return Future.fromCompletionStage(log.readIndex(), context);
  }

  private DescribeQuorumResponse describeQuorum() {
    return quorum.describe(
        machine.committed(), brokers.followers(), log.nowMs(), Clock.SYSTEM.timestampMs());
  }

  private CommandResult<AskToStop.Answer> mayStop(AskToStop ask) {
    checkLeading();
    return asResult(permits.onAsked(ask, machine.committed(), log.state(), log.nowMs()));
  }

  private <R> CommandResult<R> asResult(R reply) {
    return new CommandResult<>(reply, machine.committed().metadataOffset());
  }

  private void checkLeading() {
    if (!leading) {
      String nobody =
          watch.finding().isEmpty()
              ? "there is no active controller at the moment"
              : watch.finding();
      throw new ApiException(
          ErrorCode.NOT_CONTROLLER,
          leaderNodeId.isEmpty() ? nobody : "the active controller is " + leaderNodeId);
    }
  }

  private <R> Future<CommandResult<R>> perform(Steps<R> steps) {
    Promise<CommandResult<R>> answer = Promise.promise();
    performNext(steps, term, false, answer);
    return answer.future();
  }

  /**
   * @param begun whether earlier steps were proposed: then the failure must not imply that nothing
   *     was done
   */
  private <R> void performNext(
      Steps<R> steps, long inTerm, boolean begun, Promise<CommandResult<R>> answer) {
    try {
      if (begun && (!leading || term != inTerm)) {
        throw unknownFate();
      }
      checkLeading();
      Step<R> step = steps.next(machine.decided(), log.nextIndex());
      propose(step.records());
      if (step.last()) {
        long offset = machine.decided().metadataOffset();
        confirmed()
            .map(done -> new CommandResult<>(step.reply(), offset))
            .onComplete(answer::complete, cause -> answer.fail(refusal(cause, begun)));
      } else {
        scheduledSteps++;
        vertx.runOnContext(
            turn -> {
              scheduledSteps--;
              performNext(steps, inTerm, true, answer);
            });
      }
    } catch (RuntimeException refused) {
      answer.fail(refusal(refused, begun));
    }
  }

  /**
   * NOT_CONTROLLER makes the sender repeat the command, so it must not be used after the first
   * step.
   */
  private static Throwable refusal(Throwable cause, boolean begun) {
    return begun
            && cause instanceof ApiException refused
            && refused.errorCode() == ErrorCode.NOT_CONTROLLER
        ? unknownFate()
        : cause;
  }

  /**
   * Completes when everything proposed so far is committed, which also proves that this node is the
   * leader. Without pending proposals, a majority must confirm that; otherwise a reply could be
   * based on a state that a newer leader has already changed.
   */
  private Future<?> confirmed() {
    return pendingProposals.isEmpty()
        ? Future.fromCompletionStage(log.readIndex(), context)
        : lastDecision;
  }

  private void propose(List<MetadataRecord> records) {
    if (records.isEmpty()) {
      return;
    }
    append(records);
    decisions.defaultMinIsr().onProposed(machine.decided(), records);
    if (MetadataDecisions.touchPartitions(records)) {
      putPartitionsInOrder();
    }
    maybeStoreDefaultMinIsr();
  }

  private void append(List<MetadataRecord> records) {
    Prepared prepared = machine.prepare(log.nextIndex(), records);
    long index = log.propose(MetadataRecordCodec.encode(records));
    machine.onProposed(prepared);
    PendingProposal proposal = new PendingProposal(index, log.nowMs(), Promise.promise());
    pendingProposals.add(proposal);
    lastDecision = proposal.committed.future();
  }

  /** Directly after the entry that makes it necessary, so that the command's reply includes it. */
  private void maybeStoreDefaultMinIsr() {
    DefaultMinIsr minIsr = decisions.defaultMinIsr();
    try {
      for (var next = minIsr.next(machine.decided());
          !next.isEmpty();
          next = minIsr.next(machine.decided())) {
        append(next);
      }
    } catch (ApiException refused) {
      LOG.debug("The default of min.insync.replicas is stored later", refused);
      minIsr.checkAll();
    }
  }

  /**
   * Updates the partitions after a change of brokers or settings. The first slice is proposed at
   * once.
   */
  private void putPartitionsInOrder() {
    if (sweep.isPresent()) {
      sweepAgain = true;
      return;
    }
    sweep = Optional.of(decisions.sweep());
    continueSweep(sweep.get());
  }

  private void continueSweep(PartitionSweep current) {
    if (sweep.filter(running -> running == current).isEmpty()) {
      return; // The new active controller does it.
    }
    try {
      propose(current.next(machine.decided()));
    } catch (ApiException refused) {
      LOG.warn("Partitions can't be updated now, will retry: {}", refused.getMessage());
      sweep = Optional.of(decisions.sweep());
      PartitionSweep again = sweep.get();
      vertx.setTimer(SWEEP_RETRY_MS, id -> continueSweep(again));
      return;
    } catch (RuntimeException bug) {
      LOG.error(
          "The update of the partitions failed; the next change of brokers or settings starts"
              + " another one",
          bug);
      sweep = Optional.empty(); // Otherwise no other sweep could start.
      sweepAgain = false;
      return;
    }
    if (!current.isDone()) {
      vertx.runOnContext(turn -> continueSweep(current));
      return;
    }
    sweep = Optional.empty();
    if (sweepAgain) {
      sweepAgain = false;
      putPartitionsInOrder();
    }
  }

  // Time

  private void onTick() {
    brokers.onTick();
    elections.onTick();
    watch.onTick();
    if (leading) {
      maybeStoreDefaultMinIsr();
      forming.onTick(machine.decided(), log.nowMs());
    }
    maybeRaiseLevel();
    maybeReturnLeaders();
    maybeClearDepartedControllers();
    maybeHandOver();
    maybeTakeSnapshot();
  }

  private void maybeHandOver() {
    if (leading
        && sweep.isEmpty()
        && handover.onTick(log.nowMs())
        && log.state().voters().voters().size() > 1) {
      LOG.warn("The disk of the metadata log is stalled; another voter is asked to take over");
      log.transferLeadership(Optional.empty());
    }
  }

  private void maybeClearDepartedControllers() {
    if (!leading) {
      return;
    }
    try {
      propose(departed.onTick(machine.decided().controllers().values(), log::state, log.nowMs()));
    } catch (ApiException refused) {
      LOG.debug("The features of departed controllers are cleared later", refused);
    }
  }

  private void startRebalancing() {
    if (config.get(AUTO_LEADER_REBALANCE_ENABLE)) {
      every(
          config.get(LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS) * 1_000,
          () -> rebalance(broker -> true));
    }
  }

  private void maybeReturnLeaders() {
    if (!leading || !LeaderReturns.isEnabled(config)) {
      return;
    }
    Set<Integer> due = returns.onTick(machine.decided(), brokers.followers(), log.nowMs());
    if (!due.isEmpty()) {
      rebalance(due::contains).onFailure(cause -> returns.onFailed(due));
    }
  }

  private Future<?> rebalance(IntPredicate brokerIds) {
    if (!leading) {
      return Future.succeededFuture();
    }
    PartitionSweep preferred = decisions.preferredLeaders(brokerIds);
    return perform(
            (image, index) -> {
              List<MetadataRecord> records = preferred.next(image);
              return new Step<Void>(records, preferred.isDone(), null);
            })
        .onFailure(cause -> LOG.warn("Leaders can't be balanced for now: {}", cause.getMessage()));
  }

  // Snapshots

  private void maybeTakeSnapshot() {
    boolean due =
        bytesSinceSnapshot >= settings.snapshotBytes()
            || (settings.snapshotIntervalMs() > 0
                && bytesSinceSnapshot > 0
                && log.nowMs() - lastSnapshotMs >= settings.snapshotIntervalMs());
    if (!due || takingSnapshot || replaying) {
      return;
    }
    takingSnapshot = true;
    bytesSinceSnapshot = 0;
    lastSnapshotMs = log.nowMs();
    ClusterImage image = machine.committed();
    vertx
        .executeBlocking(() -> MetadataSnapshot.encode(image))
        .onComplete(
            content -> {
              takingSnapshot = false;
              LOG.info(
                  "Snapshot of the metadata up to {}: {} bytes",
                  image.metadataOffset(),
                  content.readableBytes());
              log.takeSnapshot(image.metadataOffset(), content);
            },
            bug -> {
              takingSnapshot = false;
              LOG.error(
                  "Could not take a snapshot of the metadata up to {}",
                  image.metadataOffset(),
                  bug);
            });
  }

  private void announce(ImageChange change) {
    announced = bus.request(ImageAddresses.METADATA_COMMITTED, change);
  }

  private static boolean isNotActive(Throwable cause) {
    return cause instanceof ApiException refused
        && (refused.errorCode() == ErrorCode.NOT_CONTROLLER
            || refused.errorCode() == ErrorCode.REQUEST_TIMED_OUT);
  }

  private static ApiException unknownFate() {
    return new ApiException(
        ErrorCode.REQUEST_TIMED_OUT, "it is not known whether the change will be committed");
  }

  private static List<MetadataRecord> records(LogEntry entry) {
    return entry.isData() ? MetadataRecordCodec.decode(entry.payload()) : List.of();
  }
}
