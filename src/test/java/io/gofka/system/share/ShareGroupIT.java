package io.gofka.system.share;

import static io.gofka.system.ShareQueue.accept;
import static io.gofka.system.ShareQueue.acknowledge;
import static io.gofka.system.ShareQueue.atMost;
import static io.gofka.system.ShareQueue.deliveries;
import static io.gofka.system.ShareQueue.next;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's share consumer on one broker. {@link ShareConsumerIT} has the details. */
class ShareGroupIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(ShareQueue.quick(BrokerSettings.named("share")));

  @Test
  void twoMembersShareOnePartitionAndOnlyTheReleasedRecordComesAgain() throws Exception {
    try (var queue = new ShareQueue(FIXTURE.bootstrap()).create(Map.of())) {
      queue.send("a", "b", "c", "d", "e", "f");
      var first = queue.member(atMost(3));
      var ofFirst = next(first);
      var second = queue.member(atMost(3));
      assertEquals(List.of("a#1", "b#1", "c#1"), deliveries(ofFirst));
      assertEquals(List.of("d#1", "e#1", "f#1"), deliveries(accept(second, 3)));

      var types = Map.of("a", ACCEPT, "b", RELEASE, "c", REJECT);
      acknowledge(first, ofFirst, record -> types.get(record.value()));

      assertEquals(List.of("b#2"), deliveries(accept(second, 1)));
      queue.awaitStartOffset(6);
    }
  }

  @Test
  void deadLetterGoesBackOnceAlsoIfItsRecordWasTooLargeForACopy() throws Exception {
    try (var queue = new ShareQueue(FIXTURE.bootstrap()).create(Map.of())) {
      String dead = "dlq." + queue.name;
      KafkaClients.createTopic(
          queue.admin,
          dead,
          1,
          Map.of("errors.deadletterqueue.group.enable", "true", "max.message.bytes", "1000"));
      queue
          .set("errors.deadletterqueue.topic.name", dead)
          .set("errors.deadletterqueue.copy.record.enable", "true")
          .send("a", "too large".repeat(200));
      var member = queue.member(atMost(2));
      acknowledge(member, next(member), record -> REJECT);
      queue.awaitStartOffset(2);

      for (String expected : List.of("Sent 2 letters back.", "They were sent back earlier.")) {
        var calls = new CommandLineCalls();
        var line =
            List.of(
                "records", "send-back", dead, "--yes", "--timeout=120", "-b", FIXTURE.bootstrap());
        assertEquals(0, calls.run(line), calls.err::toString);
        assertTrue(calls.out.toString().contains(expected), calls.out::toString);
      }
      queue.send("end");
      var arrived = accept(member, 3);
      assertEquals(List.of("a#1", "too large".repeat(200) + "#1", "end#1"), deliveries(arrived));
      assertEquals(List.of(), List.of(arrived.get(0).headers().toArray()));
    }
  }

  @Test
  void releasedRecordWaitsWhileLaterRecordsGoOn() throws Exception {
    try (var queue = new ShareQueue(FIXTURE.bootstrap()).create(Map.of())) {
      queue.set("gofka.share.retry.backoff.ms", "900000").send("a", "b");
      var member = queue.member(atMost(1));
      acknowledge(member, next(member), record -> RELEASE);
      assertEquals(List.of("b#1"), deliveries(accept(member, 1)));

      queue.set("gofka.share.retry.backoff.ms", "300");
      var second = next(member);
      long releasedNs = System.nanoTime();
      acknowledge(member, second, record -> RELEASE);
      assertEquals(List.of("a#3"), deliveries(accept(member, 1)));
      assertTrue(System.nanoTime() - releasedNs > 599_000_000, "the second backoff is doubled");
    }
  }
}
