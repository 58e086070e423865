package io.gofka.system.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.support.InCi;
import io.gofka.system.ShareQueue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A queue loses no job although neither the node, the topic nor the group has a setting. */
@InCi
class QueueDefaultsTest {
  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  private final ShareQueue queue = new ShareQueue(NODE.address());

  @BeforeEach
  void createTopic() throws Exception {
    queue.admin.createTopics(List.of(new NewTopic(queue.name, 1, (short) 1))).all().get();
  }

  @AfterEach
  void close() {
    queue.close();
  }

  /** A member with Kafka's client, once the group has a start offset. */
  private ShareConsumer<String, String> startedMember() {
    var member = ShareQueue.subscribe(NODE.address(), queue.name, ShareQueue.EXPLICIT);
    Await.until(
        "the group has started",
        () -> member.poll(ShareQueue.POLL).isEmpty() && !queue.startOffsets().isEmpty());
    return member;
  }

  private static Set<String> accept(ShareConsumer<String, String> member, int count) {
    Set<String> jobs = new TreeSet<>();
    ShareQueue.accept(member, count).forEach(job -> jobs.add(job.value()));
    return jobs;
  }

  /** Returns the jobs that it has sent, one to each partition. */
  private Set<String> growTo(int partitions) throws Exception {
    var more = Map.of(queue.name, NewPartitions.increaseTo(partitions));
    queue.admin.createPartitions(more).all().get();
    var producer = NODE.producer(Map.of());
    Set<String> jobs = new TreeSet<>();
    for (int partition = 0; partition < partitions; partition++) {
      String job = partition + " of " + partitions;
      producer.send(new ProducerRecord<>(queue.name, partition, null, job)).get();
      jobs.add(job);
    }
    return jobs;
  }

  @Test
  void addedPartitionsLoseNoJobWhetherTheWorkerRunsOrNot() throws Exception {
    try (var member = startedMember()) {
      assertEquals(growTo(3), accept(member, 3));
    }
    assertEquals(growTo(6), accept(queue.member(ShareQueue.EXPLICIT), 6));
  }
}
