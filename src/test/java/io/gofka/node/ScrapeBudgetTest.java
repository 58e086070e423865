package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.vertx.core.internal.VertxInternal;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The garbage of a scrape causes collections, which delay all clients. */
@InCi
class ScrapeBudgetTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int GROUPS = 20;
  private static final int PARTITIONS_PER_GROUP = 50;
  private static final long MAX_BYTES_PER_PARTITION = 1_300;

  @RegisterExtension final TestNode node = TestNode.inMemory().with("http.port", 0);

  @Test
  void scrapeAllocatesLittleForEachPartitionThatAGroupReads() throws Exception {
    addGroupWithItsTopic("first");
    long before = bytesOfAScrape("first");
    for (int i = 0; i < GROUPS; i++) {
      addGroupWithItsTopic("more-" + i);
    }
    long bytes =
        (bytesOfAScrape("more-" + (GROUPS - 1)) - before) / (GROUPS * PARTITIONS_PER_GROUP);
    assertTrue(bytes <= MAX_BYTES_PER_PARTITION, bytes + " bytes for each partition");
  }

  private void addGroupWithItsTopic(String name) throws Exception {
    var topic = new NewTopic(name, PARTITIONS_PER_GROUP, (short) 1);
    node.admin().createTopics(List.of(topic)).all().get();
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    for (int i = 0; i < PARTITIONS_PER_GROUP; i++) {
      offsets.put(new TopicPartition(name, i), new OffsetAndMetadata(0));
    }
    node.admin().alterConsumerGroupOffsets(name, offsets).all().get();
  }

  /** The least of several scrapes, because the node's timers allocate, too. */
  private long bytesOfAScrape(String latestGroup) throws Exception {
    String lag = "gofka_group_lag_records{group=\"" + latestGroup + "\"";
    Await.until(lag, () -> node.metric(lag).isPresent());
    long least = Long.MAX_VALUE;
    for (int round = 0; round < 10; round++) {
      long before = bytesOfEventLoops();
      assertEquals(Optional.of(0.0), node.metric(lag));
      least = Math.min(least, bytesOfEventLoops() - before);
    }
    return least;
  }

  private long bytesOfEventLoops() throws ExecutionException, InterruptedException {
    long bytes = 0;
    for (var loop : ((VertxInternal) node.running().vertx()).nettyEventLoopGroup()) {
      bytes += loop.submit(THREADS::getCurrentThreadAllocatedBytes).get();
    }
    return bytes;
  }
}
