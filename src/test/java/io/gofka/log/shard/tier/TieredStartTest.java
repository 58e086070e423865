package io.gofka.log.shard.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.MeasurePartitions;
import io.gofka.log.shard.LogShard;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.TieredShards;
import io.gofka.metadata.image.TierPointer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a tiered partition begins for clients, and on each disk. */
class TieredStartTest {
  private TieredShards tiered;

  @BeforeEach
  void start() throws IOException {
    tiered = new TieredShards();
  }

  @AfterEach
  void stop() {
    tiered.cluster.stop();
  }

  private void assertClientsSeeStart(long expected) {
    LogShard shard = tiered.cluster.broker(tiered.leader()).shard();
    assertEquals(expected, tiered.offset(FindOffsets.EARLIEST));
    long end = tiered.offset(FindOffsets.LATEST);
    assertEquals(expected, tiered.read(tiered.leader(), end).logStartOffset());
    assertEquals(expected, tiered.produce(end, 0).logStartOffset());
    var measured = shard.queries().measure(new MeasurePartitions(List.of(tiered.id)));
    assertEquals(expected, measured.get(0).logStartOffset());
  }

  /** The bucket has 2 to 4, and the leader, broker 2, has 4 to 6. */
  private void leadWithoutUploadedRecords() throws IOException {
    tiered.appendPlain(6);
    tiered.raiseStart(2);
    tiered.upload(4);
    tiered.connect();
    tiered.elect(2);
  }

  @Test
  void clientsSeeThePointersStartAndRecordsInTheBucketAreNeverOutOfRange() throws IOException {
    leadWithoutUploadedRecords();
    assertClientsSeeStart(2);
    assertEquals(4, tiered.offset(FindOffsets.EARLIEST_LOCAL));
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, tiered.read(2, 1).error());
    assertEquals(ErrorCode.NONE, tiered.read(2, 3).error());
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, tiered.read(1, 3).error());
    assertEquals(ErrorCode.NONE, tiered.read(1, 4).error());
  }

  @Test
  void recordsDeletedBeforeTheTopicWasTieredStayDeleted() {
    tiered.appendPlain(5);
    tiered.cluster.deleteBefore(tiered.id, 3);
    tiered.commit(TierPointer.EMPTY);
    assertClientsSeeStart(3);
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, tiered.read(1, 2).error());
  }

  /** Each record gets a segment of its own. */
  private void keep(String setting, long value) {
    tiered.cluster.configure(
        TieredShards.TOPIC, Map.of("internal.segment.bytes", "100", setting, Long.toString(value)));
  }

  private void tidyLater() {
    tiered.cluster.advance(1_000);
    List.of(1, 2).forEach(broker -> tiered.cluster.broker(broker).shard().tidy());
    tiered.cluster.settle();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"local.retention.ms", "local.retention.bytes", "retention.ms", "retention.bytes"})
  void retentionRemovesOnlySegmentsBelowTheCommittedPointer(String setting) throws IOException {
    tiered.commit(TierPointer.EMPTY);
    keep(setting, 0);
    tiered.connect();
    tiered.appendPlain(6);
    TierPointer uploaded = tiered.put(4);
    tidyLater();
    assertEquals(List.of(0L, 6L), tiered.local(1));
    assertEquals(List.of(0L, 6L), tiered.local(2));

    tiered.commit(uploaded);
    assertEquals(List.of(4L, 6L), tiered.local(1));
    assertEquals(List.of(4L, 6L), tiered.local(2));
    assertClientsSeeStart(0);
  }

  @Test
  void uploadedSegmentsStayForTheLocalRetentionOrUntilTheStartPassesThem() throws IOException {
    tiered.commit(TierPointer.EMPTY);
    keep("local.retention.ms", 60_000);
    tiered.appendPlain(6);
    tiered.upload(4);
    tidyLater();
    assertEquals(6, tiered.log(1).segmentCount());
    tiered.raiseStart(5);
    assertEquals(1, tiered.log(1).segmentCount());
  }

  @ParameterizedTest
  @CsvSource({"true, 0, 1", "true, 60000, 0", "false, 0, 0"})
  void segmentFromTheFutureAgesFromItsLastWriteOnlyIfTiered(
      boolean isTiered, long keptMs, long localStart) throws IOException {
    if (isTiered) {
      tiered.commit(TierPointer.EMPTY);
    }
    keep("retention.ms", keptMs);
    tiered.appendWithTimestamp(ManualShardHost.NOW + 1_800_000);
    tiered.appendPlain(1);
    if (isTiered) {
      tiered.upload(1);
    }
    tidyLater();
    assertEquals(List.of(localStart, 2L), tiered.local(1));
  }

  @Test
  void localRetentionHasNoEffectWithoutTieredStorage() {
    keep("local.retention.bytes", 0);
    tiered.appendPlain(3);
    tidyLater();
    assertEquals(List.of(0L, 3L), tiered.local(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void replicasWithoutLocalRecordsGoOnWithoutTheBucket(int seed) throws IOException {
    tiered.commit(TierPointer.EMPTY);
    keep("local.retention.bytes", 0);
    tiered.connect();
    tiered.produce(7, 0);
    tiered.produce(7, 1);
    tiered.upload(2);
    tidyLater();
    assertEquals(List.of(2L, 2L), tiered.local(2));

    tiered.isBucketDown = true;
    tiered.cluster.cut(1, 2);
    tiered.cluster.broker(2).losePower(new Random(seed));
    tiered.elect(2);
    tiered.connect();
    assertEquals(1, tiered.produce(7, 1).baseOffset());
    assertEquals(2, tiered.produce(7, 2).baseOffset());
    assertEquals(List.of(1, 2), tiered.state().isr());
    assertClientsSeeStart(0);
  }

  @Test
  void logWithAnotherHistoryKeepsTheRecordsThatRevealIt() throws IOException {
    tiered.commit(TierPointer.EMPTY);
    keep("local.retention.bytes", 0);
    tiered.elect(2);
    tiered.appendPlain(3);
    tiered.elect(1);
    tiered.produce(7, 0);
    tiered.produce(7, 1);
    tiered.upload(2);
    tiered.elect(2);
    assertEquals(List.of(2L, 2L), tiered.local(2));
    assertEquals(1, tiered.produce(7, 1).baseOffset());
  }

  @Test
  void switchingOffLeavesTheLocalRecords() throws IOException {
    leadWithoutUploadedRecords();
    tiered.cluster.tier(tiered.id, Optional.empty());
    assertClientsSeeStart(4);
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, tiered.read(2, 3).error());
  }

  @Test
  void switchingOffDoesNotBringBackRecordsBeforeThePointersStart() {
    tiered.appendPlain(5);
    tiered.raiseStart(3);
    tiered.cluster.tier(tiered.id, Optional.empty());
    assertClientsSeeStart(3);
  }
}
