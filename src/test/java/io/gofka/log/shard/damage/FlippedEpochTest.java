package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.shard.DivergingShards;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A bit of a leader epoch flips before a log's last batch, for which see {@link FalseEpochTest}.
 * Offsets 0 to 4 have epoch 1, and offsets 5 to 9 have epoch 3, so some false epochs have begun.
 */
class FlippedEpochTest extends KilledShards {
  record Flip(int offset, int bit) {
    private static int epochAt(int offset) {
      return offset < 0 ? 0 : offset < 5 ? 1 : 3;
    }

    int falseEpoch() {
      return epochAt(offset) ^ (1 << bit);
    }

    /** Without an index, nothing tells such an epoch from a true epoch. */
    boolean fitsItsNeighbours() {
      return epochAt(offset - 1) <= falseEpoch() && falseEpoch() <= epochAt(offset + 1);
    }
  }

  private static Stream<Flip> flips() {
    return Stream.of(0, 2, 4, 5, 8)
        .flatMap(offset -> IntStream.of(0, 1, 2, 31).mapToObj(bit -> new Flip(offset, bit)));
  }

  private void writeTwoEpochs(Integer... isr) throws IOException {
    shards.cluster.lead("t", 1, 1, isr);
    shards.append(5);
    shards.cluster.lead("t", 1, 3, isr);
    shards.cluster.advance(100);
    append(5);
  }

  private void flip(int broker, Flip flip) {
    shards.flipBit(
        broker, flip.offset, RecordBatch.MAGIC_AT - 1 - flip.bit / Byte.SIZE, flip.bit % Byte.SIZE);
  }

  private void assertAllHaveWhatWasWritten() throws IOException {
    assertLogs(written);
  }

  private void assertLogs(byte[] ofBroker3) throws IOException {
    shards.connect();
    shards.cluster.advance(30_000);
    assertEquals(Set.of(1, 2, 3), Set.copyOf(shards.cluster.state(shards.id).isr()));
    for (int broker = 1; broker <= 3; broker++) {
      shards.scrub(broker);
      shards.cluster.advance(2_000);
      assertArrayEquals(
          broker == 3 ? ofBroker3 : written,
          shards.broker(broker).bytes(shards.id),
          "broker " + broker);
      assertEquals(
          List.of(),
          DivergingShards.setAside(disk(broker)).stream()
              .filter(it -> it.startsWith("KEPT"))
              .toList());
    }
  }

  @ParameterizedTest
  @MethodSource("flips")
  void leaderGivesNoFalseEpochToAFollower(Flip flip) throws IOException {
    start(3);
    shards.isolate(3);
    writeTwoEpochs(1, 2);
    flip(1, flip);
    assertAllHaveWhatWasWritten();
  }

  @ParameterizedTest
  @MethodSource("flips")
  void truncationRemovesOnlyTheDivergedRecords(Flip flip) throws IOException {
    start(3);
    writeTwoEpochs(1, 2, 3);
    shards.isolate(1);
    shards.append(2);
    flip(1, flip);
    shards.cluster.lead("t", 2, 7, 2, 3);
    assertAllHaveWhatWasWritten();
  }

  @ParameterizedTest
  @MethodSource("flips")
  void killedFollowerLosesNoRecord(Flip flip) throws IOException {
    start(3);
    writeTwoEpochs(1, 2, 3);
    shards.isolate(3);
    shards.cluster.lead("t", 1, 7, 1, 2);
    flip(3, flip);
    shards.broker(3).kill();
    byte[] expected = written.clone();
    if (flip.fitsItsNeighbours()) {
      expected[flip.offset * shards.batchBytes(0) + RecordBatch.MAGIC_AT - 1] =
          (byte) flip.falseEpoch();
    }
    assertLogs(expected);
  }

  @ParameterizedTest
  @MethodSource("flips")
  void killedOnlyReplicaLosesAtMostThatBatch(Flip flip) throws IOException {
    start(1);
    writeTwoEpochs(1);
    shards.cluster.lead("t", 1, 7, 1);
    flip(1, flip);
    killAll();
    assertEquals(10, shards.log(1).logEndOffset());
    List<String> damage = shards.damage(1);
    assertTrue(List.of(flip.offset + "-" + (flip.offset + 1)).containsAll(damage), "" + damage);
    assertEquals(damage.isEmpty() ? 10 : flip.offset, shards.consume(0).nextOffset());
    assertEquals(10, shards.consume(flip.offset + 1).nextOffset());
  }
}
