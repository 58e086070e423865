package io.gofka.system.share;

import static io.gofka.system.KafkaClients.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.ShareQueue;
import io.gofka.system.TopicReader;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Dead letters on three nodes, with their topic on another one than the share partition. */
@InLongRuns
class ShareDeadLetterIT {
  private static final BrokerSettings NODE =
      ShareQueue.quick(BrokerSettings.ofCluster("share-dead-letters", "256m"))
          .with("offsets.topic.num.partitions", "1");

  private final Cluster cluster = Cluster.combined(3, NODE, Broker::create);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void deadLettersWaitForTheirTopicAcrossAChangeOfTheLeader() throws Exception {
    cluster.start();
    try (var queue = new ShareQueue(cluster.bootstrap())) {
      create(queue, queue.name, List.of(1, 2));
      queue
          .set("share.auto.offset.reset", "earliest")
          .set("share.delivery.count.limit", "2")
          .set("errors.deadletterqueue.topic.name", "dlq.jobs")
          .set("errors.deadletterqueue.copy.record.enable", "true")
          .send("accept", "reject", "release");
      var member = queue.member(ShareQueue.EXPLICIT);
      work(member, "accept#1", "reject#1", "release#1");
      work(member, "release#2");
      awaitLog(member, 1, "topic dlq.jobs doesn't exist");

      create(queue, "dlq.jobs", List.of(3));
      cluster.node(1).kill();
      awaitLog(member, 2, "topic dlq.jobs doesn't allow dead letters");
      assertEquals(Map.of(0, 1L), queue.startOffsets());

      enable(queue, ConfigResource.Type.TOPIC, "dlq.jobs", "errors.deadletterqueue.group.enable");
      queue.awaitStartOffset(3);
      assertEquals(
          List.of(
              "reject at 1 after 1: Offset rejected by client.",
              "release at 2 after 2: Offset delivery count exceeded the threshold."),
          deadLetters("dlq.jobs"));

      enable(
          queue,
          ConfigResource.Type.BROKER,
          "",
          "errors.deadletterqueue.auto.create.topics.enable");
      queue
          .set("errors.deadletterqueue.copy.record.enable", "false")
          .set("errors.deadletterqueue.topic.name", "dlq.new")
          .send("reject");
      work(member, "reject#1");
      queue.awaitStartOffset(4);
      assertEquals(
          List.of("null at 3 after 1: Offset rejected by client."), deadLetters("dlq.new"));
    }
  }

  private static void create(ShareQueue queue, String topic, List<Integer> replicas)
      throws Exception {
    get(queue.admin.createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)))).all());
  }

  private static void enable(ShareQueue queue, ConfigResource.Type type, String name, String key)
      throws Exception {
    var change = new AlterConfigOp(new ConfigEntry(key, "true"), AlterConfigOp.OpType.SET);
    get(
        queue
            .admin
            .incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(change)))
            .all());
  }

  /** The value of each record says how to acknowledge it. */
  private static void work(ShareConsumer<String, String> member, String... expected) {
    var records = ShareQueue.next(member);
    assertEquals(List.of(expected), ShareQueue.deliveries(records));
    ShareQueue.acknowledge(
        member,
        records,
        record -> AcknowledgeType.valueOf(record.value().toUpperCase(Locale.ROOT)));
  }

  private void awaitLog(ShareConsumer<String, String> member, int node, String text) {
    var delivered = new ArrayList<ConsumerRecord<String, String>>();
    Await.until(
        "node " + node + " logs: " + text,
        () -> {
          member.poll(ShareQueue.POLL).forEach(delivered::add);
          return cluster.node(node).log().contains(text);
        });
    assertEquals(List.of(), delivered);
  }

  private List<String> deadLetters(String topic) {
    try (var reader = TopicReader.uncommitted(cluster.bootstrap(), topic, 1)) {
      return reader.readToEnd().stream()
          .map(
              letter ->
                  "%s at %s after %s: %s"
                      .formatted(
                          letter.value(),
                          header(letter, "offset"),
                          header(letter, "delivery.count"),
                          header(letter, "message")))
          .distinct() // At least once.
          .toList();
    }
  }

  private static String header(ConsumerRecord<String, String> letter, String name) {
    return new String(letter.headers().lastHeader("__dlq.errors." + name).value(), UTF_8);
  }
}
