package io.gofka.system.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Promotions in a cluster of three, whose topics have one replica, while something goes wrong. */
@InLongRuns
class PromotionFaultsIT {
  private MirrorFixture both;

  @BeforeEach
  void start() {
    var target = Cluster.combined(3, BrokerSettings.ofCluster("promoting", "300m"));
    both =
        new MirrorFixture(
            new Side(new GofkaProcess(BrokerSettings.ofCluster("promoted", "300m"))),
            new Side(target.nodes(), Map.of()));
  }

  @AfterEach
  void stop() {
    both.close();
  }

  @Test
  void recordThatReachesTheSourceAfterTheCheckIsReported() throws Exception {
    both.source.createTopic("orders", 3, Map.of());
    both.create("old");
    both.awaitStatus("old", "orders +3 +copying");
    var calls = new CommandLineCalls();
    try (var forgotten = both.source.producer(Map.of())) {
      var isSent = new AtomicBoolean();
      calls.onPrinted =
          () -> {
            if (!isSent.getAndSet(true)) {
              var _ = forgotten.send(new ProducerRecord<>("orders", "late"));
              forgotten.flush();
            }
          };

      assertPrints(calls, 1, "--timeout 120", "orders has 1 more record");
    }
    assertTrue(calls.out.toString().endsWith("1 topic accepts writes.\n"), calls.out::toString);
  }

  @Test
  void forceNeedsNoAnswerOfTheSourceAndWaitsForOfflinePartitions() throws Exception {
    both.source.createTopic("wide", 1_000, Map.of());
    both.source.createTopic("orders", 3, Map.of());
    both.create("old");
    Await.until(
        "all partitions are copied",
        () ->
            both.mirror("promote", "old", "--force", "--dry-run")
                .matches(
                    "With Kafka's clients, a share group without.*\nThe source last.*\nPromote 2 (?s).*"));
    Broker source = both.source.nodes().get(0);
    source.pause();
    assertPrints(new CommandLineCalls(), 1, "--timeout 6", "the source may be gone");

    try (var producer = both.target.producer(Map.of())) {
      producer.partitionsFor("wide");
      assertPrints(
          new CommandLineCalls(),
          0,
          "--topics wide --force -y --timeout 120",
          "1 topic accepts writes.");
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      for (int partition = 0; partition < 1_000; partition++) {
        sent.add(producer.send(new ProducerRecord<>("wide", partition, "k", "v")));
      }
      for (var one : sent) {
        assertEquals(0, one.get().offset());
      }
    }

    Broker third = both.target.nodes().get(2);
    third.stop();
    assertPrints(
        new CommandLineCalls(),
        1,
        "--force -y --timeout 5",
        "is offline: start one of the brokers [3]");
    third.start();
    assertPrints(new CommandLineCalls(), 0, "--timeout 120", "2 topics accept writes.");
    source.resume();
  }

  private void assertPrints(CommandLineCalls calls, int exitCode, String options, String part) {
    String line = "mirror promote old -b " + both.target.bootstrap() + " " + options;
    int code = calls.run(List.of(line.split(" ")));
    String printed = calls.out.toString() + calls.err;
    assertEquals(exitCode, code, printed);
    assertTrue(printed.contains(part), printed);
  }
}
