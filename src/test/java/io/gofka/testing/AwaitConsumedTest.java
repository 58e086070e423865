package io.gofka.testing;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

@GofkaTest
class AwaitConsumedTest {
  @Test
  void testWaitsUntilAGroupHasCommittedAllRecords(
      GofkaCluster cluster, @FreshTopic(partitions = 2) String orders) throws Exception {
    cluster.send(orders, "a", "1"); // The other partition stays empty, and without an offset.
    TopicPartition partition =
        new TopicPartition(orders, cluster.records(orders).get(0).partition());
    CompletableFuture<Void> consumed =
        CompletableFuture.runAsync(() -> cluster.awaitConsumed("billing", orders));
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
      commit(admin, partition, 0);
      assertThrows(TimeoutException.class, () -> consumed.get(100, TimeUnit.MILLISECONDS));
      commit(admin, partition, 1);
    }
    consumed.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static void commit(Admin admin, TopicPartition partition, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets("billing", Map.of(partition, new OffsetAndMetadata(offset)))
        .all()
        .get();
  }
}
