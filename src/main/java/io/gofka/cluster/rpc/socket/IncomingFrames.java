package io.gofka.cluster.rpc.socket;

import static io.netty.handler.codec.http2.Http2CodecUtil.CONNECTION_STREAM_ID;
import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.ByteBuffer;

/**
 * Reads the HTTP/2 frames of a connection that has one stream. Data is passed on as it arrives, not
 * frame by frame.
 */
final class IncomingFrames {
  /** What the frames say. */
  interface Listener {
    /** The listener must not keep the buffer. */
    void onData(ByteBuf data);

    void onPing(long payload);

    void onConnectionWindow(int moreBytes);

    void onStreamWindow(int moreBytes);

    /** The other node has ended the stream or the connection. Nothing follows. */
    void onEnd();
  }

  private static final int TYPE_AT = 3;
  private static final int FLAGS_AT = 4;
  private static final int STREAM_AT = 5;

  private final int streamId;
  private final Listener listener;

  /** The header of the current frame, and the payload of a PING or WINDOW_UPDATE. */
  private final ByteBuffer head = ByteBuffer.allocate(FRAME_HEADER_LENGTH + Long.BYTES);

  private int dataBytesLeft;
  private int ignoredBytesLeft;
  private boolean isLastData;
  private boolean ended;

  IncomingFrames(int streamId, Listener listener) {
    this.streamId = streamId;
    this.listener = listener;
    head.limit(FRAME_HEADER_LENGTH);
  }

  /**
   * @throws IllegalArgumentException at a frame that no node sends
   */
  void read(ByteBuf in) {
    while (!ended && in.isReadable()) {
      if (dataBytesLeft > 0) {
        readData(in);
      } else if (ignoredBytesLeft > 0) {
        int bytes = Math.min(ignoredBytesLeft, in.readableBytes());
        in.skipBytes(bytes);
        ignoredBytesLeft -= bytes;
      } else {
        readHead(in);
      }
    }
  }

  private void readData(ByteBuf in) {
    int bytes = Math.min(dataBytesLeft, in.readableBytes());
    dataBytesLeft -= bytes;
    listener.onData(in.readSlice(bytes));
    endAfterLastData();
  }

  private void endAfterLastData() {
    if (isLastData && dataBytesLeft == 0) {
      end();
    }
  }

  private void end() {
    ended = true;
    listener.onEnd();
  }

  private void readHead(ByteBuf in) {
    int bytes = Math.min(head.remaining(), in.readableBytes());
    in.readBytes(head.array(), head.position(), bytes);
    head.position(head.position() + bytes);
    if (head.hasRemaining()) {
      return;
    }
    byte type = head.get(TYPE_AT);
    int length = head.getInt(0) >>> Byte.SIZE;
    int neededBytes =
        switch (type) {
          case Http2FrameTypes.PING -> Long.BYTES;
          case Http2FrameTypes.WINDOW_UPDATE -> Integer.BYTES;
          default -> 0;
        };
    if (head.limit() < FRAME_HEADER_LENGTH + neededBytes) {
      require(length == neededBytes, type);
      head.limit(FRAME_HEADER_LENGTH + neededBytes);
      return;
    }
    onFrame(type, length, head.get(FLAGS_AT), head.getInt(STREAM_AT) & Integer.MAX_VALUE);
    head.position(0).limit(FRAME_HEADER_LENGTH);
  }

  private void onFrame(byte type, int length, int flags, int ofStream) {
    switch (type) {
      case Http2FrameTypes.DATA -> {
        require(ofStream == streamId && (flags & Http2Flags.PADDED) == 0, type);
        dataBytesLeft = length;
        isLastData = (flags & Http2Flags.END_STREAM) != 0;
        endAfterLastData();
      }
      case Http2FrameTypes.PING -> {
        if ((flags & Http2Flags.ACK) == 0) {
          listener.onPing(head.getLong(FRAME_HEADER_LENGTH));
        }
      }
      case Http2FrameTypes.WINDOW_UPDATE -> {
        int moreBytes = head.getInt(FRAME_HEADER_LENGTH) & Integer.MAX_VALUE;
        if (ofStream == CONNECTION_STREAM_ID) {
          listener.onConnectionWindow(moreBytes);
        } else if (ofStream == streamId) {
          listener.onStreamWindow(moreBytes);
        }
      }
      case Http2FrameTypes.HEADERS -> {
        require(ofStream == streamId, type);
        end(); // These are the stream's trailers.
      }
      case Http2FrameTypes.GO_AWAY -> end();
      case Http2FrameTypes.SETTINGS -> require((flags & Http2Flags.ACK) != 0 && length == 0, type);
      default -> {
        if (type == Http2FrameTypes.RST_STREAM && ofStream == streamId) {
          end();
        } else {
          ignoredBytesLeft = length;
        }
      }
    }
  }

  private static void require(boolean isExpected, byte type) {
    if (!isExpected) {
      throw new IllegalArgumentException("an unexpected HTTP/2 frame of type " + type);
    }
  }
}
