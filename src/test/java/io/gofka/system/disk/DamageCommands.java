package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** What an operator runs in the tests with damaged records. */
final class DamageCommands {
  private DamageCommands() {}

  static ForkedProcess.Result run(Broker at, String line) {
    return runWithDefaultTimeout(at, line + " --timeout 600");
  }

  /** For the doctor, which waits a part of its timeout for a leader that is offline. */
  static ForkedProcess.Result runWithDefaultTimeout(Broker at, String line) {
    String[] words = (line + " -b " + at.bootstrap()).split(" ");
    return ForkedProcess.run(GofkaProcess.shortLived("64m", List.of(), words), Hang.LIMIT);
  }

  static String gofka(Broker at, int exitCode, String line) {
    var result = run(at, line);
    assertEquals(exitCode, result.exitCode(), result.all());
    return result.all();
  }

  static void assertHas(String part, String text) {
    assertTrue(text.replaceAll("\\s+", " ").contains(part), text);
  }

  /** Runs a scrub that must leave no damage, and returns each broker's report. */
  static List<JsonObject> reports(Broker at, String line) {
    return new JsonObject(gofka(at, 0, line + " --json"))
        .getJsonArray("brokers").stream().map(JsonObject.class::cast).toList();
  }

  static List<Integer> field(List<JsonObject> reports, String name) {
    return reports.stream().map(report -> report.getInteger(name)).toList();
  }

  static void electFirstReplica(Cluster cluster, TopicPartition partition, List<Integer> replicas) {
    try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
      Await.until(
          "the first replica leads, and all replicas are in sync",
          () -> {
            admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
            TopicPartitionInfo state =
                get(admin.describeTopics(List.of(partition.topic())).allTopicNames())
                    .get(partition.topic())
                    .partitions()
                    .get(partition.partition());
            return state.isr().size() == replicas.size() && state.leader().id() == replicas.get(0);
          });
    }
  }
}
