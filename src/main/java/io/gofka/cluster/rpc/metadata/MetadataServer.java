package io.gofka.cluster.rpc.metadata;

import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.RaftForms;
import io.gofka.cluster.rpc.proto.CommittedEntry;
import io.gofka.cluster.rpc.proto.MetadataFrame;
import io.gofka.cluster.rpc.proto.MetadataRequest;
import io.gofka.cluster.rpc.proto.SnapshotPiece;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.CommittedEntries;
import io.gofka.metadata.raft.KnownEntry;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Sends committed entries of the metadata log to nodes without a replica of it. A node that is far
 * behind first gets a snapshot. Entries are sent only when the node's stream accepts them; nothing
 * is queued per node. A node gets nothing from a log that lacks its {@link KnownEntry}.
 */
public final class MetadataServer {
  private static final Logger LOG = Loggers.of(MetadataServer.class);

  /** Pause between attempts to find out whether a node is ahead of the quorum. */
  private static final long RETRY_MS = 200;

  private final Vertx vertx;
  private final Bus bus;
  private final Leaders leaders;
  private final NodeServer server;
  private final EntryTail tail = new EntryTail(Limits.MAX_FEED_ENTRIES, Limits.MAX_FEED_BYTES);
  private final Set<Follower> followers = new LinkedHashSet<>();
  private Optional<Encoded> lastSnapshot = Optional.empty();

  private record Encoded(long index, Future<ByteBuf> content) {}

  public MetadataServer(Vertx vertx, Bus bus, Leaders leaders, NodeServer server) {
    this.server = server;
    this.vertx = vertx;
    this.bus = bus;
    this.leaders = leaders;
    leaders.onChange(known -> List.copyOf(followers).forEach(Follower::onLeader));
  }

  public void onCommitted(CommittedEntries committed) {
    committed.entries().forEach(tail::add);
    if (lastSnapshot.isPresent() && tail.first() > lastSnapshot.get().index() + 1) {
      lastSnapshot = Optional.empty(); // The entries after it are gone.
    }
    List.copyOf(followers).forEach(Follower::pump);
  }

  public void onRequest(GrpcServerRequest<MetadataRequest, MetadataFrame> call) {
    String nodeId = server.sender(call).nodeId();
    call.handler(
        request -> {
          LOG.debug("{} follows the metadata from {} on", nodeId, request.getFromIndex());
          Optional<KnownEntry> known =
              Optional.of(request.getKnownEntry())
                  .filter(entry -> request.hasKnownEntry())
                  .map(entry -> new KnownEntry(entry.getIndex(), entry.getChecksum()));
          new Follower(call, nodeId, Math.max(0, request.getFromIndex()), known).start();
        });
  }

  /** A snapshot of the current state, or a slightly older one. */
  private Future<Encoded> snapshot() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .map(this::snapshot);
  }

  private Encoded snapshot(ClusterImage image) {
    // The last snapshot can be used again while all entries after it are still here.
    if (lastSnapshot.isEmpty()) {
      Encoded made =
          new Encoded(
              image.metadataOffset(), vertx.executeBlocking(() -> MetadataSnapshot.encode(image)));
      lastSnapshot = Optional.of(made);
      made.content().onFailure(unwritten -> forget(made));
    }
    return lastSnapshot.get();
  }

  /** Drops a snapshot that failed, so that the next request tries again. */
  private void forget(Encoded unwritten) {
    if (lastSnapshot.filter(unwritten::equals).isPresent()) {
      lastSnapshot = Optional.empty();
    }
  }

  private final class Follower {
    private final IncomingCall<MetadataRequest, MetadataFrame> call;
    private final String nodeId;
    private Optional<KnownEntry> unchecked;
    private boolean isRefused;
    private long next;
    private boolean leaderDue = true;
    private boolean waiting;
    private long snapshotIndex;
    private Optional<ByteBuf> snapshot = Optional.empty();

    Follower(
        GrpcServerRequest<MetadataRequest, MetadataFrame> stream,
        String nodeId,
        long next,
        Optional<KnownEntry> known) {
      this.nodeId = nodeId;
      this.unchecked = known;
      this.next = next;
      followers.add(this);
      call = new IncomingCall<>(server, stream, this::onOver);
      stream.response().drainHandler(drained -> pump());
    }

    private void start() {
      pump();
      checkEndOfLog();
    }

    /**
     * This controller may only be lagging. The answer to a command proves that it is active, and
     * has all committed entries.
     */
    private void checkEndOfLog() {
      if (unchecked.isEmpty() || isRefused || call.isOver()) {
        return;
      }
      KnownEntry known = unchecked.get();
      var read =
          new CommandRequest<>(
              Commands.DESCRIBE_QUORUM,
              new DescribeQuorumRequest(),
              Principal.ANONYMOUS,
              Command.DEFAULT_TIMEOUT_MS);
      bus.request(CommandAddresses.CONTROLLER_COMMAND, read)
          .onComplete(
              result -> {
                if (result.metadataOffset() < known.index()) {
                  refuse(known);
                }
              },
              notActive -> vertx.setTimer(RETRY_MS, due -> checkEndOfLog()));
    }

    /** An entry before the tail can't be compared. */
    private void compare(KnownEntry known) {
      unchecked = Optional.empty();
      if (known.index() >= tail.first() && !known.equals(KnownEntry.of(tail.get(known.index())))) {
        refuse(known);
      }
    }

    private void refuse(KnownEntry known) {
      if (!isRefused && !call.isOver()) {
        isRefused = true;
        LOG.error(
            "The controllers have lost metadata: their log lacks entry {}, which {} has applied. See \"A node starts from an old snapshot\" in docs/cluster.md",
            known.index(),
            nodeId);
        write(MetadataFrame.newBuilder().setKnownEntryLost(true));
      }
    }

    private void onOver() {
      snapshot = Optional.empty();
      followers.remove(this);
    }

    private void onLeader() {
      leaderDue = true;
      pump();
    }

    private void pump() {
      while (!call.isOver() && !isRefused && !waiting && !call.isFull()) {
        if (leaderDue) {
          leaderDue = false;
          write(MetadataFrame.newBuilder().setLeader(Forms.leader(leaders.current())));
        } else if (unchecked.isPresent()) {
          if (unchecked.get().index() >= tail.end()) {
            return;
          }
          compare(unchecked.get());
        } else if (snapshot.isPresent()) {
          writePiece(snapshot.get());
        } else if (isTooFarBehind()) {
          fetchSnapshot();
        } else if (next < tail.end()) {
          writeEntries();
        } else {
          return;
        }
      }
    }

    /** False while nothing is committed here: then there is nothing to send. */
    private boolean isTooFarBehind() {
      return !tail.isEmpty() && next < tail.first();
    }

    private void fetchSnapshot() {
      waiting = true;
      snapshot()
          .compose(
              encoded ->
                  encoded
                      .content()
                      .onSuccess(
                          content -> {
                            if (encoded.index() >= next) {
                              snapshotIndex = encoded.index();
                              snapshot = Optional.of(content.slice());
                            }
                          }))
          .onComplete(
              done -> {
                waiting = false;
                if (snapshot.isPresent()) {
                  pump();
                } // Otherwise nothing is announced yet: the next entry comes with a new try.
              },
              failed -> {
                LOG.error("The metadata can't be written as a snapshot", failed);
                call.fail(failed);
              });
    }

    private void writePiece(ByteBuf rest) {
      int size = Math.min(rest.readableBytes(), Limits.METADATA_FRAME_BYTES);
      write(
          MetadataFrame.newBuilder()
              .setSnapshot(
                  SnapshotPiece.newBuilder()
                      .setIndex(snapshotIndex)
                      .setSizeBytes(rest.readerIndex() + rest.readableBytes())
                      .setOffset(rest.readerIndex())
                      .setContent(Forms.bytes(rest.readSlice(size)))));
      if (!rest.isReadable()) {
        snapshot = Optional.empty();
        next = snapshotIndex + 1;
      }
    }

    private void writeEntries() {
      MetadataFrame.Builder frame = MetadataFrame.newBuilder();
      for (int bytes = 0; next < tail.end() && bytes < Limits.METADATA_FRAME_BYTES; next++) {
        LogEntry entry = tail.get(next);
        bytes += entry.payload().readableBytes() + 1;
        frame.addEntries(
            CommittedEntry.newBuilder()
                .setTerm(entry.term())
                .setIndex(entry.index())
                .setKind(RaftForms.kind(entry.kind()))
                .setPayload(Forms.bytes(entry.payload())));
      }
      write(frame);
    }

    private void write(MetadataFrame.Builder frame) {
      call.write(frame.build());
    }
  }
}
