package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A node's file can't shorten the retention that a protected topic inherits. */
@InCi
class ProtectedDefaultsTest {
  private static final String RETENTION = "kafka.log.retention.ms";
  private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);

  @RegisterExtension final TestNode node = TestNode.inMemory().with(RETENTION, -1).startedByTest();
  @RegisterExtension final TestNode joining = new TestNode().startedByTest();
  @TempDir Path folder;

  private void gofka(String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + node.address();
    assertEquals(0, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
  }

  private void startWithAProtectedTopic() {
    node.start();
    gofka("topics create ledger --partitions 1");
    gofka("configs set broker all gofka.topic.policy.protected.pattern=ledger");
  }

  @Test
  void nodeStartsWithAShorterRetentionOnlyWhileTheProtectionIsLifted() throws Exception {
    startWithAProtectedTopic();
    node.producer(Map.of()).send(new ProducerRecord<>("ledger", 0, 1_000L, "old", "old")).get();
    node.stop();

    String refusal = node.with(RETENTION, "6m").refusedStart();
    assertTrue(refusal.contains("would change from unlimited to 6 minutes"), refusal);
    assertTrue(refusal.contains("unless the node starts with log.retention.ms=-1"), refusal);

    node.with(RETENTION, -1).start();
    try (var consumer = node.consumer(Map.of())) {
      assertEquals(Map.of(LEDGER, 0L), consumer.beginningOffsets(List.of(LEDGER)));
      assertEquals(Map.of(LEDGER, 1L), consumer.endOffsets(List.of(LEDGER)));
    }
    gofka("configs set broker all gofka.topic.policy.unprotected.pattern=ledger");
    node.with(RETENTION, "6m").restart();
    gofka("configs unset broker all gofka.topic.policy.unprotected.pattern");
    node.restart();
  }

  @Test
  void nodeThatStartsWithoutItsRetentionDeletesNothingOfAnUnprotectedTopic() throws Exception {
    node.start();
    gofka("topics create ledger --partitions 1");
    node.producer(Map.of()).send(new ProducerRecord<>("ledger", 0, 1_000L, "old", "old")).get();
    node.stop();

    String refusal = node.without(RETENTION).refusedStart();
    assertTrue(refusal.contains("doesn't set log.retention.ms, unlike at its last"), refusal);
    assertTrue(refusal.contains("set log.retention.ms=604800000"), refusal);

    node.with(RETENTION, -1).start();
    try (var consumer = node.consumer(Map.of())) {
      assertEquals(Map.of(LEDGER, 0L), consumer.beginningOffsets(List.of(LEDGER)));
    }
    node.with(RETENTION, 604_800_000).restart();
    node.without(RETENTION).restart();
  }

  @Test
  void nodeJoinsOnlyWithTheRetentionOfTheOthersAndARefusalKeepsItsCleanStop() throws Exception {
    int port = Ports.free();
    Map<String, String> shared =
        Map.of(
            "server.address", "127.0.0.1",
            "server.cluster.peers", "n1=127.0.0.1:" + port,
            "kafka.broker.session.timeout.ms", "" + Hang.NEVER_MS);
    node.with(shared).with("server.node_id", "n1").with("server.port", port);
    joining.with(shared).with("server.node_id", "n2").with("server.port", Ports.free());
    joining.with("server.data_dir", folder);
    startWithAProtectedTopic();

    String refusal = joining.with("server.roles", "broker").refusedStart();
    assertTrue(refusal.contains("would change from unlimited to 7 days"), refusal);

    joining.with("kafka.log.retention.hours", -1).start().stop();
    String epoch = Files.readString(folder.resolve("clean-stop"));
    assertNotEquals("", epoch);

    joining.with("kafka.log.retention.hours", 1).refusedStart();
    assertEquals(epoch, Files.readString(folder.resolve("clean-stop")));
  }
}
