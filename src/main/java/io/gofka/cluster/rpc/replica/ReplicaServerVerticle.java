package io.gofka.cluster.rpc.replica;

import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.MessageAssembler;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.proto.ReplicaHello;
import io.gofka.cluster.rpc.socket.StreamSocket;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.FollowerMessage.Follow;
import io.gofka.log.replica.FromFollower;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeaderMessage.Refused;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.StreamChanged;
import io.gofka.log.replica.ToFollower;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.platform.bus.Bus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * The leader's side of replication: one stream from each broker that follows partitions led here.
 * There is one such verticle per log shard, on the shard's data loop; a stream belongs to the
 * verticle with the number {@code followerId % shards}.
 *
 * <p>A stream belongs to the follower's registered process and is closed when another process
 * registers as that broker. A new stream replaces an older one of the same process, which may be
 * broken without this node knowing it.
 *
 * <p>All log shards are informed about a stream before any message is received or sent on it.
 */
public final class ReplicaServerVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(ReplicaServer.class);

  private static final ByteBufAllocator ALLOCATOR = PooledByteBufAllocator.DEFAULT;

  private final RpcSettings settings;
  private final String selfNodeId;
  private final int number;
  private final ReplicaShards shards;
  private final Map<Integer, Session> sessions = new HashMap<>();

  /**
   * @param number of the log shard, from 0
   */
  public ReplicaServerVerticle(
      Bus bus, RpcSettings settings, String selfNodeId, int number, ReplicaShards shards) {
    super(bus);
    this.settings = settings;
    this.selfNodeId = selfNodeId;
    this.number = number;
    this.shards = shards;
  }

  @Override
  public Future<?> start() {
    return followMetadata()
        .compose(v -> handlers.serve(ReplicaAddresses.REPLICA_TO_FOLLOWER.at(number), this::send))
        .compose(v -> handlers.serve(ReplicaServer.SERVE_FOLLOWER.at(number), this::serve));
  }

  @Override
  public Future<?> stop() {
    List.copyOf(sessions.values()).forEach(session -> session.close("this node stops"));
    return super.stop();
  }

  private Future<Void> serve(ReplicaServer.Accepted stream) {
    Session session = new Session(stream.socket(), stream.node());
    return stream.socket().open(session, settings.idleTimeoutMs()).onSuccess(v -> session.begin());
  }

  @Override
  protected void onImage(ClusterImage current) {
    for (Session session : List.copyOf(sessions.values())) {
      if (current.broker(session.followerId).filter(session::isOf).isEmpty()) {
        session.close("that broker has restarted or is no longer registered");
      }
    }
  }

  private Future<Void> send(ToFollower message) {
    Session session = sessions.get(message.followerId());
    return session == null
        ? Future.failedFuture(noStream(message.followerId()))
        : session.send(message.messages());
  }

  private static ApiException noStream(int followerId) {
    return new ApiException(
        ErrorCode.NETWORK_EXCEPTION,
        "broker " + followerId + " has no replication stream to this broker");
  }

  /** One follower's stream: GREETING → ANNOUNCING (to the log shards) → OPEN → CLOSED. */
  private final class Session implements StreamSocket.Reader {
    private enum State {
      GREETING,
      ANNOUNCING,
      OPEN,
      CLOSED
    }

    private final StreamSocket socket;
    private final NodeStatus node;
    private final MessageAssembler assembler =
        new MessageAssembler(
            ALLOCATOR::directBuffer, Limits.MAX_REPLICA_FRAME_BYTES, this::onFrame);
    private long greetingTimer = -1;
    private State state = State.GREETING;
    private int followerId = -1;
    private long followerEpoch;
    private int untakenFrames;
    private boolean paused;

    Session(StreamSocket socket, NodeStatus node) {
      this.socket = socket;
      this.node = node;
    }

    void begin() {
      greetingTimer =
          vertx.setTimer(Limits.GREETING_TIMEOUT_MS, late -> close("it did not send a greeting"));
      socket.resume();
    }

    @Override
    public void onBytes(ByteBuf bytes) {
      try {
        assembler.onBytes(bytes);
      } catch (IllegalArgumentException unreadable) {
        LOG.warn("{} sent an invalid message as follower", node.nodeId(), unreadable);
        close("it sent an invalid message");
      }
    }

    @Override
    public void onClosed(String why) {
      close(why);
    }

    private boolean isOf(BrokerImage broker) {
      return broker.epoch() == followerEpoch;
    }

    private void onFrame(ByteBuf message) {
      try {
        ReplicaFrameReader.Frame frame = ReplicaFrameReader.read(message);
        if (state == State.OPEN) {
          onEntries(frame.entries());
        } else if (state == State.GREETING && frame.hello().isPresent()) {
          onHello(frame.hello().get());
        } else if (state != State.CLOSED) {
          throw new IllegalArgumentException("a frame while " + state);
        }
      } finally {
        message.release(); // Messages from followers contain no records.
      }
    }

    private void onHello(ReplicaHello hello) {
      vertx.cancelTimer(greetingTimer);
      try {
        check(hello);
      } catch (ApiException refused) {
        refuse(refused);
        return;
      }
      followerId = hello.getBrokerId();
      followerEpoch = hello.getBrokerEpoch();
      Session before = sessions.put(followerId, this);
      if (before != null) {
        before.close("the broker has opened a new stream");
      }
      state = State.ANNOUNCING;
      socket.pause();
      announce(true)
          .onComplete(
              told -> open(),
              failed ->
                  refuse(
                      new ApiException(
                          ErrorCode.BROKER_NOT_AVAILABLE,
                          "the logs of this broker are not available: " + failed.getMessage())));
    }

    private void check(ReplicaHello hello) {
      OptionalInt self = image().numericId(selfNodeId);
      if (self.isEmpty() || self.getAsInt() != hello.getToBrokerId()) {
        throw new ApiException(
            ErrorCode.BROKER_ID_NOT_REGISTERED,
            String.format(
                Locale.ROOT,
                "node %s is not registered as broker %d",
                selfNodeId,
                hello.getToBrokerId()));
      }
      BrokerImage broker = image().brokers().get(hello.getBrokerId());
      if (broker == null
          || hello.getBrokerId() % shards.count() != number // Its id was unknown a moment ago.
          || broker.epoch() < hello.getBrokerEpoch()
          || !broker.nodeId().equals(node.nodeId())) {
        throw new ApiException(
            ErrorCode.BROKER_ID_NOT_REGISTERED,
            String.format(
                Locale.ROOT,
                "node %s is not registered as broker %d with epoch %d, according to node %s",
                node.nodeId(),
                hello.getBrokerId(),
                hello.getBrokerEpoch(),
                selfNodeId));
      }
      if (broker.epoch() > hello.getBrokerEpoch()
          || !broker.incarnationId().equals(node.incarnationId())) {
        throw new ApiException(
            ErrorCode.STALE_BROKER_EPOCH,
            String.format(
                Locale.ROOT,
                "broker %d has restarted and has epoch %d now",
                hello.getBrokerId(),
                broker.epoch()));
      }
    }

    private void refuse(ApiException why) {
      if (state != State.CLOSED) {
        leave(why.getMessage());
        socket
            .send(ReplicaFrameWriter.refusal(ALLOCATOR, Refusals.of(why)))
            .onComplete(told -> socket.close());
      }
    }

    private Future<?> announce(boolean up) {
      List<Future<?>> told = new ArrayList<>();
      for (int shard = 0; shard < shards.count(); shard++) {
        told.add(
            bus.request(
                ReplicaAddresses.REPLICA_STREAM.at(shard),
                new StreamChanged(followerId, false, up)));
      }
      return Future.all(told);
    }

    private void open() {
      if (state != State.ANNOUNCING) {
        return;
      }
      state = State.OPEN;
      LOG.info("Broker {} ({}) replicates from this one", followerId, node.nodeId());
      int selfId = image().numericId(selfNodeId).orElse(-1);
      socket.send(
          ReplicaFrameWriter.hello(
              ALLOCATOR,
              ReplicaHello.newBuilder()
                  .setBrokerId(selfId)
                  .setBrokerEpoch(image().broker(selfId).map(BrokerImage::epoch).orElse(-1L))
                  .setToBrokerId(followerId)
                  .build()));
      socket.resume();
    }

    private void onEntries(List<ReplicaEntry> entries) {
      Map<Integer, List<FollowerMessage>> byShard = new TreeMap<>();
      for (ReplicaEntry entry : entries) {
        FollowerMessage message = ReplicaForms.followerMessage(entry);
        TopicImage topic = image().topicsById().get(message.topicId());
        if (topic == null) {
          refuse(List.of(message), ErrorCode.UNKNOWN_TOPIC_ID);
        } else {
          int shard = shards.of().applyAsInt(topic.partition(message.partition()));
          byShard.computeIfAbsent(shard, first -> new ArrayList<>()).add(message);
        }
      }
      byShard.forEach(this::deliver);
    }

    private void deliver(int shard, List<FollowerMessage> messages) {
      untakenFrames++;
      bus.request(
              ReplicaAddresses.REPLICA_FROM_FOLLOWER.at(shard),
              new FromFollower(followerId, followerEpoch, messages))
          .onFailure(
              cause -> {
                LOG.debug("Shard {} refused messages from broker {}", shard, followerId, cause);
                refuse(messages, ErrorCode.NOT_LEADER_OR_FOLLOWER);
              })
          .onComplete(
              taken -> {
                untakenFrames--;
                maybeResume();
              });
      if (untakenFrames > Limits.MAX_UNTAKEN_FRAMES && !paused) {
        paused = true;
        socket.pause();
      }
    }

    private void maybeResume() {
      if (paused && untakenFrames <= Limits.MAX_UNTAKEN_FRAMES / 2 && state == State.OPEN) {
        paused = false;
        socket.resume();
      }
    }

    /** A request to follow a partition always gets an answer. */
    private void refuse(List<FollowerMessage> messages, ErrorCode why) {
      List<LeaderMessage> refusals = new ArrayList<>();
      for (FollowerMessage message : messages) {
        if (message instanceof Follow) {
          refusals.add(
              new Refused(
                  message.topicId(),
                  message.partition(),
                  message.leaderEpoch(),
                  message.session(),
                  why,
                  -1));
        }
      }
      if (!refusals.isEmpty() && state == State.OPEN) {
        send(refusals).onFailure(gone -> {}); // The stream has ended; the follower notices that.
      }
    }

    private Future<Void> send(List<LeaderMessage> messages) {
      if (state != State.OPEN) {
        return Future.failedFuture(noStream(followerId));
      }
      if (socket.unsentBytes() > Limits.MAX_UNSENT_BYTES) {
        close("it is too slow: " + socket.unsentBytes() + " bytes wait for it");
        return Future.failedFuture(noStream(followerId));
      }
      List<ReplicaEntry> entries = new ArrayList<>(messages.size());
      messages.forEach(message -> entries.add(ReplicaForms.entry(message)));
      return socket
          .send(ReplicaFrameWriter.entries(ALLOCATOR, entries))
          .recover(broken -> Future.failedFuture(noStream(followerId)));
    }

    private void close(String why) {
      if (state != State.CLOSED) {
        leave(why);
        socket.close();
      }
    }

    private void leave(String why) {
      State before = state;
      state = State.CLOSED;
      vertx.cancelTimer(greetingTimer);
      assembler.close();
      if (before == State.GREETING) {
        LOG.debug("No stream from {}: {}", node.nodeId(), why);
      } else {
        LOG.info(
            "Broker {} ({}) no longer replicates from this one: {}",
            followerId,
            node.nodeId(),
            why);
        sessions.remove(followerId, this);
        announce(false).onFailure(stopped -> LOG.debug("A log shard has stopped", stopped));
      }
    }
  }
}
