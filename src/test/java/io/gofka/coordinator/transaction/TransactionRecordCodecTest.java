package io.gofka.coordinator.transaction;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.WireException;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue.PartitionsSchema;
import org.junit.jupiter.api.Test;

/** Against Kafka's own classes for these records. */
class TransactionRecordCodecTest {
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);
  private static final byte[] KEY =
      MessageUtil.toCoordinatorTypePrefixedBytes(new TransactionLogKey().setTransactionalId("id"));

  private final TransactionRecordCodec codec = new TransactionRecordCodec();

  private final TransactionMetadata ongoing =
      TransactionMetadata.initialized(
              new ProducerIdAndEpoch(7, TransactionMetadata.LAST_EPOCH), Optional.empty(), 900, 10)
          .adding(List.of(new TopicPartition("a", 3), new TopicPartition("a", 1)), 20);

  private static TransactionLogValue kafkasOngoing() {
    return new TransactionLogValue()
        .setProducerId(7)
        .setProducerEpoch(TransactionMetadata.LAST_EPOCH)
        .setTransactionTimeoutMs(900)
        .setTransactionStatus((byte) 1)
        .setTransactionPartitions(
            List.of(new PartitionsSchema().setTopic("a").setPartitionIds(List.of(1, 3))))
        .setTransactionStartTimestampMs(20)
        .setTransactionLastUpdateTimestampMs(20);
  }

  private Optional<TransactionRecord> read(TransactionLogValue value, int version) {
    return codec.read(
        Unpooled.wrappedBuffer(KEY),
        Optional.of(
            Unpooled.wrappedBuffer(MessageUtil.toVersionPrefixedBytes((short) version, value))));
  }

  private byte[] bytes(TransactionMetadata metadata) {
    return ByteBufUtil.getBytes(
        codec.value(HEAP, new TransactionRecord("id", Optional.of(metadata))).orElseThrow());
  }

  @Test
  void recordHasKafkasBytes() {
    TransactionRecord record = new TransactionRecord("id", Optional.of(ongoing));
    assertArrayEquals(KEY, ByteBufUtil.getBytes(codec.key(HEAP, record)));
    assertArrayEquals(
        MessageUtil.toVersionPrefixedBytes((short) 1, kafkasOngoing()), bytes(ongoing));
    assertEquals(Optional.of(record), read(kafkasOngoing(), 0));
    assertEquals(Optional.of(record), read(kafkasOngoing(), 1));
  }

  @Test
  void kafkaReadsARecordWithOurOwnField() {
    TransactionMetadata ended =
        ongoing.endingWithNextEpoch(EndTxnMarker.Type.COMMIT, OptionalLong.of(8), 30).completed(40);
    ByteBuffer bytes = ByteBuffer.wrap(bytes(ended));
    short version = bytes.getShort();

    var read = new TransactionLogValue(new ByteBufferAccessor(bytes), version);
    assertEquals(
        List.of(8L, 7L, (byte) 4, (short) 2),
        List.of(
            read.producerId(),
            read.previousProducerId(),
            read.transactionStatus(),
            read.clientTransactionVersion()));
  }

  @Test
  void unknownStateIsUnreadable() {
    assertThrows(
        WireException.class, () -> read(kafkasOngoing().setTransactionStatus((byte) 9), 1));
  }
}
