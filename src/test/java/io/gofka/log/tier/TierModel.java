package io.gofka.log.tier;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ClockMoves;
import io.gofka.log.tier.PieceScan.Scanned;
import io.gofka.log.tier.TierStep.Commit;
import io.gofka.log.tier.TierStep.Load;
import io.gofka.log.tier.TierStep.PutManifest;
import io.gofka.log.tier.TierStep.PutMeta;
import io.gofka.log.tier.TierStep.PutPiece;
import io.gofka.log.tier.TierStep.RaiseStart;
import io.gofka.log.tier.TieredPartition.Rules;
import io.gofka.log.tier.TieredPartition.Waiting;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.MemoryBucket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** A bucket, a controller and a log in which each record is one batch of ten bytes. */
final class TierModel {
  static final int RECORD_BYTES = 10;
  static final long WALL_MS = 1_700_000_000_000L;

  private final Random random = new Random(1);
  final TreeMap<String, byte[]> bucket = new TreeMap<>();
  final List<Long> timestamps = new ArrayList<>();
  String folder = "c/t-1/0";
  Topic topic = new Topic("t", 1, 3, Map.of());
  Rules rules = new Rules(-1, -1, 1000, 3_600_000, false, 40, 100);
  TierPointer pointer = TierPointer.EMPTY;
  ClockMoves moves = ClockMoves.NONE;
  Optional<Mark> mark = Optional.of(new Mark(1, 1));
  boolean hasConflict;
  Optional<String> whyUploadsWait = Optional.empty();
  List<String> borrowedFolders = List.of();
  int epoch;
  long localStart;
  long nowMs;

  private final Map<String, byte[]> everPut = new HashMap<>();
  private final Map<Long, ObjectKey> pieceOfOffset = new HashMap<>();

  void write(int records) {
    for (int i = 0; i < records; i++) {
      timestamps.add(WALL_MS + nowMs);
    }
  }

  Leader elect(int recordsPerSegment) {
    Leader leader = new Leader(++epoch, recordsPerSegment);
    leader.see();
    return leader;
  }

  /** Sees the pointer and the log only when it is told to. */
  final class Leader {
    final TieredPartition core;
    private final int itsEpoch;
    private final int perSegment;
    private TierPointer seen;
    private long itsStart;
    private long stable;

    private Leader(int itsEpoch, int perSegment) {
      this.itsEpoch = itsEpoch;
      this.perSegment = perSegment;
      core =
          new TieredPartition(folder, itsEpoch, timestampMs -> moves.totalMs(timestampMs), random);
    }

    void see() {
      seen = pointer;
      itsStart = localStart;
      stable = timestamps.size();
      core.onImage(
          seen,
          topic,
          rules,
          new TieredPartition.Sharing(mark, hasConflict, whyUploadsWait, borrowedFolders),
          nowMs);
    }

    private long segmentEnd(long offset) {
      return (offset / perSegment + 1) * perSegment;
    }

    Optional<TierStep> next() {
      List<Waiting> waiting = new ArrayList<>();
      for (long at = Math.max(seen.nextOffset(), itsStart); at < stable; at = segmentEnd(at)) {
        int end = (int) Math.min(stable, segmentEnd(at));
        int bytes = (int) (end - at) * RECORD_BYTES;
        waiting.add(new Waiting(end, bytes, timestamps.get(end - 1), end == segmentEnd(at)));
      }
      return core.next(itsStart, stable, waiting, waiting, nowMs, WALL_MS + nowMs);
    }

    private Scanned scan(PutPiece put) {
      long from = put.fromOffset();
      long limit = Math.min(put.stableOffset(), from + put.maxBytes() / RECORD_BYTES);
      int end = (int) Math.min(limit, segmentEnd(from));
      var chunk = new Chunk(end, 0, (int) (end - from) * RECORD_BYTES, timestamps.get(end - 1), 0);
      return new Scanned(new PieceMeta(List.of(chunk), List.of(), new byte[0]), new byte[0], 0);
    }

    /** What the step changes in the bucket or at the controller. */
    void apply(TierStep step) {
      switch (step) {
        case PutPiece put -> {
          assertEquals(
              put.fromOffset(), put.previous().map(Piece::endOffset).orElse(put.fromOffset()));
          int size = scan(put).meta().chunks().get(0).sizeBytes();
          put(put.key(), ByteBuffer.allocate(size).putLong(put.fromOffset()).array());
        }
        case PutMeta put -> put(put.key(), put.meta().encode(put.key()));
        case PutManifest put -> put(put.key(), put.manifest().encode(put.key()));
        case TierStep.Report report -> borrowedFolders = report.borrowedFolders();
        case RaiseStart raise when itsEpoch == epoch ->
            pointer = pointer.withStartAtLeast(raise.startOffset());
        case Commit commit
            when itsEpoch == epoch && commit.pointer().generation() == pointer.generation() + 1 -> {
          assertTrue(commit.pointer().endOffset() >= pointer.endOffset());
          pointer = commit.pointer().withStartAtLeast(pointer.startOffset());
        }
        case RaiseStart _, Commit _, Load _, TierStep.Check _, TierStep.FindPieces _ -> {}
      }
    }

    /** The controller also says yes where it has changed nothing: only images may count. */
    void answer(TierStep step) {
      switch (step) {
        case Load load -> {
          if (bucket.containsKey(load.key().toString())) {
            core.onLoaded(manifest(load.key().toString()), nowMs);
          } else {
            core.onLost("The manifest is missing.", nowMs);
          }
        }
        case TierStep.Check check -> core.onChecked(ObjectCheck.compare(objects(), check), nowMs);
        case TierStep.FindPieces find ->
            core.onPiecesFound(
                new PieceChain(objects(), folder)
                    .of(find.pointer(), it -> mark.equals(Optional.of(it))),
                nowMs);
        case PutPiece put -> core.onPiecePut(scan(put), nowMs, WALL_MS + nowMs);
        case PutMeta _, PutManifest _, Commit _, RaiseStart _, TierStep.Report _ ->
            core.onDone(nowMs);
      }
    }

    /** Carries out all that is due at this time, without a fault. */
    List<TierStep> run() {
      List<TierStep> steps = new ArrayList<>();
      see();
      for (var step = next(); step.isPresent(); step = next()) {
        steps.add(step.get());
        assertTrue(steps.size() < 5000, "the steps don't end");
        apply(step.get());
        answer(step.get());
        see();
      }
      return steps;
    }

    List<TierStep> runAfter(long waitMs) {
      nowMs += waitMs;
      return run();
    }
  }

  private void put(ObjectKey key, byte[] bytes) {
    assertArrayEquals(everPut.computeIfAbsent(key.toString(), _ -> bytes), bytes);
    bucket.put(key.toString(), bytes);
  }

  private Manifest manifest(String key) {
    assertTrue(bucket.containsKey(key), key);
    return Manifest.decode(ObjectKey.parse(key).orElseThrow(), ByteBuffer.wrap(bucket.get(key)));
  }

  Manifest committed() {
    return pointer.hasManifest() ? manifest(pointer.manifest()) : Manifest.empty(topic);
  }

  /** The committed manifest has every offset from the start to the end, and none has changed. */
  void assertNothingIsLost() {
    Manifest manifest = committed();
    long covered = pointer.startOffset();
    for (Piece piece : manifest.pieces()) {
      assertTrue(bucket.containsKey(piece.key().toString()), "a piece is missing");
      assertTrue(bucket.containsKey(piece.metaKey().toString()), "a meta is missing");
      assertFalse(piece.baseOffset() > covered, "a hole");
      covered = Math.max(covered, piece.endOffset());
      for (long offset = piece.baseOffset(); offset < piece.endOffset(); offset++) {
        assertEquals(pieceOfOffset.computeIfAbsent(offset, _ -> piece.key()), piece.key());
      }
    }
    assertEquals(pointer.nextOffset(), covered);
  }

  Bucket objects() {
    Bucket copy = new MemoryBucket(() -> WALL_MS);
    bucket.forEach(copy::put);
    return copy;
  }
}
