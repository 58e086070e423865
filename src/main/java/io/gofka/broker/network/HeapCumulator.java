package io.gofka.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.ByteToMessageDecoder.Cumulator;

/**
 * Gathers the encrypted bytes of a connection in an array. The JDK decrypts arrays in place; a
 * direct buffer it copies out and back in small pieces.
 */
public final class HeapCumulator implements Cumulator {
  public static final HeapCumulator INSTANCE = new HeapCumulator();

  private HeapCumulator() {}

  @Override
  public ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf before, ByteBuf in) {
    try {
      if (before.hasArray()
          && before.refCnt() == 1
          && before.writableBytes() >= in.readableBytes()) {
        return before.writeBytes(in);
      }
      // Room for as much again as was left over, so that a record in tiny pieces is copied seldom.
      ByteBuf all = allocator.heapBuffer(2 * before.readableBytes() + in.readableBytes());
      all.writeBytes(before).writeBytes(in);
      before.release();
      return all;
    } finally {
      in.release();
    }
  }
}
