package io.gofka.log.shard.tier;

import io.gofka.common.ApiException;
import io.gofka.common.Loggers;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.table.LedPartition;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardAborts;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.log.shard.work.TransferThrottles.Side;
import io.gofka.log.tier.ObjectCheck;
import io.gofka.log.tier.PieceChain;
import io.gofka.log.tier.PieceScan.Scanned;
import io.gofka.log.tier.PieceUpload;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.TierStep;
import io.gofka.log.tier.TierStep.PutPiece;
import io.gofka.log.tier.TieredPartition;
import io.gofka.log.tier.TieredPartition.Figures;
import io.gofka.log.tier.TieredPartition.Rules;
import io.gofka.log.tier.TieredPartition.Sharing;
import io.gofka.log.tier.TieredPartition.Waiting;
import io.gofka.log.tier.Uploader;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;

/**
 * Carries out the steps of one {@link TieredPartition}, for one leader's role and one folder, and
 * has the partition's status.
 */
final class PartitionUploads {
  private static final Logger LOG = Loggers.of(PartitionUploads.class);

  /** How long a failed read is shown unless another fails: its consumer may have given up. */
  private static final long FAILED_READ_SHOWN_MS = 300_000;

  private record FailedRead(long offset, String sentence, long atMs) {}

  private final PartitionTable table;
  private final Loop loop;
  private final TransferThrottles throttles;
  private final ShardAborts aborts;
  private final ShardUploads uploads;
  private final Uploader tier;
  private final ShardPartition partition;
  private final LedPartition role;
  private final String folder;
  private final TieredPartition rules;

  // Null for none.
  private PutPiece put;
  private PieceUpload upload;
  private FailedRead failedRead;

  private TierPointer pointer = TierPointer.EMPTY;
  private long wantedStartOffset;
  private boolean isRaising;
  private volatile boolean isCancelled;

  /** No batch lies between the pointer's next offset and this one. */
  private long gapEndOffset;

  PartitionUploads(
      PartitionTable table,
      Loop loop,
      TransferThrottles throttles,
      ShardAborts aborts,
      ShardUploads uploads,
      Uploader tier,
      ShardPartition partition,
      String folder,
      RandomGenerator random) {
    this.table = table;
    this.loop = loop;
    this.throttles = throttles;
    this.aborts = aborts;
    this.uploads = uploads;
    this.tier = tier;
    this.partition = partition;
    this.role = partition.led().orElseThrow();
    this.folder = folder;
    String own = ObjectKey.folderOf(folder, partition.id().partition());
    this.rules = new TieredPartition(own, role.leaderEpoch(), partition.config().moves(), random);
  }

  /** False for good once it is false. */
  boolean isCurrent() {
    var topic = table.image().tiers().topic(partition.id().topicId());
    return !table.isStopping()
        && partition.led().filter(led -> led == role).isPresent()
        && topic.filter(it -> it.folder().equals(folder)).isPresent();
  }

  boolean isActive() {
    return partition.isOpen() && isCurrent();
  }

  void proceed() {
    if (!isActive()) {
      return;
    }
    onImage(table.image());
    maybeRaiseStart();
    PartitionLog log = partition.log();
    List<Waiting> stable = waiting(log.lastStableOffset());
    List<Waiting> all = waiting(log.logEndOffset());
    rules
        .next(
            log.logStartOffset(),
            log.lastStableOffset(),
            stable,
            all,
            loop.nowMs(),
            loop.timestampMs())
        .ifPresent(this::carryOut);
  }

  private void onImage(ClusterImage image) {
    pointer = image.tiers().pointer(partition.id()).orElseThrow();
    LogConfig config = partition.config();
    String name = partition.id().topic();
    Map<String, String> settings = new HashMap<>(image.overrides(ConfigResource.topic(name)));
    // A cluster that restores the topic may have shorter defaults.
    long retentionMs = config.delete() ? config.retentionMs() : -1;
    long retentionBytes = config.delete() ? config.retentionBytes() : -1;
    settings.put(TopicConfigs.RETENTION_MS.name(), Long.toString(retentionMs));
    settings.put(TopicConfigs.RETENTION_BYTES.name(), Long.toString(retentionBytes));
    int count = image.topic(partition.id().topicId()).orElseThrow().partitions().size();
    rules.onImage(
        pointer,
        new Manifest.Topic(name, count, partition.image().replicationFactor(), settings),
        new Rules(
            retentionMs,
            retentionBytes,
            tier.retentionCheckMs(),
            config.uploadMs(),
            config.copyDisabled(),
            tier.pieceBytes().getAsInt(),
            Manifest.MAX_PIECES),
        sharing(image.tiers()),
        loop.nowMs());
  }

  private Sharing sharing(TiersImage tiers) {
    var history =
        tiers.topic(partition.id().topicId()).orElseThrow().history(partition.id().partition());
    return new Sharing(
        tiers.ownership().lastMark(),
        tiers.ownership().hasConflict(),
        tier.whyUploadsWait().get(),
        history.borrowedFolders());
  }

  private List<Waiting> waiting(long endOffset) {
    return waiting(Math.max(pointer.nextOffset(), gapEndOffset), endOffset);
  }

  private List<Waiting> waiting(long fromOffset, long endOffset) {
    PartitionLog log = partition.log();
    long from = Math.max(fromOffset, log.logStartOffset());
    List<Waiting> waiting = new ArrayList<>();
    List<Segment> segments = log.reader().segmentsFrom(from);
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      long end = Math.min(endOffset, segment.endOffset());
      if (Math.max(from, segment.baseOffset()) < end && segment.sizeBytes() > 0) {
        boolean isComplete = i < segments.size() - 1 && segment.endOffset() <= endOffset;
        long newestMs = segment.newestMs(partition.config().moves());
        waiting.add(new Waiting(end, segment.estimateBytes(from, end), newestMs, isComplete));
      }
    }
    return waiting;
  }

  // ---- steps

  private void carryOut(TierStep step) {
    switch (step) {
      case PutPiece piece -> {
        put = piece;
        uploads.awaitTurn(this);
      }
      case TierStep.Load(ObjectKey key) ->
          call(
              bucket -> TierObjects.manifest(bucket, key),
              manifest -> rules.onLoaded(manifest, loop.nowMs()));
      case TierStep.Check check ->
          call(bucket -> ObjectCheck.compare(bucket, check), this::onChecked);
      case TierStep.FindPieces find -> findPieces(find);
      case TierStep.PutMeta it ->
          change(bucket -> bucket.put(it.key().toString(), it.meta().encode(it.key())));
      case TierStep.PutManifest(ObjectKey key, Manifest manifest) ->
          change(bucket -> bucket.put(key.toString(), manifest.encode(key)));
      case TierStep.Report(long listedGeneration, List<String> borrowedFolders) ->
          ask(
              update(pointer.startOffset())
                  .listedGeneration(listedGeneration)
                  .borrowedFolders(borrowedFolders));
      case TierStep.RaiseStart(long startOffset) -> ask(update(startOffset));
      case TierStep.Commit(TierPointer next) ->
          ask(
              update(next.startOffset())
                  .manifest(next.manifest())
                  .generation(next.generation())
                  .endOffset(next.endOffset())
                  .lastEpoch(next.lastEpoch()));
    }
  }

  private void onChecked(ObjectCheck.Findings findings) {
    rules.onChecked(findings, loop.nowMs());
    findings.losses().stream()
        .map(ObjectCheck.Loss::sentence)
        .findFirst()
        .or(findings::manifestLoss)
        .ifPresent(this::onLoss);
  }

  /** Logged at once, because a repair may end the problem before anybody has seen it. */
  private void onLoss(String sentence) {
    if (isActive()) {
      uploads.logLoss(partition.id(), sentence);
    }
  }

  /** On the workers for pieces, because it gets every meta. */
  private void findPieces(TierStep.FindPieces find) {
    onLoss("The object " + find.pointer().manifest() + " is missing or damaged.");
    TiersImage tiers = table.image().tiers();
    tier.transfer(
        unlessCancelled(
            bucket -> new PieceChain(bucket, find.folder()).of(find.pointer(), tiers::isOwn)),
        pieces -> answer(() -> rules.onPiecesFound(pieces, loop.nowMs())),
        this::onFailure);
  }

  private <T> void call(Uploader.Work<T> work, Consumer<T> event) {
    tier.call(unlessCancelled(work), result -> answer(() -> event.accept(result)), this::onFailure);
  }

  /** While the bucket hangs, calls wait long for a worker. */
  private <T> Uploader.Work<T> unlessCancelled(Uploader.Work<T> work) {
    return bucket -> {
      if (isCancelled) {
        throw new IOException("the call is cancelled");
      }
      return work.run(bucket);
    };
  }

  private void onFailure(Throwable cause) {
    if (cause instanceof IOException) {
      uploads.onUnreadable(partition);
    }
    if (TierObjects.isLost(cause)) {
      answer(() -> rules.onLost(cause.getMessage(), loop.nowMs()));
    } else {
      fail(sentence(cause));
    }
  }

  private void change(Consumer<Bucket> change) {
    call(
        bucket -> {
          change.accept(bucket);
          return true;
        },
        done -> rules.onDone(loop.nowMs()));
  }

  private void ask(TierUpdate update) {
    tier.update(
        update,
        () -> answer(() -> rules.onDone(loop.nowMs())),
        cause -> fail("The controllers have not accepted a change yet: " + cause.getMessage()));
  }

  private TierUpdate update(long startOffset) {
    return new TierUpdate()
        .topicId(partition.id().topicId())
        .folder(folder)
        .partition(partition.id().partition())
        .leaderEpoch(role.leaderEpoch())
        .startOffset(startOffset);
  }

  private void answer(Runnable event) {
    event.run();
    proceed();
  }

  private void fail(String problem) {
    answer(() -> rules.onFailed(problem, loop.nowMs()));
  }

  private String sentence(Throwable cause) {
    if (cause instanceof BucketException || cause instanceof ApiException) {
      return cause.getMessage();
    }
    if (cause instanceof IOException) {
      return "The log in %s can't be read; see `gofka doctor`: %s"
          .formatted(partition.directoryName(), cause.getMessage());
    }
    if (isCurrent()) {
      LOG.error("{}: a step of tiered storage failed because of a bug", partition.id(), cause);
    }
    return cause.toString();
  }

  // ---- a piece

  void onTurn() {
    List<Waiting> waiting =
        isStillDue() ? waiting(put.fromOffset(), put.stableOffset()) : List.of();
    pay(waiting.isEmpty() ? 0 : Math.min(waiting.get(0).sizeBytes(), put.maxBytes()));
  }

  private boolean isStillDue() {
    return isActive()
        && !partition.config().copyDisabled()
        && put.key().generation() > pointer.generation()
        && put.fromOffset() >= pointer.startOffset()
        && put.fromOffset() >= partition.log().logStartOffset();
  }

  /** Waits for the broker's quota, before the upload, so that no worker or connection does. */
  private void pay(int bytes) {
    if (bytes > 0 && isStillDue()) {
      int part = throttles.piece(Side.UPLOADING, bytes);
      await(throttles.reserve(Side.UPLOADING, part, loop.nowMs()), bytes - part);
    } else if (isStillDue()) {
      aborts.load(partition, put.fromOffset(), this::transfer);
    } else {
      endTurn(() -> fail(""));
    }
  }

  private void await(long place, int restBytes) {
    long waitMs = throttles.waitMs(Side.UPLOADING, place, loop.nowMs());
    if (waitMs > 0 && isStillDue()) {
      loop.after(Math.min(waitMs, ShardUploads.TICK_MS), () -> await(place, restBytes));
    } else {
      pay(restBytes);
    }
  }

  private void transfer() {
    if (!isStillDue()) {
      endTurn(() -> fail(""));
      return;
    }
    Consumer<Throwable> failed = cause -> endTurn(() -> onFailure(cause));
    try {
      upload = new PieceUpload(put, partition.log(), loop.timestampMs());
    } catch (IOException | ApiException cause) {
      failed.accept(cause);
      return;
    }
    tier.transfer(upload::run, scanned -> endTurn(() -> onTransferred(scanned)), failed);
  }

  private void onTransferred(Optional<Scanned> scanned) {
    if (scanned.isPresent()) {
      answer(() -> rules.onPiecePut(scanned.get(), loop.nowMs(), loop.timestampMs()));
    } else {
      gapEndOffset = Math.max(gapEndOffset, put.stableOffset());
      answer(() -> rules.onGap(loop.nowMs()));
    }
  }

  private void endTurn(Runnable then) {
    release();
    uploads.endTurn(this);
    then.run();
  }

  void cancel() {
    isCancelled = true;
    if (upload != null) {
      upload.cancel();
    }
  }

  void release() {
    if (upload != null) {
      upload.release();
      upload = null;
    }
  }

  // ---- deletion of records

  /** Beside the steps, so that it doesn't wait for the bucket. */
  void raiseStart(long offset) {
    wantedStartOffset = Math.max(wantedStartOffset, offset);
    maybeRaiseStart();
  }

  private void maybeRaiseStart() {
    if (wantedStartOffset > pointer.startOffset() && !isRaising) {
      isRaising = true;
      tier.update(update(wantedStartOffset), () -> isRaising = false, cause -> isRaising = false);
    }
  }

  // ---- status

  void onReadFailed(long offset, String sentence) {
    failedRead = new FailedRead(offset, sentence, loop.nowMs());
    suspect(offset);
  }

  /** Has the manifest and the piece with this offset checked soon. */
  void suspect(long offset) {
    rules.suspect(offset, loop.nowMs());
  }

  void onRead(long offset) {
    if (failedRead != null && failedRead.offset == offset) {
      failedRead = null;
      rules.onRead(offset);
    }
  }

  private String readProblem() {
    return failedRead != null
            && failedRead.offset >= partition.visibleStartOffset()
            && loop.nowMs() - failedRead.atMs < FAILED_READ_SHOWN_MS
        ? "A recent read has failed. " + failedRead.sentence
        : "";
  }

  /** Failed reads don't count: {@link ShardRemoteReads} logs them. */
  boolean hasProblem() {
    return isActive() && !rules.figures(loop.nowMs()).problem().isEmpty();
  }

  MeasureTiers.Partition measure() {
    Figures figures = rules.figures(loop.nowMs());
    return new MeasureTiers.Partition(
        partition.id(),
        partition.visibleStartOffset(),
        partition.log().logStartOffset(),
        pointer.endOffset(),
        figures.bucketBytes(),
        partition.log().sizeBytes(),
        figures.waitingBytes(),
        figures.oldestWaitingMs(),
        rules.overdueMs(loop.nowMs()),
        figures.problem().isEmpty() ? readProblem() : figures.problem(),
        rules.manifest().isPresent(),
        rules.borrowedFolders());
  }

  /** The committed one, if it has been read. */
  Optional<Manifest> manifest() {
    return isActive() ? rules.manifest() : Optional.empty();
  }
}
