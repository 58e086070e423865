package io.gofka.client.connection;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.ThreadWork;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** An array that has to grow is zeroed and filled twice. */
class ResponseFramesBudgetTest {
  private static final int MIB = 1 << 20;

  private final EmbeddedChannel channel = new EmbeddedChannel(new ResponseFrames(100 * MIB));

  private long allocatedFor(int announcedBytes, int sentBytes) {
    byte[] bytes = ByteBuffer.allocate(Integer.BYTES + sentBytes).putInt(announcedBytes).array();
    ThreadWork work = ThreadWork.start();
    channel.writeInbound(Unpooled.wrappedBuffer(bytes));
    return work.allocatedBytes();
  }

  @Test
  void largeResponsesOfABacklogGetOneArrayEach() {
    allocatedFor(3 * MIB, 3 * MIB);

    long allocated = allocatedFor(4 * MIB, 4 * MIB);

    assertTrue(allocated < 4.5 * MIB, allocated + " bytes");
  }

  @Test
  void announcementAfterASmallResponseTakesLittleMemory() {
    allocatedFor(3 * MIB, 3 * MIB);
    allocatedFor(100, 100);

    long allocated = allocatedFor(100 * MIB, 1);

    assertTrue(allocated < 1.5 * MIB, allocated + " bytes");
  }
}
