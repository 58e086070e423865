package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.KeyValues;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.CleanLog;
import io.gofka.log.partition.Cleanings;
import io.gofka.protocol.record.EndTxnMarker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Broker 1 gives up offsets of a compacted topic. Broker 3 copies the gap, which it can't tell from
 * compaction, and becomes the leader.
 */
class CopiedGapTest {
  private RottingShards shards;
  private int fillers;

  private static Map<String, String> settings(int minIsr) {
    return Map.of(
        "cleanup.policy", "compact",
        "min.cleanable.dirty.ratio", "0",
        "min.insync.replicas", String.valueOf(minIsr));
  }

  @BeforeEach
  void start() throws IOException {
    shards = new RottingShards(3, settings(2));
    shards.isolate(3);
    shards.cluster.lead("t", 1, 2, 1, 2);
    shards.cluster.advance(2_000);
    put("replaced");
    put("replaced");
    finishSegment();
    compact(1);
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  private long put(String key) {
    var batch = RottingShards.batch(key, Optional.of("x".repeat(200)));
    return shards.append(batch.build(), Origin.CLIENT);
  }

  private void finishSegment() {
    int count = shards.log(1).segmentCount();
    while (shards.log(1).segmentCount() == count) {
      put("filler" + fillers++);
    }
  }

  private void compact(int broker) {
    var request = new CleanLog(shards.id, Cleanings.UNLIMITED);
    assertTrue(shards.broker(broker).shard().cleanings().clean(request, ended -> {}));
    while (shards.broker(broker).host().runCleaning()) {
      shards.cluster.settle();
    }
  }

  private void giveUp(List<Integer> damagedBrokers, long... offsets) {
    shards.age();
    for (long offset : offsets) {
      damagedBrokers.forEach(broker -> shards.flip(broker, offset, IN_RECORDS));
    }
    shards.connect();
    shards.scrub(shards.cluster.state(shards.id).leader());
    shards.giveUp(shards.giveUp(List.of()).ranges());
  }

  private void electBroker3() {
    assertEquals(shards.log(1).logEndOffset(), shards.log(3).logEndOffset());
    shards.cluster.lead("t", 3, 3, 3, 1, 2);
    shards.connect();
    shards.cluster.advance(2_000);
  }

  @Test
  void followerEndsAGivenUpTransactionWhoseMarkerTheLeaderLoses() {
    long first = shards.putInTransaction(7, "lost");
    finishSegment();
    giveUp(List.of(1, 2), first);
    shards.age();
    electBroker3();
    assertEquals(0, shards.log(3).producers().openTransactions(), "transactions of the leader");
    assertEquals(1, shards.log(2).producers().openTransactions(), "transactions of the follower");
    shards.isolate(3);
    long marker = shards.end(7, EndTxnMarker.Type.ABORT);
    put("later");

    giveUp(List.of(3), marker);
    shards.age();
    shards.age();
    shards.cluster.configure("t", settings(1));
    shards.age();
    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.age();

    assertEquals(0, shards.log(2).producers().openTransactions(), "open transactions");
    assertEquals(shards.log(3).logEndOffset(), shards.log(2).logEndOffset());
    shards.assertRepaired();
  }

  private long commitInTheNextSegment() {
    finishSegment();
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    finishSegment();
    return marker;
  }

  /** Broker 2 can read the offsets again before it gets the gap, and later compacts past them. */
  private void giveUpWithoutBroker2(long... offsets) {
    giveUp(List.of(1, 2), offsets);
    shards.isolate(2);
    shards.age();
    shards.broker(2).disk().removeRot();
    shards.age();
    shards.age();
    assertEquals(List.of(), shards.damage(2));
    electBroker3();
    finishSegment();
    finishSegment();
    compact(2);
    shards.age();
  }

  /** Only brokers 2 and 3 reach each other. */
  private KeyValues tableAfterRepairAttempt(int broker, long offset) throws IOException {
    shards.isolate(1);
    shards.makeUnreadable(broker, offset);
    shards.scrub(broker);
    shards.cluster.advance(5_000);
    shards.broker(broker).disk().removeRot();
    return KeyValues.of(shards.batches(broker));
  }

  /** The leader has the restored marker where the follower has a record. */
  @Test
  void leadersGapDoesNotReplaceTheMarkerOfACommittedValue() throws IOException {
    shards.putInTransaction(7, "committed");
    long lost = put("lost");
    long marker = commitInTheNextSegment();
    giveUpWithoutBroker2(lost, marker);

    assertEquals("v", tableAfterRepairAttempt(2, marker).values().get("committed"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void repairLeavesNoGivenUpRecordWithoutItsMarker(int broker) throws IOException {
    long lost = shards.putInTransaction(7, "lost");
    long marker = commitInTheNextSegment();
    giveUpWithoutBroker2(lost, marker);

    KeyValues table = tableAfterRepairAttempt(broker, broker == 2 ? marker : lost);

    assertEquals(Set.of(), table.undecided());
    assertEquals(KeyValues.of(shards.batches(1)), table);
  }
}
