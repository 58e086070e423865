package io.gofka.system.mirror;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.Streams;
import io.gofka.support.InLongRuns;
import io.gofka.system.mirror.Side.Seen;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.DashboardProcess;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.OlderKafka;
import io.gofka.system.process.Visitor;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka 2.8 stores records in the formats before 0.11. Kafka's consumer says what they hold. */
@InLongRuns
class OldFormatsIT {
  private static final String FORMAT = "message.format.version";
  private static final List<String> TOPICS = List.of("magic0", "magic1", "stamped", "upgraded");
  private static final int RECORDS_PER_WRITE = 20;
  private static final BrokerSettings SOURCE =
      MirrorFixture.SOURCE
          .with("offsets.topic.replication.factor", "1")
          .with("offsets.topic.num.partitions", "1")
          .with("transaction.state.log.num.partitions", "1")
          .with("transaction.state.log.replication.factor", "1")
          .with("transaction.state.log.min.isr", "1");

  @TempDir Path folder;

  private Side source;

  @Test
  void recordsAreReadAndCopiedWithTheirOffsets() throws Exception {
    try (var older = new OlderKafka("2.8.2")) {
      source = new Side(older.broker(SOURCE));
      try (var both = new MirrorFixture(source, new Side(new GofkaProcess(MirrorFixture.TARGET)))) {
        source.createTopic("magic0", 1, Map.of(FORMAT, "0.9.0"));
        source.createTopic("magic1", 1, Map.of(FORMAT, "0.10.2"));
        source.createTopic(
            "stamped", 1, Map.of(FORMAT, "0.10.2", "message.timestamp.type", "LogAppendTime"));
        source.createTopic("upgraded", 1, Map.of(FORMAT, "0.10.2"));
        write();
        upgradeFormat("upgraded");

        readWithTheCommand();
        readWithThePage();
        readWithStreams();
        copy(both);
        source.nodes().get(0).kill();
      }
    }
  }

  /** The broker converts the producer's batches to the topic's format. */
  private void write() {
    for (String codec : List.of("none", "gzip", "snappy", "lz4")) {
      var settings =
          Map.of("enable.idempotence", "false", "compression.type", codec, "linger.ms", "60000");
      try (var producer = source.producer(settings)) {
        for (String topic : TOPICS) {
          for (int i = 0; i < RECORDS_PER_WRITE / 4; i++) {
            producer.send(new ProducerRecord<>(topic, "k" + i, codec + "-" + i));
          }
        }
      }
    }
  }

  private void upgradeFormat(String topic) throws Exception {
    source.set(topic, FORMAT, null);
    Await.until(
        "an idempotent producer is accepted",
        () -> {
          try (var producer = source.producer(Map.of())) {
            return producer.send(new ProducerRecord<>(topic, "k", "magic 2")).get().hasOffset();
          }
        });
  }

  private List<Seen> records(String topic) {
    List<Seen> records = source.read(topic, "read_committed");
    assertTrue(records.size() >= RECORDS_PER_WRITE, records::toString);
    return records;
  }

  private void readWithTheCommand() {
    for (String topic : TOPICS) {
      assertEquals(
          records(topic).stream()
              .map(it -> "%s %s %s\n".formatted(it.offset(), timestamp(it), it.value()))
              .collect(Collectors.joining()),
          gofka(source, "consume", topic, "--from=earliest", "--end", "--format=%o %T %s\\n"));
    }
    gofka(source, "consume", "magic0", "--group=billing", "--from=earliest", "--limit=7");
    String lag = gofka(source, "groups", "billing");
    assertTrue(lag.contains("13 offsets behind"), lag);
  }

  private static String timestamp(Seen record) {
    return record.timestamp().split(" ")[1];
  }

  private void readWithThePage() {
    var visitor = new Visitor(Optional.empty());
    try (var dashboard = DashboardProcess.start(source.bootstrap())) {
      for (String topic : TOPICS) {
        String url = dashboard.page() + "/api/v1/topics/" + topic + "/export?format=jsonl";
        String body = visitor.get(url).body();
        assertEquals(records(topic).size(), new JsonObject(body).getInteger("records"), body);
      }
    }
  }

  private void readWithStreams() throws Exception {
    source.createTopic("copied", 1, Map.of());
    var app = Streams.named("copier");
    app.stream(Topic.ofStrings("upgraded")).to(Topic.ofStrings("copied"));
    List<String> values = records("upgraded").stream().map(Seen::value).toList();
    try (var kafka = Gofka.connect(source.bootstrap())) {
      var _ = app.on(kafka).start();
      Await.slowlyUntil(
          () -> "Streams has copied " + values,
          () ->
              values.equals(
                  source.read("copied", "read_committed").stream().map(Seen::value).toList()));
    }
  }

  /** After the restart, and in the second round, each copy has to find its last batch again. */
  private void copy(MirrorFixture both) {
    String topics = "--topics=" + String.join("|", TOPICS);
    both.create("old", topics);
    gofka(source, "backup", "run", folder.toString());
    TOPICS.forEach(topic -> awaitSame(both.target, topic, topic));

    Broker gofka = both.target.nodes().get(0);
    gofka.kill();
    write();
    gofka.start();

    TOPICS.forEach(topic -> awaitSame(both.target, topic, topic));
    String verified = both.mirror("verify", "old");
    assertTrue(verified.contains("magic0: 40 records are equal."), verified);
    var round = new JsonObject(gofka(source, "backup", "run", folder.toString(), "--json"));
    assertFalse(round.getJsonArray("warnings").encode().contains("copied again"), round::encode);
    for (String topic : TOPICS) {
      String as = "restored-" + topic;
      gofka(
          both.target, "backup", "restore", "" + folder, "--yes", "--topic=" + topic, "--as=" + as);
      awaitSame(both.target, as, topic);
    }
  }

  /** Batches can't say that they have no type of timestamp. */
  private void awaitSame(Side target, String copy, String topic) {
    String expected = records(topic).toString().replace("NoTimestampType", "CreateTime");
    Await.slowlyUntil(
        () -> copy + " has " + expected + ", not " + target.read(copy, "read_committed"),
        () -> expected.equals(target.read(copy, "read_committed").toString()));
  }

  private static String gofka(Side cluster, String... words) {
    var command = new ArrayList<>(GofkaProcess.shortLived("200m", List.of(), words));
    command.addAll(List.of("--bootstrap", cluster.bootstrap(), "--timeout", "600"));
    ForkedProcess.Result result = ForkedProcess.run(command, LONG_LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }
}
