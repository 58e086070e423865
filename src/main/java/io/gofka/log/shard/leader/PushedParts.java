package io.gofka.log.shard.leader;

import io.gofka.log.partition.LogAppend;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits an append into the parts in which it is pushed; each one has complete batches in one
 * contiguous buffer.
 */
final class PushedParts {
  /**
   * Smaller requests in the same write are copied together: messages of their own would cost more,
   * and their buffers can be released right after the write.
   */
  static final int MIN_PART_BYTES = 16 * 1024;

  /** Maximum size of such a copy. */
  static final int MAX_COPIED_BYTES = 128 * 1024;

  private PushedParts() {}

  /**
   * @param bytes the caller owns one reference
   * @param endOffset offset after the last batch
   */
  record Part(ByteBuf bytes, long endOffset) {}

  static List<Part> of(LogAppend append) {
    List<ByteBuf> written = append.parts();
    if (written.size() == 1) {
      return List.of(new Part(written.get(0).retainedDuplicate(), append.endOffset()));
    }
    List<Part> parts = new ArrayList<>();
    int i = 0;
    while (i < written.size()) {
      ByteBuf first = written.get(i);
      int bytes = first.readableBytes();
      int next = i + 1;
      while (next < written.size()
          && isSmall(first)
          && isSmall(written.get(next))
          && bytes + written.get(next).readableBytes() <= MAX_COPIED_BYTES) {
        bytes += written.get(next).readableBytes();
        next++;
      }
      ByteBuf part =
          next == i + 1 ? first.retainedDuplicate() : copy(written.subList(i, next), bytes);
      parts.add(new Part(part, endOffset(part)));
      i = next;
    }
    return parts;
  }

  private static boolean isSmall(ByteBuf part) {
    return part.readableBytes() < MIN_PART_BYTES;
  }

  private static ByteBuf copy(List<ByteBuf> parts, int bytes) {
    ByteBuf copy = PooledByteBufAllocator.DEFAULT.directBuffer(bytes, bytes);
    for (ByteBuf part : parts) {
      copy.writeBytes(part, part.readerIndex(), part.readableBytes());
    }
    return copy;
  }

  /** The offset after the last of the batches that fill the buffer. */
  static long endOffset(ByteBuf batches) {
    int position = batches.readerIndex();
    RecordBatch batch = new RecordBatch(batches, position);
    while (position + batch.sizeInBytes() < batches.writerIndex()) {
      position += batch.sizeInBytes();
      batch = new RecordBatch(batches, position);
    }
    return batch.nextOffset();
  }
}
