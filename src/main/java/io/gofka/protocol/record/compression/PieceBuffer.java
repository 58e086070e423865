package io.gofka.protocol.record.compression;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/** Direct memory for one piece at a time; grows when a larger one is needed. */
final class PieceBuffer implements AutoCloseable {
  private static final ByteBuffer NOTHING = ByteBuffer.allocateDirect(0);

  private ByteBuf memory = Unpooled.EMPTY_BUFFER;
  private ByteBuffer view = NOTHING;

  /** Space for at least this many bytes, from position 0 on; the previous content is lost. */
  ByteBuffer room(int bytes) {
    if (view.capacity() < bytes) {
      memory.release();
      memory = Unpooled.EMPTY_BUFFER; // In case the allocation fails.
      view = NOTHING;
      memory = PooledByteBufAllocator.DEFAULT.directBuffer(bytes);
      view = memory.nioBuffer(0, memory.capacity());
    }
    return view.clear();
  }

  /** The same bytes in direct memory, as some native codecs require. */
  ByteBuffer direct(ByteBuffer bytes) {
    return bytes.isDirect() ? bytes : room(bytes.remaining()).put(bytes).flip();
  }

  @Override
  public void close() {
    memory.release();
    memory = Unpooled.EMPTY_BUFFER;
    view = NOTHING;
  }
}
