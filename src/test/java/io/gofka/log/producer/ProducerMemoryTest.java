package io.gofka.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.Batches;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProducerMemoryTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final int LIMIT = 32;

  private final ProducerMemory memory = new ProducerMemory(LIMIT);
  private final ProducerState quiet = new ProducerState(memory);
  private final ProducerState busy = new ProducerState(memory);
  private long nextOffset;

  private RecordBatch next(ByteBuf bytes) {
    RecordBatch batch = new RecordBatch(Unpooled.copiedBuffer(bytes), 0);
    bytes.release();
    batch.assign(nextOffset++, 0);
    return batch;
  }

  private RecordBatch plain(long producer) {
    return next(Batches.produced(producer, 0, 0, NOW, "v"));
  }

  private RecordBatch transactional(long producer) {
    return next(Batches.transactional(producer, 0, 0, NOW, "v"));
  }

  private RecordBatch abort(long producer) {
    return next(Batches.marker(EndTxnMarker.Type.ABORT, producer, 0, 0, NOW));
  }

  private void write(ProducerState state, long firstProducer, int count, long timestampMs) {
    LongStream.range(firstProducer, firstProducer + count)
        .forEach(id -> state.appended(plain(id), timestampMs));
  }

  @Test
  void inactiveProducersOfAnyLogAreForgottenBeforeThoseThatMayRepeatABatch() {
    write(quiet, 0, 10, NOW - ProducerMemory.RETRY_MS - 1);
    write(busy, 100, LIMIT - 4, NOW);
    assertEquals(LIMIT - 4, busy.size());
    assertEquals(4, quiet.size());
    assertTrue(quiet.isKnown(9));
    assertEquals(0, memory.takeForgottenEarly());
  }

  @Test
  void floodOfProducersInOneLogLeavesTheDuplicatesOfAnotherRecognised() {
    write(quiet, 0, 10, NOW - 1_000);
    write(busy, 100, 1_000, NOW);
    assertTrue(quiet.check(plain(0)).isPresent());
    assertTrue(busy.check(plain(1_099)).isPresent());
    assertFalse(busy.isKnown(100));
    assertTrue(quiet.size() + busy.size() <= LIMIT);
    assertEquals(1_000 - busy.size(), memory.takeForgottenEarly());
  }

  @Test
  void leaderRefusesMoreTransactionsThanHalfOfTheLimitUntilOneEnds() {
    LongStream.range(0, LIMIT / 2).forEach(id -> busy.appended(transactional(id), NOW));
    assertEquals(
        ErrorCode.POLICY_VIOLATION,
        assertThrows(ApiException.class, () -> quiet.check(transactional(99))).errorCode());
    assertTrue(quiet.check(plain(99)).isEmpty());
    assertTrue(busy.check(next(Batches.transactional(0, 0, 1, NOW, "v"))).isEmpty());
    busy.appended(abort(0), NOW);
    assertTrue(quiet.check(transactional(99)).isEmpty());
  }

  @Test
  void snapshotOfALargerHeapLoadsWithItsNewestProducersAndItsOpenTransaction() {
    ProducerState large = new ProducerState(new ProducerMemory(10_000));
    large.appended(transactional(7), NOW);
    write(large, 100, 1_000, NOW);
    ProducerState loaded = ProducerState.decode(large.encode(), NOW, memory).orElseThrow();
    assertTrue(loaded.size() <= LIMIT);
    assertEquals(loaded.size(), memory.producers());
    assertTrue(loaded.check(plain(1_099)).isPresent());
    assertEquals(OptionalLong.of(0), loaded.firstUnstableOffset());
  }

  @Test
  void expiredProducersAndReleasedLogsGiveTheirRoomBack() {
    write(quiet, 0, 10, NOW);
    write(busy, 0, 10, NOW);
    quiet.expire(NOW + 1, 1);
    assertEquals(10, memory.producers());
    busy.release();
    assertEquals(0, memory.producers());
  }

  /** Far more transactions are open than the small one would accept as a leader. */
  @Test
  void followerWithASmallHeapSeesTheSameTransactionsAsItsLeader() {
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      ProducerMemory small = new ProducerMemory(LIMIT);
      ProducerState leader = new ProducerState(new ProducerMemory(1_000_000));
      ProducerState follower = new ProducerState(small);
      for (int step = 0; step < 1_000; step++) {
        long producer = random.nextInt(100);
        RecordBatch batch =
            switch (random.nextInt(3)) {
              case 0 -> transactional(producer);
              case 1 -> abort(producer);
              default -> plain(1_000 + step);
            };
        long timestampMs = NOW + step * 10_000L;
        assertEquals(
            leader.appended(batch, timestampMs),
            follower.appended(batch, timestampMs),
            "seed " + seed);
        for (ProducerState state : List.of(leader, follower)) {
          state.onCommitted(nextOffset - 5);
        }
        if (random.nextInt(50) == 0) {
          follower.release();
          follower = ProducerState.decode(follower.encode(), timestampMs, small).orElseThrow();
        }
        assertEquals(leader.firstUnstableOffset(), follower.firstUnstableOffset(), "seed " + seed);
        assertEquals(follower.size(), small.producers(), "seed " + seed);
        assertTrue(follower.size() <= Math.max(LIMIT, leader.openTransactions() + LIMIT / 2));
      }
    }
  }
}
