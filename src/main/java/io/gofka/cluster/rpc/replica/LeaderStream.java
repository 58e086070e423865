package io.gofka.cluster.rpc.replica;

import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.MessageAssembler;
import io.gofka.cluster.rpc.NodeConnection;
import io.gofka.cluster.rpc.NodeDialer;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.proto.ReplicaHello;
import io.gofka.cluster.rpc.socket.StreamSocket;
import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.LargeBuffers;
import io.gofka.common.Loggers;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.FromLeader;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.StreamChanged;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Bus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * The follower's side of replication: the stream to one broker that leads partitions which this
 * broker follows. When it breaks, it is reopened after growing pauses; when the leader broker has
 * restarted, or the connection's TLS keys are used up, at once.
 */
final class LeaderStream {
  private static final Logger LOG = Loggers.of(LeaderStream.class);

  private static final int MAX_UNSENT_BYTES = 64 * 1024;

  /** If a stream breaks sooner, the next pause is longer. */
  private static final long USEFUL_MS = 1_000;

  private final Vertx vertx;
  private final Bus bus;
  private final NodeDialer dialer;
  private final Backoff backoff;
  private final int brokerId;
  private final int leaderId;
  private final ReplicaShards shards;
  private ClusterImage image;
  private boolean wanted;
  private Optional<Attempt> attempt = Optional.empty();
  private long triedEpoch = -1;
  private long retryTimer = -1;
  private long lingerTimer = -1;
  private boolean over;
  private Future<?> toldOfEnd = Future.succeededFuture();

  LeaderStream(
      Vertx vertx,
      Bus bus,
      NodeDialer dialer,
      Backoff backoff,
      int brokerId,
      int leaderId,
      ReplicaShards shards) {
    this.vertx = vertx;
    this.bus = bus;
    this.dialer = dialer;
    this.backoff = backoff;
    this.brokerId = brokerId;
    this.leaderId = leaderId;
    this.shards = shards;
  }

  static ApiException noStream(int leaderId) {
    return new ApiException(
        ErrorCode.NETWORK_EXCEPTION, "there is no stream to broker " + leaderId);
  }

  /**
   * @param leads whether the other broker leads a partition that this one follows
   */
  void onImage(ClusterImage current, boolean leads) {
    image = current;
    Optional<BrokerImage> leader = leader();
    wanted = leads && leader.isPresent();
    if (!wanted) {
      if (attempt.filter(Attempt::isOpen).isEmpty()) {
        close();
      } else if (lingerTimer == -1) {
        lingerTimer = vertx.setTimer(Limits.REPLICA_LINGER_MS, due -> onLingered());
      }
      return;
    }
    vertx.cancelTimer(lingerTimer);
    lingerTimer = -1;
    if (leader.get().epoch() != triedEpoch) {
      backoff.reset();
      attempt.ifPresent(before -> before.end("the broker has restarted"));
      open();
    }
  }

  /** The leader broker, if it is registered with an address. */
  private Optional<BrokerImage> leader() {
    return image.broker(leaderId).filter(broker -> broker.address().isPresent());
  }

  private void onLingered() {
    lingerTimer = -1;
    if (!wanted) {
      close();
    }
  }

  private void open() {
    vertx.cancelTimer(retryTimer);
    BrokerImage leader = leader().orElseThrow();
    triedEpoch = leader.epoch();
    Attempt next = new Attempt(leader);
    attempt = Optional.of(next);
    next.dial();
  }

  private void onEnded(Attempt ended, String why) {
    if (attempt.filter(current -> current == ended).isEmpty()) {
      return;
    }
    attempt = Optional.empty();
    if (ended.openMs() >= USEFUL_MS) {
      backoff.reset();
    }
    if (backoff.tries() == 0) {
      LOG.info("Not replicating from broker {}: {}", leaderId, why);
    } else {
      LOG.debug("Not replicating from broker {}: {}", leaderId, why);
    }
    if (!wanted || over) {
      close();
      return;
    }
    retryTimer =
        vertx.setTimer(
            backoff.nextMs(),
            due -> {
              if (!over && attempt.isEmpty()) {
                open();
              }
            });
  }

  /** Whether it is closed for good; a new object is needed to follow this leader again. */
  boolean isOver() {
    return over;
  }

  Future<Void> send(List<FollowerMessage> messages) {
    return attempt.filter(Attempt::takesMessages).isEmpty()
        ? Future.failedFuture(noStream(leaderId))
        : attempt.get().send(messages);
  }

  /** Completes when all shards have been informed that the stream has ended. */
  Future<?> close() {
    over = true;
    vertx.cancelTimer(retryTimer);
    vertx.cancelTimer(lingerTimer);
    attempt.ifPresent(current -> current.end("it leads nothing that is followed here"));
    return toldOfEnd;
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  /** One connection: DIALLING → GREETING → ANNOUNCING (to the log shards) → OPEN → ENDED. */
  private final class Attempt implements StreamSocket.Reader {
    private enum State {
      DIALLING,
      GREETING,
      ANNOUNCING,
      OPEN,
      ENDED
    }

    private final BrokerImage leader;
    private final FollowerQueue queue = new FollowerQueue();
    private final MessageAssembler assembler =
        new MessageAssembler(LargeBuffers::direct, Limits.MAX_REPLICA_FRAME_BYTES, this::onFrame);
    private State state = State.DIALLING;
    private Optional<NodeConnection> connection = Optional.empty();
    private StreamSocket socket;
    private long greetingTimer = -1;
    private boolean flushing;
    private boolean paused;
    private long untakenBytes;
    private int untakenFrames;
    private long openedMs;

    Attempt(BrokerImage leader) {
      this.leader = leader;
    }

    boolean isOpen() {
      return state == State.OPEN;
    }

    /**
     * Also true in state ANNOUNCING: messages from shards are then queued until all shards know of
     * the stream.
     */
    boolean takesMessages() {
      return state == State.ANNOUNCING || state == State.OPEN;
    }

    /** How long it was open. */
    long openMs() {
      return openedMs == 0 ? 0 : nowMs() - openedMs;
    }

    void dial() {
      dialer
          .dial(leader.address().orElseThrow(), leader.nodeId())
          .compose(this::greet)
          .compose(this::listen)
          .onFailure(cause -> end(String.valueOf(cause.getMessage())));
    }

    private Future<HttpClientRequest> greet(NodeConnection made) {
      connection = Optional.of(made);
      if (state == State.ENDED) {
        made.close();
        return Future.failedFuture("no longer wanted");
      }
      if (!made.remote().incarnationId().equals(leader.incarnationId())) {
        return Future.failedFuture("the process at this address is not the registered one");
      }
      made.closed().onComplete(closed -> end("the connection is closed"));
      return made.streamByHand(NodeMethods.REPLICATE_PATH);
    }

    private Future<HttpClientResponse> listen(HttpClientRequest opened) {
      opened.exceptionHandler(broken -> end(String.valueOf(broken.getMessage())));
      if (state == State.ENDED) {
        return Future.failedFuture("no longer wanted");
      }
      state = State.GREETING;
      connection.orElseThrow().handOverTo(opened).onSuccess(this::onSocket);
      greetingTimer =
          vertx.setTimer(Limits.GREETING_TIMEOUT_MS, late -> end("it did not answer the greeting"));
      ReplicaHello hello =
          ReplicaHello.newBuilder()
              .setBrokerId(brokerId)
              .setBrokerEpoch(image.broker(brokerId).map(BrokerImage::epoch).orElse(-1L))
              .setToBrokerId(leaderId)
              .build();
      ByteBuf frame = ReplicaFrameWriter.hello(PooledByteBufAllocator.DEFAULT, hello);
      Buffer greeting = Buffer.buffer(ByteBufUtil.getBytes(frame));
      frame.release();
      opened.write(greeting).onFailure(broken -> end(String.valueOf(broken.getMessage())));
      return opened.response().onSuccess(this::listen);
    }

    private void listen(HttpClientResponse response) {
      response.exceptionHandler(broken -> end(String.valueOf(broken.getMessage())));
      response.endHandler(over -> end("it ended the stream"));
      if (response.statusCode() != 200) {
        end("it answers with status " + response.statusCode());
      }
    }

    private void onSocket(StreamSocket answered) {
      socket = answered;
      socket
          .open(this, dialer.idleTimeoutMs())
          .onComplete(opened -> onSocketOpened(), closed -> end(closed.getMessage()));
    }

    private void onSocketOpened() {
      socket.afterEncryptedBytes(Limits.REPLICA_TLS_KEY_BYTES, this::renewKeys);
      socket.resume();
    }

    /** The leader keeps what this follower has acknowledged, and its place in the ISR. */
    private void renewKeys() {
      if (state != State.ENDED) {
        backoff.reset();
        end("a new connection renews the TLS keys");
        if (!over) {
          open();
        }
      }
    }

    @Override
    public void onClosed(String why) {
      end(why);
    }

    @Override
    public void onBytes(ByteBuf bytes) {
      try {
        assembler.onBytes(bytes);
      } catch (IllegalArgumentException unreadable) {
        LOG.warn("Broker {} sent an invalid message as leader", leaderId, unreadable);
        end("it sent an invalid message");
      }
    }

    private void onFrame(ByteBuf message) {
      boolean kept = false;
      try {
        ReplicaFrameReader.Frame frame = ReplicaFrameReader.read(message);
        if (takesMessages()) { // A pause doesn't stop the bytes that came with the greeting.
          kept = onEntries(frame.entries(), message);
        } else if (frame.refusal().isPresent()) {
          end("refused: " + frame.refusal().get().getMessage());
        } else if (state == State.GREETING && frame.hello().isPresent()) {
          onHello(frame.hello().get());
        } else if (state != State.ENDED) {
          throw new IllegalArgumentException("a frame while " + state);
        }
      } finally {
        if (!kept) {
          message.release();
        }
      }
    }

    private void onHello(ReplicaHello hello) {
      vertx.cancelTimer(greetingTimer);
      if (hello.getBrokerId() != leaderId || hello.getToBrokerId() != brokerId) {
        end("it is broker " + hello.getBrokerId());
        return;
      }
      state = State.ANNOUNCING;
      paused = true;
      socket.pause();
      announce(true)
          .onComplete(
              told -> onAnnounced(),
              failed -> end("the logs of this broker are not available: " + failed.getMessage()));
    }

    private Future<?> announce(boolean up) {
      List<Future<?>> told = new ArrayList<>();
      for (int shard = 0; shard < shards.count(); shard++) {
        told.add(
            bus.request(
                ReplicaAddresses.REPLICA_STREAM.at(shard), new StreamChanged(leaderId, true, up)));
      }
      return Future.all(told);
    }

    private void onAnnounced() {
      if (state == State.ANNOUNCING) {
        state = State.OPEN;
        openedMs = nowMs();
        LOG.info(
            "Following broker {} ({} at {})",
            leaderId,
            leader.nodeId(),
            leader.address().orElseThrow());
        maybeResume();
        flush();
      }
    }

    /** Returns whether the message is kept, until all shards have processed their entries. */
    private boolean onEntries(List<ReplicaEntry> entries, ByteBuf message) {
      Map<Integer, List<LeaderMessage>> byShard = new TreeMap<>();
      for (ReplicaEntry entry : entries) {
        LeaderMessage said = ReplicaForms.leaderMessage(entry);
        TopicImage topic = image.topicsById().get(said.topicId());
        if (topic != null) { // Otherwise it was deleted.
          int shard = shards.of().applyAsInt(topic.partition(said.partition()));
          byShard.computeIfAbsent(shard, first -> new ArrayList<>()).add(said);
        }
      }
      if (byShard.isEmpty()) {
        return false;
      }
      int bytes = message.readableBytes();
      untakenBytes += bytes;
      untakenFrames++;
      List<Future<Void>> taken = new ArrayList<>(byShard.size());
      byShard.forEach((shard, said) -> taken.add(deliver(shard, said)));
      Future<?> allTaken = taken.size() == 1 ? taken.get(0) : Future.join(taken);
      allTaken.onComplete(
          done -> {
            message.release();
            untakenBytes -= bytes;
            untakenFrames--;
            maybeResume();
          });
      boolean enough =
          untakenBytes > Limits.MAX_UNTAKEN_BYTES || untakenFrames > Limits.MAX_UNTAKEN_FRAMES;
      if (enough && !paused) {
        paused = true;
        socket.pause();
      }
      return true;
    }

    private Future<Void> deliver(int shard, List<LeaderMessage> messages) {
      // After a failure, the shard notices the gap and starts a new session.
      return bus.request(
              ReplicaAddresses.REPLICA_FROM_LEADER.at(shard), new FromLeader(leaderId, messages))
          .onFailure(
              cause ->
                  LOG.debug("Shard {} refused messages from broker {}", shard, leaderId, cause));
    }

    private void maybeResume() {
      boolean little =
          untakenBytes <= Limits.MAX_UNTAKEN_BYTES / 2
              && untakenFrames <= Limits.MAX_UNTAKEN_FRAMES / 2;
      if (paused && little && state == State.OPEN) {
        paused = false;
        socket.resume();
      }
    }

    Future<Void> send(List<FollowerMessage> messages) {
      messages.forEach(queue::add);
      if (!flushing) {
        // All messages of this turn of the event loop go into one frame.
        flushing = true;
        vertx.runOnContext(
            next -> {
              flushing = false;
              flush();
            });
      }
      return Future.succeededFuture();
    }

    /** While the leader doesn't read, later messages replace earlier messages in the queue. */
    private void flush() {
      if (state == State.OPEN && !queue.isEmpty() && socket.unsentBytes() <= MAX_UNSENT_BYTES) {
        List<ReplicaEntry> entries = new ArrayList<>();
        queue.take().forEach(message -> entries.add(ReplicaForms.entry(message)));
        socket
            .send(ReplicaFrameWriter.entries(PooledByteBufAllocator.DEFAULT, entries))
            .onSuccess(sent -> flush()); // A failure closes the socket.
      }
    }

    void end(String why) {
      if (state == State.ENDED) {
        return;
      }
      State before = state;
      state = State.ENDED;
      vertx.cancelTimer(greetingTimer);
      assembler.close();
      queue.clear();
      connection.ifPresent(NodeConnection::close);
      if (before == State.ANNOUNCING || before == State.OPEN) {
        toldOfEnd =
            announce(false).onFailure(stopped -> LOG.debug("A log shard has stopped", stopped));
      }
      onEnded(this, why);
    }
  }
}
