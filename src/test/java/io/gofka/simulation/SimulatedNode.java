package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.core.RaftCore;
import io.gofka.metadata.raft.core.RaftEffect;
import io.gofka.metadata.raft.core.RaftEnvelope;
import io.gofka.metadata.raft.core.RaftMessage;
import io.gofka.metadata.raft.shell.LostVote;
import io.gofka.metadata.raft.shell.PeerUnreachable;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.metadata.raft.shell.RaftShell;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;

/**
 * A node: the real {@link RaftShell} with a disk, a clock and a network under it, and a state
 * machine on top. It checks each effect of the core, and can be killed between any two.
 */
final class SimulatedNode extends SimulatedProcess {
  /** A core that is due again and again without time going by would spin in production. */
  private static final int MAX_TICKS_AT_ONCE = 1000;

  private final Cluster cluster;
  private final World world;
  private final int index;
  private final String name;
  private SimulatedStorage disk;
  private RaftCore core;
  private RaftShell shell;
  private SimulatedBus bus;
  private RaftDisk worker;

  /** The shell numbers reads and voter changes in the same way. */
  private long nextRequestId;

  /** Runs when the core has taken the current event, before the effects are checked. */
  private Runnable onTaken = () -> {};

  private int ticksAtOnce;
  private boolean isUp;
  private boolean failed;
  private long applied;
  private long ledTerm;
  private Application application;
  private Optional<SnapshotMeta> receiving = Optional.empty();
  private OptionalLong configurationIndexBefore = OptionalLong.empty();
  private Optional<VoterSet> configurationBefore = Optional.empty();
  private boolean configurationInQuestion;
  private final Map<Long, Long> reading = new HashMap<>();

  SimulatedNode(Cluster cluster, int index, NodeClock clock, SimulatedStorage disk) {
    super(cluster.world(), index, Cluster.name(index), clock);
    this.cluster = cluster;
    this.world = cluster.world();
    this.index = index;
    this.name = name();
    this.disk = disk;
  }

  SimulatedStorage disk() {
    return disk;
  }

  @Override
  boolean isUp() {
    return isUp;
  }

  /** What stands on its replica in this life. */
  Application application() {
    return application;
  }

  /** Whether its disk has failed, and it does nothing until it is restarted. */
  boolean isFailed() {
    return failed;
  }

  /** Last entry that its state machine has seen. */
  long applied() {
    return applied;
  }

  /** Whether proposals are taken here. */
  boolean inOffice() {
    return isUp && application.isInOffice();
  }

  /** Latest term in which it took itself for the leader since it was started, -1 for none. */
  long ledTerm() {
    return ledTerm;
  }

  void lead(long term) {
    ledTerm = term;
    disk.vote(term, name);
  }

  /** The latest configuration in its log, committed or not. */
  VoterSet configuration() {
    long at = configurationIndex();
    ReplicaLog log = disk.written().log;
    if (log.has(at) && log.get(at).kind() == LogEntry.Kind.CONFIG) {
      return VoterSet.decode(disk.written().log.get(at).payload());
    }
    return disk.written()
        .snapshot
        .map(snapshot -> snapshot.meta().voters())
        .or(disk::formedWith)
        .orElse(VoterSet.EMPTY);
  }

  /** The one with which this event began: what is committed in it was counted by that one. */
  VoterSet configurationOfEvent() {
    return configurationBefore.orElseGet(this::configuration);
  }

  /** Where it stands; when it isn't in the log any more the end of the snapshot, or -1. */
  long configurationIndex() {
    ReplicaLog log = disk.written().log;
    for (long at = log.end() - 1; at >= log.first(); at--) {
      if (log.get(at).kind() == LogEntry.Kind.CONFIG) {
        return at;
      }
    }
    return disk.written().snapshotIndex();
  }

  /** Between this and the end of the event more may turn out to be committed. */
  void appendsConfiguration(long indexOfTheOneBefore) {
    configurationIndexBefore = OptionalLong.of(indexOfTheOneBefore);
    configurationBefore = Optional.of(configuration());
  }

  void start() {
    beginIncarnation();
    configurationIndexBefore = OptionalLong.empty();
    configurationBefore = Optional.empty();
    configurationInQuestion = false;
    reading.clear();
    failed = false;
    isUp = true;
    nextRequestId = 0;
    applied = -1;
    ledTerm = -1;
    application = cluster.workload().begin(this);
    receiving = Optional.empty();
    trace("starts with %s", disk.key());
    shell = newShell();
    application.start(log());
  }

  private RaftShell newShell() {
    bus = new SimulatedBus(this);
    bus.serve(
        RaftAddresses.RAFT_SEND,
        send -> {
          cluster.send(this, send.toNodeId(), send.envelope().message());
          return Future.succeededFuture();
        });
    bus.listen(
        RaftAddresses.METADATA_LOG_BROKEN,
        broken -> {
          if (!broken.toString().contains(RaftDisk.FAILURE)) {
            throw new Violation("core doesn't throw", broken.toString());
          }
          failed = true;
        });
    worker = new RaftDisk(cluster, this);
    var loop = new SimulatedLoop(this, 0);
    loop.runPoolsBy(worker);
    loop.runTurnsBy(this::turn);
    var empty = ReplicaIdentity.of(disk.key().directoryId()).of("simulated");
    var identity =
        disk.formedWith()
            .map(voters -> empty.formed(voters, new TreeMap<>()))
            .orElse(empty.joined());
    var contacts = new TreeMap<String, HostPort>();
    cluster.names().forEach(other -> contacts.put(other, Cluster.address(other)));
    return new RaftShell(
        loop.vertx(),
        bus,
        cluster.mix().settings(disk.key()),
        LostVote.renewedByHand(OptionalInt.empty()),
        identity,
        contacts,
        () -> worker,
        this,
        world.random().split(),
        this::inspect);
  }

  /** The shell, except that reads are noted for the invariants. */
  private ReplicatedLog log() {
    InvocationHandler calls =
        (self, method, arguments) -> {
          try {
            return method.getName().equals("readIndex")
                ? read(id -> {})
                : method.invoke(shell, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        };
    return (ReplicatedLog)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ReplicatedLog.class}, calls);
  }

  /** The process is gone, and with it a part of what was not synced. */
  void crash(SimulatedStorage.Kept kept) {
    if (!isUp) {
      return;
    }
    trace("crashes, keeps %s", kept);
    world.note(index * 31L + 1);
    isUp = false;
    endPause();
    disk.crash(kept, world);
    cluster.onCrash(this);
  }

  /** The directory is gone, and an empty one in its place. */
  void replaceDisk(SimulatedStorage empty) {
    if (isUp) {
      throw new IllegalStateException(name + " runs");
    }
    disk = empty;
  }

  private void turn(Runnable action) {
    action.run();
    long nowMs = nowMs();
    ticksAtOnce = isUp && core.nextDeadlineMs() <= nowMs ? ticksAtOnce + 1 : 0;
    if (ticksAtOnce > MAX_TICKS_AT_ONCE) {
      throw new Violation("no spinning", name + " is due again and again at " + nowMs);
    }
  }

  /**
   * @param sequence of the message among all that were ever sent
   */
  void receive(ReplicaKey from, RaftMessage message, long sequence) {
    later(incarnation(), () -> onMessage(from, message, sequence));
  }

  private void onMessage(ReplicaKey from, RaftMessage message, long sequence) {
    if (world.tracing()) {
      trace("gets from %s: %s", from.nodeId(), message);
    }
    world.note(index * 31L + message.term() * 1009);
    if (message instanceof RaftMessage.SnapshotChunk chunk) {
      receiving = Optional.of(chunk.meta());
    }
    boolean leaders =
        message instanceof RaftMessage.AppendRequest
            || message instanceof RaftMessage.SnapshotChunk;
    onTaken =
        () -> {
          if (leaders && core.term() == message.term()) {
            cluster.invariants().onFollowed(this, message.term(), sequence);
          }
        };
    bus.request(RaftAddresses.RAFT_RECEIVED, new RaftEnvelope(from, message));
  }

  void peerUnreachable(String nodeId) {
    later(
        incarnation(),
        () -> bus.announce(RaftAddresses.PEER_UNREACHABLE, new PeerUnreachable(nodeId)));
  }

  /**
   * Returns the index of the entry.
   *
   * @throws ApiException when it is refused
   */
  long propose(ByteBuf payload) {
    return shell.propose(payload);
  }

  long term() {
    return core.term();
  }

  /**
   * Asks for a moment at which the node's state is not older than the question.
   *
   * @param numbered gets the id that the effects will name
   */
  CompletionStage<Long> read(LongConsumer numbered) {
    long id = nextRequestId++;
    trace("is asked to read, %d", id);
    reading.put(id, cluster.lastSent());
    numbered.accept(id);
    return shell.readIndex();
  }

  void takeSnapshot(long upTo, ByteBuf content) {
    trace("takes a snapshot up to %d", upTo);
    shell.takeSnapshot(upTo, content);
  }

  void addVoter(long id, ReplicaKey replica) {
    trace("is asked to add %s", replica);
    nextRequestId++;
    tellOperator(id, shell.addVoter(replica));
  }

  void removeVoter(long id, Voter voter) {
    trace("is asked to remove %s", voter);
    nextRequestId++;
    tellOperator(id, shell.removeVoter(voter.nodeId(), voter.directoryId()));
  }

  private void tellOperator(long id, CompletionStage<Void> change) {
    Future.fromCompletionStage(change)
        .onComplete(outcome -> trace("ends the change of voters: %s", outcome))
        .onSuccess(done -> cluster.operator().onDone(id))
        .onFailure(
            cause ->
                cluster
                    .operator()
                    .onFailed(
                        id, ((ApiException) cause).errorCode() == ErrorCode.REQUEST_TIMED_OUT));
  }

  void transferLeadership(Optional<String> to) {
    if (isUp && !isPaused()) {
      trace("is asked to hand over to %s", to);
      shell.transferLeadership(to);
    }
  }

  /** A node that dies in an event only sends the messages from before its death. */
  private List<RaftEffect> inspect(RaftCore current, List<RaftEffect> effects) {
    core = current;
    onTaken.run();
    onTaken = () -> {};
    int done = 0;
    while (isUp && done < effects.size() && !cluster.killsBefore(this, effects.get(done))) {
      RaftEffect effect = effects.get(done++);
      check(effect);
      if (isUp && cluster.killsAfter(this, effect)) {
        break;
      }
    }
    if (!isUp) {
      return effects.stream().limit(done).filter(RaftEffect.Send.class::isInstance).toList();
    }
    checkConfiguration();
    return effects;
  }

  private void checkConfiguration() {
    configurationBefore = Optional.empty();
    if (configurationInQuestion) {
      configurationInQuestion = false;
      cluster.invariants().onVoters(this, core.state(nowMs()).voters());
    }
    if (configurationIndexBefore.isPresent()) {
      long before = configurationIndexBefore.getAsLong();
      configurationIndexBefore = OptionalLong.empty();
      cluster.invariants().onConfigurationAppended(this, before);
    }
  }

  private void check(RaftEffect effect) {
    switch (effect) {
      case RaftEffect.Send send -> checkSend(send);
      case RaftEffect.Persist persist -> persist(persist);
      case RaftEffect.Deliver deliver -> {
        List<LogEntry> committed = deliver.committed();
        cluster.invariants().onCommitted(this, committed.get(committed.size() - 1).index());
        committed.forEach(this::apply);
        application.onCommitted(committed);
      }
      case RaftEffect.DeliverSnapshot delivered -> {
        trace("is given the snapshot %s", delivered.snapshot().meta());
        cluster.invariants().onSnapshotDelivered(this, delivered.snapshot());
        applied = delivered.snapshot().meta().index();
      }
      case RaftEffect.LeadershipChanged changed -> onLeadershipChanged(changed);
      case RaftEffect.ReadReady ready -> {
        trace("answers %s", ready);
        cluster.invariants().onReadReady(this, reading.remove(ready.id()));
        application.onReadReady(ready);
      }
      case RaftEffect.ReadFailed readFailed -> {
        reading.remove(readFailed.id());
        application.onReadFailed(readFailed.id());
      }
      case RaftEffect.DropPrefix drop -> dropPrefix(drop.beforeIndex());
      case RaftEffect.VotersChanged changed -> {
        trace("sees voters %s", changed.voters());
        configurationInQuestion = true;
      }
      case RaftEffect.AddressLearnt _,
          RaftEffect.VoterChangeDone _,
          RaftEffect.VoterChangeFailed _ -> {}
    }
  }

  private void checkSend(RaftEffect.Send send) {
    RaftMessage message = send.message();
    if (failed) {
      throw new Violation("silent after its disk failed", name + " sends " + message);
    }
    Invariants invariants = cluster.invariants();
    long term = message.term();
    switch (message) {
      case RaftMessage.AppendRequest append -> {
        invariants.onActsAsLeader(this, term);
        invariants.onCommitted(this, append.commitIndex());
      }
      case RaftMessage.SnapshotChunk _, RaftMessage.TransferNow _ ->
          invariants.onActsAsLeader(this, term);
      case RaftMessage.VoteReply reply -> invariants.onVote(this, send.toNodeId(), reply);
      case RaftMessage.AppendAccepted reply -> invariants.onAccepted(this, reply);
      case RaftMessage.SnapshotReply reply -> {
        long size =
            receiving
                .filter(meta -> meta.index() == reply.snapshotIndex())
                .map(SnapshotMeta::sizeBytes)
                .orElse(-1L);
        invariants.onSnapshotReply(this, reply, size);
      }
      case RaftMessage.VoteRequest _,
          RaftMessage.AppendRejected _,
          RaftMessage.FollowRequest _,
          RaftMessage.LeaderHint _ -> {}
    }
  }

  private void persist(RaftEffect.Persist persist) {
    if (world.tracing()) {
      trace("persists %s", persist);
    }
    world.note(index * 31L + persist.sequence() * 7919);
    checkLeadsOnlyInADurableTerm();
    cluster.invariants().onPersist(this, persist);
    disk.write(persist);
    cluster.invariants().onPersisting(this, persist);
    configurationInQuestion |= persist.truncateFrom().isPresent() || persist.snapshot().isPresent();
    worker.expect(persist);
  }

  /** §3.8. An only voter needs no message to win, so its first write is the first sign. */
  private void checkLeadsOnlyInADurableTerm() {
    long durableTerm = disk.durable().hard.term();
    if (durableTerm < core.term() && core.state(nowMs()).role() == QuorumState.Role.LEADER) {
      throw new Violation(
          "durable votes",
          "%s leads in term %d, on its disk is term %d".formatted(name, core.term(), durableTerm));
    }
  }

  private void apply(LogEntry entry) {
    cluster.invariants().onDelivered(this, entry);
    applied = entry.index();
    world.note(index * 31L + applied * 104729);
  }

  private void onLeadershipChanged(RaftEffect.LeadershipChanged changed) {
    trace("hears %s", changed);
    application.onLeadershipChanged(changed);
    if (changed.self()) {
      cluster.invariants().onActsAsLeader(this, changed.term());
      ReplicaLog log = disk.written().log;
      for (long at = applied + 1; at < log.end(); at++) {
        if (log.get(at).term() < changed.term()) {
          throw new Violation(
              "leads only with all of the terms before",
              "%s has applied up to %d, entry %d is of term %d"
                  .formatted(name, applied, at, log.get(at).term()));
        }
      }
    }
  }

  private void dropPrefix(long beforeIndex) {
    if (beforeIndex > disk.durable().snapshotIndex() + 1) {
      throw new Violation(
          "nothing is dropped before its snapshot is durable",
          "%s drops up to %d, the snapshot ends with %d"
              .formatted(name, beforeIndex, disk.durable().snapshotIndex()));
    }
    worker.expectDrop();
  }
}
