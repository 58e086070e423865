package io.gofka.protocol.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.gofka.support.Amount;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whatever a producer sends: what is accepted, Kafka's own reader gets completely, each record at
 * an offset of its own, and the header says the time of the latest.
 */
class ProducedBatchesTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final int ROUNDS = Amount.rounds(500, 2_000);

  private static final RecordRules RULES =
      new RecordRules(
          1 << 20,
          Integer.MAX_VALUE,
          false,
          TimestampType.CREATE_TIME,
          Long.MAX_VALUE,
          Long.MAX_VALUE,
          Optional.empty());

  // ---- as a broker takes it

  /** What is stored of a batch; released by the caller. */
  private static ByteBuf store(ByteBuf records) throws RecordsRefusedException {
    RecordBatch batch = BatchValidator.singleBatch(records);
    BatchValidator.checkHeader(batch, RULES);
    CheckedRecords found = BatchValidator.checkRecords(batch, RULES, NOW);
    if (found.inOrder()) {
      batch.correct(found.maxTimestampMs());
      return records.retain();
    }
    return Recompressor.recompress(
        batch,
        found,
        Compression.of(batch.codec().orElseThrow()),
        RULES.maxMessageBytes(),
        UnpooledByteBufAllocator.DEFAULT);
  }

  /** The timestamps of all records, as a consumer reads them. */
  private static List<Long> consume(ByteBuf stored) {
    MutableRecordBatch batch =
        MemoryRecords.readableRecords(stored.nioBuffer()).batches().iterator().next();
    batch.ensureValid();
    List<Long> timestamps = new ArrayList<>();
    try (var records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
      while (records.hasNext()) {
        var record = records.next();
        assertEquals(timestamps.size(), record.offset());
        timestamps.add(record.timestamp());
      }
    }
    assertEquals(batch.countOrNull(), timestamps.size());
    assertEquals(
        Math.max(-1, timestamps.stream().mapToLong(Long::longValue).max().orElseThrow()),
        batch.maxTimestamp());
    return timestamps;
  }

  // ---- batches

  private static SimpleRecord[] records(Random random) {
    SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(5)];
    for (int i = 0; i < records.length; i++) {
      byte[] value = new byte[random.nextInt(random.nextInt(20) == 0 ? 100_000 : 100)];
      Header[] headers = new Header[random.nextInt(3)];
      for (int h = 0; h < headers.length; h++) {
        headers[h] = new RecordHeader("h" + h, random.nextBoolean() ? null : new byte[h]);
      }
      records[i] =
          new SimpleRecord(
              NOW + random.nextInt(1000),
              random.nextBoolean() ? null : new byte[] {1, 2},
              random.nextInt(5) == 0 ? null : value,
              headers);
    }
    return records;
  }

  private static ByteBuf plain(Random random) {
    return Unpooled.wrappedBuffer(
        MemoryRecords.withRecords(
                org.apache.kafka.common.compress.Compression.NONE, records(random))
            .buffer());
  }

  /** The batch in another codec, its header as it is, its CRC right. */
  private static ByteBuf compressed(ByteBuf plain, Codec codec) throws IOException {
    ByteBuf batch = Unpooled.buffer();
    batch.writeBytes(plain, 0, RecordBatch.HEADER_BYTES);
    try (OutputStream deflating = Compression.of(codec).deflating(new ByteBufOutputStream(batch))) {
      plain.getBytes(
          RecordBatch.HEADER_BYTES, deflating, plain.readableBytes() - RecordBatch.HEADER_BYTES);
    }
    batch.setShort(RecordBatch.ATTRIBUTES_AT, codec.id());
    return sealed(batch);
  }

  private static ByteBuf sealed(ByteBuf batch) {
    batch.setInt(RecordBatch.LENGTH_AT, batch.readableBytes() - RecordBatch.LOG_OVERHEAD_BYTES);
    new RecordBatch(batch, 0).updateCrc();
    return batch;
  }

  /** In memory as a connection's frames are. */
  private static ByteBuf direct(ByteBuf heap) {
    return Unpooled.directBuffer(heap.readableBytes()).writeBytes(heap);
  }

  /** Changes some bytes behind the header, most of them where lengths and offsets stand. */
  private static void damage(ByteBuf batch, Random random) {
    int size = batch.readableBytes() - RecordBatch.HEADER_BYTES;
    for (int i = random.nextInt(3); i >= 0 && size > 0; i--) {
      int at =
          RecordBatch.HEADER_BYTES
              + random.nextInt(random.nextBoolean() ? size : Math.min(size, 12));
      batch.setByte(at, random.nextBoolean() ? random.nextInt() : batch.getByte(at) ^ 2);
    }
    if (random.nextInt(10) == 0) {
      batch.writerIndex(batch.writerIndex() - random.nextInt(size + 1));
    } else if (random.nextInt(10) == 0) {
      batch.writeZero(1 + random.nextInt(8));
    }
  }

  private record Tally(int accepted, int refused) {}

  private interface Maker {
    ByteBuf make(Random random) throws IOException;
  }

  private static Tally sendAll(long seed, Maker maker) throws IOException {
    int accepted = 0;
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      ByteBuf made = maker.make(random);
      ByteBuf batch = random.nextInt(10) == 0 ? made : direct(made);
      try {
        ByteBuf stored = store(batch);
        accepted++;
        try {
          consume(stored);
        } catch (RuntimeException | AssertionError unread) {
          throw new AssertionError("accepted, but not read; seed " + (seed + round), unread);
        } finally {
          stored.release();
        }
      } catch (RecordsRefusedException refused) {
        assertEquals(ErrorCode.INVALID_RECORD, refused.errorCode());
      } finally {
        batch.release();
      }
    }
    return new Tally(accepted, ROUNDS - accepted);
  }

  @ParameterizedTest
  @EnumSource
  void whatClientsMakeIsAccepted(Codec codec) throws IOException {
    assertEquals(
        new Tally(ROUNDS, 0), sendAll(1_000_000, random -> compressed(plain(random), codec)));
  }

  @ParameterizedTest
  @EnumSource
  void consumersReadWhatIsAcceptedOfDamagedRecords(Codec codec) throws IOException {
    Tally tally =
        sendAll(
            2_000_000,
            random -> {
              ByteBuf plain = Unpooled.copiedBuffer(plain(random));
              damage(plain, random);
              return compressed(plain, codec);
            });
    assertTrue(tally.accepted() > ROUNDS / 100 && tally.refused() > ROUNDS / 10, tally.toString());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void consumersReadWhatIsAcceptedOfDamagedPayloads(Codec codec) throws IOException {
    Tally tally =
        sendAll(
            3_000_000,
            random -> {
              ByteBuf batch = compressed(plain(random), codec);
              damage(batch, random);
              return sealed(batch);
            });
    assertTrue(tally.refused() > ROUNDS / 10, tally.toString());
  }

  @ParameterizedTest
  @EnumSource
  void offsetsAndTimesAreTakenFromTheRecords(Codec codec) throws Exception {
    Random random = new Random(9);
    for (int round = 0; round < 200; round++) {
      // As KafkaEx numbers its records, and as Sarama leaves the time.
      SimpleRecord[] records = records(random);
      ByteBuf plain = Unpooled.buffer();
      List<Long> timestamps = new ArrayList<>();
      plain.writeZero(RecordBatch.HEADER_BYTES);
      for (SimpleRecord record : records) {
        MemoryRecords single =
            MemoryRecords.withRecords(
                org.apache.kafka.common.compress.Compression.NONE,
                new SimpleRecord(NOW, record.key(), record.value(), record.headers()));
        plain.writeBytes(single.buffer().position(RecordBatch.HEADER_BYTES));
        timestamps.add(NOW);
      }
      ByteBuf header = plain(new Random(round));
      plain.setBytes(0, header, 0, RecordBatch.HEADER_BYTES);
      plain.setInt(RecordBatch.LAST_OFFSET_DELTA_AT, records.length - 1);
      plain.setInt(RecordBatch.RECORDS_COUNT_AT, records.length);
      plain.setLong(RecordBatch.BASE_TIMESTAMP_AT, NOW);
      plain.setLong(RecordBatch.MAX_TIMESTAMP_AT, -1);
      ByteBuf batch = compressed(plain, codec);
      ByteBuf stored = store(batch);
      assertEquals(timestamps, consume(stored));
      stored.release();
      batch.release();
    }
  }

  @Test
  void recordThatCanNotBeReadIsNamed() throws IOException {
    ByteBuf plain = Unpooled.copiedBuffer(plain(new Random(1)));
    plain.writerIndex(plain.writerIndex() - 1);
    int last = plain.getInt(RecordBatch.RECORDS_COUNT_AT) - 1;
    for (Codec codec : Codec.values()) {
      ByteBuf batch = compressed(plain, codec);
      try {
        store(batch);
        throw new AssertionError("accepted");
      } catch (RecordsRefusedException refused) {
        assertEquals(ErrorCode.INVALID_RECORD, refused.errorCode());
        assertEquals(
            List.of(last), refused.faults().stream().map(each -> each.batchIndex()).toList());
      }
      batch.release();
    }
  }
}
