package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.support.InCi;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a node's event loops may use for a produce request with 100 records of 1 KB. */
@InCi
class ProduceBudgetTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final TopicPartition PARTITION = new TopicPartition("budget", 0);
  private static final int REQUESTS = 20;

  /** Linux keeps 15 characters of a thread's name. */
  private static final String LOOP = "vert.x-eventloo";

  @RegisterExtension final TestNode node = new TestNode();

  @Test
  void recordsAreNotCopiedToTheHeap() throws Exception {
    double bytes = leastPerRequest(ProduceBudgetTest::allocatedBytes);
    assertTrue(bytes > 0 && bytes < 24_000, bytes + " bytes");
  }

  @Test
  @Needs(Need.LINUX)
  void requestNeedsOneWriteAndNoReadOfAFile() throws Exception {
    double calls = leastPerRequest(ProduceBudgetTest::readsAndWrites);
    assertTrue(calls < 1.5, calls + " system calls");
  }

  /** The least of several rounds, because timers run on the same loops. */
  private double leastPerRequest(Callable<Long> counter) throws Exception {
    var records = new SimpleRecord[100];
    Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), new byte[1_000]));
    MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, records);
    node.admin().createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 1))).all().get();
    long least = Long.MAX_VALUE;
    try (var client = new WireClient(node.address())) {
      Await.until("the partition is led", () -> client.produce(PARTITION, batch).errorCode() == 0);
      for (int round = 0; round < 10; round++) {
        long before = counter.call();
        for (int request = 0; request < REQUESTS; request++) {
          assertEquals(0, client.produce(PARTITION, batch).errorCode());
        }
        least = Math.min(least, counter.call() - before);
      }
    }
    return (double) least / REQUESTS;
  }

  private static long allocatedBytes() {
    return Arrays.stream(THREADS.getThreadInfo(THREADS.getAllThreadIds()))
        .filter(thread -> thread != null && thread.getThreadName().startsWith(LOOP))
        .mapToLong(thread -> THREADS.getThreadAllocatedBytes(thread.getThreadId()))
        .sum();
  }

  /** Linux counts {@code read}, {@code write} and their variants, but not a socket's own calls. */
  private static long readsAndWrites() throws IOException {
    long calls = 0;
    try (var threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
      for (Path thread : threads) {
        calls += readsAndWritesOfLoop(thread);
      }
    }
    assertTrue(calls > 0, "no event loop was found");
    return calls;
  }

  private static long readsAndWritesOfLoop(Path thread) {
    try {
      if (!Files.readString(thread.resolve("comm")).startsWith(LOOP)) {
        return 0;
      }
      return Files.readAllLines(thread.resolve("io")).stream()
          .filter(line -> line.startsWith("sysc"))
          .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
          .sum();
    } catch (IOException ended) {
      return 0;
    }
  }
}
