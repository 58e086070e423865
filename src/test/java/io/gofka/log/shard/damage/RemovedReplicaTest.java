package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.OffsetRange;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.log.shard.directory.SetAsideExpiry;
import io.gofka.metadata.image.PartitionImage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reassignment removes the intact replica of broker 3, and adds no replica. */
class RemovedReplicaTest {
  private RottingShards shards;
  private Broker removed;
  private byte[] written;

  @BeforeEach
  void start() throws IOException {
    shards = new RottingShards(3, Map.of());
    shards.append(20);
    removed = shards.broker(3);
    written = removed.bytes(shards.id);
    shards.age();
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  private void damage(int broker) {
    shards.flip(broker, 5, IN_RECORDS);
    shards.scrub(broker);
  }

  /** Otherwise the removed log would repair the remaining replicas. */
  private void damageAll() {
    shards.flip(3, 5, IN_RECORDS);
    damage(1);
    damage(2);
  }

  private void removeReplica() {
    keepOnly(List.of(1, 2));
  }

  private void keepOnly(List<Integer> rest) {
    PartitionImage state = shards.cluster.state(shards.id);
    shards.cluster.change("t", DivergingShards.next(state, rest, rest, state.uncleanLeaderEpoch()));
    shards.cluster.settle();
  }

  private void checkAfter(long durationMs) {
    removed.host().elapse(durationMs);
    shards.cluster.advance(3 * SetAsideExpiry.CHECK_INTERVAL_MS);
  }

  private void assertKept() throws IOException {
    assertEquals(List.of("KEPT OTHERS_DAMAGED 0-20"), DivergingShards.setAside(removed.disk()));
    SetAsideFolder folder = SetAsideFolder.list(removed.disk()).get(0);
    assertArrayEquals(written, DivergingShards.batches(removed.disk(), folder));
  }

  @Test
  void logIsKeptIfAllRemainingReplicasStayDamaged() throws IOException {
    damageAll();

    removeReplica();
    checkAfter(SetAsideFolder.EXPIRY_MS);

    assertEquals(List.of("5-6"), shards.damage(1));
    assertKept();
  }

  @Test
  void removedLogRepairsTheRemainingReplicas() throws IOException {
    shards.isolate(3);
    damage(1);
    damage(2);
    removeReplica();

    shards.connect();
    shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);

    assertArrayEquals(written, shards.broker(1).bytes(shards.id));
    assertArrayEquals(written, shards.broker(2).bytes(shards.id));
  }

  @Test
  void onlyRemainingReplicaIsRepairedIfItFindsItsDamageAfterTheRemoval() throws IOException {
    shards.flip(1, 5, IN_RECORDS);
    keepOnly(List.of(1));
    checkAfter(SetAsideFolder.EXPIRY_MS / 2);

    shards.scrub(1);
    shards.cluster.advance(2_000);

    assertArrayEquals(written, shards.broker(1).bytes(shards.id));
    checkAfter(SetAsideFolder.EXPIRY_MS);
    assertEquals(List.of(), removed.disk().files(LogFiles.SEGMENT));
  }

  @Test
  void offsetThatARemovedLogHasIsNotNamedAsLost() {
    shards.flip(1, 5, IN_RECORDS);
    shards.flip(1, 6, IN_RECORDS);
    shards.flip(2, 6, IN_RECORDS);
    shards.flip(3, 6, IN_RECORDS);
    keepOnly(List.of(1));
    shards.scrub(1);

    assertEquals(List.of(new OffsetRange(6, 7)), shards.giveUp(List.of()).ranges());
  }

  @Test
  void logIsDeletedIfARemainingReplicaIsUndamaged() {
    shards.cluster.cut(1, 2);
    damage(1);
    removeReplica();
    checkAfter(60_000);

    assertEquals(List.of("5-6"), shards.damage(1));
    assertEquals(List.of(), removed.disk().files(LogFiles.SEGMENT));
  }

  @Test
  void logDoesNotExpireBeforeTheRemainingReplicasAnswer() throws IOException {
    shards.isolate(3);
    damageAll();
    removeReplica();
    removed.restart();
    checkAfter(SetAsideFolder.EXPIRY_MS);
    assertEquals(List.of("EXPIRING REMOVED 0-20"), DivergingShards.setAside(removed.disk()));

    shards.connect();
    checkAfter(0);

    assertKept();
  }
}
