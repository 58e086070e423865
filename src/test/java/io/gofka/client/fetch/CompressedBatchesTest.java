package io.gofka.client.fetch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gofka.common.TopicPartition;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Batches of Kafka's producer whose records cross the blocks of a codec. */
class CompressedBatchesTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 0);
  private static final int PARTITIONS = 12;
  private static final int RECORDS = 400;

  /** Runs of noise, which lz4 stores uncompressed, alternate with runs of repeated bytes. */
  private static List<byte[]> values(Random random) {
    List<byte[]> values = new ArrayList<>();
    for (int i = 0; i < RECORDS; i++) {
      byte[] value = new byte[random.nextInt(i % 97 == 0 ? 200_000 : 2_000)];
      if (i / 100 % 2 == 1) {
        Arrays.fill(value, (byte) random.nextInt());
      } else {
        random.nextBytes(value);
      }
      values.add(value);
    }
    return values;
  }

  @ParameterizedTest
  @EnumSource(CompressionType.class)
  void batchesThatAreReadInTurnKeepTheirOwnRecords(CompressionType codec) {
    Random random = new Random(3);
    List<List<byte[]>> sent = new ArrayList<>();
    List<FetchedBatches> fetched = new ArrayList<>();
    for (int i = 0; i < PARTITIONS; i++) {
      sent.add(values(random));
      ByteBuf log = new Batches(0).ofKafka(codec, sent.get(i)).bytes();
      fetched.add(new FetchedBatches(PARTITION, 0, log, List.of()));
    }

    for (int offset = 0; offset < RECORDS; offset++) {
      for (int i = 0; i < PARTITIONS; i++) {
        assertArrayEquals(sent.get(i).get(offset), fetched.get(i).take().value());
      }
    }
    fetched.forEach(batches -> assertNull(batches.take()));
  }

  @ParameterizedTest
  @EnumSource(CompressionType.class)
  void readingLeavesTheFetchedBytesUnchanged(CompressionType codec) {
    ByteBuf log = new Batches(0).ofKafka(codec, values(new Random(5))).bytes();
    byte[] before = ByteBufUtil.getBytes(log);

    FetchedBatches fetched = new FetchedBatches(PARTITION, 0, log, List.of());
    for (int offset = 0; offset < RECORDS; offset++) {
      assertEquals(offset, fetched.take().offset());
    }

    assertArrayEquals(before, ByteBufUtil.getBytes(log));
  }
}
