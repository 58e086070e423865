package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.shard.ReplicatedShards.Broker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The log has ten segments, and the throttle allows one step in a second. */
class ShardScrubsTest {
  private static final long WEEK_MS = TimeUnit.DAYS.toMillis(7);
  private static final ScrubSettings SETTINGS = new ScrubSettings(WEEK_MS, 256 << 10);

  private RottingShards shards;
  private Broker broker;
  private long logBytes;

  @BeforeEach
  void start() throws IOException {
    shards = new RottingShards(1, Map.of("retention.ms", "-1"));
    shards.append(120);
    broker = shards.broker(1);
    logBytes = shards.log(1).sizeBytes();
    assertEquals(10, shards.log(1).segmentCount());
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  private void scrubFor(int seconds) {
    broker.shard().damage().scrubDueLogs(SETTINGS);
    shards.cluster.settle();
    shards.cluster.advance(seconds * 1_000L);
  }

  private long scrubbedBytes() {
    return shards.report(1).counts().scrubbedBytes();
  }

  @Test
  void scrubIsThrottledAndGoesOnAfterARestart() throws IOException {
    shards.flip(1, 100, IN_RECORDS);
    scrubFor(3);
    assertEquals(3 * logBytes / 10, scrubbedBytes());

    broker.restart();
    scrubFor(20);

    assertEquals(7 * logBytes / 10, scrubbedBytes());
    assertEquals(List.of("100-101"), shards.damage(1));
  }

  @Test
  void logIsDueAgainAfterTheIntervalAlsoAcrossARestart() throws IOException {
    scrubFor(20);
    broker.kill();
    broker.host().elapse(WEEK_MS - 60_000);
    scrubFor(20);
    assertEquals(0, scrubbedBytes());

    broker.host().elapse(60_000);
    scrubFor(20);
    assertEquals(logBytes, scrubbedBytes());
  }

  @Test
  void scrubOnRequestWaitsForNoThrottle() {
    scrubFor(0);
    shards.scrub(1);
    assertTrue(scrubbedBytes() > logBytes);
  }

  @Test
  void suspicionWithoutDamageIsNotFollowedUpAtOnceAgain() {
    var partition = broker.shard().table().partition(shards.id).orElseThrow();
    for (int i = 0; i < 3; i++) {
      broker.shard().damage().onSuspicion(partition);
      shards.cluster.settle();
    }
    assertEquals(logBytes, scrubbedBytes());
  }
}
