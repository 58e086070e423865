package io.gofka.log.tier;

import io.gofka.common.ApiException;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.tier.PieceScan.Scanned;
import io.gofka.log.tier.TierStep.PutPiece;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds, scans and puts one piece. Made on the log's thread, and run on a worker. It retains the
 * segment's file, so the log may be moved or deleted meanwhile.
 */
public final class PieceUpload {
  private final PutPiece put;
  private final TopicIdPartition id;
  private final LogConfig config;
  private final long timestampMs;
  private final long endOffset;
  private final List<AbortedTransaction> aborted;
  private final ProducerMemory memory;
  private final byte[] logProducers;
  private final Segment segment;
  private final DiskFile file;
  private volatile boolean isCancelled;

  /** The aborted transactions of the piece's segment must be in memory. */
  public PieceUpload(PutPiece put, PartitionLog log, long timestampMs) throws IOException {
    Segment first = log.reader().segmentFor(put.fromOffset());
    this.put = put;
    this.id = log.partition();
    this.config = log.config();
    this.timestampMs = timestampMs;
    this.endOffset = Math.min(put.stableOffset(), first.endOffset());
    this.aborted = log.reader().aborted(put.fromOffset(), endOffset);
    this.memory = log.producers().memory().forWorker();
    this.logProducers =
        put.previous().isEmpty() || put.isPreviousLost() ? log.producers().encode() : new byte[0];
    this.segment = first.frozen();
    this.file = segment.file();
  }

  /** Empty if the offsets up to the stable one are a gap. */
  public Optional<Scanned> run(Bucket bucket) throws IOException {
    checkWanted();
    if (!segment.isIndexed()) {
      segment.install(segment.loadIndex(id, file, config.indexIntervalBytes()));
    }
    int start = segment.positionOf(put.fromOffset());
    int end = segment.positionOf(endOffset);
    if (end <= start) {
      return Optional.empty();
    }
    if (end - start > put.maxBytes()) {
      end =
          Math.max(segment.batchEnd(start), segment.lastWholeBatch(start, start + put.maxBytes()));
    }
    // No CRC covers the offsets and epochs, and the bucket's copy may soon be the last.
    new SegmentCheck(id, segment, config.indexIntervalBytes())
        .requireIntact(file, start, end, put.fromOffset());
    int chunkBytes = Math.min(PieceScan.CHUNK_BYTES, put.maxBytes() / 4); // For tests' tiny pieces.
    Before before = before(bucket);
    Scanned scanned =
        new PieceScan(file, start, end - start, aborted, timestampMs)
            .run(before.producers(), config.producerIdExpirationMs(), chunkBytes);
    bucket.put(put.key().toString(), this::read, start, end - start, scanned.md5());
    PieceMeta meta = withEarlierAborts(scanned.meta(), before.aborted(), before.producers());
    return Optional.of(new Scanned(meta, scanned.md5(), scanned.lastEpoch()));
  }

  /** The producers at the piece's start, and the aborts of their open transactions. */
  private record Before(ProducerState producers, List<AbortedTransaction> aborted) {}

  private Before before(Bucket bucket) {
    if (put.previous().isPresent()) {
      Piece previous = put.previous().get();
      try {
        PieceMeta meta = TierObjects.meta(bucket, previous);
        return new Before(
            meta.producerState(previous.metaKey(), timestampMs, memory), meta.laterAborts());
      } catch (BucketException | ApiException failure) {
        if (!put.isPreviousLost() || !TierObjects.isLost(failure)) {
          throw failure;
        }
      }
    }
    ProducerState state = ProducerState.decode(logProducers, timestampMs, memory).orElseThrow();
    state.keepBefore(put.fromOffset());
    return new Before(state, List.of());
  }

  /**
   * Adds the aborts of transactions that stay open through the piece without a batch in it. The log
   * may have forgotten such a transaction, if it has rebuilt its producers or an index without the
   * transaction's records. A meta without the abort would make a new leader commit it.
   *
   * @param producers at the piece's end
   */
  private PieceMeta withEarlierAborts(
      PieceMeta meta, List<AbortedTransaction> earlier, ProducerState producers) {
    long end = meta.endOffset();
    Set<Long> listed =
        meta.laterAborts().stream().map(AbortedTransaction::producerId).collect(Collectors.toSet());
    List<AbortedTransaction> all = new ArrayList<>(meta.aborted());
    for (AbortedTransaction abort : earlier) {
      long producerId = abort.producerId();
      boolean isOpen =
          producers.describe(producerId).filter(it -> it.transactionFirstOffset() >= 0).isPresent();
      if (isOpen
          && !listed.contains(producerId)
          && !producers.mayHaveBatchIn(producerId, put.fromOffset(), end)) {
        // After an unclean election, the marker may come later than the previous meta says.
        long markerOffset = Math.max(abort.lastOffset(), end);
        all.add(
            new AbortedTransaction(
                producerId, abort.firstOffset(), markerOffset, abort.lastStableOffset()));
      }
    }
    all.sort(Comparator.comparingLong(AbortedTransaction::lastOffset));
    return new PieceMeta(meta.chunks(), all, meta.producers());
  }

  private void read(ByteBuffer target, long position) throws IOException {
    checkWanted();
    file.read(target, position);
  }

  private void checkWanted() throws IOException {
    if (isCancelled) {
      throw new IOException("the upload is cancelled");
    }
  }

  /** Makes the worker fail at its next read. */
  public void cancel() {
    isCancelled = true;
  }

  /** To be called once, when it has run. */
  public void release() {
    file.release();
  }
}
