package io.gofka.broker.network;

import io.gofka.common.ReadableRegion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.io.IOException;

/**
 * Reads a region of a file while the client takes it: {@link ChunkedWriteHandler} asks for the next
 * piece when the socket has room, so that a large response takes little memory. Takes over the
 * reference to the region.
 */
final class RegionReader implements ChunkedInput<ByteBuf> {
  /** Whole records of TLS, so that no piece has to be joined with the next one. */
  static final int PIECE_BYTES = 4 * TlsHandshake.RECORD_BYTES;

  private final ReadableRegion region;
  private long readBytes;
  private boolean closed;

  RegionReader(ReadableRegion region) {
    this.region = region;
  }

  @Override
  public boolean isEndOfInput() {
    return readBytes == region.count();
  }

  @Override
  public ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
    int bytes = (int) Math.min(PIECE_BYTES, region.count() - readBytes);
    ByteBuf piece = allocator.directBuffer(bytes, bytes);
    boolean done = false;
    try {
      region.read(piece.internalNioBuffer(0, bytes), readBytes);
      piece.writerIndex(bytes);
      readBytes += bytes;
      done = true;
      return piece;
    } finally {
      if (!done) {
        piece.release();
      }
    }
  }

  @Override
  @Deprecated // By Netty, in favour of the method above.
  @SuppressWarnings("InlineMeSuggester")
  public ByteBuf readChunk(ChannelHandlerContext channel) throws IOException {
    return readChunk(channel.alloc());
  }

  @Override
  public long length() {
    return region.count();
  }

  @Override
  public long progress() {
    return readBytes;
  }

  /** Is called a second time when the socket breaks. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      region.release();
    }
  }
}
