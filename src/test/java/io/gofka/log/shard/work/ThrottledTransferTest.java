package io.gofka.log.shard.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.work.TransferThrottles.Side;
import io.gofka.platform.config.BrokerConfig;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ThrottledTransferTest {
  private static final int MEBI = 1 << 20;

  private final ManualShardHost host = new ManualShardHost();
  private final AtomicBoolean throttled = new AtomicBoolean(true);
  private final AtomicInteger released = new AtomicInteger();

  private boolean copy(int bytes) {
    return ThrottledTransfer.hold(
        host, host.throttles(), Side.LEADING, bytes, throttled::get, released::incrementAndGet);
  }

  private void rate(int bytesPerSecond) {
    host.throttle(
        BrokerConfig.of(Map.of("leader.replication.throttled.rate", "" + bytesPerSecond)));
  }

  private void pass(long ms) {
    host.advance(ms);
    host.runAll();
  }

  @Test
  void copyGoesOnWhenItIsPaidFor() {
    rate(MEBI);
    assertTrue(copy(5 * MEBI));
    pass(4_999);
    assertEquals(0, released.get());
    pass(1);
    assertEquals(1, released.get());
    pass(60_000);
    assertEquals(1, released.get());
  }

  @Test
  void raisedRateShortensTheWaitOfWhatWaitsAlready() {
    rate(MEBI);
    assertTrue(copy(50 * MEBI));
    rate(100 * MEBI);
    pass(ThrottledTransfer.LOOK_MS);
    assertEquals(1, released.get());
  }

  @Test
  void copyThatIsNoLongerThrottledGoesOnSoon() {
    rate(MEBI);
    assertTrue(copy(50 * MEBI));
    throttled.set(false); // Its topic doesn't name it any more, or it is in sync.
    pass(ThrottledTransfer.LOOK_MS);
    assertEquals(1, released.get());
  }

  @Test
  void withoutARateNothingWaits() {
    assertFalse(copy(50 * MEBI));
    assertEquals(0, released.get());
  }

  /** The caller notes only afterwards that it is held: released before, it would stay so. */
  @Test
  void copyThatHasToWaitIsReleasedOnlyLaterThoughTheClockGoesOn() {
    ManualShardHost ticking =
        new ManualShardHost() {
          private int reads;

          // The first read reserves the bytes, and the second computes the wait.
          @Override
          public long nowMs() {
            long nowMs = super.nowMs();
            if (++reads > 1) {
              elapse(1);
            }
            return nowMs;
          }
        };
    ticking.throttle(BrokerConfig.of(Map.of("leader.replication.throttled.rate", "" + MEBI)));
    assertTrue(
        ThrottledTransfer.hold(
            ticking,
            ticking.throttles(),
            Side.LEADING,
            MEBI / 1024,
            throttled::get,
            released::incrementAndGet));
    assertEquals(0, released.get());
    ticking.advance(1);
    assertEquals(1, released.get());
  }
}
