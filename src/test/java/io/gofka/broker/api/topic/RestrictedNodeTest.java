package io.gofka.broker.api.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cordons and rules for topics from a node's file, as Kafka's clients see them. */
@InCi
class RestrictedNodeTest {
  @TempDir Path folder;

  private static Throwable refusal(Future<?> answer) {
    return assertThrows(ExecutionException.class, answer::get).getCause();
  }

  private static Future<Void> create(Admin admin, String name) {
    return admin.createTopics(List.of(new NewTopic(name, 8, (short) 1))).all();
  }

  @Test
  void cordonedDirectoryGetsNoPartition() throws Exception {
    String first = folder.resolve("a").toString();
    String second = folder.resolve("b").toString();
    try (TestNode node =
        new TestNode()
            .with("kafka.log.dirs", first + "," + second)
            .with("kafka.cordoned.log.dirs", "*")
            .start()) {
      Admin admin = node.admin();
      int id = admin.describeCluster().nodes().get().iterator().next().id();
      assertInstanceOf(InvalidReplicationFactorException.class, refusal(create(admin, "t")));

      var onlyFirst =
          new AlterConfigOp(new ConfigEntry("cordoned.log.dirs", first), AlterConfigOp.OpType.SET);
      admin
          .incrementalAlterConfigs(
              Map.of(new ConfigResource(ConfigResource.Type.BROKER, "" + id), List.of(onlyFirst)))
          .all()
          .get();
      create(admin, "t").get();
      var producer = node.producer(Map.of());
      for (int partition = 0; partition < 8; partition++) {
        producer.send(new ProducerRecord<>("t", partition, "k", "v")).get();
      }

      var directories = admin.describeLogDirs(List.of(id)).allDescriptions().get().get(id);
      assertTrue(directories.get(first).isCordoned());
      assertFalse(directories.get(second).isCordoned());
      assertEquals(8, directories.get(second).replicaInfos().size());
      assertInstanceOf(
          InvalidReplicaAssignmentException.class,
          refusal(
              admin
                  .alterReplicaLogDirs(Map.of(new TopicPartitionReplica("t", 0, id), first))
                  .all()));
    }
  }

  @Test
  void cordonOfAnUnknownDirectoryPreventsTheStart() {
    try (TestNode node = TestNode.inMemory().with("kafka.cordoned.log.dirs", "/other")) {
      String refusal = node.refusedStart();
      assertTrue(refusal.contains("/other is not among"), refusal);
    }
  }

  @Test
  void ruleIsNamedAndAlsoAppliesToAutomaticCreation() throws Exception {
    try (TestNode node =
        TestNode.inMemory().with("kafka.gofka.topic.policy.name.pattern", "shop-.+").start()) {
      assertEquals(
          "Topic 't' violates the policy gofka.topic.policy.name.pattern=shop-.+: its name doesn't match",
          assertInstanceOf(PolicyViolationException.class, refusal(create(node.admin(), "t")))
              .getMessage());
      var request =
          new MetadataRequest()
              .allowAutoTopicCreation(true)
              .topics(List.of(new MetadataRequest.MetadataRequestTopic().name("t")));
      assertEquals(
          ErrorCode.POLICY_VIOLATION.code(),
          node.ask(request, MetadataResponse::read).topics().get(0).errorCode());
      create(node.admin(), "shop-orders").get();
    }
  }
}
