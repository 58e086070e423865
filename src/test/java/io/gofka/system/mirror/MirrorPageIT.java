package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.Shell;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the commands in the {@code console} blocks of docs/mirror.md, in their order. What the page
 * shows as standard output has to come, with other numbers and times.
 */
@InLongRuns
class MirrorPageIT {
  /** The source's address on the page. */
  private static final String SOURCE = "kafka-1:9092";

  private static final Map<String, Integer> PARTITIONS =
      Map.of("clicks", 12, "customers", 2, "orders", 6);
  private static final List<String> GROUPS = List.of("billing", "shipping");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n(.*?)^```$");
  private static final Pattern COMMAND = Pattern.compile("(?m)^\\$ (.*)\n((?:(?!\\$ ).*\n)*)");
  private static final Pattern NUMBER = Pattern.compile("\\d+(,\\d{3})*");
  private static final Pattern TIME = Pattern.compile("N (ms|s|min|h)\\b( N (s|min)\\b)?");
  private static final String ANSWERED = "[y/N] y\n";

  private record Example(String command, String output) {}

  private final MirrorFixture fixture = new MirrorFixture();
  private final Side source = fixture.source;

  @AfterEach
  void stopBrokers() {
    fixture.close();
  }

  @Test
  void commandsDoWhatThePageSays() throws Exception {
    List<Example> examples = examples();
    assertTrue(examples.size() >= 6, "only " + examples.size());
    fillSource();
    var shell = new Shell(fixture.target.bootstrap());
    Files.createFile(shell.folder().resolve("old.properties"));
    for (Example example : examples) {
      if (example.command().contains("--force")) {
        loseSourceWithinATransaction();
      }
      run(shell, example);
      if (example.command().contains(" create ")) {
        PARTITIONS.keySet().forEach(fixture::awaitSame);
      }
    }
  }

  private static List<Example> examples() throws IOException {
    return BLOCK
        .matcher(Files.readString(Path.of("docs/mirror.md")))
        .results()
        .flatMap(block -> COMMAND.matcher(block.group(1)).results())
        .map(command -> new Example(command.group(1), command.group(2)))
        .toList();
  }

  private void run(Shell shell, Example example) {
    String script =
        example.command().replace(SOURCE, source.bootstrap())
            + (example.output().contains(ANSWERED) ? " <<< y" : "");
    // The test loses its source after all records are copied, and a count of 0 has no "up to".
    String output = example.output().replaceFirst("up to \\d+( records were missing)", "0$1");
    String expected = comparable(output.replace(ANSWERED, "[y/N] "));
    var printed = new AtomicReference<String>();
    boolean isStatus = example.command().matches("gofka mirror( \\w+)?");
    Await.until(
        () -> script + " prints\n" + expected + "and not\n" + printed.get(),
        () -> {
          printed.set(shell.out(script).replace(source.bootstrap(), SOURCE));
          return !isStatus || expected.equals(comparable(printed.get()));
        });
    assertEquals(expected, comparable(printed.get()), script + " printed\n" + printed.get());
  }

  static String comparable(String output) {
    String numberless = NUMBER.matcher(output).replaceAll("N");
    return TIME.matcher(numberless).replaceAll("TIME").replaceAll(" +", " ");
  }

  /** Three topics, of which one is compacted, and the offsets of two groups. */
  private void fillSource() throws Exception {
    try (var producer = source.producer(Map.of())) {
      for (var topic : PARTITIONS.entrySet()) {
        String policy = topic.getKey().equals("customers") ? "compact" : "delete";
        source.createTopic(topic.getKey(), topic.getValue(), Map.of("cleanup.policy", policy));
        for (String key : List.of("a", "b", "c")) {
          producer.send(new ProducerRecord<>(topic.getKey(), 0, key, "any")).get();
        }
      }
    }
    var offsets = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(2));
    for (String group : GROUPS) {
      get(source.admin().alterConsumerGroupOffsets(group, offsets).all());
    }
  }

  private boolean hasCopiedOffsets(String group) throws Exception {
    var offsets = fixture.target.admin().listConsumerGroupOffsets(group);
    return !get(offsets.partitionsToOffsetAndMetadata()).isEmpty();
  }

  /** The page has promoted the topics and removed the mirror, so this begins with a new one. */
  private void loseSourceWithinATransaction() throws Exception {
    get(fixture.target.admin().deleteTopics(PARTITIONS.keySet()).all());
    var producer =
        source.producer(Map.of("transactional.id", "any", "transaction.timeout.ms", "900000"));
    try {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", "open")).get();
      fixture.create("old");
      PARTITIONS.keySet().forEach(fixture::awaitSame);
      for (String group : GROUPS) {
        Await.until("the offsets of " + group, () -> hasCopiedOffsets(group));
      }
      source.nodes().get(0).kill();
    } finally {
      producer.close(Duration.ZERO);
    }
  }
}
