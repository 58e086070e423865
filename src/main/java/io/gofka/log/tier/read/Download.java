package io.gofka.log.tier.read;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * What was read from the bucket and checked. The methods {@code get} block, and throw an exception
 * whose message is for users.
 */
sealed interface Download {
  /** About what an entry of the cache needs beside its content. */
  int ENTRY_BYTES = 512;

  /** Its memory; estimated for objects on the heap. */
  long sizeBytes();

  /** Whether an answer still uses that memory. */
  default boolean isHeld() {
    return false;
  }

  default void release() {}

  static ApiException failure(String sentence) {
    return new ApiException(ErrorCode.KAFKA_STORAGE_ERROR, sentence);
  }

  /** The pieces of a pointer. */
  record Pieces(Manifest manifest) implements Download {
    private static final int PIECE_BYTES = 112;

    static Pieces get(Bucket bucket, String key) {
      return new Pieces(TierObjects.manifest(bucket, ObjectKey.parse(key).orElseThrow()));
    }

    /** Those from the one with this offset on, which is before the pointer's end. */
    List<Piece> from(long offset, TierPointer pointer) {
      Manifest used = manifest.until(pointer.endOffset());
      List<Piece> pieces = used.from(offset);
      if (used.endOffset() != pointer.endOffset() || pieces.get(0).baseOffset() > offset) {
        throw failure(
            "The object %s doesn't list the uploads from offset %s to %s."
                .formatted(pointer.manifest(), offset, pointer.endOffset()));
      }
      return pieces;
    }

    @Override
    public long sizeBytes() {
      return ENTRY_BYTES + (long) PIECE_BYTES * manifest.pieces().size();
    }
  }

  /** The meta of a piece. */
  record Meta(Piece piece, PieceMeta meta) implements Download {
    static long sizeBytes(Piece piece) {
      return ENTRY_BYTES + 2L * piece.metaBytes();
    }

    @Override
    public long sizeBytes() {
      return sizeBytes(piece);
    }

    /** The index of the chunk with an offset of this piece. */
    int indexOf(long offset) {
      int index = 0;
      while (meta.chunks().get(index).endOffset() <= offset) {
        index++;
      }
      return index;
    }

    /** The first offset that a chunk covers; after a gap, its first batch begins later. */
    long baseOffset(int index) {
      return index == 0 ? piece.baseOffset() : meta.chunks().get(index - 1).endOffset();
    }
  }

  /** Chunks that follow each other, in direct memory. They can be served without their meta. */
  record Chunks(ByteBuf bytes, List<AbortedTransaction> aborted) implements Download {
    static Chunks get(
        Bucket bucket, ObjectKey key, List<Chunk> chunks, List<AbortedTransaction> aborted) {
      int first = chunks.get(0).position();
      int length = chunks.stream().mapToInt(Chunk::sizeBytes).sum();
      ByteBuf bytes = Unpooled.directBuffer(length, length).writerIndex(length);
      try {
        ByteBuffer target = bytes.nioBuffer();
        bucket.get(key.toString(), first, target);
        for (Chunk chunk : chunks) {
          CRC32C crc = new CRC32C();
          crc.update(bytes.nioBuffer(chunk.position() - first, chunk.sizeBytes()));
          if (target.hasRemaining() || (int) crc.getValue() != chunk.crc()) {
            bucket.onDamaged();
            throw failure(
                "The object %s is damaged after byte %s. Put it back from a backup of the bucket, or delete the records before offset %s."
                    .formatted(key, chunk.position(), chunk.endOffset()));
          }
        }
        return new Chunks(bytes.retain(), aborted);
      } finally {
        bytes.release();
      }
    }

    static long sizeBytes(int length, List<AbortedTransaction> aborted) {
      return ENTRY_BYTES + length + 2L * AbortedTransaction.BYTES * aborted.size();
    }

    @Override
    public long sizeBytes() {
      return sizeBytes(bytes.capacity(), aborted);
    }

    /** The batches that end after the offset, without a reference of their own. */
    ByteBuf from(long offset) {
      int position = 0;
      for (var batch = new RecordBatch(bytes, 0);
          batch.nextOffset() <= offset;
          batch = new RecordBatch(bytes, position)) {
        position += batch.sizeInBytes();
      }
      return bytes.slice(position, bytes.capacity() - position);
    }

    @Override
    public boolean isHeld() {
      return bytes.refCnt() > 1;
    }

    @Override
    public void release() {
      bytes.release();
    }
  }
}
