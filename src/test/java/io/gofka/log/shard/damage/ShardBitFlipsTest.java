package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.DamageBatch;
import io.gofka.log.message.DamageBatch.Damaged;
import io.gofka.log.message.DamageBatch.Target;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShardBitFlipsTest {
  private RottingShards shards;

  private void start(int brokers) throws IOException {
    shards = new RottingShards(brokers, Map.of());
    shards.append(10);
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  /** The base offset of the damaged batch. No time passes, so no repair begins. */
  private Optional<Long> flip(Optional<Long> offset) {
    var request = new DamageBatch(offset.map(at -> new Target(shards.id.topicPartition(), at)));
    List<Optional<Damaged>> replies = new ArrayList<>();
    shards.broker(1).shard().bitFlips().flip(request, replies::add);
    shards.cluster.work();
    return replies.get(0).map(Damaged::baseOffset);
  }

  private byte[] file() {
    return shards.broker(1).disk().content(shards.log(1).reader().segmentFor(0).path());
  }

  @Test
  void oneBitOfACrcFlipsInAFreshBatchWhichIsNotServedUntilItsRepair() throws IOException {
    start(3);
    byte[] written = file();
    byte[] flipped = written.clone();
    flipped[5 * shards.batchBytes(0) + RecordBatch.CRC_AT + 3] ^= 1;

    assertEquals(Optional.of(5L), flip(Optional.empty()));

    assertArrayEquals(flipped, file());
    assertEquals(List.of("5-6"), shards.damage(1));
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, shards.consume(5).error());
    shards.cluster.advance(1_000);
    assertArrayEquals(written, shards.consume(0).array());
  }

  @Test
  void repartitionTopicIsNotChosen() throws IOException {
    shards = new RottingShards("shop.by-article.repartition", 3, Map.of());
    shards.append(10);

    assertEquals(Optional.empty(), flip(Optional.empty()));
  }

  @Test
  void onlyCopyIsDamagedOnlyByNameAndOnlyOnce() throws IOException {
    start(1);
    assertEquals(Optional.empty(), flip(Optional.empty()));
    assertEquals(Optional.empty(), flip(Optional.of(10L)));
    assertEquals(Optional.of(9L), flip(Optional.of(9L)));
    assertEquals(Optional.empty(), flip(Optional.of(9L)));
    assertEquals(List.of("9-10"), shards.damage(1));
  }
}
