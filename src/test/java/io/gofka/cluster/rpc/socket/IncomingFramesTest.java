package io.gofka.cluster.rpc.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2Settings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Netty writes the frames. */
class IncomingFramesTest {
  private static final int STREAM = 5;
  private static final int OTHER_STREAM = 3;
  private static final int CANCEL = 8;

  private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
  private final ChannelHandlerContext out = channel.pipeline().firstContext();
  private final DefaultHttp2FrameWriter netty = new DefaultHttp2FrameWriter();

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void dataPingsAndWindowsAreReportedInOrder() {
    data("first");
    netty.writePing(out, false, 0x8102_0304_0506_0708L, out.newPromise());
    netty.writeWindowUpdate(out, 0, Integer.MAX_VALUE, out.newPromise());
    data("");
    netty.writeWindowUpdate(out, STREAM, 1, out.newPromise());
    data("second");
    assertReadInEverySplit("first[ping 8102030405060708][connection 2147483647][stream 1]second");
  }

  @Test
  void framesThatConcernNoDataOfTheStreamAreSkipped() {
    netty.writeSettingsAck(out, out.newPromise());
    netty.writePing(out, true, 1, out.newPromise());
    data("a");
    netty.writeWindowUpdate(out, OTHER_STREAM, 9, out.newPromise());
    netty.writeRstStream(out, OTHER_STREAM, CANCEL, out.newPromise());
    netty.writePriority(out, STREAM, 0, (short) 16, false, out.newPromise());
    netty.writeFrame(out, (byte) 0xF0, STREAM, new Http2Flags(), text("unknown"), out.newPromise());
    netty.writeFrame(out, (byte) 0x20, 0, new Http2Flags(), text(""), out.newPromise());
    data("b");
    assertReadInEverySplit("ab");
  }

  @Test
  void largestFrameIsRead() throws Http2Exception {
    String largest = "x".repeat((1 << 24) - 1);
    netty.maxFrameSize(largest.length());
    data(largest);
    netty.writePing(out, false, 7, out.newPromise());
    byte[] frames = written();
    assertEquals("[ping 7]", read(frames, 0, 0).substring(largest.length()));
  }

  @Test
  void lastDataIsReportedBeforeTheEnd() {
    netty.writeData(out, STREAM, text("last"), 0, true, out.newPromise());
    assertNothingFollows("last[end]");
  }

  @Test
  void emptyLastDataEndsTheStream() {
    netty.writeData(out, STREAM, text(""), 0, true, out.newPromise());
    assertNothingFollows("[end]");
  }

  @Test
  void trailersEndTheStream() {
    var trailers = new DefaultHttp2Headers().add("grpc-status", "0");
    netty.writeHeaders(out, STREAM, trailers, 0, true, out.newPromise());
    assertNothingFollows("[end]");
  }

  @Test
  void resetEndsTheStream() {
    netty.writeRstStream(out, STREAM, CANCEL, out.newPromise());
    assertNothingFollows("[end]");
  }

  @Test
  void goAwayEndsTheStream() {
    netty.writeGoAway(out, STREAM, 0, text("stops"), out.newPromise());
    assertNothingFollows("[end]");
  }

  @Test
  void framesThatNoNodeSendsAreRefused() {
    netty.writeData(out, STREAM, text("padded"), 4, false, out.newPromise());
    assertRefused(0);
    netty.writeData(out, OTHER_STREAM, text("other"), 0, false, out.newPromise());
    assertRefused(0);
    var headers = new DefaultHttp2Headers().path("/");
    netty.writeHeaders(out, STREAM + 2, headers, 0, false, out.newPromise());
    assertRefused(1);
    netty.writeSettings(out, new Http2Settings().initialWindowSize(1), out.newPromise());
    assertRefused(4);
    netty.writeFrame(out, (byte) 6, 0, new Http2Flags(), text("short"), out.newPromise());
    assertRefused(6);
  }

  private void data(String data) {
    netty.writeData(out, STREAM, text(data), 0, false, out.newPromise());
  }

  private static ByteBuf text(String text) {
    return Unpooled.wrappedBuffer(text.getBytes(US_ASCII));
  }

  private byte[] written() {
    channel.flush();
    ByteBuf all = Unpooled.buffer();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      all.writeBytes(part);
      part.release();
    }
    return ByteBufUtil.getBytes(all);
  }

  private void assertRefused(int type) {
    byte[] frames = written();
    assertEquals(
        "an unexpected HTTP/2 frame of type " + type,
        assertThrows(IllegalArgumentException.class, () -> read(frames, 0, 0)).getMessage());
  }

  private void assertNothingFollows(String expected) {
    data("too late");
    assertReadInEverySplit(expected);
  }

  private void assertReadInEverySplit(String expected) {
    byte[] frames = written();
    for (int first = 0; first <= frames.length; first++) {
      for (int second = first; second <= frames.length; second++) {
        assertEquals(expected, read(frames, first, second), "split at " + first + ", " + second);
      }
    }
  }

  /** Reads the frames in three pieces. */
  private static String read(byte[] frames, int firstEnd, int secondEnd) {
    Transcript transcript = new Transcript();
    IncomingFrames incoming = new IncomingFrames(STREAM, transcript);
    incoming.read(Unpooled.wrappedBuffer(frames, 0, firstEnd));
    incoming.read(Unpooled.wrappedBuffer(frames, firstEnd, secondEnd - firstEnd));
    incoming.read(Unpooled.wrappedBuffer(frames, secondEnd, frames.length - secondEnd));
    return transcript.text.toString();
  }

  private static final class Transcript implements IncomingFrames.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public void onData(ByteBuf data) {
      text.append(data.toString(US_ASCII));
    }

    @Override
    public void onPing(long payload) {
      text.append("[ping ").append(Long.toHexString(payload)).append(']');
    }

    @Override
    public void onConnectionWindow(int moreBytes) {
      text.append("[connection ").append(moreBytes).append(']');
    }

    @Override
    public void onStreamWindow(int moreBytes) {
      text.append("[stream ").append(moreBytes).append(']');
    }

    @Override
    public void onEnd() {
      text.append("[end]");
    }
  }
}
