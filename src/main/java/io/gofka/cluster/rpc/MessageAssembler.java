package io.gofka.cluster.rpc;

import io.netty.buffer.ByteBuf;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Assembles the messages of a gRPC stream from the chunks that arrive. Each message gets its own
 * direct buffer: so it is contiguous, can be written to a file without a copy, and is freed
 * independently of the others.
 */
public final class MessageAssembler {
  /** The compression flag (1 byte) and the length (4 bytes). */
  private static final int PREFIX_BYTES = 5;

  /**
   * Up to this size, a message's buffer is allocated at once; a larger one grows as data arrives.
   */
  private static final int FIRST_BYTES = 512 * 1024;

  /** The same once the stream has brought a message above {@link #FIRST_BYTES}. */
  private static final int LATER_BYTES = 2 << 20;

  private final IntFunction<ByteBuf> buffers;
  private final int maxMessageBytes;
  private final Consumer<ByteBuf> messages;
  private final byte[] prefix = new byte[PREFIX_BYTES];
  private int atOnceBytes = FIRST_BYTES;
  private int prefixBytes;
  private int missingBytes;
  private ByteBuf message;
  private boolean closed;

  /**
   * @param buffers gives an empty buffer of a capacity
   * @param messages gets each complete message and must release it
   */
  public MessageAssembler(
      IntFunction<ByteBuf> buffers, int maxMessageBytes, Consumer<ByteBuf> messages) {
    this.buffers = buffers;
    this.maxMessageBytes = maxMessageBytes;
    this.messages = messages;
  }

  /**
   * Adds a chunk, which is copied.
   *
   * @throws IllegalArgumentException when a message is compressed or too large
   */
  public void onBytes(ByteBuf piece) {
    while (!closed && piece.isReadable()) {
      if (message == null) {
        readPrefix(piece);
      } else {
        readMessage(piece);
      }
      if (message != null && missingBytes == 0) {
        ByteBuf whole = message;
        message = null;
        if (whole.readableBytes() > FIRST_BYTES) {
          atOnceBytes = LATER_BYTES;
        }
        messages.accept(whole);
      }
    }
  }

  private void readPrefix(ByteBuf piece) {
    int size = Math.min(PREFIX_BYTES - prefixBytes, piece.readableBytes());
    piece.readBytes(prefix, prefixBytes, size);
    prefixBytes += size;
    if (prefixBytes < PREFIX_BYTES) {
      return;
    }
    prefixBytes = 0;
    int length = 0;
    for (int i = 1; i < PREFIX_BYTES; i++) {
      length = (length << 8) | (prefix[i] & 0xFF);
    }
    if (prefix[0] != 0) {
      throw new IllegalArgumentException("a message is compressed");
    }
    if (length < 0 || length > maxMessageBytes) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a message of %d bytes; %d are allowed",
              Integer.toUnsignedLong(length),
              maxMessageBytes));
    }
    missingBytes = length;
    message = buffers.apply(Math.min(length, atOnceBytes));
  }

  private void readMessage(ByteBuf piece) {
    int size = Math.min(missingBytes, piece.readableBytes());
    int wanted = message.writerIndex() + size;
    if (wanted > message.capacity()) {
      long doubled = Math.max(wanted, 2L * message.capacity());
      ByteBuf smaller = message;
      int capacity = (int) Math.min(doubled, smaller.writerIndex() + missingBytes);
      message = buffers.apply(capacity).writeBytes(smaller);
      smaller.release();
    }
    message.writeBytes(piece, size);
    missingBytes -= size;
  }

  /** Releases the incomplete message, if there is one. */
  public void close() {
    closed = true;
    if (message != null) {
      message.release();
      message = null;
    }
  }
}
