package io.gofka.client.send;

import io.gofka.common.Payload;
import io.netty.buffer.ByteBuf;

/**
 * The bytes of a batch in a request. The frame of the request takes them over, and the socket
 * releases them. {@link #release} is for a request that has failed before it got a frame.
 */
final class WrittenBatch implements Payload {
  private final ByteBuf bytes;
  private final int size;
  private boolean isOwner = true;

  WrittenBatch(ByteBuf bytes) {
    this.bytes = bytes;
    this.size = bytes.readableBytes();
  }

  @Override
  public int size() {
    return size;
  }

  /** Hands the bytes over to the caller. */
  @Override
  public ByteBuf part() {
    if (!isOwner) {
      throw new IllegalStateException("the batch was already sent or released");
    }
    isOwner = false;
    return bytes;
  }

  /** Does nothing after {@link #part}. */
  @Override
  public void release() {
    if (isOwner) {
      part().release();
    }
  }
}
