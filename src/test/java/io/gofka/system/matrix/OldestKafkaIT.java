package io.gofka.system.matrix;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first commands that people try, on the oldest release that the command line supports. */
class OldestKafkaIT {
  private static final String SECRET = "leader.replication.throttled.rate";

  @TempDir Path files;

  @Test
  void firstCommandsWorkOnKafkaWithZooKeeper() throws Exception {
    try (var kafka = new MatrixCluster(Release.KAFKA_2_1, files);
        var consumer = new Cell(kafka, User.CONSUMER, files.resolve("consumer"));
        var admin = new Cell(kafka, User.ADMIN, files.resolve("admin"))) {
      kafka.start();

      assertEquals(List.of(), MatrixSteps.run(consumer, MatrixSteps.FIRST));
      assertEquals(List.of(), MatrixSteps.run(admin, MatrixSteps.FIRST));
      try (Admin judge = kafka.admin()) {
        assertOtherSettingsStay(admin, judge);
      }
      assertStoppedBrokerIsMissed(kafka, admin);
    }
  }

  /** This release replaces all settings of a broker at once, and hides the value of a throttle. */
  private static void assertOtherSettingsStay(Cell cell, Admin judge) throws Exception {
    assertAnswers("0 ", "", cell.run("gofka configs set broker 2 log.roll.ms=90000000"));
    assertAnswers("0 ", "", cell.run("gofka configs set broker 2 " + SECRET + "=1000000"));
    awaitOwnSettings(judge, Map.of("log.roll.ms", "90000000", SECRET, "null"));

    String unset = "gofka configs unset broker 2 log.roll.ms";
    assertAnswers("1 ", "doesn't tell the value of " + SECRET, cell.run(unset));
    assertAnswers("0 ", "", cell.run(unset + " " + SECRET));
    awaitOwnSettings(judge, Map.of());
  }

  private static void awaitOwnSettings(Admin judge, Map<String, String> expected) {
    var broker = new ConfigResource(ConfigResource.Type.BROKER, "2");
    var options = new DescribeConfigsOptions().includeSynonyms(true);
    Map<String, String> own = new TreeMap<>();
    Await.until(
        () -> "the broker has " + expected + ", not " + own,
        () -> {
          own.clear();
          get(judge.describeConfigs(List.of(broker), options).all()).get(broker).entries().stream()
              .flatMap(entry -> entry.synonyms().stream())
              .filter(it -> it.source() == ConfigSource.DYNAMIC_BROKER_CONFIG)
              .forEach(it -> own.put(it.name(), String.valueOf(it.value())));
          return own.equals(expected);
        });
  }

  /** The cluster doesn't list a stopped broker at all. */
  private static void assertStoppedBrokerIsMissed(MatrixCluster kafka, Cell cell) throws Exception {
    String missing = "Broker 1 has replicas, but is not running";
    kafka.broker(1).stop();
    Await.slowlyUntil(() -> missing, () -> cell.run("gofka brokers").contains(missing));

    assertAnswers("1 ", "Not all replicas are in sync", cell.run("gofka brokers --wait 1"));
  }

  private static void assertAnswers(String exitCode, String text, String answer) {
    assertTrue(answer.startsWith(exitCode) && answer.contains(text), answer);
  }
}
