package io.gofka.metadata.node;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.node.FileKnownEntry.Content;
import io.gofka.metadata.raft.CommittedEntries;
import io.gofka.metadata.raft.KnownEntry;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.metadata.record.RecoverySetting;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.Disk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.Optional;

/**
 * Stops a broker whose controllers have lost committed metadata, as after a start from old copies
 * of their disks. With their leaders, retention times and topics, the broker would delete records.
 *
 * <p>The broker stores the last entry that it has applied. The entry is lost if another entry is
 * committed at its index, if a later registration has no higher index, if the quorum's history up
 * to that index differs, or if the controller that sends the metadata says so. The finding is
 * stored too.
 *
 * <p>A write begins at once, and changes that arrive meanwhile share the next write. The metadata
 * doesn't wait for the write, because a slow disk would then delay each failover.
 */
public final class RollbackGuardVerticle extends ImageVerticle {
  private final FileKnownEntry file;
  private final Promise<Void> caughtUp = Promise.promise();
  private String quorum;
  private WorkerExecutor worker;
  private Optional<KnownEntry> known = Optional.empty();
  private Optional<Content> stored = Optional.empty();
  private ClusterImage applied = ClusterImage.EMPTY;
  private long indexAtStart = -1;
  private boolean isLost;
  private boolean isUnwritten;
  private Future<Void> written = Future.succeededFuture();

  /**
   * @param logs the folders with the broker's partitions
   * @param identity as stored at the start
   */
  public RollbackGuardVerticle(Bus bus, List<Disk> logs, ReplicaIdentity identity) {
    super(bus);
    this.file = new FileKnownEntry(logs);
    this.quorum = FileKnownEntry.quorum(identity.clusterId(), identity.recovery());
  }

  /** Precedes the first entry. Fails with the remedy if an earlier process has found a loss. */
  @Override
  public Future<?> start() {
    // The common pool would start another thread for each write.
    worker = vertx.createSharedWorkerExecutor("metadata-entry", 1);
    return worker.executeBlocking(() -> file.read(quorum), false).compose(this::begin);
  }

  private Future<?> begin(Optional<Content> found) {
    stored = found;
    known = stored.map(Content::entry);
    indexAtStart = knownIndex();
    if (stored.filter(Content::isLost).isPresent()) {
      return Future.failedFuture(finding());
    }
    return Future.all(
        handlers.listen(RaftAddresses.COMMITTED_ENTRIES, this::onEntries),
        handlers.listen(RaftAddresses.FOLLOWED_ENTRIES, this::onEntries),
        handlers.listen(RaftAddresses.KNOWN_ENTRY_LOST, entry -> onLost()),
        handlers.serve(RaftAddresses.KNOWN_ENTRY, asked -> Future.succeededFuture(known)),
        followMetadata());
  }

  /**
   * Completes when the broker may open its logs, or fails with the remedy. Called on this
   * verticle's loop.
   *
   * @param brokerEpoch of this process: the index of its registration
   */
  public Future<Void> onRegistered(long brokerEpoch) {
    if (brokerEpoch <= indexAtStart) {
      onLost();
    }
    return isLost ? Future.failedFuture(finding()) : caughtUp.future();
  }

  @Override
  protected void onImage(ClusterImage image) {
    if (quorum.isEmpty()) {
      quorum = FileKnownEntry.quorum(image.clusterId(), RecoverySetting.in(image));
    }
    applied = image;
    if (stored.filter(content -> content.contradicts(image)).isPresent()) {
      onLost();
    }
    maybeWrite();
    if (image.metadataOffset() >= indexAtStart) {
      caughtUp.tryComplete();
    }
  }

  /** Entries without records are too much alike to identify a log. */
  private void onEntries(CommittedEntries committed) {
    for (LogEntry entry : committed.entries()) {
      if (entry.index() == knownIndex() && !KnownEntry.of(entry).equals(known.orElseThrow())) {
        onLost();
      } else if (entry.index() > knownIndex() && entry.isData() && !isLost) {
        known = Optional.of(KnownEntry.of(entry));
        isUnwritten = true;
      }
    }
    maybeWrite();
  }

  private long knownIndex() {
    return known.map(KnownEntry::index).orElse(-1L);
  }

  private void onLost() {
    if (!isLost) {
      isLost = true;
      write();
      bus.announce(RaftAddresses.METADATA_LOG_BROKEN, new ReplicatedLog.LogBroken(finding()));
      caughtUp.tryFail(finding());
    }
  }

  private String finding() {
    return ("The controllers have lost metadata: their log lacks entry %s, which this broker has applied."
            + " A controller has probably started from an old copy of its disk."
            + " To keep all records, stop all nodes and recover the cluster: see \"A node starts from an old snapshot\" in docs/cluster.md."
            + " Only if you have put the right disk back, delete the file %s in %s")
        .formatted(knownIndex(), FileKnownEntry.NAME, file.directories());
  }

  /** The history up to the entry is known once its image is. */
  private boolean isWriteDue() {
    return isUnwritten && applied.metadataOffset() >= knownIndex();
  }

  private void maybeWrite() {
    if (isWriteDue() && written.isComplete()) {
      write();
    }
  }

  private void write() {
    isUnwritten = false;
    if (!quorum.isEmpty()) {
      var content =
          new Content(
              quorum, known.orElseThrow(), isLost, applied.quorumHistory().lastUpTo(knownIndex()));
      stored = Optional.of(content);
      written = written.transform(before -> store(content));
      written.onComplete(done -> maybeWrite());
    }
  }

  private Future<Void> store(Content content) {
    return worker.executeBlocking(
        () -> {
          file.write(content);
          return null;
        },
        false);
  }

  @Override
  public Future<?> stop() {
    if (isWriteDue()) {
      write();
    }
    return super.stop().eventually(() -> written.otherwiseEmpty());
  }
}
