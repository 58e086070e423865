package io.gofka.cli.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The preview is compared with what Kafka's client finds deleted afterwards. */
@InCi
class EndHoldTest {
  private final TestNode node = TestNode.inMemory();

  @AfterEach
  void stop() {
    node.close();
  }

  @CanIgnoreReturnValue
  private String gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " -b " + node.address() + " --timeout 600";
    assertEquals(exitCode, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
    return calls.out.toString();
  }

  @Test
  void recordsBeyondTheRetentionAreShownBeforeTheyAreDeleted() throws Exception {
    node.with("kafka.log.retention.check.interval.ms", 50).start();
    assertTrue(gofka(0, "metadata end-hold").contains("There is no hold"));
    gofka(0, "configs set broker all gofka.recovery.hold=true");
    gofka(0, "topics create old --partitions 2 --config retention.ms=1d");
    gofka(0, "topics create large --config retention.ms=-1 --config retention.bytes=1");
    gofka(0, "topics create kept --config retention.ms=3d");
    gofka(0, "topics create keys --config retention.ms=1d --config cleanup.policy=compact");
    long twoDaysAgoMs = System.currentTimeMillis() - Duration.ofDays(2).toMillis();
    try (var producer = KafkaClients.producer("" + node.address(), Map.of())) {
      for (String topic : List.of("old", "old", "large", "kept", "keys")) {
        producer.send(new ProducerRecord<>(topic, 0, twoDaysAgoMs, "key", "old")).get();
      }
      producer.send(new ProducerRecord<>("old", 1, "key", "new")).get();
    }

    gofka(2, "metadata end-hold --json");
    JsonObject preview = new JsonObject(gofka(0, "metadata end-hold --dry-run --json"));
    String shown = gofka(0, "metadata end-hold --yes");

    assertEquals(2, preview.getJsonArray("retention").size(), preview::encode);
    assertEquals(JsonArray.of(), preview.getJsonArray("unchecked"));
    assertTrue(
        shown.matches(
            "(?s).*removed users.*large +retention.bytes=1 +73 B of 74 B.*old +retention.ms=86400000 +2 of 3 offsets.*each key in keys\\..*has ended.*"),
        shown);
    var old = List.of(new TopicPartition("old", 0), new TopicPartition("old", 1));
    try (var consumer = KafkaClients.consumer("" + node.address(), Map.of())) {
      Await.until(
          "retention has deleted what was shown",
          () -> consumer.beginningOffsets(old).equals(Map.of(old.get(0), 2L, old.get(1), 0L)));
    }
  }
}
