package io.gofka.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LargeBuffersTest {
  private static final int BYTES = 256 * 1024;

  private final EventExecutor loop = new DefaultEventExecutor();

  @AfterEach
  void stop() {
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
  }

  /** In one task, so that nothing expires meanwhile. */
  private void onLoop(Runnable test) {
    loop.submit(test).syncUninterruptibly();
  }

  @Test
  void bufferIsUsedAgainOnlyWhenItsLastSliceIsReleased() {
    onLoop(
        () -> {
          ByteBuf first = LargeBuffers.direct(BYTES).writeLong(7);
          ByteBuf slice = first.readRetainedSlice(Long.BYTES);
          first.release();
          ByteBuf second = LargeBuffers.direct(BYTES);
          assertNotSame(first, second);

          slice.release();
          assertEquals(1, first.refCnt());
          ByteBuf third = LargeBuffers.direct(BYTES - 1);
          assertSame(first, third);
          assertEquals(List.of(0, BYTES - 1), List.of(third.writerIndex(), third.capacity()));
          second.release();
          third.release();
        });
  }

  @Test
  void bufferOfAnotherSizeIsNotUsed() {
    onLoop(
        () -> {
          ByteBuf first = LargeBuffers.direct(BYTES);
          first.release();
          for (int bytes : new int[] {BYTES / 2, BYTES + 1}) {
            ByteBuf other = LargeBuffers.direct(bytes);
            assertNotSame(first, other);
            other.release();
          }
        });
  }

  @Test
  void whatIsKeptIsBoundedAndExpires() {
    int most = (int) (LargeBuffers.MAX_KEPT_BYTES / BYTES);
    List<ByteBuf> taken =
        loop.submit(
                () -> {
                  var all = Stream.generate(() -> LargeBuffers.direct(BYTES)).limit(most + 3);
                  List<ByteBuf> buffers = all.toList();
                  assertEquals(most, buffers.stream().filter(it -> it.refCnt() > 1).count());
                  return buffers;
                })
            .syncUninterruptibly()
            .getNow();

    // Timers run in the order of their deadlines.
    loop.schedule(() -> {}, LargeBuffers.KEPT_MS, TimeUnit.MILLISECONDS).syncUninterruptibly();
    taken.forEach(buffer -> assertTrue(buffer.release()));
  }

  @Test
  void loopThatEndsKeepsNothing() throws InterruptedException {
    ByteBuf buffer = loop.submit(() -> LargeBuffers.direct(BYTES)).sync().getNow();
    stop();
    assertTrue(buffer.release());
  }
}
