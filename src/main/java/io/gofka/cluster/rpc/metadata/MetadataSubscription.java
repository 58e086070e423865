package io.gofka.cluster.rpc.metadata;

import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.NodeConnection;
import io.gofka.cluster.rpc.NodeDialer;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.RaftForms;
import io.gofka.cluster.rpc.metadata.Leaders.Known;
import io.gofka.cluster.rpc.proto.CommittedEntry;
import io.gofka.cluster.rpc.proto.EntryChecksum;
import io.gofka.cluster.rpc.proto.MetadataFrame;
import io.gofka.cluster.rpc.proto.MetadataRequest;
import io.gofka.cluster.rpc.proto.SnapshotPiece;
import io.gofka.common.Backoff;
import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.Role;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.MetadataFeed;
import io.gofka.metadata.raft.KnownEntry;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.bus.Bus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Receives committed metadata from a remote controller: from the active one once it is known, until
 * then from any that answers. After a broken stream, it continues from the last received entry.
 */
public final class MetadataSubscription {
  private static final Logger LOG = Loggers.of(MetadataSubscription.class);

  /** A controller that isn't the active one is replaced after this time: it may be partitioned. */
  private static final long PATIENCE_MS = 3_000;

  private final Vertx vertx;
  private final Bus bus;
  private final Leaders leaders;
  private final NodeDialer dialer;
  private final Backoff backoff;
  private final ControllerAddresses candidates;
  private final Consumer<Known> onLeader = this::onLeader;
  private Optional<Source> source = Optional.empty();
  private long timer = -1;
  private boolean everFollowed;
  private boolean stopped;

  public MetadataSubscription(
      Vertx vertx, Bus bus, Leaders leaders, NodeDialer dialer, List<HostPort> controllers) {
    this.vertx = vertx;
    this.bus = bus;
    this.leaders = leaders;
    this.dialer = dialer;
    this.backoff = dialer.backoff();
    this.candidates = new ControllerAddresses(controllers);
  }

  public void start() {
    leaders.onChange(onLeader);
    if (candidates.isEmpty()) {
      LOG.info(
          "This node waits until it finds a controller, or a node of the cluster connects to it");
    }
    connect();
  }

  /** A node has connected to this one: it knows controllers, or is one. */
  public void onNode(NodeStatus node, Known leader) {
    boolean waiting = candidates.isEmpty();
    node.peers().values().forEach(candidates::add);
    if (node.roles().contains(Role.CONTROLLER)) {
      candidates.add(node.address());
    }
    leader.address().ifPresent(candidates::add);
    if (waiting && !candidates.isEmpty() && !stopped && source.isEmpty()) {
      reconnect(0);
    }
  }

  /**
   * Discovery sees these nodes. That may be wrong, so it disturbs neither a connection nor an
   * attempt to connect; it only ends the pause before the next attempt.
   */
  public void onFound(List<FoundNode> nodes) {
    if (candidates.find(nodes) && !stopped && source.isEmpty()) {
      reconnect(0);
    }
  }

  public void stop() {
    stopped = true;
    leaders.removeListener(onLeader);
    vertx.cancelTimer(timer);
    source.ifPresent(Source::close);
  }

  private void onLeader(Known leader) {
    boolean elsewhere =
        leader.address().isPresent()
            && source.filter(now -> now.address.equals(leader.address().get())).isEmpty();
    if (elsewhere) {
      reconnect(0);
    }
  }

  private void connect() {
    if (leaders.current().address().isEmpty() && candidates.isEmpty()) {
      return; // Until onNode.
    }
    HostPort address = leaders.current().address().orElseGet(candidates::next);
    Source made = new Source(address);
    source = Optional.of(made);
    made.open();
    timer = vertx.setTimer(PATIENCE_MS, due -> look(made));
  }

  /** Switches to another controller if this one still isn't the active one. */
  private void look(Source watched) {
    if (stopped || source.filter(now -> now == watched).isEmpty()) {
      return;
    }
    boolean active = leaders.current().address().filter(watched.address::equals).isPresent();
    if (active) {
      timer = vertx.setTimer(PATIENCE_MS, due -> look(watched));
    } else {
      reconnect(0);
    }
  }

  private void reconnect(long pauseMs) {
    vertx.cancelTimer(timer);
    source.ifPresent(Source::close);
    source = Optional.empty();
    if (stopped) {
      return;
    }
    if (pauseMs == 0) {
      connect();
    } else {
      timer = vertx.setTimer(pauseMs, due -> connect());
    }
  }

  /** The controller that currently sends the metadata. */
  private final class Source {
    private final HostPort address;
    private Optional<NodeConnection> connection = Optional.empty();
    private Optional<ByteBuf> snapshot = Optional.empty();
    private Optional<KnownEntry> known = Optional.empty();
    private long snapshotIndex;
    private long snapshotSizeBytes;
    private boolean followed;
    private boolean closed;

    Source(HostPort address) {
      this.address = address;
    }

    void open() {
      dialer
          .dial(address, "")
          .compose(
              made -> {
                if (closed) {
                  dialer.release(made);
                  return Future.failedFuture("no longer wanted");
                }
                connection = Optional.of(made);
                made.remote().peers().values().forEach(candidates::add);
                leaders.learnFrom(made.remote().nodeId(), made.leader());
                return closed ? Future.failedFuture("another controller is active") : follow(made);
              })
          .onFailure(this::onBroken);
    }

    private Future<Void> follow(NodeConnection made) {
      made.closed().onComplete(v -> onBroken(new IllegalStateException("connection closed")));
      return bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked())
          .compose(self -> checkCluster(self, made.remote()))
          .compose(
              same ->
                  bus.request(RaftAddresses.KNOWN_ENTRY, new KnownEntry.Asked())
                      .otherwise(Optional.empty()))
          .map(entry -> known = entry)
          .compose(
              entry ->
                  bus.request(CommandAddresses.METADATA_FEED, new MetadataFeed.Entries(List.of())))
          .compose(next -> made.stream(NodeMethods.METADATA).compose(call -> ask(call, next)));
    }

    /**
     * A controller without a cluster id must not feed a node that has one: its log is a new one.
     */
    private Future<Void> checkCluster(NodeStatus self, NodeStatus other) {
      return self.clusterId().isEmpty() || self.clusterId().equals(other.clusterId())
          ? Future.succeededFuture()
          : Future.failedFuture(
              "%s belongs to cluster %s, but %s has no cluster id yet"
                  .formatted(self.nodeId(), self.clusterId(), other.nodeId()));
    }

    private Future<Void> ask(GrpcClientRequest<MetadataRequest, MetadataFrame> call, long next) {
      call.exceptionHandler(this::onBroken);
      MetadataRequest.Builder request = MetadataRequest.newBuilder().setFromIndex(next);
      known.ifPresent(
          entry ->
              request.setKnownEntry(
                  EntryChecksum.newBuilder()
                      .setIndex(entry.index())
                      .setChecksum(entry.checksum())));
      call.end(request.build());
      return NodeConnection.replies(call)
          .compose(
              response -> {
                LOG.info(
                    "Metadata comes from {} at {}", connection.get().remote().nodeId(), address);
                backoff.reset();
                followed = true;
                everFollowed = true;
                response.handler(frame -> onFrame(response, frame));
                response.pause();
                response.fetch(1);
                return response.end();
              })
          .compose(ended -> Future.failedFuture("its stream ended"));
    }

    private void onFrame(GrpcClientResponse<?, MetadataFrame> stream, MetadataFrame frame) {
      if (closed) {
        return;
      }
      Future<?> taken;
      try {
        taken = take(frame);
      } catch (IllegalArgumentException unreadable) {
        taken = Future.failedFuture(unreadable);
      }
      taken.onComplete(done -> stream.fetch(1), this::onBroken);
    }

    private Future<?> take(MetadataFrame frame) {
      Future<?> taken = Future.succeededFuture();
      if (frame.getKnownEntryLost()) {
        known.ifPresent(entry -> bus.announce(RaftAddresses.KNOWN_ENTRY_LOST, entry));
      }
      if (frame.hasLeader()) {
        Known leader = Forms.leader(frame.getLeader());
        taken =
            bus.request(
                CommandAddresses.METADATA_FEED, new MetadataFeed.ActiveController(leader.nodeId()));
        leaders.learnFrom(connection.orElseThrow().remote().nodeId(), leader);
      }
      if (frame.hasSnapshot()) {
        Optional<MetadataFeed> whole = collect(frame.getSnapshot());
        if (whole.isPresent()) {
          taken = taken.compose(before -> bus.request(CommandAddresses.METADATA_FEED, whole.get()));
        }
      }
      if (frame.getEntriesCount() > 0) {
        List<LogEntry> entries = new ArrayList<>(frame.getEntriesCount());
        for (CommittedEntry entry : frame.getEntriesList()) {
          entries.add(
              new LogEntry(
                  entry.getTerm(),
                  entry.getIndex(),
                  RaftForms.kind(entry.getKind()),
                  Forms.bytes(entry.getPayload())));
        }
        taken =
            taken.compose(
                before ->
                    bus.request(CommandAddresses.METADATA_FEED, new MetadataFeed.Entries(entries)));
      }
      return taken;
    }

    private Optional<MetadataFeed> collect(SnapshotPiece piece) {
      if (piece.getOffset() == 0) {
        snapshotIndex = piece.getIndex();
        snapshotSizeBytes = piece.getSizeBytes();
        snapshot = Optional.of(Unpooled.buffer());
      }
      boolean fits =
          snapshot.isPresent()
              && piece.getIndex() == snapshotIndex
              && piece.getSizeBytes() == snapshotSizeBytes
              && snapshotSizeBytes <= Limits.MAX_SNAPSHOT_BYTES
              && piece.getOffset() == snapshot.get().readableBytes()
              && piece.getContent().size() <= snapshotSizeBytes - piece.getOffset();
      if (!fits) {
        throw new IllegalArgumentException(
            "a snapshot piece that doesn't continue the previous one");
      }
      ByteBuf content = snapshot.get().writeBytes(Forms.bytes(piece.getContent()));
      if (content.readableBytes() < snapshotSizeBytes) {
        return Optional.empty();
      }
      snapshot = Optional.empty();
      return Optional.of(new MetadataFeed.WholeState(snapshotIndex, content));
    }

    private void onBroken(Throwable cause) {
      if (closed) {
        return;
      }
      if (followed) {
        LOG.info("No metadata from {} any more: {}", address, cause.getMessage());
      } else if (backoff.tries() == 0 && !everFollowed) {
        LOG.warn("This node waits for a controller; {}: {}", address, cause.getMessage());
      } else if (backoff.tries() == 0) {
        LOG.info("No metadata from {}: {}", address, cause.getMessage());
      } else {
        LOG.debug("No metadata from {}: {}", address, cause.getMessage());
      }
      leaders
          .current()
          .address()
          .filter(address::equals)
          .ifPresent(same -> leaders.doubt(leaders.current().nodeId()));
      if (!closed) {
        reconnect(backoff.tries() == 0 ? retryAtOnce() : backoff.nextMs());
      }
    }

    private long retryAtOnce() {
      backoff.nextMs(); // Only the first attempt is immediate.
      return 0;
    }

    private void close() {
      closed = true;
      snapshot = Optional.empty();
      connection.ifPresent(NodeConnection::close);
    }
  }
}
