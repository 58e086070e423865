package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Header;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.Payload;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The direct buffers of large requests. */
class ProduceCallTest {
  private static final int VERSION = 12;

  private final Random random = new Random(1);
  private final TopicQueue topic = new TopicQueue("t", RetryBackoff.UNSET, random);
  private final Batch batch =
      new Batch(
          new PartitionQueue(topic, new TopicPartition("t", 0), RetryBackoff.UNSET, random), 0);
  private final ProduceCall call = new ProduceCall(List.of(batch), Compression.NONE, 1_000);

  private Payload written() {
    batch.number(7, (short) 0, 0);
    var request = (ProduceRequest) call.call().request().apply(VERSION);
    return request.topicData().get(0).partitionData().get(0).records();
  }

  @Test
  void requestWithoutAFrameReleasesItsBatches() {
    batch.add(new TestRecord(0, "t", 0, ProduceCall.MIN_DIRECT_BYTES));
    Payload unsent = written();

    call.releaseUnsent();

    assertThrows(IllegalStateException.class, unsent::part);
  }

  @Test
  void unsentBatchIsReleasedOnce() {
    ByteBuf bytes = Unpooled.buffer().writeByte(1).retain();
    var unsent = new WrittenBatch(bytes);

    unsent.release();
    unsent.release();

    assertEquals(1, bytes.refCnt());
    bytes.release();
  }

  /** A request may time out while the socket still has its frame. */
  @Test
  void batchInAFrameIsLeftToTheSocket() {
    batch.add(new TestRecord(0, "t", 0, ProduceCall.MIN_DIRECT_BYTES));
    ByteBuf sent = (ByteBuf) written().part();

    call.releaseUnsent();

    assertTrue(sent.isDirect());
    assertTrue(sent.release(), "the socket had the only reference");
  }

  /** A reused buffer must not grow. */
  @ParameterizedTest
  @CsvSource({"10, 0", "2, 100"})
  void batchWithLongVarintsFitsItsBuffer(int records, int headersPerRecord) {
    byte[] bytes = new byte[8_192];
    List<Header> headers =
        Collections.nCopies(headersPerRecord, new Header("h".repeat(8_192), bytes));
    for (int i = 0; i < records; i++) {
      long timestampMs = i == 0 ? 0 : Long.MAX_VALUE;
      batch.add(
          new TestRecord(
              i, new EncodedRecord("t", bytes, bytes, headers, 0, Optional.empty(), timestampMs)));
    }

    ByteBuf sent = (ByteBuf) written().part();

    assertTrue(sent.readableBytes() > batch.sizeInBytes(), "it exceeds the usual estimate");
    assertTrue(sent.readableBytes() <= batch.maxSizeInBytes());
    var read = MemoryRecords.readableRecords(sent.nioBuffer()).firstBatch();
    read.ensureValid();
    assertEquals(records, read.countOrNull());
    sent.release();
  }
}
