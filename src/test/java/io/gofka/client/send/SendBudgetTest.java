package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Allocated bytes for each record on its way into a Produce request. */
class SendBudgetTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int BATCH_BYTES = 16_384;

  private static long bytesPerRecord(Codec codec, int valueBytes, int batchBytes) {
    Random random = new Random(1);
    TopicQueue topic = new TopicQueue("t", RetryBackoff.UNSET, random);
    var queue = new PartitionQueue(topic, new TopicPartition("t", 0), RetryBackoff.UNSET, random);
    int records = batchBytes / valueBytes;
    long best = Long.MAX_VALUE;
    for (int round = 0; round < 10; round++) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      Batch batch = new Batch(queue, 0);
      for (int i = 0; i < records; i++) {
        batch.add(new TestRecord(i, "t", 0, valueBytes));
      }
      batch.number(7, (short) 0, 0);
      var call = new ProduceCall(List.of(batch), Compression.of(codec), 1_000);
      call.write();
      best = Math.min(best, THREADS.getCurrentThreadAllocatedBytes() - before);
      call.releaseUnsent();
    }
    return best / records;
  }

  /** The value itself, its place in the batch, and with lz4 its place in the compressed batch. */
  @ParameterizedTest
  @CsvSource({"NONE, 100, 440", "NONE, 1024, 2500", "LZ4, 100, 560", "LZ4, 1024, 3600"})
  void recordCostsItsCopiesAndLittleMore(Codec codec, int valueBytes, int budget) {
    long bytes = bytesPerRecord(codec, valueBytes, BATCH_BYTES);
    assertTrue(bytes <= budget, bytes + " bytes for each record");
  }

  @Test
  void largeBatchIsNotWrittenToTheHeap() {
    long overhead = bytesPerRecord(Codec.NONE, 1024, MergeLimit.MAX_BYTES) - 1024;
    assertTrue(overhead <= 250, overhead + " bytes for each record besides its value");
  }
}
