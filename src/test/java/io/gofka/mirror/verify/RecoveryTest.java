package io.gofka.mirror.verify;

import static io.gofka.mirror.verify.Recovery.Action.APPEND;
import static io.gofka.mirror.verify.Recovery.Action.REFUSE;
import static io.gofka.mirror.verify.Recovery.Action.SKIP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.common.Uuids;
import io.gofka.mirror.verify.Recovery.Action;
import io.gofka.mirror.verify.Recovery.Plan;
import io.gofka.mirror.verify.Recovery.Promoted;
import io.gofka.mirror.verify.Recovery.Stopped;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Records without a producer id, written to both nodes, stand for a mirror's copies. */
@InCi
class RecoveryTest {
  private static final long NOW_MS = System.currentTimeMillis();
  private static final long DAY_MS = Duration.ofDays(1).toMillis();
  private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");

  @RegisterExtension static final TestNode SOURCE = TestNode.inMemory();

  @RegisterExtension
  static final TestNode HERE =
      TestNode.inMemory().with("kafka.transaction.state.log.num.partitions", 1);

  @Test
  void recordsThatRetentionHasPassedNeedAChoice() throws Exception {
    createWithACopy("aged", Map.of(), 1, Map.of("retention.ms", "" + DAY_MS));
    send(SOURCE, "aged", NOW_MS - 2 * DAY_MS, "old");
    send(SOURCE, "aged", NOW_MS, "new");

    assertRefused("aged", "aged has 1 record that retention has passed here");
    Plan skipping = recover("aged", SKIP);
    assertEquals(List.of(2L), firstOffsets(skipping));
    assertTrue(skipping.notes().get(0).startsWith("aged: left out 1 record"));
    assertEquals(List.of(1L), firstOffsets(recover("aged", APPEND)));
    assertTrue(recover("aged", REFUSE).isEmpty());
  }

  @Test
  void runAfterTheDeletionOfRecoveredRecordsIsRefused() throws Exception {
    createWithACopy("cut", Map.of(), 1, Map.of());
    for (int i = 0; i < 4; i++) {
      send(SOURCE, "cut", NOW_MS, "uncopied");
    }
    deleteBefore(SOURCE, "cut", 4);
    assertEquals(List.of(4L), firstOffsets(recover("cut", REFUSE)));
    var end = Map.of(new TopicPartition("cut", 0), OffsetSpec.latest());
    Await.until(
        "the marker is written",
        () -> HERE.admin().listOffsets(end).all().get().values().iterator().next().offset() == 3);
    deleteBefore(HERE, "cut", 3);

    assertRefused("cut", "an earlier run may have appended 1 missing record");
  }

  @Test
  void compactedTopicWithMorePartitionsHereIsRefusedIfRecordsAreMissing() throws Exception {
    createWithACopy("grown", COMPACTED, 2, COMPACTED);
    assertTrue(recover("grown", REFUSE).isEmpty());

    send(SOURCE, "grown", NOW_MS, "uncopied");

    assertRefused("grown", "The compacted grown has 2 partitions here, and 1 at the source");
  }

  @Test
  void failureNamesTheLimitOnTimestamps() throws Exception {
    createWithACopy("strict", Map.of(), 1, Map.of("message.timestamp.before.max.ms", "" + DAY_MS));
    send(SOURCE, "strict", NOW_MS - 2 * DAY_MS, "old");

    String failure =
        assertThrows(GofkaException.class, () -> recover("strict", REFUSE)).getMessage();

    assertTrue(failure.contains("message.timestamp.before.max.ms"), failure);
  }

  @Test
  void settingsOfTheSourcesRegistryAreNamedAsLeftOut() throws Exception {
    createWithACopy("_schemas", COMPACTED, 1, COMPACTED);
    send(SOURCE, "_schemas", NOW_MS, "{\"keytype\":\"CONFIG\",\"subject\":\"s\",\"magic\":0}");
    send(SOURCE, "_schemas", NOW_MS, "{\"keytype\":\"NOOP\",\"magic\":0}");

    String notes = recover("_schemas", REFUSE).notes().toString();

    assertTrue(notes.contains("_schemas: left out 1 record with settings"), notes);
  }

  private static void createWithACopy(
      String topic, Map<String, String> atSource, int partitionsHere, Map<String, String> here)
      throws Exception {
    create(SOURCE, new NewTopic(topic, 1, (short) 1).configs(atSource));
    create(HERE, new NewTopic(topic, partitionsHere, (short) 1).configs(here));
    send(SOURCE, topic, NOW_MS, "copied");
    send(HERE, topic, NOW_MS, "copied");
  }

  private static void create(TestNode node, NewTopic topic) throws Exception {
    node.admin().createTopics(List.of(topic)).all().get();
  }

  private static void send(TestNode node, String topic, long timestampMs, String key)
      throws Exception {
    try (var producer = node.producer(Map.of("enable.idempotence", false))) {
      producer.send(new ProducerRecord<>(topic, 0, timestampMs, key, "{}")).get();
    }
  }

  private static void deleteBefore(TestNode node, String topic, long offset) throws Exception {
    var records = Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset));
    node.admin().deleteRecords(records).all().get();
  }

  private static Plan recover(String topic, Action oldRecords) {
    try (Gofka source = Gofka.connect(SOURCE.address());
        Gofka here = Gofka.connect(HERE.address());
        var recovery = new Recovery(source, here, Hang.LIMIT.toMillis())) {
      recovery.fenceEarlierRuns();
      var promoted = new Promoted(Uuids.ZERO, OptionalLong.empty());
      Plan plan = recovery.plan(Map.of(topic, promoted), REFUSE, oldRecords);
      recovery.carryOut(plan);
      return plan;
    }
  }

  private static void assertRefused(String topic, String part) {
    String refusal = assertThrows(Stopped.class, () -> recover(topic, REFUSE)).getMessage();
    assertTrue(refusal.contains(part), refusal);
  }

  private static List<Long> firstOffsets(Plan plan) {
    return plan.gaps().stream().map(Recovery.Gap::firstOffset).toList();
  }
}
