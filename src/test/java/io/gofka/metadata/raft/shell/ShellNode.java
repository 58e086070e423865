package io.gofka.metadata.raft.shell;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.raft.core.RaftEnvelope;
import io.gofka.metadata.raft.core.RaftSend;
import io.gofka.metadata.raft.core.RaftSettings;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.system.process.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** One process as far as the quorum goes: loop, bus, shell, disk; and what its listener heard. */
final class ShellNode implements ReplicatedLog.Listener {
  static final long ELECTION_TIMEOUT_MS = 300;

  /** The network: who can be reached. Messages travel in memory. */
  static final class Network {
    private final Map<String, ShellNode> nodes = new ConcurrentHashMap<>();
    long electionTimeoutMs = ELECTION_TIMEOUT_MS;

    /** Runs on the sender's loop, after each message that is not lost. */
    volatile Consumer<RaftSend> onSent = send -> {};

    /** Runs on the sender's loop, for each message to a node that doesn't run. */
    volatile Consumer<RaftSend> onUndeliverable = send -> {};

    /** The contacts of the nodes that are created next; by default all nodes that exist then. */
    Set<String> contacts = nodes.keySet();

    /** Whether a message is lost when its sender doesn't know the address, as with gRPC. */
    volatile boolean needsAddresses;

    private void deliver(RaftSend send) {
      ShellNode to = nodes.get(send.toNodeId());
      if (to == null) {
        onUndeliverable.accept(send);
      } else if (!to.cut && !nodes.get(send.envelope().from().nodeId()).cut) {
        to.loop.runOnContext(
            v ->
                to.bus.request(RaftAddresses.RAFT_RECEIVED, send.envelope()).onFailure(lost -> {}));
        onSent.accept(send);
      }
    }
  }

  final String nodeId;
  final FileMetadataDirectory metadata;
  final RaftShell shell;
  final List<Object> events = new ArrayList<>();
  private final Network network;
  private final Vertx vertx = TestVertx.create();
  private final Context loop = ((VertxInternal) vertx).createEventLoopContext();
  private final Bus bus = new Bus(vertx);
  private final Map<Object, Promise<Void>> awaited = new ConcurrentHashMap<>();
  private final Promise<ReplicatedLog.LogBroken> broken = Promise.promise();
  private volatile boolean cut;
  private volatile boolean leads;
  private volatile String leaderNodeId = "";
  private Map<String, HostPort> addresses = Map.of();
  private long deliveredTerm;
  private long snapshotIndex = -1;
  private final SortedMap<Long, Integer> state = new TreeMap<>();

  ShellNode(Network network, FileMetadataDirectory metadata, String nodeId, int port)
      throws IOException {
    this.network = network;
    this.metadata = metadata;
    this.nodeId = nodeId;
    RaftSettings settings =
        RaftSettings.of(
            new ReplicaKey(nodeId, metadata.identity().directoryId()),
            new HostPort("localhost", port),
            network.electionTimeoutMs,
            ELECTION_TIMEOUT_MS / 5);
    SortedMap<String, HostPort> contacts = new TreeMap<>();
    network.contacts.forEach(name -> contacts.put(name, new HostPort(name, 1)));
    this.shell =
        new RaftShell(
            vertx,
            bus,
            settings,
            LostVote.renewedByHand(OptionalInt.empty()),
            metadata.identity(),
            contacts,
            () -> RaftStorage.open(metadata.disk(), 4_000));
    network.nodes.put(nodeId, this);
  }

  /** A quorum of one. */
  static ShellNode alone(Path directory) throws Exception {
    FileMetadataDirectory metadata =
        FileMetadataDirectory.open(directory, "n1", new HostPort("localhost", 1), true);
    return new ShellNode(new Network(), metadata, "n1", 1);
  }

  ShellNode open() throws Exception {
    await(beginOpening());
    return this;
  }

  /** Returns at once; the result completes when the log is open. */
  Future<Void> beginOpening() throws Exception {
    onLoop(
        () ->
            bus.serve(
                RaftAddresses.RAFT_SEND,
                send -> {
                  if (!network.needsAddresses || addresses.containsKey(send.toNodeId())) {
                    network.deliver(send);
                  }
                  return Future.succeededFuture();
                }));
    onLoop(() -> bus.listen(RaftAddresses.METADATA_LOG_BROKEN, broken::tryComplete));
    onLoop(() -> bus.listen(RaftAddresses.PEER_ADDRESSES, told -> addresses = told.addresses()));
    return onLoop(() -> Future.succeededFuture(Future.fromCompletionStage(shell.open(this))));
  }

  /** Hands the shell a message, which is lost if the shell doesn't listen yet. */
  void receive(RaftEnvelope envelope) throws Exception {
    onLoop(() -> bus.request(RaftAddresses.RAFT_RECEIVED, envelope).otherwiseEmpty());
  }

  void close() throws Exception {
    onLoop(() -> Future.fromCompletionStage(shell.close()));
    kill();
  }

  /** As kill -9 does, as far as others see it. */
  void kill() throws Exception {
    network.nodes.remove(nodeId, this);
    await(vertx.close());
  }

  void cut(boolean isCut) {
    cut = isCut;
  }

  /** Completes when the shell has announced that it failed. */
  Future<ReplicatedLog.LogBroken> broken() {
    return broken.future();
  }

  boolean leads() {
    return leads;
  }

  String leaderNodeId() {
    return leaderNodeId;
  }

  /** The state: numbers by the index that brought them. */
  SortedMap<Long, Integer> state() throws Exception {
    return onLoop(() -> Future.succeededFuture(new TreeMap<>(state)));
  }

  long propose(int number) throws Exception {
    return onLoop(() -> Future.succeededFuture(shell.propose(Unpooled.copyInt(number))));
  }

  /** Proposes a number and waits for the outcome: false if a later leader has dropped it. */
  boolean commit(int number) throws Exception {
    long term =
        onLoop(
            () -> {
              shell.propose(Unpooled.copyInt(number));
              return Future.succeededFuture(deliveredTerm);
            });
    Await.until(
        number + " is committed or dropped",
        () ->
            onLoop(
                () -> Future.succeededFuture(state.containsValue(number) || deliveredTerm > term)));
    return state().containsValue(number);
  }

  QuorumState quorum() throws Exception {
    return onLoop(() -> Future.succeededFuture(shell.state()));
  }

  /** Takes a snapshot of what was delivered. */
  void takeSnapshot() throws Exception {
    onLoop(
        () -> {
          ByteBuf content = Unpooled.buffer();
          state.forEach((index, number) -> content.writeLong(index).writeInt(number));
          shell.takeSnapshot(lastDelivered, content);
          return Future.succeededFuture();
        });
  }

  long snapshotIndex() throws Exception {
    return onLoop(() -> Future.succeededFuture(snapshotIndex));
  }

  private long lastDelivered = -1;

  /** Completes when this number was delivered, if it wasn't before. */
  void awaitNumber(int number) throws Exception {
    Promise<Void> delivered = awaited.computeIfAbsent(number, wanted -> Promise.promise());
    onLoop(
        () -> {
          if (state.containsValue(number)) {
            delivered.tryComplete();
          }
          return Future.succeededFuture();
        });
    await(delivered.future());
  }

  <T> T onLoop(Callable<Future<T>> action) throws Exception {
    Promise<T> done = Promise.promise();
    loop.runOnContext(
        v -> {
          try {
            action.call().onComplete(done);
          } catch (Exception failure) {
            done.fail(failure);
          }
        });
    return await(done.future());
  }

  static <T> T await(Future<T> future) throws Exception {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw (Exception) failed.getCause();
    } catch (TimeoutException late) {
      throw new AssertionError(late);
    }
  }

  @Override
  public void onCommitted(List<LogEntry> entries) {
    for (LogEntry entry : entries) {
      lastDelivered = entry.index();
      deliveredTerm = entry.term();
      if (entry.isData()) {
        int number = entry.payload().getInt(0);
        state.put(entry.index(), number);
        events.add(number);
        awaited.computeIfAbsent(number, wanted -> Promise.promise()).tryComplete();
      } else {
        events.add(entry.kind() + " " + entry.term());
      }
    }
  }

  @Override
  public void onSnapshot(SnapshotMeta meta, ByteBuf content) {
    state.clear();
    ByteBuf in = content.duplicate();
    while (in.isReadable()) {
      state.put(in.readLong(), in.readInt());
    }
    lastDelivered = meta.index();
    snapshotIndex = meta.index();
    events.add("snapshot " + meta.index());
    state
        .values()
        .forEach(number -> awaited.computeIfAbsent(number, w -> Promise.promise()).tryComplete());
  }

  @Override
  public void onLeadershipChanged(ReplicatedLog.Leadership leadership) {
    events.add(leadership); // First, because tests read the events as soon as the node leads.
    leaderNodeId = leadership.leaderNodeId();
    leads = leadership.self();
  }
}
