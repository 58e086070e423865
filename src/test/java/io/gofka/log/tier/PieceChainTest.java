package io.gofka.log.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.MemoryBucket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Leader 1 has uploaded offsets 10 to 24 without a commit, and leader 2 has gone on at offset 10.
 */
class PieceChainTest {
  private static final String FOLDER = "c/t-1/0";

  private final MemoryBucket bucket = new MemoryBucket();
  private final Piece first = upload(1, 1, 10, Optional.empty());
  private final Piece uncommitted = upload(2, 1, 25, Optional.of(first));
  private final Piece second = upload(3, 2, 20, Optional.of(first));
  private final Piece third = upload(4, 2, 30, Optional.of(second));
  private final Piece last = upload(5, 2, 40, Optional.of(third));
  private final TierPointer pointer =
      new TierPointer(5, last.key().as(ObjectKey.Kind.MANIFEST).toString(), 0, 40, 2);

  private Piece upload(long generation, int leaderEpoch, long endOffset, Optional<Piece> previous) {
    var key = new ObjectKey(FOLDER, generation, leaderEpoch, 0, ObjectKey.Kind.LOG);
    long baseOffset = previous.map(Piece::endOffset).orElse(0L);
    var plain =
        new PieceMeta(List.of(new PieceMeta.Chunk(endOffset, 0, 1, 0, 0)), List.of(), new byte[0]);
    PieceMeta meta =
        plain.with(
            PieceOrigin.of(new Mark(1, 1), plain.piece(key, baseOffset, 0), leaderEpoch, previous));
    Piece piece = meta.piece(key, baseOffset, 0);
    bucket.put(key.toString(), new byte[1]);
    bucket.put(piece.metaKey().toString(), meta.encode(piece.metaKey()));
    return piece;
  }

  private List<Piece> chainWithout(Piece... lost) {
    Stream.of(lost).forEach(piece -> bucket.delete(piece.metaKey().toString()));
    return new PieceChain(bucket, FOLDER).of(pointer, mark -> true);
  }

  @Test
  void pieceWhoseOffsetsALaterLeaderHasUploadedIsLeftOut() {
    assertEquals(List.of(first, second, last), chainWithout(third));
  }

  @Test
  void pieceWhoseGenerationALaterLeaderHasUsedIsLeftOut() {
    bucket.put(new ObjectKey(FOLDER, 2, 2, 0, ObjectKey.Kind.MANIFEST).toString(), new byte[1]);
    assertEquals(List.of(first, last), chainWithout(second, third));
  }

  @Test
  void leaderUploadsThePieceBeforeAHoleAgainIfItHasTheRecords() {
    Repairs repairs = new Repairs();
    repairs.onPiecesFound(List.of(first, uncommitted, last), pointer, 10, 0);
    assertEquals(List.of(first, last), repairs.draft().orElseThrow().pieces(0));
  }
}
