package io.gofka.cli.group;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Gofka;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Queues with {@code gofka} and Gofka's client alone. Each topic has the name of its queue. */
@InLongRuns
class QueueCommandsTest {
  @RegisterExtension
  static final TestNode NODE =
      TestNode.inMemory()
          .with("http.port", 0)
          .with("kafka.group.share.min.heartbeat.interval.ms", 100)
          .with("kafka.group.share.heartbeat.interval.ms", 100)
          .with("kafka.group.share.assignment.interval.ms", 0)
          .with("kafka.group.share.max.record.lock.duration.ms", 3_600_000)
          .with("kafka.group.share.record.lock.duration.ms", 3_600_000)
          .with("kafka.share.coordinator.state.topic.num.partitions", 1);

  /** Returns the standard output and the standard error. */
  @CanIgnoreReturnValue
  private static String gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + NODE.address();
    assertEquals(exitCode, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
    return calls.out + "" + calls.err;
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private static void fill(String topic, int records, IntFunction<String> key) {
    gofka(0, "topics create --partitions 1 " + topic);
    var producer = NODE.producer(Map.of("linger.ms", "100"));
    for (int i = 0; i < records; i++) {
      var _ = producer.send(new ProducerRecord<>(topic, key.apply(i), "" + i));
    }
    producer.flush();
  }

  @Test
  void oneCommandSetsUpAQueueWhoseDeadLettersArrive() {
    fill("mail", 2, any -> "ann");
    assertEquals(
        List.of(
            "Queue 'mail' is set up.",
            "Start:        1 hour ago, in topics that it hasn't read",
            "Key order:    on",
            "Backoff:      10 seconds, doubling up to 15 minutes",
            "Deliveries:   at most 3",
            "Dead letters: dlq.mail",
            "The group appears in 'gofka groups' when its first member joins."),
        gofka(
                0,
                "groups set-queue mail --from 1h --key-order --backoff 10s --delivery-limit 3"
                    + " --dead-letters dlq.mail")
            .lines()
            .toList());

    try (var member = ShareQueue.subscribe(NODE.address(), "mail", ShareQueue.EXPLICIT)) {
      var first = ShareQueue.next(member);
      assertEquals(List.of("0#1"), ShareQueue.deliveries(first));
      ShareQueue.acknowledge(member, first, record -> AcknowledgeType.REJECT);
      assertEquals(List.of("1#1"), ShareQueue.deliveries(ShareQueue.accept(member, 1)));
    }
    var letters = NODE.consumer(Map.of("auto.offset.reset", "earliest"));
    letters.assign(List.of(new TopicPartition("dlq.mail", 0)));
    assertEquals("ann", letters.poll(LIMIT).iterator().next().key());

    assertFalse(gofka(0, "groups set-queue mail --no-key-order").contains("first member"));
    String shown = gofka(0, "groups mail");
    assertHas("Key order:    off", shown);
    assertHas("Deliveries:   at most 3", shown);
    assertFalse(shown.contains("that topic"), shown);

    gofka(0, "configs set group mail errors.deadletterqueue.topic.name=dlq.other");
    assertHas("dlq.other; that topic doesn't exist", gofka(0, "groups mail"));
    gofka(0, "topics create dlq.other");
    assertHas("dlq.other; that topic lacks errors.", gofka(0, "groups mail"));
  }

  @Test
  void backoffAboveTheLongestPauseRaisesThatPause() {
    assertHas("1 hour, doubling up to 1 hour", gofka(0, "groups set-queue slow --backoff 1h"));
  }

  @Test
  void existingTopicIsOpenedForDeadLetters() {
    gofka(0, "topics create dlq.old");
    gofka(0, "groups set-queue old --dead-letters dlq.old");
    assertHas("errors.deadletterqueue.group.enable", gofka(0, "configs topic dlq.old"));
  }

  @Test
  void mistakesAreRefusedAndLeaveNothing() throws Exception {
    assertHas("at least one of", gofka(2, "groups set-queue wrong"));
    assertHas("gofka groups reset", gofka(2, "groups set-queue wrong --from 4711"));
    assertHas("with its unit", gofka(2, "groups set-queue wrong --backoff 10"));
    assertHas("from 2", gofka(2, "groups set-queue wrong --delivery-limit 1"));
    assertHas("'dlq.'", gofka(1, "groups set-queue wrong --dead-letters letters"));
    assertFalse(NODE.admin().listTopics().names().get().contains("letters"));
    assertHas("or --filter", gofka(2, "consume jobs --queue wrong --filter offset=1"));

    fill("bills", 1, any -> null);
    var offsets = Map.of(new TopicPartition("bills", 0), new OffsetAndMetadata(0));
    NODE.admin().alterConsumerGroupOffsets("bills", offsets).all().get();
    assertHas("is a classic group", gofka(1, "groups set-queue bills --key-order"));
  }

  @Test
  void stoppedPartitionIsCountedAndNamedWithItsKey() {
    fill("orders", 31_000, offset -> offset == 0 ? "other" : "stuck");
    gofka(0, "groups set-queue orders --from earliest --key-order");
    try (var holder = ShareQueue.subscribe(NODE.address(), "orders", ShareQueue.EXPLICIT);
        var idle = ShareQueue.subscribe(NODE.address(), "orders", ShareQueue.EXPLICIT)) {
      assertEquals(List.of("0#1", "1#1"), ShareQueue.deliveries(ShareQueue.next(holder)));
      Await.until(
          "the partition is stopped",
          () ->
              idle.poll(ShareQueue.POLL).isEmpty()
                  && NODE.metric("gofka_share_stopped_partitions").equals(Optional.of(1.0)));

      assertHas(
          "orders-0 delivers no further keys. Offset 1 with the key 'stuck' holds back",
          gofka(0, "groups orders"));
      JsonObject queue =
          new JsonObject(gofka(0, "groups orders --json"))
              .getJsonArray("groups")
              .getJsonObject(0)
              .getJsonObject("queue");
      assertTrue(queue.getJsonObject("settings").getBoolean("keyOrder"));
      assertEquals("stuck", queue.getJsonArray("stopped").getJsonObject(0).getString("key"));
    }
  }

  @Test
  void clientWithManyHandlersKeepsEachKeysOrderAlsoAfterFailures() {
    int records = 300;
    int keys = 3;
    fill("tasks", records, offset -> "" + offset % keys);
    gofka(0, "groups set-queue tasks --from earliest --key-order");
    List<Integer> done = new CopyOnWriteArrayList<>();
    Set<Integer> failed = ConcurrentHashMap.newKeySet();
    try (Gofka kafka = Gofka.connect(NODE.address())) {
      RunningConsumer consumer =
          kafka
              .consume(Topic.ofStrings("tasks"))
              .queue("tasks")
              .concurrency(16)
              .start(
                  record -> {
                    int task = Integer.parseInt(record.value());
                    if (task % 100 == 0 && failed.add(task)) {
                      return Uni.createFrom().failure(new IllegalStateException("first try"));
                    }
                    done.add(task);
                    return Uni.createFrom().voidItem();
                  });
      Await.until("all tasks are done", () -> done.size() == records);
      consumer.close();
    }
    for (int each = 0; each < keys; each++) {
      int key = each;
      assertEquals(
          IntStream.range(0, records).filter(task -> task % keys == key).boxed().toList(),
          done.stream().filter(task -> task % keys == key).toList());
    }
  }
}
