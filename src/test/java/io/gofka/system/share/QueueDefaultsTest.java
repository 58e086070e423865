package io.gofka.system.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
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
  private static final int DELIVERY_LIMIT = 5;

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

  private void sendAborted(String job) throws Exception {
    var producer = NODE.producer(Map.of("transactional.id", queue.name));
    producer.initTransactions();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>(queue.name, job)).get();
    producer.abortTransaction();
  }

  @CanIgnoreReturnValue
  private static String gofka(String line) {
    var calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + NODE.address();
    assertEquals(0, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
    return calls.out.toString();
  }

  @Test
  void newQueueOfTheClientOrTheCommandGetsTheEarlierJobsUnlessTheyWereAborted() throws Exception {
    sendAborted("aborted");
    queue.send("early");

    try (Gofka kafka = Gofka.connect(NODE.address())) {
      var jobs = kafka.consume(Topic.ofStrings(queue.name)).queue(queue.name + "-2").stream();
      assertEquals("early", Hang.await(jobs.toUni()).item().value());
    }
    gofka("consume %1$s --queue %1$s --limit 1".formatted(queue.name));
    assertTrue(
        queue.startOffsets().get(0) > 1, "the one record that it has printed isn't the first");
  }

  @Test
  void kafkasClientStartsAtTheEndAndGetsNoAbortedJob() throws Exception {
    queue.send("early");
    try (var member = startedMember()) {
      sendAborted("aborted");
      queue.send("late");

      assertEquals(Set.of("late"), accept(member, 1));
    }
  }

  @Test
  void startThatTheGroupSetsHoldsForGofkasClient() throws Exception {
    queue.send("early");
    assertTrue(
        gofka("groups set-queue --backoff 0 " + queue.name).contains("earliest with Gofka's"));
    assertTrue(
        gofka("groups set-queue --from latest " + queue.name).contains("  latest, in topics"));

    try (Gofka kafka = Gofka.connect(NODE.address())) {
      List<String> done = new CopyOnWriteArrayList<>();
      kafka
          .consume(Topic.ofStrings(queue.name))
          .queue(queue.name)
          .startBlocking(job -> done.add(job.value()));
      queue.awaitStartOffset(1);
      queue.send("late");
      queue.awaitStartOffset(2);
      assertEquals(List.of("late"), done);
    }
  }

  @Test
  void handlerIsTriedAgainBeyondTheDeliveryLimit() throws Exception {
    queue.send("a", "b");
    Map<String, Integer> tries = new ConcurrentHashMap<>();

    try (Gofka kafka = Gofka.connect(NODE.address())) {
      kafka
          .consume(Topic.ofStrings(queue.name))
          .queue(queue.name)
          .startBlocking(
              job -> {
                if (tries.merge(job.value(), 1, Integer::sum) <= DELIVERY_LIMIT) {
                  throw new IllegalStateException("the database is away");
                }
              });
      queue.awaitStartOffset(2);
    }

    assertEquals(Map.of("a", DELIVERY_LIMIT + 1, "b", DELIVERY_LIMIT + 1), tries);
  }

  @Test
  void addedPartitionsLoseNoJobWhetherTheWorkerRunsOrNot() throws Exception {
    try (var member = startedMember()) {
      assertEquals(growTo(3), accept(member, 3));
    }
    assertEquals(growTo(6), accept(queue.member(ShareQueue.EXPLICIT), 6));
  }
}
