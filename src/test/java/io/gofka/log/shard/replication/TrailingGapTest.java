package io.gofka.log.shard.replication;

import static io.gofka.log.partition.LogWithTrailingGap.END_OFFSET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gofka.common.ErrorCode;
import io.gofka.log.QuietRecovery;
import io.gofka.log.message.AppendResult;
import io.gofka.log.partition.LogWithTrailingGap;
import io.gofka.log.shard.TieredShards;
import io.gofka.metadata.image.TierPointer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 2 has lost the first batch after a large gap, so its log ends in that gap. */
@ExtendWith(QuietRecovery.class)
class TrailingGapTest {
  private static final long PRODUCER = 7;

  private TieredShards shards;

  @BeforeEach
  void start() throws IOException {
    shards = new TieredShards();
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void followerWithALaterLogStartCopiesTheRecordsInItsGap(boolean hasDeletedBatches)
      throws IOException {
    shards.appendPlain(3);
    if (hasDeletedBatches) {
      shards.connect();
    }
    shards.cluster.deleteBefore(shards.id, 3);
    loseTheBatchAfterAGap();
    assertEquals(List.of(3L, END_OFFSET), shards.local(2));

    shards.elect(1);
    shards.appendPlain(2);
    shards.connect();

    assertFollowerHas(3, 5);
  }

  @Test
  void followerKeepsALogStartThatLiesInItsGap() throws IOException {
    shards.appendPlain(1);
    loseTheBatchAfterAGap();
    shards.log(2).onCommitted(3);
    shards.log(2).deleteBefore(3);
    shards.elect(1);
    shards.appendPlain(4);
    shards.cluster.deleteBefore(shards.id, 3);

    shards.connect();

    assertFollowerHas(3, 5);
  }

  @Test
  void followerStartsWhereTheLeaderHasDeletedIntoItsGap() throws IOException {
    loseTheBatchAfterAGap();
    shards.elect(1);
    shards.appendPlain(5);
    shards.cluster.deleteBefore(shards.id, 3);

    shards.connect();

    assertFollowerHas(3, 5);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void tieredFollowerKeepsTheProducersOfTheBucket(long bucketEndOffset) throws IOException {
    shards.commit(TierPointer.EMPTY);
    shards.produce(PRODUCER, 0);
    shards.upload(1);
    loseTheBatchAfterAGap();
    assertEquals(List.of(1L, END_OFFSET), shards.local(2));
    shards.elect(1);
    shards.appendPlain(2);
    if (bucketEndOffset > 1) {
      shards.upload(bucketEndOffset);
    }

    shards.connect();

    assertFollowerHas(bucketEndOffset, 3);
    shards.elect(2);
    assertEquals(0, shards.produce(PRODUCER, 0).baseOffset(), "offset of a repeated batch");
  }

  @Test
  void producerEndsTheLeadersGapSoThatAFollowerCanJoinTheIsr() throws IOException {
    shards.appendPlain(1);
    loseTheBatchAfterAGap();
    shards.cluster.configure(TieredShards.TOPIC, Map.of("min.insync.replicas", "2"));
    shards.elect(2);
    shards.connect();
    assertEquals(List.of(2), shards.state().isr());
    shards.cluster.cut(1, 2);

    List<AppendResult> first = shards.cluster.append(shards.id, -1, "first");
    shards.cluster.advance(2_000);
    assertNotEquals(ErrorCode.NONE, first.get(0).error(), "only the leader has the batch");
    shards.connect();
    List<AppendResult> second = shards.cluster.append(shards.id, -1, "second");
    shards.cluster.settle();

    assertEquals(ErrorCode.NONE, second.get(0).error());
    shards.cluster.assertEqualLogs(shards.id);
  }

  /** Broker 2 catches up first, and is disconnected afterwards. */
  private void loseTheBatchAfterAGap() throws IOException {
    shards.connect();
    shards.cluster.cut(1, 2);
    LogWithTrailingGap.addGap(shards.log(2));
    shards.cluster.broker(2).kill();
    shards.cluster.settle();
    assertEquals(END_OFFSET, shards.log(2).logEndOffset());
  }

  private void assertFollowerHas(long startOffset, long endOffset) {
    assertEquals(List.of(startOffset, endOffset), shards.local(2));
    assertEquals(endOffset, shards.log(2).highWatermark());
    assertEquals(List.of(1, 2), shards.state().isr());
  }
}
