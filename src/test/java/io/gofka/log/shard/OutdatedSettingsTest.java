package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.cleaning.SegmentHolds;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topic's settings may have changed while the broker was stopped. */
class OutdatedSettingsTest {
  private final FaultyDisk disk = new FaultyDisk(new MemoryDisk(), "memory");
  private final ShardFixture fixture = new ShardFixture(disk);

  private TopicIdPartition restartWithOldRecords(String policy, boolean isCaughtUp)
      throws IOException {
    fixture.start();
    TopicIdPartition partition = fixture.create("topic", Map.of("internal.segment.bytes", "100"));
    List.of("a", "b", "c").forEach(value -> fixture.errorOfAppend(partition, value));
    // Only a replicated log has a high watermark before it has a role.
    fixture.change(partition, new PartitionImage(List.of(1, 2), List.of(1), 1, 0, 1));
    fixture.configure(partition, Map.of("cleanup.policy", policy, "retention.ms", "10000"));
    fixture.host().advance(5_000);
    fixture.host().runAll();
    assertTrue(fixture.stop());
    fixture.registerAt(fixture.image().metadataOffset() + (isCaughtUp ? 0 : 1));
    fixture.start();
    fixture.host().elapse(11_000);
    return partition;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void retentionWaitsUntilTheImageHasTheRegistration(boolean isCaughtUp) throws IOException {
    TopicIdPartition partition = restartWithOldRecords("delete", isCaughtUp);
    fixture.shard().tidy();
    fixture.host().runAll();
    assertEquals(isCaughtUp ? 3 : 0, fixture.log(partition).logStartOffset());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void retentionWaitsAlsoOnAFullDisk(boolean isCaughtUp) throws IOException {
    TopicIdPartition partition = restartWithOldRecords("delete", isCaughtUp);
    disk.fail(Fault.FULL, 1, true);
    var full = new IOException("No space left on device");
    fixture.shard().failures().onFailure(fixture.partition(partition), full);
    fixture.host().runAll();
    assertEquals(LogState.WRITES_REFUSED, fixture.state(partition));
    fixture.shard().tidy();
    fixture.host().runAll();
    assertEquals(isCaughtUp, fixture.log(partition).logStartOffset() > 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void retentionWaitsAlsoAtTheEndOfARepair(boolean isCaughtUp) throws IOException {
    TopicIdPartition partition = restartWithOldRecords("delete", isCaughtUp);
    SegmentHolds holds = fixture.shard().holds();
    holds.release(holds.hold(fixture.partition(partition), () -> {}));
    fixture.host().runAll();
    assertEquals(isCaughtUp ? 3 : 0, fixture.log(partition).logStartOffset());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void compactionWaitsUntilTheImageHasTheRegistration(boolean isCaughtUp) throws IOException {
    restartWithOldRecords("compact", isCaughtUp);
    assertEquals(isCaughtUp, fixture.shard().cleanings().dirtiest().isPresent());
  }
}
