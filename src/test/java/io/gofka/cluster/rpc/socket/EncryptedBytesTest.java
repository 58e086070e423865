package io.gofka.cluster.rpc.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EncryptedBytesTest {
  @Test
  void bothDirectionsCountTowardsTheLimitWhichIsReportedOnce() {
    var reports = new AtomicInteger();
    var channel = new EmbeddedChannel(new EncryptedBytes(100, reports::incrementAndGet));
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[60]));
    channel.writeOutbound(Unpooled.wrappedBuffer(new byte[39]));
    assertEquals(0, reports.get());

    channel.writeOutbound(Unpooled.wrappedBuffer(new byte[1]));
    assertEquals(1, reports.get());

    channel.writeInbound(Unpooled.wrappedBuffer(new byte[200]));
    assertEquals(1, reports.get());
    assertEquals(2, channel.inboundMessages().size());
    assertEquals(2, channel.outboundMessages().size());
    channel.finishAndReleaseAll();
  }
}
