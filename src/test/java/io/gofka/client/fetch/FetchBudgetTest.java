package io.gofka.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.common.TopicPartition;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Allocated bytes for each record that is taken from a Fetch response. */
class FetchBudgetTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final TopicPartition PARTITION = new TopicPartition("t", 0);
  private static final int BATCHES = 10;
  private static final int MAX_OVERHEAD_BYTES = 120;

  /** Before compression; lz4 makes about the default {@code batch.size} of it. */
  private static final int BATCH_BYTES = 40_000;

  private static List<byte[]> values(int valueBytes, int batchBytes) {
    Random random = new Random(1);
    List<byte[]> values = new ArrayList<>();
    for (int i = 0; i < batchBytes / valueBytes; i++) {
      byte[] value = new byte[valueBytes];
      for (int at = 0; at < valueBytes / 3; at++) {
        value[at] = (byte) random.nextInt();
      }
      values.add(value);
    }
    return values;
  }

  private static long bytesPerRecord(CompressionType codec, int valueBytes, int batchBytes) {
    Batches log = new Batches(0);
    for (int i = 0; i < BATCHES; i++) {
      log.ofKafka(codec, values(valueBytes, batchBytes));
    }
    long best = Long.MAX_VALUE;
    for (int round = 0; round < 10; round++) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      FetchedBatches fetched = new FetchedBatches(PARTITION, 0, log.bytes(), List.of());
      long taken = 0;
      while (fetched.take() != null) {
        taken++;
      }
      best = Math.min(best, THREADS.getCurrentThreadAllocatedBytes() - before);
      assertEquals(log.nextOffset(), taken);
    }
    return best / log.nextOffset();
  }

  @Test
  void laterBlocksOfALargeBatchAreReadInPlace() {
    long overhead = bytesPerRecord(CompressionType.LZ4, 1024, 250_000) - 1024;
    assertTrue(
        overhead <= MAX_OVERHEAD_BYTES, overhead + " bytes for each record besides its value");
  }

  @ParameterizedTest
  @CsvSource({"NONE, 100", "NONE, 1024", "LZ4, 100", "LZ4, 1024"})
  void recordCostsOneCopyOfItsValueAndLittleMore(CompressionType codec, int valueBytes) {
    long overhead = bytesPerRecord(codec, valueBytes, BATCH_BYTES) - valueBytes;
    assertTrue(
        overhead <= MAX_OVERHEAD_BYTES, overhead + " bytes for each record besides its value");
  }
}
