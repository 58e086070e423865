package io.gofka.cluster.rpc;

import static io.gofka.support.Hang.LIMIT_MS;

import io.gofka.cluster.internals.GrpcInternals;
import io.gofka.cluster.rpc.replica.ReplicaShards;
import io.gofka.common.ClusterSecret;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.ReplicatedLog.Leadership;
import io.gofka.metadata.raft.core.RaftEnvelope;
import io.gofka.metadata.raft.core.RaftMessage;
import io.gofka.metadata.raft.core.RaftSend;
import io.gofka.metadata.raft.shell.PeerUnreachable;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.platform.bus.Bus;
import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A node of which nothing is there but its way to talk to others. */
public final class TalkingNode implements AutoCloseable {
  /** For a node that follows nobody's metadata. */
  public static final RpcSettings SETTINGS = settings(List.of(), false, 50);

  /**
   * For a test that waits for a timeout. With the other settings, a slow answer breaks no
   * connection.
   */
  public static final RpcSettings WITH_TIMEOUTS =
      settings(List.of(), false, 50, RpcSettings.ANSWER_TIMEOUT_MS);

  private static final AtomicBoolean CLASSES_LOADED = new AtomicBoolean();

  public final Vertx vertx;
  public final Bus bus;
  public final Context controlLoop;
  public final String nodeId;
  final UUID directoryId = UUID.randomUUID();
  public final UUID incarnationId = UUID.randomUUID();
  public final BlockingQueue<RaftEnvelope> received = new LinkedBlockingQueue<>();
  final BlockingQueue<String> unreachable = new LinkedBlockingQueue<>();
  private final RpcVerticle rpc;
  private final Context context;
  private volatile String clusterId;
  private volatile Map<String, UUID> formedWith;
  private volatile HostPort address;

  public TalkingNode(String nodeId, String clusterId) {
    this(nodeId, clusterId, SETTINGS);
  }

  public TalkingNode(String nodeId, String clusterId, RpcSettings settings) {
    this(nodeId, clusterId, settings, node -> {});
  }

  /**
   * @param beforeStart what the node has already when it begins to talk
   */
  public TalkingNode(
      String nodeId, String clusterId, RpcSettings settings, Consumer<TalkingNode> beforeStart) {
    this(nodeId, clusterId, settings, Optional.empty(), 1, beforeStart);
  }

  /**
   * @param shards of a node that has partitions which others follow
   * @param loops over which its verticles are spread
   */
  public TalkingNode(
      String nodeId,
      String clusterId,
      RpcSettings settings,
      Optional<ReplicaShards> shards,
      int loops,
      Consumer<TalkingNode> beforeStart) {
    if (CLASSES_LOADED.compareAndSet(false, true)) {
      loadClasses();
    }
    this.vertx =
        TestVertx.create(
            new VertxOptions()
                .setPreferNativeTransport(
                    true) // As in production; and a closed socket is gone at once.
                .setEventLoopPoolSize(loops)
                .setMaxEventLoopExecuteTime(200)
                .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS));
    this.bus = new Bus(vertx);
    this.context = vertx.getOrCreateContext();
    this.nodeId = nodeId;
    this.clusterId = clusterId;
    this.formedWith = Map.of(nodeId, directoryId);
    this.address = new HostPort("127.0.0.1", 1);
    this.rpc = new RpcVerticle(bus, settings, shards);
    rpc.drainWithin(1); // Tests close nodes that have open commands or cut connections.
    serve(RaftAddresses.NODE_STATUS, asked -> Future.succeededFuture(status()));
    serve(
        RaftAddresses.RAFT_RECEIVED,
        envelope -> {
          received.add(envelope);
          return Future.succeededFuture();
        });
    listen(
        RaftAddresses.PEER_UNREACHABLE, (PeerUnreachable gone) -> unreachable.add(gone.nodeId()));
    beforeStart.accept(this);
    this.controlLoop = deploy(rpc);
    address = new HostPort("127.0.0.1", rpc.actualPort());
  }

  /** A JVM's first greeting loads HTTP/2 and gRPC, which can take longer than a greeting may. */
  private static void loadClasses() {
    try (TalkingNode caller = new TalkingNode("first-caller", "first");
        TalkingNode called = new TalkingNode("first-called", "first")) {
      Await.until(
          "the first greeting is answered",
          () ->
              caller
                  .ask(RaftAddresses.HELLO, new Hello(called.address()))
                  .nodeId()
                  .equals(called.nodeId));
    }
  }

  public NodeStatus status() {
    return new NodeStatus(
        clusterId,
        nodeId,
        directoryId,
        incarnationId,
        Set.of(Role.BROKER, Role.CONTROLLER),
        address,
        Standing.FORMED,
        new TreeMap<>(formedWith),
        new TreeMap<>(Map.of("other", new HostPort("localhost", 42))),
        "");
  }

  /** It formed a quorum with these directories. */
  void formedWith(Map<String, UUID> directories) {
    formedWith = directories;
  }

  void learnsClusterId(String learnt) {
    clusterId = learnt;
  }

  public HostPort address() {
    return address;
  }

  /** What it tells others, instead of where it listens. */
  void isReachedAt(HostPort told) {
    address = told;
  }

  /** Returns the verticle's context, which is on the next event loop. */
  public Context deploy(Deployable verticle) {
    AtomicReference<Context> deployed = new AtomicReference<>();
    await(
        vertx.deployVerticle(
            new Deployable() {
              @Override
              public Future<?> deploy(Context own) throws Exception {
                deployed.set(own);
                return verticle.deploy(own);
              }

              @Override
              public Future<?> undeploy(Context own) throws Exception {
                return verticle.undeploy(own);
              }
            }));
    return deployed.get();
  }

  public static Channel channel(HttpConnection connection) {
    return GrpcInternals.channel(connection);
  }

  public <Q, R> void serve(Address<Q, R> where, Function<Q, Future<R>> handler) {
    call(() -> bus.serve(where, handler));
  }

  <T> void listen(Announcement<T> what, Consumer<T> listener) {
    call(() -> bus.listen(what, listener));
  }

  /** For a node that follows the metadata of these controllers. */
  public static RpcSettings following(List<HostPort> controllers) {
    return settings(controllers, true, 20);
  }

  private static RpcSettings settings(
      List<HostPort> controllers, boolean followsMetadata, long initialBackoffMs) {
    return settings(controllers, followsMetadata, initialBackoffMs, Hang.NEVER_MS);
  }

  private static RpcSettings settings(
      List<HostPort> controllers,
      boolean followsMetadata,
      long initialBackoffMs,
      int answerTimeoutMs) {
    return new RpcSettings(
        new HostPort("127.0.0.1", 0),
        controllers,
        followsMetadata,
        initialBackoffMs,
        3,
        Optional.empty(),
        ClusterSecret.NONE,
        Optional.empty(),
        answerTimeoutMs);
  }

  /** Does something on this node's loop. */
  public <T> T call(Supplier<Future<T>> action) {
    return await(later(action));
  }

  /** The same without waiting for what comes of it. */
  public <T> Future<T> later(Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    context.runOnContext(v -> action.get().onComplete(done));
    return done.future();
  }

  public <Q, R> R ask(Address<Q, R> where, Q question) {
    return call(() -> bus.request(where, question));
  }

  public void knows(TalkingNode... others) {
    TreeMap<String, HostPort> addresses = new TreeMap<>();
    for (TalkingNode other : others) {
      addresses.put(other.nodeId, other.address());
    }
    announce(RaftAddresses.PEER_ADDRESSES, new PeerAddresses(addresses));
  }

  public void sees(long term, TalkingNode leader) {
    announce(RaftAddresses.LEADERSHIP_CHANGED, new Leadership(term, leader.nodeId, leader == this));
  }

  /** The same, from this node's own loop. */
  public void sees(long term, String leaderNodeId) {
    bus.announce(RaftAddresses.LEADERSHIP_CHANGED, new Leadership(term, leaderNodeId, false));
  }

  /** Everybody has heard of it when this returns. */
  public <T> void announce(Announcement<T> what, T event) {
    call(
        () -> {
          bus.announce(what, event);
          Promise<Void> heard = Promise.promise();
          vertx.runOnContext(v -> vertx.runOnContext(w -> heard.complete()));
          return heard.future();
        });
  }

  public void send(TalkingNode to, RaftMessage message) {
    ask(
        RaftAddresses.RAFT_SEND,
        new RaftSend(to.nodeId, new RaftEnvelope(new ReplicaKey(nodeId, directoryId), message)));
  }

  public static <T> T next(BlockingQueue<T> queue) {
    try {
      T head = queue.poll(LIMIT_MS, TimeUnit.MILLISECONDS);
      if (head == null) {
        throw new AssertionError("nothing has come in " + LIMIT_MS + " ms");
      }
      return head;
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
  }

  public static <T> T await(Future<T> future) {
    try {
      return future.toCompletionStage().toCompletableFuture().get(LIMIT_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new AssertionError(failed.getCause());
    } catch (InterruptedException | TimeoutException late) {
      throw new AssertionError(late);
    }
  }

  /** Begins a clean stop of its gRPC server and clients. The bus stays until {@link #close}. */
  Future<Void> stop() {
    rpc.drainWithin(Hang.NEVER_MS);
    return vertx.undeploy(controlLoop.deploymentID());
  }

  @Override
  public void close() {
    await(vertx.close());
  }
}
