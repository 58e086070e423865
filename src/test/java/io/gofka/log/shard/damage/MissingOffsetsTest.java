package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetRange;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.GiveUpRecords.Lost;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A partition's only replica starts from files that were copied at different moments. It syncs each
 * batch, and its segments have 12 batches.
 */
class MissingOffsetsTest extends KilledShards {
  private static final String SECOND = LogFiles.segment("t-0", 12);

  private int batchBytes;

  @BeforeEach
  void startWithFsync() throws IOException {
    start(1);
    shards.cluster.configure(
        "t", Map.of("internal.segment.bytes", "1000", "gofka.durability", "fsync"));
    shards.append(1);
    batchBytes = shards.batchBytes(0);
  }

  private void shorten(String segment, int sizeBytes) throws IOException {
    try (var file = disk(1).open(segment)) {
      file.truncate(sizeBytes);
      file.sync();
    }
  }

  private void assertMissing(long startOffset, long endOffset) {
    var offsets = List.of(new OffsetRange(startOffset, endOffset));
    assertEquals(new Lost(offsets, List.of(), true, Optional.empty()), ask(1, List.of()));
  }

  /** The batches with records, by offset. */
  private static SortedMap<Long, ByteBuf> batchesIn(ByteBuf bytes) {
    SortedMap<Long, ByteBuf> batches = new TreeMap<>();
    for (int at = 0; at + RecordBatch.HEADER_BYTES <= bytes.writerIndex(); ) {
      var batch = new RecordBatch(bytes, at);
      if (batch.recordsCount() > 0 && at + batch.sizeInBytes() <= bytes.writerIndex()) {
        batches.put(batch.baseOffset(), bytes.slice(at, batch.sizeInBytes()));
      }
      at += batch.sizeInBytes();
    }
    return batches;
  }

  private void assertServesAllBut(long startOffset, long endOffset) throws IOException {
    var rest = batchesIn(Unpooled.wrappedBuffer(written));
    long end = rest.lastKey() + 1;
    rest.subMap(startOffset, endOffset).clear();
    assertEquals(rest, batchesIn(shards.consume(0).bytes()));
    assertEquals(end, shards.log(1).logEndOffset());
    assertEquals(List.of(), DivergingShards.setAside(disk(1)));
    shards.assertRepaired();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 70})
  void shortLastSegmentWaitsUnchangedAndThenLosesOnlyTheNamedOffsets(int bytesOfNextBatch)
      throws IOException {
    append(19);
    shorten(SECOND, 3 * batchBytes + bytesOfNextBatch);
    byte[] before = disk(1).content(SECOND);
    killAll();
    shards.age();
    assertEquals(LogState.UNOPENED, state(1));
    assertArrayEquals(before, disk(1).content(SECOND));
    assertMissing(15, 20);

    giveUp(1);

    assertServesAllBut(15, 20);
    killAll();
    assertServesAllBut(15, 20);
  }

  @Test
  void segmentThatIsShorterThanItsIndexCostsNoLaterSegment() throws IOException {
    append(29);
    shorten(SECOND, 3 * batchBytes);
    killAll();
    assertMissing(15, 24);
    giveUp(1);
    assertServesAllBut(15, 24);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 30})
  void segmentThatLacksInTheCopyCostsItsOffsets(int records) throws IOException {
    append(records - 1);
    disk(1).delete(SECOND);
    killAll();
    assertMissing(12, Math.min(24, records));
    giveUp(1);
    assertServesAllBut(12, 24);
  }

  @Test
  void folderWithoutItsOnlySegmentUsesNoOffsetTwice() throws IOException {
    append(4);
    disk(1).delete(SEGMENT);
    killAll();
    assertMissing(0, 5);
    giveUp(1);
    assertServesAllBut(0, 5);
  }

  @Test
  void filesThatArePutBackEndTheWait() throws IOException {
    append(19);
    byte[] whole = disk(1).content(SECOND);
    shorten(SECOND, batchBytes);
    killAll();
    disk(1).put(SECOND, whole);
    shards.age();
    assertServesAllBut(0, 0);
  }

  @Test
  void confirmationHoldsOnlyForTheNamedOffsets() throws IOException {
    append(29);
    shorten(SECOND, batchBytes);
    shorten(LogFiles.segment("t-0", 24), batchBytes);
    killAll();
    assertMissing(13, 24);
    giveUp(1);
    assertMissing(25, 30);
  }

  private void giveUpTheMarkerOfProducer7(EndTxnMarker.Type type) throws IOException {
    shards.putInTransaction(7, "open");
    int size = disk(1).content(SEGMENT).length;
    shards.end(7, type);
    shards.broker(1).restart();
    shorten(SEGMENT, size);
    killAll();
    assertMissing(2, 3);
    giveUp(1);
  }

  private static ByteBuf commitOfProducer7(int epoch) {
    return Batches.marker(EndTxnMarker.Type.COMMIT, 7, epoch, 0, ManualShardHost.NOW);
  }

  /** In the old protocol, the next transaction of producer 7 has the same epoch. */
  private void assertOnlyAnAbortEndsTheTransaction() throws IOException {
    for (int start = 0; start < 2; start++) {
      assertEquals(
          ErrorCode.INVALID_PRODUCER_EPOCH,
          shards.tryAppend(RottingShards.inTransaction(7, "next"), Origin.COORDINATOR).error());
      assertEquals(
          ErrorCode.INVALID_PRODUCER_EPOCH,
          shards.tryAppend(commitOfProducer7(0), Origin.MARKER).error());
      assertEquals(1, shards.log(1).lastStableOffset());
      shards.broker(1).losePower(new Random(start));
    }
    shards.end(7, EndTxnMarker.Type.ABORT);
    shards.putInTransaction(7, "next");
    assertEquals(shards.end(7, EndTxnMarker.Type.COMMIT) + 1, shards.log(1).lastStableOffset());
  }

  @Test
  void nextTransactionDoesNotCommitRecordsWhoseAbortMarkerIsMissing() throws IOException {
    giveUpTheMarkerOfProducer7(EndTxnMarker.Type.ABORT);
    assertOnlyAnAbortEndsTheTransaction();
  }

  @Test
  void newProtocolCommitsATransactionWhoseMarkerIsMissing() throws IOException {
    giveUpTheMarkerOfProducer7(EndTxnMarker.Type.COMMIT);
    long marker = shards.append(commitOfProducer7(1), Origin.MARKER_OF_NEXT_EPOCH);
    assertEquals(marker + 1, shards.log(1).lastStableOffset());
  }

  @Test
  void fenceBehindTheEndOfTheLogStopsNoLaterTransaction() throws IOException {
    disk(1).put(LogFiles.in("t-0", LogFiles.name(2, LogFiles.FENCE)), new byte[0]);
    killAll();
    assertEquals(1, shards.putInTransaction(7, "committed"));
    killAll();
    assertEquals(shards.end(7, EndTxnMarker.Type.COMMIT) + 1, shards.log(1).lastStableOffset());
  }

  @Test
  void laterCommitDoesNotEndATransactionWhoseMarkerIsMissing() throws IOException {
    shards.putInTransaction(7, "aborted");
    int size = disk(1).content(SEGMENT).length;
    shards.end(7, EndTxnMarker.Type.ABORT);
    shards.append(12);
    shards.putInTransaction(7, "committed");
    long end = shards.end(7, EndTxnMarker.Type.COMMIT) + 1;
    shorten(SEGMENT, size);
    killAll();
    var rest = List.of(new OffsetRange(2, end));
    assertEquals(new Lost(rest, List.of(), false, Optional.empty()), ask(1, List.of()));
    giveUp(1);
    assertEquals(List.of("KEPT BEHIND_DAMAGE 2-" + end), DivergingShards.setAside(disk(1)));
    assertOnlyAnAbortEndsTheTransaction();
  }

  @Test
  void offsetsBehindAMissingMarkerAreNamedUpToTheSyncedOffset() throws IOException {
    shards.putInTransaction(7, "aborted");
    int size = disk(1).content(SEGMENT).length;
    shards.end(7, EndTxnMarker.Type.ABORT);
    append(17);
    String last = shards.log(1).reader().segmentFor(19).path();
    shorten(SEGMENT, size);
    shorten(last, batchBytes);
    killAll();
    assertEquals(List.of(new OffsetRange(2, 20)), ask(1, List.of()).ranges());
  }

  /** A sector's border may lie anywhere in the batch that fills the gap. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void gapThatAPowerFailureHasTornUsesNoOffsetTwice(boolean losesStart) throws IOException {
    append(19);
    int gap = 3 * batchBytes;
    shorten(SECOND, gap);
    killAll();
    giveUp(1);
    var givenUp = disk(1).image();
    for (int lost = RecordBatch.HEADER_BYTES; lost > 0; lost--) {
      byte[] torn = givenUp.get(SECOND).clone();
      int from = losesStart ? gap : torn.length - lost;
      Arrays.fill(torn, from, from + lost, (byte) 0);
      disk(1).restore(givenUp);
      disk(1).put(SECOND, torn);
      killAll();
      shards.age();
      if (!state(1).isReadable()) {
        assertMissing(15, 20);
        giveUp(1);
      }
      assertEquals(20, shards.log(1).logEndOffset(), lost + " bytes are zero");
      assertEquals(List.of(), DivergingShards.setAside(disk(1)));
    }
  }

  private void startTieredWithout15To24(long bucketStartOffset, long bucketEndOffset)
      throws IOException {
    append(29);
    int epoch = shards.log(1).epochAt(0);
    shorten(SECOND, 3 * batchBytes);
    killAll();
    var pointer = new TierPointer(1, "manifest", bucketStartOffset, bucketEndOffset, epoch);
    shards.cluster.tier(shards.id, Optional.of(pointer));
  }

  private String refusalOf15To24() {
    Lost lost = ask(1, List.of(new OffsetRange(15, 24)));
    shards.age();
    assertEquals(LogState.UNOPENED, state(1));
    return lost.refusal().orElseThrow();
  }

  @Test
  void gapDoesNotHideRecordsOfTheBucket() throws IOException {
    startTieredWithout15To24(0, 24);
    String refusal = refusalOf15To24();
    assertTrue(refusal.contains("move the segments before offset 24 out of t-0"), refusal);

    disk(1).delete(SEGMENT);
    disk(1).delete(SECOND);
    killAll();
    shards.age();

    assertEquals(24, shards.log(1).logStartOffset());
    assertEquals(0, shards.log(1).tier().visibleStartOffset());
    var later = batchesIn(Unpooled.wrappedBuffer(written)).tailMap(24L);
    assertEquals(later, batchesIn(shards.consume(24).bytes()));
  }

  @Test
  void gapThatIsPartlyInTheBucketIsRefused() throws IOException {
    startTieredWithout15To24(0, 16);
    String refusal = refusalOf15To24();
    assertTrue(refusal.contains("continues the bucket at offset 16"), refusal);
  }

  @ParameterizedTest
  @CsvSource({"0,15", "24,26"})
  void gapOutsideTheBucketIsGivenUp(long startOffset, long endOffset) throws IOException {
    startTieredWithout15To24(startOffset, endOffset);
    assertMissing(15, 24);
    giveUp(1);
    assertEquals(30, shards.log(1).logEndOffset());
  }

  /** Only the index tells of the missing offsets. */
  @Test
  void powerFailureAtAnyStepLeavesTheSameOffsetsMissingOrGivenUp() throws IOException {
    append(19);
    shards.broker(1).restart();
    shorten(SECOND, 3 * batchBytes + 5);
    disk(1).delete(LogFiles.in("t-0", LogFiles.SYNCED_OFFSET));
    disk(1).delete(LogFiles.producers("t-0", 20));
    var copy = disk(1).image();
    boolean hasDied = true;
    for (int attempt = 0; hasDied; attempt++) {
      disk(1).restore(copy);
      killAll();
      ask(1, ask(1, List.of()).ranges());
      disk(1).dieAfter(1 + attempt / 8);
      shards.age();
      hasDied = disk(1).hasDied();
      shards.broker(1).losePower(new Random(attempt));
      if (!state(1).isReadable()) {
        assertMissing(15, 20);
        giveUp(1);
      }
      assertServesAllBut(15, 20);
    }
  }

  private static IntStream seeds() {
    return IntStream.range(0, 60);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anyCopyKeepsAllItsBatchesAndLacksOnlyTheNamedOffsets(int seed) throws IOException {
    var random = new Random(seed);
    shards.append(random.nextInt(30));
    List<SortedMap<String, byte[]>> moments = new ArrayList<>();
    for (int batches = 2 + random.nextInt(30); batches > 0; batches--) {
      append(1);
      moments.add(disk(1).image());
    }
    SortedMap<String, byte[]> copy = new TreeMap<>();
    SortedMap<Long, ByteBuf> copied = new TreeMap<>();
    for (String file : moments.get(random.nextInt(moments.size())).keySet()) {
      byte[] content = moments.get(random.nextInt(moments.size())).get(file);
      if (content != null && file.endsWith(LogFiles.SEGMENT)) {
        content = Arrays.copyOf(content, Math.max(0, content.length - random.nextInt(2) * 9));
        copied.putAll(batchesIn(Unpooled.wrappedBuffer(content)));
      }
      Optional.ofNullable(content).ifPresent(bytes -> copy.put(file, bytes));
    }
    disk(1).restore(copy);
    killAll();

    List<OffsetRange> named = new ArrayList<>();
    while (!state(1).isReadable()) {
      List<OffsetRange> next = ask(1, List.of()).ranges();
      assertFalse(named.containsAll(next), "named again: " + next);
      named.addAll(next);
      giveUp(1);
    }

    var served = batchesIn(shards.consume(0).bytes());
    long end = shards.log(1).logEndOffset();
    assertEquals(copied.headMap(end), served);
    for (long offset = 0; offset < end; offset++) {
      long each = offset;
      assertEquals(!served.containsKey(each), named.stream().anyMatch(it -> it.contains(each)));
    }
    // Where no copied file calls a hole synced, it looks like the work of a power failure.
    SortedMap<Long, ByteBuf> renamed = new TreeMap<>();
    for (String file : disk(1).files(LogFiles.SEGMENT + LogFiles.DAMAGED)) {
      renamed.putAll(batchesIn(Unpooled.wrappedBuffer(disk(1).content(file))));
    }
    assertEquals(copied.tailMap(end), renamed);
    shards.assertRepaired();
  }
}
