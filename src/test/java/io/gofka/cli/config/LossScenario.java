package io.gofka.cli.config;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * What commands say before they delete, against any broker with the default retention of seven
 * days. The broker must not apply the retention while the tests run.
 */
public abstract class LossScenario {
  @TempDir Path files;

  protected abstract String address();

  private String[] words(String line) {
    return (line + " --timeout 600 -b " + address()).split(" ", -1);
  }

  @CanIgnoreReturnValue
  private CommandLineCalls gofka(String line) {
    CommandLineCalls calls = new CommandLineCalls();
    assertEquals(0, calls.run(List.of(words(line))), calls.err::toString);
    return calls;
  }

  private static void assertHas(String part, Object text) {
    assertTrue(text.toString().contains(part), text.toString());
  }

  /** Apache Kafka's brokers learn of a change after its answer. */
  private void awaitValue(String topic, String setting, String value) {
    Await.until(
        setting + " is " + value,
        () -> gofka("configs topic " + topic + " " + setting).out.toString().contains(value));
  }

  /** Three records are two days old, and one is new. */
  private void fill(String topic, String options) throws Exception {
    gofka("topics create " + topic + " --partitions 2" + options);
    long oldMs = System.currentTimeMillis() - Duration.ofDays(2).toMillis();
    try (var producer = KafkaClients.producer(address(), Map.of())) {
      for (int partition : List.of(0, 0, 1)) {
        producer.send(new ProducerRecord<>(topic, partition, oldMs, "key", "old")).get();
      }
      producer.send(new ProducerRecord<>(topic, 1, "key", "new")).get();
    }
  }

  @Test
  void newSettingsOfATopicAreCounted() throws Exception {
    fill("logs", "");
    assertEquals("", gofka("configs set topic logs retention.ms=8d segment.ms=1d").err.toString());
    assertEquals(
        "Warning: Topic logs: retention.ms becomes 1 hour 30 minutes, which deletes the records at up to 3 of 4 offsets.",
        gofka("configs set topic logs retention.ms=90m").err.toString().strip());
    var calls = gofka("configs --alter --topic logs --add-config retention.bytes=1 --json");
    assertEquals(
        "Topic logs: retention.bytes becomes 1 byte, which deletes the records at about 4 of 4 offsets.",
        new JsonObject(calls.err.toString()).getJsonObject("warning").getString("message"));
    assertEquals(List.of("settings"), List.copyOf(new JsonObject("" + calls.out).fieldNames()));
    assertHas(
        "keeps only the last record of each key, out of up to 4 records",
        gofka("configs set topic logs cleanup.policy=compact").err);
    awaitValue("logs", "cleanup.policy", "compact");
    assertHas(
        "cleanup.policy begins to delete with a retention.ms of 1 hour 30 minutes, which deletes the records at up to 3 of 4",
        gofka("configs unset topic logs cleanup.policy").err);
  }

  @Test
  void defaultsAreCountedInTheTopicsThatInheritThem() throws Exception {
    fill("inherits", "");
    fill("own", " --config retention.ms=-1");
    fill("short", " --config retention.ms=3d");
    assertEquals("", gofka("configs unset topic short retention.ms").err.toString());

    String warned = gofka("configs set broker all log.retention.ms=1d").err.toString();
    assertHas(
        "Topic inherits: retention.ms becomes 1 day, which deletes the records at up to 3 of 4",
        warned);
    assertEquals(-1, warned.indexOf("Topic own"), warned);
    awaitValue("inherits", "retention.ms", "86400000");
    assertHas("becomes 1 day, which deletes", gofka("configs unset topic own retention.ms").err);

    assertEquals("", gofka("configs set broker all log.retention.ms=-1").err.toString());
    awaitValue("inherits", "retention.ms", "-1");
    assertHas(
        "Topic inherits: retention.ms becomes 7 days, which deletes no record now",
        gofka("configs unset broker all log.retention.ms").err);
    awaitValue("inherits", "retention.ms", "604800000");
  }

  @Test
  void onlyATerminalGetsTenSecondsBeforeRecordsGo() throws Exception {
    fill("wait", "");
    assertEquals(List.of(), waitsMs(true, "retention.ms=5d"), "no record is that old");
    assertEquals(List.of(), waitsMs(false, "retention.ms=20h"));
    assertEquals(List.of(), waitsMs(true, "retention.ms=10h --yes"));
    awaitValue("wait", "retention.ms", "36000000");
    assertEquals(List.of(10_000L), waitsMs(true, "retention.ms=6m"));
    assertHas("36000000", gofka("configs topic wait retention.ms").out);
  }

  /** A wait ends as with Ctrl-C. */
  private List<Long> waitsMs(boolean isOnTerminal, String arguments) {
    List<Long> waits = new ArrayList<>();
    var command = new ConfigsCommand.Change();
    CommandLine line = new CommandLine(command);
    line.setOut(new PrintWriter(new StringWriter())).setErr(new PrintWriter(new StringWriter()));
    command.warnings.isWatched = () -> isOnTerminal;
    command.warnings.sleeper =
        ms -> {
          waits.add(ms);
          throw new IllegalStateException("cancelled");
        };
    int exitCode = line.execute(words("topic wait " + arguments));
    assertEquals(waits.size(), exitCode);
    return waits;
  }

  @Test
  void plansCountTheRecords() throws Exception {
    fill("planned", "");
    fill("dropped", "");
    Path file =
        Files.writeString(
            files.resolve("cluster.yaml"),
            "owns: {topics: [dropped]}\ntopics: {planned: {settings: {retention.ms: 6m}}}");
    var plan = gofka("apply " + file + " --delete --dry-run").out;
    assertHas(
        "WARNING: retention.ms becomes 6 minutes, which deletes the records at up to 3 of 4 offsets",
        plan);
    assertHas("WARNING: deletes all records of the topic: 2 partitions with up to 4 records", plan);
    assertHas(
        "Deletes up to 3 records of planned. It keeps the last 6 minutes.",
        gofka("records delete planned --before 6m --dry-run").out);
  }

  @Test
  void deletedOffsetsArePutBackByThePrintedCommand() throws Exception {
    fill("read", "");
    var offsets =
        Map.of(
            new TopicPartition("read", 0), new OffsetAndMetadata(2),
            new TopicPartition("read", 1), new OffsetAndMetadata(1));
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()))) {
      get(admin.alterConsumerGroupOffsets("billing", offsets).all());
      var json = new JsonObject("" + gofka("groups delete billing --dry-run --json").out);
      assertEquals(2, json.getJsonArray("committed").getJsonObject(0).getLong("offset"));
      String command = "groups reset --topic=read --to 0=2,1=1";
      assertHas("gofka " + command, gofka("groups delete billing --yes").out);
      assertEquals(
          Map.of(), get(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata()));
      gofka(command + " billing --yes");
      assertEquals(
          offsets, get(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata()));
    }
    String topic = "__consumer_offsets";
    String lost = "offsets of consumer groups; their consumers then repeat or skip records";
    assertHas(lost, gofka("configs set topic " + topic + " cleanup.policy=delete").err);
    assertHas(lost, gofka("topics delete " + topic + " --dry-run").out);
  }

  private String refusal(String line) {
    CommandLineCalls calls = new CommandLineCalls();
    assertEquals(1, calls.run(List.of(words(line))), calls.err::toString);
    return calls.err.toString() + calls.out;
  }

  @Test
  void recordsThatAreOlderThanTheTopicKeepsAreSentOnlyOnRequest() throws Exception {
    long oldMs = System.currentTimeMillis() - Duration.ofDays(10).toMillis();
    String old = "{\"key\":\"k\",\"value\":\"v\",\"timestamp\":" + oldMs + "}\n";
    Path file = Files.writeString(files.resolve("old.json"), old + old + "{\"value\":\"new\"}\n");
    Path table =
        Files.writeString(files.resolve("old.csv"), "key,value,time\nk,v,2020-01-01T00:00Z");
    Path text = Files.writeString(files.resolve("old.txt"), "v\n");
    gofka("topics create week");

    String told = refusal("produce week --json " + file);
    assertHas("Line 1: the record is older than the 7 days that week keeps", told);
    assertHas("gofka configs set topic week retention.ms=-1 --bootstrap ", told);
    assertHas("nothing after line 1 was sent", told);
    assertHas("\"sent\":0", told);
    for (String input :
        List.of("--json --dry-run " + file, "--csv " + table, "--timestamp 2020-01-01 " + text)) {
      assertHas("add --allow-old-records", refusal("produce week " + input));
    }
    assertHas("0 offsets", gofka("topics week").out);

    assertHas("\"sent\":3", gofka("produce week --json --allow-old-records " + file).out);
    for (String setting :
        List.of(
            "retention.ms=-1", "cleanup.policy=compact", "message.timestamp.type=LogAppendTime")) {
      String topic = "with-" + setting.substring(0, setting.indexOf('.'));
      gofka("topics create " + topic + " --config " + setting);
      assertHas("1 record sent", gofka("produce " + topic + " --csv " + table).out);
    }
  }
}
