package io.gofka.log.tier.read;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.ReadRemote.Part;
import io.gofka.log.segment.TimestampSearch;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.log.tier.read.ChunkCache.Entry;
import io.gofka.log.tier.read.Download.Chunks;
import io.gofka.log.tier.read.Download.Meta;
import io.gofka.log.tier.read.Download.Pieces;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One search by time, through manifest, meta and chunk. It needs a second chunk only when the log
 * starts inside the first: the highest timestamp there may be that of a deleted record.
 */
final class RemoteSearch {
  private final RemoteReads reads;
  private final FindRemote asked;
  private final RemoteReads.Wait wait;
  private final Consumer<Optional<Found>> reply;
  private final boolean wantsHighest;

  // Both only rise: the wanted record is not before the offset, and not older than the time.
  private long offset;
  private long timestampMs;
  private Optional<Found> best = Optional.empty();

  RemoteSearch(
      RemoteReads reads, FindRemote asked, RemoteReads.Wait wait, Consumer<Optional<Found>> reply) {
    this.reads = reads;
    this.asked = asked;
    this.wait = wait;
    this.reply = reply;
    this.wantsHighest = asked.goal() == FindRemote.Goal.HIGHEST;
    this.offset = asked.fromOffset();
    this.timestampMs = asked.timestampMs();
  }

  void step() {
    if (isOver()) {
      wait.end(() -> reply.accept(best));
    } else {
      wait.forEntry(() -> reads.manifest(asked.pointer()), this::inManifest);
    }
  }

  private boolean isOver() {
    return offset >= asked.endOffset() || (best.isPresent() && !wantsHighest);
  }

  private void inManifest(Entry entry) {
    List<Piece> pieces = reads.use(entry, Pieces.class).from(offset, asked.pointer());
    pieces.forEach(piece -> note(piece.baseOffset(), piece.maxTimestampMs()));
    for (int i = 0; i < pieces.size() && pieces.get(i).maxTimestampMs() < timestampMs; i++) {
      offset = pieces.get(i).endOffset();
    }
    if (isOver()) {
      step();
    } else {
      String source = RemoteReads.source(asked.partition(), asked.pointer());
      wait.forEntry(() -> reads.meta(source, asked.pointer(), offset), this::inMeta);
    }
  }

  private void inMeta(Entry entry) {
    Meta meta = reads.use(entry, Meta.class);
    List<Chunk> chunks = meta.meta().chunks();
    int first = meta.indexOf(offset);
    for (int i = first; i < chunks.size(); i++) {
      note(meta.baseOffset(i), chunks.get(i).maxTimestampMs());
    }
    for (int i = first; i < chunks.size() && chunks.get(i).maxTimestampMs() < timestampMs; i++) {
      offset = chunks.get(i).endOffset();
    }
    if (offset >= entry.endOffset) {
      step();
    } else {
      Part part = new Part(asked.partition(), asked.pointer(), offset, 0);
      wait.forEntry(() -> reads.locate(part), this::inChunks);
    }
  }

  /** A range that is wholly to be searched has a record with its highest timestamp. */
  private void note(long baseOffset, long maxTimestampMs) {
    if (wantsHighest && baseOffset >= offset) {
      timestampMs = Math.max(timestampMs, maxTimestampMs);
    }
  }

  private void inChunks(Entry entry) {
    ByteBuf batches = reads.use(entry, Chunks.class).from(offset).retain();
    wait.work(
        () -> {
          try {
            scan(batches);
            return entry.endOffset;
          } finally {
            batches.release();
          }
        },
        searchedEnd -> {
          offset = Math.max(offset, searchedEnd);
          step();
        });
  }

  /** On a worker, because it inflates; nothing else uses this search meanwhile. */
  private void scan(ByteBuf batches) {
    while (batches.isReadable() && !isOver()) {
      RecordBatch batch = new RecordBatch(batches, batches.readerIndex());
      note(batch.baseOffset(), batch.maxTimestamp());
      Optional<TimestampSearch.Found> found =
          batch.maxTimestamp() < timestampMs
              ? Optional.empty()
              : TimestampSearch.firstIn(batch, timestampMs, offset);
      if (found.isEmpty()) {
        batches.skipBytes(batch.sizeInBytes());
        continue;
      }
      long at = found.get().offset();
      long ms = found.get().timestampMs();
      int epoch = batch.partitionLeaderEpoch();
      best = Optional.of(new Found(asked.partition(), ErrorCode.NONE, at, ms, epoch));
      if (ms == Long.MAX_VALUE) {
        offset = Long.MAX_VALUE; // No timestamp is higher.
      }
      timestampMs = ms + 1;
    }
  }
}
