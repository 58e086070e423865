package io.gofka.dashboard.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeadlineTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private boolean late;
  private long bytes;
  private final Deadline deadline = new Deadline(channel.eventLoop(), 30_000, () -> late = true);

  @BeforeEach
  void freezeTime() {
    channel.freezeTime();
  }

  /** Returns the seconds until the transfer is late, or ends with 2 MiB. */
  private int transfer(int bytesPerSecond) {
    int seconds = 0;
    while (!late && bytes < 2 << 20) {
      bytes += bytesPerSecond;
      deadline.start(() -> bytes);
      channel.advanceTimeBy(1, TimeUnit.SECONDS);
      channel.runScheduledPendingTasks();
      seconds++;
    }
    return seconds;
  }

  @Test
  void trickleIsLateAfterTheFixedTime() {
    assertEquals(30, transfer(1));
    assertTrue(late);
  }

  @Test
  void slowLineGetsTheTimeForItsBytes() {
    assertEquals(64, transfer(32 << 10));
    assertFalse(late);

    deadline.stop();
    channel.advanceTimeBy(1, TimeUnit.HOURS);
    channel.runScheduledPendingTasks();
    assertFalse(late);
  }
}
