package io.gofka.node.recovery;

import static io.gofka.log.tier.TierObjects.unlessLost;

import io.gofka.log.tier.PieceChain;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.log.tier.restore.FoundPartition;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The batches that a pointer names. Offsets and leader epochs repeat in a copy of a cluster, and in
 * a topic that is created again, so only the batches' checksums tell such uploads apart. Blocks.
 *
 * @param mark of the manifest, or of the last piece if the manifest is lost
 */
record UploadedBatches(Bucket bucket, List<Piece> pieces, Optional<Mark> mark) {

  /** Without pieces if the pointer has no manifest, or the manifest is gone. */
  static UploadedBatches listedBy(Bucket bucket, TierPointer pointer) {
    Optional<Manifest> manifest =
        ObjectKey.parse(pointer.manifest())
            .flatMap(key -> unlessLost(() -> TierObjects.manifest(bucket, key)));
    return new UploadedBatches(
        bucket,
        manifest.map(it -> it.until(pointer.endOffset()).pieces()).orElse(List.of()),
        manifest.flatMap(Manifest::mark));
  }

  static UploadedBatches of(Bucket bucket, FoundPartition found) {
    TierPointer pointer = found.tierPointer();
    return found.isManifestLost() ? rebuilt(bucket, pointer) : listedBy(bucket, pointer);
  }

  /**
   * From the metas, for a pointer whose manifest is lost. Takes a marked piece only if the pointer
   * or the next piece names it.
   */
  static UploadedBatches rebuilt(Bucket bucket, TierPointer pointer) {
    var chain = new PieceChain(bucket, ObjectKey.parse(pointer.manifest()).orElseThrow().folder());
    List<Piece> pieces = chain.of(pointer, mark -> false);
    return new UploadedBatches(
        bucket,
        pieces,
        pieces.stream()
            .reduce((earlier, later) -> later)
            .flatMap(last -> unlessLost(() -> TierObjects.meta(bucket, last)))
            .flatMap(PieceMeta::origin)
            .map(PieceOrigin::mark));
  }

  /** Whether the first piece's meta proves that the partition had no earlier records. */
  boolean beginsAtLogStart() {
    return pieces.stream()
        .findFirst()
        .flatMap(first -> unlessLost(() -> TierObjects.meta(bucket, first)))
        .flatMap(PieceMeta::origin)
        .filter(origin -> origin.previous().isEmpty())
        .isPresent();
  }

  /** Whether the two have different batches at their last common offset. */
  boolean differFrom(UploadedBatches other) {
    long offset = Math.min(endOffset(), other.endOffset()) - 1;
    return !pieceAt(offset).equals(other.pieceAt(offset))
        && crcAt(offset)
            .flatMap(crc -> other.crcAt(offset).filter(it -> !it.equals(crc)))
            .isPresent();
  }

  private long endOffset() {
    return pieces.isEmpty() ? 0 : pieces.get(pieces.size() - 1).endOffset();
  }

  private Optional<Piece> pieceAt(long offset) {
    return pieces.stream()
        .filter(piece -> piece.baseOffset() <= offset && offset < piece.endOffset())
        .findFirst();
  }

  /** Empty if no batch has the offset, or its objects are lost. */
  Optional<Long> crcAt(long offset) {
    ByteBuf batches =
        pieceAt(offset)
            .flatMap(piece -> unlessLost(() -> chunkAt(piece, offset)))
            .orElse(Unpooled.EMPTY_BUFFER);
    int position = 0;
    while (position < batches.writerIndex()) {
      var batch = new RecordBatch(batches, position);
      if (batch.baseOffset() <= offset && offset < batch.nextOffset()) {
        return Optional.of(batch.crc());
      }
      position += batch.sizeInBytes();
    }
    return Optional.empty();
  }

  /** Empty if the chunk is damaged. */
  private ByteBuf chunkAt(Piece piece, long offset) {
    PieceMeta.Chunk chunk =
        TierObjects.meta(bucket, piece).chunks().stream()
            .filter(it -> it.endOffset() > offset)
            .findFirst()
            .orElseThrow();
    byte[] bytes = new byte[chunk.sizeBytes()];
    bucket.get(piece.key().toString(), chunk.position(), ByteBuffer.wrap(bytes));
    var crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue() == chunk.crc()
        ? Unpooled.wrappedBuffer(bytes)
        : Unpooled.EMPTY_BUFFER;
  }
}
