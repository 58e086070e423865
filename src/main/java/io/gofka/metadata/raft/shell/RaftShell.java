package io.gofka.metadata.raft.shell;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.FoundNodes;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.Uuids;
import io.gofka.metadata.raft.CommittedEntries;
import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.LostEntryException;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.core.Proposal;
import io.gofka.metadata.raft.core.RaftCore;
import io.gofka.metadata.raft.core.RaftEffect;
import io.gofka.metadata.raft.core.RaftEffect.AddressLearnt;
import io.gofka.metadata.raft.core.RaftEffect.Deliver;
import io.gofka.metadata.raft.core.RaftEffect.DeliverSnapshot;
import io.gofka.metadata.raft.core.RaftEffect.DropPrefix;
import io.gofka.metadata.raft.core.RaftEffect.LeadershipChanged;
import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.metadata.raft.core.RaftEffect.ReadFailed;
import io.gofka.metadata.raft.core.RaftEffect.ReadReady;
import io.gofka.metadata.raft.core.RaftEffect.Send;
import io.gofka.metadata.raft.core.RaftEffect.VoterChangeDone;
import io.gofka.metadata.raft.core.RaftEffect.VoterChangeFailed;
import io.gofka.metadata.raft.core.RaftEffect.VotersChanged;
import io.gofka.metadata.raft.core.RaftEnvelope;
import io.gofka.metadata.raft.core.RaftSend;
import io.gofka.metadata.raft.core.RaftSettings;
import io.gofka.metadata.raft.core.RecoveredState;
import io.gofka.metadata.raft.storage.DurableState;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusHandlers;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Shell of {@link RaftCore}: event loop, timer, disk, and messages to other nodes.
 *
 * <p>Effects are carried out in order; if a call happens meanwhile, its effects follow afterwards.
 * Large deliveries are split into slices, so that they don't block the event loop; later calls to
 * the listener wait for them.
 */
public final class RaftShell implements ReplicatedLog {
  private static final Logger LOG = Loggers.of(RaftShell.class);

  /** Size of the entries that are delivered in one turn of the event loop. */
  static final int DELIVERY_SLICE_BYTES = 256 * 1024;

  /** Opens the storage; blocks. */
  public interface Opener {
    DurableState open() throws IOException;
  }

  /** Lets a simulation check the effects of each event, and crash the node between any two. */
  public interface Inspector {
    /** Returns the effects to carry out. */
    List<RaftEffect> inspect(RaftCore core, List<RaftEffect> effects);
  }

  private final Vertx vertx;
  private final Bus bus;
  private final BusHandlers handlers;
  private final RaftSettings settings;
  private final LostVote lostVote;
  private final ReplicaIdentity identity;
  private final KnownPeers peers;
  private final PeerSearchShell search;
  private final Opener opener;
  private final Clock clock;
  private final SplittableRandom random;
  private final Inspector inspector;
  private final Deque<RaftEffect> effects = new ArrayDeque<>();
  private final Deliveries deliveries = new Deliveries(this::inNextTurn, this::fail);
  private final WaitingRequests<Promise<Long>> waiting = new WaitingRequests<>();
  private final Promise<Void> opening = Promise.promise();
  private VoterSet voters = VoterSet.EMPTY;
  private boolean performing;
  private boolean leading;
  private long toldTerm;
  private boolean broken;
  private boolean stopped;
  private boolean finished;

  /** A fault made on purpose keeps all messages of the quorum from this replica, and its own. */
  private boolean silent;

  private long timerId = -1;
  private long timerDueMs = Long.MAX_VALUE;
  private Promise<Void> closing;
  private Listener listener;
  private Context owner;
  private GroupCommitShell disk;
  private RaftCore core;

  /**
   * @param lostVote what to advise if the quorum knows this node with another directory
   * @param identity of the directory; its standing is not NEW
   * @param contacts other nodes that may know the quorum, by node id
   */
  public RaftShell(
      Vertx vertx,
      Bus bus,
      RaftSettings settings,
      LostVote lostVote,
      ReplicaIdentity identity,
      SortedMap<String, HostPort> contacts,
      Opener opener) {
    this(
        vertx,
        bus,
        settings,
        lostVote,
        identity,
        contacts,
        opener,
        Clock.SYSTEM,
        new SplittableRandom(),
        (core, all) -> all);
  }

  /**
   * @param random for election timeouts
   */
  public RaftShell(
      Vertx vertx,
      Bus bus,
      RaftSettings settings,
      LostVote lostVote,
      ReplicaIdentity identity,
      SortedMap<String, HostPort> contacts,
      Opener opener,
      Clock clock,
      SplittableRandom random,
      Inspector inspector) {
    this.clock = clock;
    this.random = random;
    this.inspector = inspector;
    this.vertx = vertx;
    this.bus = bus;
    this.handlers = new BusHandlers(bus);
    this.settings = settings;
    this.lostVote = lostVote;
    this.identity = identity;
    this.peers = new KnownPeers(settings.self().nodeId(), contacts);
    this.search = new PeerSearchShell(vertx, bus, clock, this::onMoved);
    this.opener = opener;
  }

  @Override
  public CompletionStage<Void> open(Listener newListener) {
    this.listener = newListener;
    this.owner = vertx.getOrCreateContext();
    this.disk = new GroupCommitShell(vertx, owner, this::onFlushed, this::onFailed);
    return disk.open(opener)
        .compose(
            recovered ->
                Future.all(
                        handlers.serve(RaftAddresses.RAFT_RECEIVED, this::onReceived),
                        handlers.serve(RaftAddresses.RAFT_REPORT, this::report),
                        handlers.serve(RaftAddresses.STEP_DOWN, this::stepDown),
                        bus.listen(
                            PlatformAddresses.FAULTS_CHANGED,
                            faults -> silent = faults.controllerSilent()),
                        bus.listen(PlatformAddresses.NODES_FOUND, this::onFound),
                        search.start(peers.configured()),
                        bus.listen(RaftAddresses.PEER_UNREACHABLE, this::onUnreachable))
                    .compose(
                        listening -> {
                          begin(recovered);
                          return opening.future();
                        }))
        .onFailure(this::onOpenFailed)
        .toCompletionStage();
  }

  private void onOpenFailed(Throwable cause) {
    opening.tryFail(cause);
    maybeFlush(); // Close() may already be waiting for this.
  }

  private void begin(RaftStorage.Recovered found) {
    RecoveredState recovered =
        new RecoveredState(
            found.hard().orElseGet(() -> oldHardState(found)),
            found.snapshot(),
            found.entries(),
            identity.firstVoters());
    core = new RaftCore(settings, recovered, random, nowMs());
    perform(core.start(nowMs()));
    tellAddresses();
    if (!identity.clusterId().isEmpty()) {
      core.onClusterIdKnown();
    }
    // The voters in the log may all have been replaced while this node was down.
    perform(core.onContacts(peers.contacts(), nowMs()));
    // The node id doesn't suffice: the voter may be a directory that this node has lost.
    boolean isOnlyVoter =
        voters.voters().size() == 1
            && voters.isVoter(settings.self(), identity.firstVoters().isPresent());
    if (!isOnlyVoter) {
      // After the deliveries: the log counts as open when the listener has all entries known to be
      // committed.
      deliveries.add(() -> opening.tryComplete());
    }
  }

  /** In the old format, a quorum of one wrote no vote file; it voted for itself in each term. */
  private HardState oldHardState(RaftStorage.Recovered found) {
    List<LogEntry> entries = found.entries();
    return entries.isEmpty()
        ? HardState.NONE
        : new HardState(entries.get(entries.size() - 1).term(), Optional.of(settings.self()));
  }

  @Override
  public long nextIndex() {
    return core.nextIndex();
  }

  @Override
  public long propose(ByteBuf payload) {
    int size = payload.readableBytes();
    if (size > RaftStorage.MAX_PAYLOAD_BYTES) {
      throw new ApiException(
          ErrorCode.RECORD_LIST_TOO_LARGE,
          String.format(
              Locale.ROOT,
              "one change of metadata may have at most %d bytes, not %d",
              RaftStorage.MAX_PAYLOAD_BYTES,
              size));
    }
    // The core may have lost and regained the leadership before the listener was informed. The
    // listener's decisions are then based on entries that were truncated.
    if (!leading || toldTerm != core.term() || closing != null) {
      throw notController();
    }
    Proposal proposal = ask(() -> core.propose(payload, nowMs()));
    perform(proposal.effects());
    return proposal.index();
  }

  @Override
  public void takeSnapshot(long index, ByteBuf content) {
    if (!stopped) {
      perform(ask(() -> core.snapshotTaken(index, content, nowMs())));
    }
  }

  @Override
  public CompletionStage<Long> readIndex() {
    return await(id -> core.requestRead(id, nowMs())).toCompletionStage();
  }

  @Override
  public CompletionStage<Void> addVoter(ReplicaKey replica) {
    return await(id -> core.addVoter(id, replica, nowMs())).<Void>mapEmpty().toCompletionStage();
  }

  @Override
  public CompletionStage<Void> beginAddingVoter(ReplicaKey replica) {
    return await(id -> core.beginAddingVoter(id, replica, nowMs()))
        .<Void>mapEmpty()
        .toCompletionStage();
  }

  @Override
  public CompletionStage<Void> removeVoter(String nodeId, Optional<UUID> directoryId) {
    return await(id -> core.removeVoter(id, nodeId, directoryId, nowMs()))
        .<Void>mapEmpty()
        .toCompletionStage();
  }

  @Override
  public void transferLeadership(Optional<String> toNodeId) {
    if (!stopped && core != null) {
      tell(() -> core.transferLeadership(toNodeId, nowMs()));
    }
  }

  private Future<Void> stepDown(RaftAddresses.StepDown request) {
    if (!leading || voters.voters().size() <= 1) {
      return Future.failedFuture(notController());
    }
    transferLeadership(Optional.empty());
    return Future.succeededFuture();
  }

  @Override
  public void fail(Throwable cause) {
    deliveries.forget();
    broken = true;
    onFailed(cause);
  }

  @Override
  public QuorumState state() {
    return core.state(nowMs());
  }

  @Override
  public long nowMs() {
    return clock.nowMs();
  }

  @Override
  public long timestampMs() {
    return clock.timestampMs();
  }

  @Override
  public CompletionStage<Void> close() {
    if (closing == null) {
      closing = Promise.promise();
      boolean alone = voters.voters().size() <= 1;
      if (leading && !alone) {
        tell(() -> core.transferLeadership(Optional.empty(), nowMs()));
      } else if (disk == null || !disk.isFlushing()) {
        stop();
      }
      if (!alone && !stopped) {
        // There may be no other voter to take over; and a follower may become the leader during the
        // last flush.
        vertx.setTimer(settings.electionTimeoutMs(), late -> stop());
      }
    }
    return closing.future().toCompletionStage();
  }

  /** Sends no more events to the core; pending writes still complete. */
  private void stop() {
    if (stopped) {
      return;
    }
    stopped = true;
    leading = false;
    vertx.cancelTimer(timerId);
    search.stop();
    failWaiting();
    handlers.withdraw().onComplete(withdrawn -> maybeFlush());
  }

  // ---- Events.

  private Future<Void> onReceived(RaftEnvelope envelope) {
    if (!stopped && !silent && core != null) {
      tell(() -> core.onMessage(envelope.from(), envelope.message(), nowMs()));
    }
    return Future.succeededFuture();
  }

  private Future<RaftReport> report(RaftReport.Asked asked) {
    return core == null
        ? Future.failedFuture(notController())
        : Future.succeededFuture(core.report(nowMs()));
  }

  private void onUnreachable(PeerUnreachable peer) {
    if (!stopped && core != null) {
      tell(() -> core.onPeerUnreachable(peer.nodeId(), nowMs()));
    }
  }

  private void onFound(FoundNodes found) {
    peers.addContacts(found.controllers());
    if (!stopped && core != null) {
      tellAddresses();
      tell(() -> core.onContacts(peers.contacts(), nowMs()));
    }
  }

  private void onTimer() {
    timerId = -1;
    timerDueMs = Long.MAX_VALUE;
    if (!stopped) {
      tell(() -> core.onTick(nowMs()));
    }
  }

  private Future<Long> await(LongFunction<List<RaftEffect>> request) {
    if (stopped || core == null) {
      return Future.failedFuture(notController());
    }
    Promise<Long> answer = Promise.promise();
    long id;
    try {
      id = waiting.add(answer);
    } catch (ApiException full) {
      return Future.failedFuture(full);
    }
    tell(() -> request.apply(id));
    return answer.future();
  }

  /**
   * Handles an event without a caller. An exception is a bug or a violated invariant and stops this
   * replica.
   */
  private void tell(Supplier<List<RaftEffect>> event) {
    List<RaftEffect> wanted;
    try {
      wanted = event.get();
    } catch (RuntimeException | Error bug) {
      onFailed(bug);
      return;
    }
    perform(wanted);
  }

  /**
   * Handles a call whose caller gets the result; a refusal ({@link ApiException}) doesn't stop the
   * replica.
   */
  private <T> T ask(Supplier<T> event) {
    try {
      return event.get();
    } catch (ApiException refused) {
      throw refused;
    } catch (RuntimeException | Error bug) {
      onFailed(bug);
      throw bug;
    }
  }

  // ---- Effects.

  private void perform(List<RaftEffect> wanted) {
    effects.addAll(inspector.inspect(core, wanted));
    if (performing) {
      return; // Called from within an effect: the loop below continues with these.
    }
    performing = true;
    try {
      for (RaftEffect effect = effects.poll(); effect != null; effect = effects.poll()) {
        perform(effect);
      }
    } finally {
      performing = false;
    }
    maybeFlush();
    armTimer();
  }

  private void perform(RaftEffect effect) {
    switch (effect) {
      case Persist persist -> disk.gather(persist);
      case Send send -> send(send);
      case Deliver committed -> deliver(committed.committed());
      case DeliverSnapshot(Snapshot snapshot) ->
          deliveries.add(() -> listener.onSnapshot(snapshot.meta(), snapshot.content().slice()));
      case LeadershipChanged changed -> onLeadershipChanged(changed);
      case VotersChanged(VoterSet voters) -> onVotersChanged(voters);
      case AddressLearnt address -> {
        peers.learn(address.nodeId(), address.address());
        tellAddresses();
      }
      case ReadReady(long id, long index) -> {
        // After the entries that the read must include.
        deliveries.add(() -> complete(id, index));
      }
      case ReadFailed(long id) -> fail(id, notController());
      case VoterChangeDone(long id) -> complete(id, 0);
      case VoterChangeFailed failed ->
          fail(failed.id(), new ApiException(failed.errorCode(), failed.message()));
      case DropPrefix(long beforeIndex) -> disk.dropPrefix(beforeIndex);
    }
  }

  private void send(Send send) {
    if (silent) {
      return;
    }
    RaftEnvelope envelope = new RaftEnvelope(settings.self(), send.message());
    // Raft repeats lost messages, so a failure needs no handling.
    bus.request(RaftAddresses.RAFT_SEND, new RaftSend(send.toNodeId(), envelope))
        .onFailure(
            cause -> LOG.debug("A Raft message to {} was not sent: {}", send.toNodeId(), cause));
  }

  private void inNextTurn(Runnable event) {
    owner.runOnContext(turn -> event.run());
  }

  private void onLeadershipChanged(LeadershipChanged changed) {
    Leadership leadership = new Leadership(changed.term(), changed.leaderNodeId(), changed.self());
    deliveries.add(
        () -> {
          leading = changed.self();
          toldTerm = changed.term();
          bus.announce(RaftAddresses.LEADERSHIP_CHANGED, leadership);
          listener.onLeadershipChanged(leadership);
          if (!leadership.leaderNodeId().isEmpty()) {
            // The only voter opens with its election. Another node can win instead, if that node
            // has a later configuration.
            opening.tryComplete();
          }
          if (closing != null && !leading && !leadership.leaderNodeId().isEmpty()) {
            stop(); // The new leader doesn't need this node's vote.
          }
        });
  }

  private void onVotersChanged(VoterSet changed) {
    String self = settings.self().nodeId();
    Voter before = voters.voters().get(self);
    Voter now = changed.voters().get(self);
    voters = changed;
    LOG.info("Voters of the metadata quorum: {}", describe(changed));
    boolean another =
        now != null
            && now.directoryId().filter(id -> !id.equals(identity.directoryId())).isPresent();
    if (another && !now.equals(before) && !lostVote.isBeingRenewed()) {
      LOG.error(
          "The quorum knows {} with the metadata directory {}, which is lost: the current one, {},"
              + " has no vote and only follows. {}",
          self,
          Uuids.toBase64(now.directoryId().orElseThrow()),
          Uuids.toBase64(identity.directoryId()),
          lostVote.remedy());
    }
    tellAddresses();
  }

  private static String describe(VoterSet voters) {
    return voters.voters().values().stream()
        .map(
            voter ->
                "%s at %s%s"
                    .formatted(
                        voter.nodeId(),
                        voter.address(),
                        voter.directoryId().isPresent() ? "" : " (directory not known yet)"))
        .collect(Collectors.joining(", "));
  }

  private void tellAddresses() {
    peers
        .news(voters)
        .ifPresent(
            changed -> {
              bus.announce(RaftAddresses.PEER_ADDRESSES, changed);
              search.onAddresses(changed, voters);
            });
  }

  private void onMoved(PeerSearch.Moved moved) {
    LOG.info("Controller {} now answers at {}", moved.nodeId(), moved.to());
    peers.onMoved(moved.nodeId(), moved.to(), voters);
    tellAddresses();
  }

  private void complete(long id, long index) {
    waiting.remove(id).ifPresent(answer -> answer.complete(index));
  }

  private void fail(long id, ApiException cause) {
    waiting.remove(id).ifPresent(answer -> answer.fail(cause));
  }

  private void failWaiting() {
    waiting.removeAll().forEach(answer -> answer.fail(notController()));
  }

  // ---- Calls to the listener.

  private void deliver(List<LogEntry> entries) {
    if (broken) {
      return;
    }
    List<Runnable> slices = new ArrayList<>();
    int end = 0;
    while (end < entries.size()) {
      int from = end;
      for (long bytes = 0; end < entries.size() && bytes < DELIVERY_SLICE_BYTES; end++) {
        bytes += entries.get(end).payload().readableBytes() + 1L;
      }
      List<LogEntry> slice = entries.subList(from, end);
      slices.add(
          () -> {
            bus.announce(RaftAddresses.COMMITTED_ENTRIES, new CommittedEntries(slice));
            listener.onCommitted(slice);
          });
    }
    deliveries.addAll(slices);
  }

  // ---- The disk.

  private void maybeFlush() {
    boolean stillOpening = disk == null || (!disk.isOpen() && !opening.future().failed());
    if (!stillOpening && !disk.flush()) {
      maybeFinishClosing();
    }
  }

  private void onFlushed(long sequence) {
    if (stopped) {
      maybeFlush();
      return;
    }
    tell(() -> core.onPersisted(sequence, nowMs()));
    boolean alone = voters.voters().size() <= 1;
    if (closing != null && !disk.isFlushing() && (alone || !leading)) {
      stop(); // Commits that were already known have been delivered.
    }
  }

  private void onFailed(Throwable cause) {
    if (cause instanceof IOException || cause instanceof LostEntryException) {
      LOG.error(
          "The metadata log of {} has failed; no metadata can be changed: {}",
          settings.self(),
          cause.toString());
      LOG.debug("Stack trace of the failure of {}'s metadata log", settings.self(), cause);
    } else {
      LOG.error(
          "The metadata log of {} has failed; no metadata can be changed", settings.self(), cause);
    }
    disk.forget();
    opening.tryFail(cause);
    if (core == null || stopped) {
      maybeFlush();
      return;
    }
    bus.announce(
        RaftAddresses.METADATA_LOG_BROKEN,
        new LogBroken("The metadata log of %s has failed: %s".formatted(settings.self(), cause)));
    perform(core.onStorageFailed(nowMs()));
    // After the core's last answers, which could otherwise be dropped together with the deliveries.
    owner.runOnContext(v -> failWaiting());
    if (closing != null) {
      stop();
    }
  }

  private void maybeFinishClosing() {
    if (stopped && !finished) {
      finished = true;
      disk.close().onComplete(closing);
    }
  }

  // ---- The clock.

  private void armTimer() {
    if (stopped || core == null) {
      return;
    }
    long dueMs = core.nextDeadlineMs();
    if (dueMs >= timerDueMs) {
      return; // The current timer fires earlier and then sets the next one.
    }
    if (timerId >= 0) {
      vertx.cancelTimer(timerId);
    }
    timerDueMs = dueMs;
    timerId = vertx.setTimer(Math.max(1, dueMs - nowMs()), due -> onTimer());
  }

  private ApiException notController() {
    return new ApiException(
        ErrorCode.NOT_CONTROLLER, settings.self().nodeId() + " is not the active controller");
  }
}
