package io.gofka.system.admin;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Protected topics on a node from the jar, judged by Kafka's clients. */
@InCi
class ProtectedTopicsIT {
  private static final String WAY_OUT = "gofka.topic.policy.unprotected.pattern";
  private static final String UNPROTECT = "gofka topics unprotect";
  private static final TopicPartition ORDERS = new TopicPartition("shop.orders", 0);
  private static final TopicPartition REPARTITION = new TopicPartition("shop.a-repartition", 0);
  private static final ConfigResource TOPIC =
      new ConfigResource(ConfigResource.Type.TOPIC, ORDERS.topic());
  private static final ConfigResource BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

  @TempDir Path files;

  private static KafkaFuture<Void> set(Admin admin, ConfigResource of, String name, String value) {
    var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    return admin.incrementalAlterConfigs(Map.of(of, List.of(change))).all();
  }

  private static KafkaFuture<Void> empty(Admin admin, TopicPartition partition) {
    return admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1))).all();
  }

  @CanIgnoreReturnValue
  private static String refusal(KafkaFuture<?> answer) {
    Throwable cause = assertThrows(ExecutionException.class, answer::get).getCause();
    return assertInstanceOf(PolicyViolationException.class, cause).getMessage();
  }

  private static void assertSays(Broker at, String line, int exitCode, String text) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + at.bootstrap();
    assertEquals(exitCode, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
    assertTrue((calls.out + "" + calls.err).contains(text), calls.out + "" + calls.err);
  }

  @Test
  void protectedTopicKeepsItsRecordsUntilTheProtectionIsLifted() throws Exception {
    try (var node = new GofkaProcess(BrokerSettings.named("protected-topics"))) {
      node.start();
      try (Admin admin = KafkaClients.admin(node.bootstrap());
          var producer = KafkaClients.producer(node.bootstrap(), Map.of());
          var consumer = KafkaClients.consumer(node.bootstrap(), Map.of())) {
        for (TopicPartition each : List.of(ORDERS, REPARTITION)) {
          get(admin.createTopics(List.of(new NewTopic(each.topic(), 1, (short) 1))).all());
          producer.send(new ProducerRecord<>(each.topic(), "key", "value")).get();
        }
        get(set(admin, BROKERS, "gofka.topic.policy.protected.pattern", "shop[.].*"));

        String message = refusal(admin.deleteTopics(List.of(ORDERS.topic())).all());
        assertTrue(message.endsWith(UNPROTECT + " shop.orders"), message);
        refusal(empty(admin, ORDERS));
        refusal(set(admin, TOPIC, "retention.ms", "360000"));
        refusal(set(admin, BROKERS, "log.cleanup.policy", "compact"));
        get(empty(admin, REPARTITION));
        assertSays(node, "records delete shop.orders --before latest --yes", 1, UNPROTECT);
        assertSays(node, "configs set topic shop.orders retention.ms=6m", 1, "7 days to 6 minutes");
        Path file = Files.writeString(files.resolve("c.yaml"), "owns: {topics: [shop.orders]}");
        assertSays(node, "apply " + file + " --delete --yes", 1, UNPROTECT);
        assertSays(node, "doctor", 0, "The pattern shop[.].* protects 1 topic.");
        assertEquals(
            Map.of(ORDERS, 0L, REPARTITION, 1L),
            consumer.beginningOffsets(List.of(ORDERS, REPARTITION)));

        get(set(admin, BROKERS, WAY_OUT, "shop[.]orders"));
        get(empty(admin, ORDERS));
        get(admin.deleteTopics(List.of(ORDERS.topic())).all());
      }
    }
  }
}
