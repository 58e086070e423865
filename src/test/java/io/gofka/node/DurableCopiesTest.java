package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Mirrors and backups without options, into a cluster whose defaults are less strict. */
@InCi
class DurableCopiesTest {
  private static final List<String> TOPICS = List.of("own", "__connect-offsets");

  @RegisterExtension
  final TestNode source = TestNode.inMemory().with("kafka.min.insync.replicas", 3);

  @RegisterExtension
  final TestNode target =
      TestNode.inMemory()
          .with("kafka.gofka.durability", "os")
          .with("kafka.unclean.leader.election.enable", true);

  private static void gofka(TestNode node, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + node.address();
    assertEquals(0, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
  }

  private static long send(TestNode node, String topic) throws Exception {
    try (var producer = node.producer(Map.of())) {
      return producer.send(new ProducerRecord<>(topic, "key", "value")).get().offset();
    }
  }

  @BeforeEach
  void fill() throws Exception {
    gofka(source, "topics create own -p 1 -c min.insync.replicas=4");
    gofka(source, "topics create __connect-offsets -p 1 -c cleanup.policy=compact");
    for (String topic : TOPICS) {
      send(source, topic);
    }
  }

  private List<String> durability(String topic) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var config = target.admin().describeConfigs(List.of(resource)).all().get().get(resource);
    return Stream.of("min.insync.replicas", "gofka.durability", "unclean.leader.election.enable")
        .map(name -> config.get(name).value())
        .toList();
  }

  private void assertCopiesAreAsStrictAndTakeRecords() throws Exception {
    assertEquals(List.of("4", "fsync", "false"), durability("own"));
    assertEquals(List.of("3", "fsync", "false"), durability("__connect-offsets"));
    for (String topic : TOPICS) {
      assertEquals(1, send(target, topic));
    }
  }

  private boolean isCopied(String topic) throws Exception {
    var partition = new TopicPartition(topic, 0);
    var latest = Map.of(partition, OffsetSpec.latest());
    return target.admin().listTopics().names().get().contains(topic)
        && target.admin().listOffsets(latest).partitionResult(partition).get().offset() == 1;
  }

  @Test
  void promotedTopicsKeepTheStricterSettingsAndRecoverTheirLastRecords() throws Exception {
    gofka(target, "mirror create old --source " + source.address());
    for (String topic : TOPICS) {
      Await.until("the copy of " + topic, () -> isCopied(topic));
    }
    gofka(target, "mirror promote old --force --yes");
    assertCopiesAreAsStrictAndTakeRecords();

    try (var producer = source.producer(Map.of())) {
      producer.send(new ProducerRecord<>("__connect-offsets", "late", "value")).get();
    }
    gofka(target, "mirror recover old --yes --strict");
  }

  @Test
  void restoredTopicsKeepTheStricterSettings(@TempDir Path folder) throws Exception {
    gofka(source, "backup run " + folder);
    gofka(target, "backup restore " + folder + " --yes");
    assertCopiesAreAsStrictAndTakeRecords();
  }
}
