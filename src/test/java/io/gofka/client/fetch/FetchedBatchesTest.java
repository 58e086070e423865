package io.gofka.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.FetchResponse.AbortedTransaction;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a reader gets of fetched batches, and where it stands afterwards. */
class FetchedBatchesTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 3);

  private static FetchedBatches read(Batches log, long from, AbortedTransaction... aborted) {
    return new FetchedBatches(PARTITION, from, log.bytes(), List.of(aborted));
  }

  private static AbortedTransaction aborted(long producerId, long firstOffset) {
    return new AbortedTransaction().producerId(producerId).firstOffset(firstOffset);
  }

  @Test
  void recordsBeforeTheFetchedOffsetAreLeftOut() {
    FetchedBatches fetched = read(new Batches(10).records(5).records(2), 13);
    assertEquals(List.of(13L, 14L, 15L, 16L), Batches.take(fetched::take));
    assertEquals(17, fetched.position());
    assertTrue(fetched.isAtEnd());
  }

  @Test
  void positionIsBehindGapsAndControlRecordsAsSoonAsTheRecordBeforeIsTaken() {
    Batches log =
        new Batches(0)
            .transactional(7, 2)
            .end(7, EndTxnMarker.Type.COMMIT)
            .gap(3)
            .transactional(7, 1)
            .end(7, EndTxnMarker.Type.COMMIT);
    FetchedBatches fetched = read(log, 0);
    fetched.take();
    assertEquals(1, fetched.position());
    fetched.take();
    assertEquals(3, fetched.position());
    assertEquals(6, fetched.take().offset());
    assertEquals(8, fetched.position());
    assertTrue(fetched.isAtEnd());
  }

  /** KIP-98: a producer's next transaction may be committed. */
  @Test
  void onlyRecordsOfAbortedTransactionsAreLeftOut() {
    Batches log =
        new Batches(0)
            .transactional(7, 2) // 0, aborted
            .transactional(8, 1) // 2
            .records(1) // 3
            .end(7, EndTxnMarker.Type.ABORT)
            .transactional(7, 1) // 5, the same producer commits this
            .end(8, EndTxnMarker.Type.COMMIT)
            .end(7, EndTxnMarker.Type.COMMIT)
            .transactional(7, 3) // 8, aborted later
            .records(1); // 11
    FetchedBatches fetched = read(log, 0, aborted(7, 8), aborted(7, 0));
    assertEquals(List.of(2L, 3L, 5L, 11L), Batches.take(fetched::take));
  }

  @Test
  void nothingButAbortedRecordsMovesThePosition() {
    FetchedBatches fetched =
        read(new Batches(0).transactional(7, 4).end(7, EndTxnMarker.Type.ABORT), 0, aborted(7, 0));
    assertTrue(fetched.isAtEnd());
    assertEquals(5, fetched.position());
  }

  @Test
  void lastBatchMayBeIncomplete() {
    Batches log = new Batches(0).records(3).epoch(2).records(3);
    ByteBuf cut = log.bytes();
    cut.writerIndex(cut.writerIndex() - 1);
    FetchedBatches fetched = new FetchedBatches(PARTITION, 0, cut, List.of());
    assertEquals(3, fetched.nextOffset());
    assertEquals(0, fetched.lastEpoch());
    assertEquals(List.of(0L, 1L, 2L), Batches.take(fetched::take));
    assertEquals(6, read(log, 0).nextOffset());
    assertEquals(2, read(log, 0).lastEpoch());
  }

  @Test
  void damagedBatchFailsWithItsPlaceBehindTheRecordsBeforeIt() {
    Batches log = new Batches(0).records(2).records(1);
    ByteBuf bytes = log.bytes().copy();
    int last = bytes.writerIndex() - 2;
    bytes.setByte(last, bytes.getByte(last) + 1);
    FetchedBatches fetched = new FetchedBatches(PARTITION, 0, bytes, List.of());
    assertEquals(0, fetched.take().offset());
    assertEquals(1, fetched.take().offset());
    String message = assertThrows(GofkaException.BadData.class, fetched::take).getMessage();
    assertEquals("t-3 can't be read at offset 2: the checksum of the batch is wrong", message);
  }

  @Test
  void lengthsThatDoNotFitAreADamageEvenIfTheChecksumIsRight() {
    Batches log = new Batches(0).records(1);
    ByteBuf bytes = log.bytes().copy();
    bytes.setByte(RecordBatch.HEADER_BYTES, 126); // The record claims 63 bytes.
    new Resealed(bytes).seal();
    FetchedBatches fetched = new FetchedBatches(PARTITION, 0, bytes, List.of());
    String message = assertThrows(GofkaException.BadData.class, fetched::take).getMessage();
    assertTrue(message.contains("a record of 63 bytes where"), message);
  }

  /** Writes the checksum that fits the content. */
  private record Resealed(ByteBuf bytes) {
    void seal() {
      long crc = new RecordBatch(bytes, 0).computedCrc();
      bytes.setInt(RecordBatch.CRC_AT, (int) crc);
    }
  }
}
