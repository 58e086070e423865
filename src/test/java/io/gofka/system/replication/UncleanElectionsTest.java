package io.gofka.system.replication;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InCi;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import io.gofka.testing.GofkaCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two replicas lead in turns, and neither sees what the other has written. */
@InCi
class UncleanElectionsTest {

  private final GofkaCluster cluster =
      GofkaCluster.builder()
          .nodes(3)
          .setting("group.share.min.heartbeat.interval.ms", "100")
          .setting("group.share.heartbeat.interval.ms", "100")
          .setting("group.share.assignment.interval.ms", "0")
          .setting("share.coordinator.state.topic.min.isr", "1")
          .setting("transaction.state.log.num.partitions", "3")
          .setting("transaction.state.log.min.isr", "1")
          .start();

  @AfterEach
  void close() {
    cluster.close();
  }

  private static void createOnFirstTwo(Admin admin, String name) throws Exception {
    var topic =
        new NewTopic(name, Map.of(0, List.of(1, 2)))
            .configs(Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1"));
    get(admin.createTopics(List.of(topic)).all());
  }

  @Test
  void commitMarkerThatOnlyTheFirstLeaderHadIsWrittenAgain() throws Exception {
    TopicPartition orders = new TopicPartition("orders", 0);
    Map<String, Object> writing =
        Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", "billing");
    try (Admin admin = KafkaClients.admin(cluster.bootstrap());
        var producer =
            new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
      createOnFirstTwo(admin, orders.topic());
      producer.initTransactions();
      cluster.awaitReplicated();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(orders.topic(), "paid")).get();
      cluster.kill(2);
      producer.commitTransaction();
      Await.until(
          "the transaction is complete",
          () ->
              get(admin.describeTransactions(List.of("billing")).description("billing")).state()
                  == TransactionState.COMPLETE_COMMIT);
    }

    cluster.kill(1);
    cluster.restart(2);

    Map<String, Object> reading =
        Map.of("bootstrap.servers", cluster.bootstrap(), "isolation.level", "read_committed");
    try (var consumer =
        new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(orders));
      consumer.seek(orders, 0);
      List<String> values = new ArrayList<>();
      consumer.poll(LIMIT).forEach(record -> values.add(record.value()));
      assertEquals(List.of("paid"), values);
    }
  }

  @Test
  void shareGroupGetsTheRecordsThatComeBackWithTheFirstLeader() throws Exception {
    try (var queue = new ShareQueue(cluster.bootstrap())) {
      createOnFirstTwo(queue.admin, queue.name);
      queue.set("share.auto.offset.reset", "earliest").send("both");
      assertEquals(List.of("both#1"), accept(queue, 1));
      cluster.awaitReplicated();
      cluster.kill(2);
      queue.send("a1", "a2");

      cluster.kill(1);
      cluster.restart(2);
      queue.send("b1", "b2");
      assertEquals(List.of("b1#1", "b2#1"), accept(queue, 2));

      cluster.kill(2);
      cluster.restart(1);
      queue.send("a3");
      assertEquals("a1#1", accept(queue, 1).get(0));
    }
  }

  private List<String> accept(ShareQueue queue, int count) {
    try (var member = ShareQueue.subscribe(cluster.bootstrap(), queue.name, ShareQueue.EXPLICIT)) {
      return ShareQueue.deliveries(ShareQueue.accept(member, count));
    }
  }
}
