package io.gofka.cluster.rpc.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/**
 * Counts what a TLS connection sends and receives, between the socket and the encryption. Each TLS
 * record counts with its header and tag, so small records count for more than their cipher blocks.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The writer has the promise.
final class EncryptedBytes extends ChannelDuplexHandler {
  private final Runnable atLimit;
  private long leftBytes;

  /**
   * @param limitBytes for the sum of both directions
   * @param atLimit called once
   */
  EncryptedBytes(long limitBytes, Runnable atLimit) {
    this.leftBytes = limitBytes;
    this.atLimit = atLimit;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    count(message);
    context.fireChannelRead(message);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    count(message);
    context.write(message, promise);
  }

  private void count(Object message) {
    if (leftBytes > 0) {
      leftBytes -= ((ByteBuf) message).readableBytes();
      if (leftBytes <= 0) {
        atLimit.run();
      }
    }
  }
}
