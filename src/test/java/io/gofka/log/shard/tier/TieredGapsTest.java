package io.gofka.log.shard.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.Batches;
import io.gofka.log.message.CleanLog;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.shard.UploadingShards;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Seeds;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A topic is compacted and then tiered. Records with a key of their own must stay readable. */
class TieredGapsTest extends UploadingShards {
  private static final String SEGMENT_BYTES = "internal.segment.bytes";

  private final List<Long> unique = new ArrayList<>();

  @BeforeEach
  void compactedTopic() {
    cluster.markBucket();
    cluster.tier(id, Optional.empty());
    configure(SEGMENT_BYTES, "800", "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0");
  }

  private void write(boolean hasOwnKey, long timestampMs) {
    long offset = leaderLog().logEndOffset();
    var builder = new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT);
    builder.add(
        timestampMs,
        Optional.of(Batches.utf8(hasOwnKey ? "k" + offset : "shared")),
        Optional.of(Batches.utf8("x".repeat(100))));
    var results = cluster.append(id, 1, builder.build());
    cluster.settle();
    assertEquals(offset, results.get(0).baseOffset());
    if (hasOwnKey) {
      unique.add(offset);
    }
  }

  private void beginCleaning(int broker) {
    shard(broker).cleanings().clean(new CleanLog(id, Cleanings.UNLIMITED), ended -> {});
  }

  private void clean(int broker) {
    beginCleaning(broker);
    finishCleaning(broker);
  }

  private void finishCleaning(int broker) {
    do {
      cluster.settle();
    } while (cluster.broker(broker).host().runCleaning());
  }

  private void keepLocally(String setting, String value) {
    configure(SEGMENT_BYTES, "800", "retention.ms", "-1", setting, value);
  }

  private void tier(String setting, String value) {
    keepLocally(setting, value);
    cluster.tier(id, "cluster/again", TierPointer.EMPTY);
  }

  private void assertNothingIsLost() {
    assertEquals(0, status().startOffset());
    assertEquals(unique, consume().stream().filter(unique::contains).toList(), status().problem());
  }

  @ParameterizedTest
  @ValueSource(strings = {"local.retention.ms", "local.retention.bytes"})
  void gapsBetweenSegmentsNeverMoveTheStart(String setting) {
    IntStream.range(0, 30).forEach(i -> write(i % 8 == 0, NOW));
    clean(1);
    tier(setting, "0");
    List<Long> compacted = consume();
    assertEquals(List.of(0L, 8L, 16L), compacted.subList(0, 3));
    for (int second = 0; second < 15; second++) {
      runWithRetention(1);
      assertEquals(compacted, consume());
    }
    assertEquals(30, localStart(1));
  }

  @Test
  void replicaThatBeginsInAGapUploadsTheRestAfterARestart() throws IOException {
    IntStream.range(0, 30).forEach(i -> write(i % 8 == 0, NOW));
    clean(1);
    hosts.forEach(host -> host.pieceBytes = 200);
    tier("local.retention.bytes", "0");
    runFor(1);
    assertEquals(1, pointer(id).endOffset());
    cluster.connect(1, 2);
    cluster.advance(5_000);
    cluster.cut(1, 2);
    cluster.broker(2).restart();
    assertEquals(1, localStart(2));
    elect(2);
    runWithRetention(30);
    assertNothingIsLost();
    assertEquals(30, pointer(id).endOffset());
  }

  /** Broker 2 has copied the compacted log, which has lost every batch of epoch 1. */
  @Test
  void newLeaderKeepsItsRecordsIfTheBucketEndsInAGapBetweenItsEpochs() {
    for (int i = 0; i < 16; i++) {
      if (i == 2 || i == 6) {
        elect(1);
      }
      write(i == 0 || i > 8, NOW);
    }
    clean(1);
    cluster.connect(1, 2);
    cluster.advance(5_000);
    assertEquals(0, cluster.broker(2).log(id).epochAt(3));
    var tier = cluster.broker(2).log(id).tier();
    tier.update(Optional.of(new TierPointer(1, "c/t/0/1-2-00000000.manifest", 0, 4, 1)));
    assertTrue(tier.continuesBucket());
    tier.update(Optional.of(new TierPointer(1, "c/t/0/1-2-00000000.manifest", 0, 1, 1)));
    assertFalse(tier.continuesBucket());
  }

  /** A recovery gives such a pointer if it leaves out a replaced upload, and finds no meta. */
  @ParameterizedTest
  @ValueSource(longs = {0, 4})
  void newLeaderKeepsItsRecordsIfTheBucketsLastEpochIsUnknown(long startOffset) {
    IntStream.range(0, 8).forEach(_ -> write(true, NOW));
    var tier = leaderLog().tier();

    tier.update(Optional.of(new TierPointer(1, "c/t/0/1-0-00000000.manifest", startOffset, 4, -1)));

    assertTrue(tier.continuesBucket());
  }

  static LongStream seeds() {
    return Seeds.of(1, 20, 12).stream();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void replicasWithDifferentGapsLoseNothingAmidElectionsAndLostObjects(long seed) {
    Seeds.begin(seed);
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    cluster.connect(1, 2);
    cluster.advance(2_000);
    long[] timestampsMs = {NOW, NOW, NOW - 5_000, 1, RecordBatch.NO_TIMESTAMP};
    for (int i = 0; i < 50; i++) {
      write(random.nextInt(5) == 0, timestampsMs[random.nextInt(timestampsMs.length)]);
      if (random.nextInt(15) == 0) {
        clean(1 + random.nextInt(2));
      }
    }
    beginCleaning(1 + random.nextInt(2));
    hosts.forEach(host -> host.pieceBytes = 200 + random.nextInt(600));
    tier("local.retention.bytes", String.valueOf(random.nextInt(3) * 2_000));
    for (int step = 0; step < 40; step++) {
      act(random);
      runWithRetention(1);
      assertEquals(0, status().startOffset());
    }
    List.of(1, 2).forEach(this::finishCleaning);
    write(true, NOW);
    keepLocally("local.retention.bytes", "0");
    runWithRetention(300);
    assertNothingIsLost();
    assertEquals(
        List.of(log().logEndOffset(), log().logEndOffset()),
        List.of(localStart(1), localStart(2)),
        status().problem());
  }

  private void act(Random random) {
    int broker = 1 + random.nextInt(2);
    switch (random.nextInt(10)) {
      case 0, 1 -> elect(broker);
      case 2 -> write(true, NOW);
      case 3 -> bucket.delete(pointer(id).manifest());
      case 4, 5 -> loseObjectOfLocalRecords(random);
      case 6 -> cluster.broker(broker).log(id).makeRoom(NOW);
      default -> cluster.broker(broker).host().runCleaning();
    }
  }

  private void loseObjectOfLocalRecords(Random random) {
    if (bucket.keys().contains(pointer(id).manifest())) {
      long from = Math.max(localStart(1), localStart(2));
      var local = manifest().pieces().stream().filter(piece -> piece.baseOffset() >= from).toList();
      if (!local.isEmpty()) {
        Piece piece = local.get(random.nextInt(local.size()));
        bucket.delete((random.nextBoolean() ? piece.key() : piece.metaKey()).toString());
      }
    }
  }
}
