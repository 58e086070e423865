package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.shard.DivergingShards;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A bit of a leader epoch flips before a log's last batch, for which see {@link FalseEpochTest}.
 * Offsets 0 to 4 have epoch 1, and offsets 5 to 9 have epoch 3, so some false epochs have begun.
 */
class FlippedEpochTest extends KilledShards {
  record Flip(int offset, int bit) {}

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
    shards.connect();
    shards.cluster.advance(30_000);
    assertEquals(Set.of(1, 2, 3), Set.copyOf(shards.cluster.state(shards.id).isr()));
    for (int broker = 1; broker <= 3; broker++) {
      shards.scrub(broker);
      shards.cluster.advance(2_000);
      assertArrayEquals(written, shards.broker(broker).bytes(shards.id), "broker " + broker);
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
    assertAllHaveWhatWasWritten();
  }

  /** With epoch 1 at offset 5, the killed broker would confirm the record of broker 1 there. */
  @Test
  void killedLeaderHidesNoDivergence() throws IOException {
    start(3);
    shards.cluster.lead("t", 1, 1, 1, 2, 3);
    append(5);
    shards.isolate(1);
    shards.append(1);
    shards.cluster.lead("t", 2, 3, 2, 3);
    shards.cluster.advance(100);
    shards.append(RottingShards.batch("of broker 2", Optional.of("v")).build(), Origin.CLIENT);
    shards.append(RottingShards.batch("of broker 2", Optional.of("v")).build(), Origin.CLIENT);
    shards.age();
    written = shards.broker(2).bytes(shards.id);
    flip(2, new Flip(5, 1));
    shards.broker(2).kill();
    shards.cluster.lead("t", 2, 7, 2, 3);
    assertAllHaveWhatWasWritten();
  }

  /** Epochs 3 and 7 differ in one bit. */
  @Test
  void epochThatWasTruncatedCorrectsNoLaterBatch() throws IOException {
    start(3);
    shards.cluster.lead("t", 1, 1, 1, 2, 3);
    append(5);
    shards.isolate(1);
    shards.cluster.lead("t", 1, 3, 1, 2, 3);
    shards.append(1);
    String note = LogFiles.in("t-0", LogFiles.RECENT_EPOCHS);
    assertTrue(disk(1).image().containsKey(note));
    shards.cluster.lead("t", 2, 7, 2, 3);
    shards.connect();
    shards.age();
    assertEquals(5, shards.log(1).logEndOffset());
    assertFalse(disk(1).image().containsKey(note));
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
