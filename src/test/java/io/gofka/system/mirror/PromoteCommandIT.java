package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** {@code gofka mirror promote} between two single nodes. */
class PromoteCommandIT {
  @Test
  void topicsArePromotedByForceWhenTheSourceIsGone() throws Exception {
    try (var both =
        new MirrorFixture(
            new Side(new GofkaProcess(MirrorFixture.SOURCE.withQuickCompilerOnly())),
            new Side(new GofkaProcess(MirrorFixture.TARGET.withQuickCompilerOnly())))) {
      both.source.createTopic("orders", 2, Map.of());
      var producer = both.source.producer(Map.of("transactional.id", "shop"));
      try {
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", 1, "k", "open")).get();
        both.create("old");
        Await.until(
            "the copy", LIMIT, () -> both.target.read("orders", "read_uncommitted").size() == 1);
        both.source.nodes().get(0).kill();
      } finally {
        producer.close(Duration.ZERO);
      }

      assertFails(
          both.run("promote", "old", "--force", "--topics", "order"), "no topics that match");
      String printed = both.mirror("promote", "old", "--force", "--yes");
      assertEquals(
          """
          The source last answered N ago; 0 records were missing then. Later ones are lost as well.
          Promote 1 topic: orders.
          Aborted 1 open transaction: producer 0, in orders-1 from offset 0.
          1 topic accepts writes.
          """,
          printed.replaceFirst("answered .* ago", "answered N ago"));
      try (var local = both.target.producer(Map.of())) {
        assertEquals(2, local.send(new ProducerRecord<>("orders", 1, "k", "new")).get().offset());
      }
      var committed = both.target.read("orders", "read_committed");
      assertEquals(List.of("new"), committed.stream().map(Side.Seen::value).toList());
      assertTrue(printed.endsWith(both.mirror("promote", "old", "--force")));
    }
  }

  private static void assertFails(ForkedProcess.Result result, String part) {
    assertEquals(1, result.exitCode(), result::all);
    assertTrue(result.all().contains(part), result::all);
  }
}
