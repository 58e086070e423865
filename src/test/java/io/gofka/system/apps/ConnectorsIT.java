package io.gofka.system.apps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.TestNode;
import io.gofka.system.ConnectWorker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka connectors} with a real worker. */
class ConnectorsIT {
  @RegisterExtension
  static final TestNode NODE =
      TestNode.inMemory().with("kafka.group.initial.rebalance.delay.ms", 0);

  private final ConnectWorker worker = ConnectWorker.withKafkasConnectors();

  @AfterEach
  void killWorker() {
    worker.process().close();
  }

  @Test
  void failedSinkTellsItsCauseAndGoesOnAfterARestart(@TempDir Path folder) throws Exception {
    worker.launch(NODE.address(), Map.of("offset.flush.interval.ms", "200"));
    NODE.producer(Map.of()).send(new ProducerRecord<>("lines", "first")).get();
    Path copy = folder.resolve("missing/copy");
    Path file =
        Files.writeString(
            folder.resolve("sink.properties"),
            "name=to file\nconnector.class=FileStreamSink\ntopics=lines\ndb.password=s3cr3t\nfile="
                + copy);
    await("0 There is no connector.", "list");

    assertRuns("0 Connector 'to file' is created.", "create", file.toString());
    await("0 to file has failed. Task 0: NoSuchFileException: " + copy, "list");
    assertFalse(run("describe", "to file", "--trace").contains("s3cr3t"));
    assertRuns("1 tasks.max: Invalid value many", "set", "to file", "tasks.max=many");

    Files.createDirectory(copy.getParent());
    assertRuns("0 Connector 'to file': restarted task 0.", "restart", "to file");
    await("lag none", "describe", "to file");
    assertEquals(List.of("first"), Files.readAllLines(copy));

    await("isn't stopped", "reset-offsets", "to file", "--yes");
    assertRuns(
        "1 The class Typo isn't",
        "create",
        Files.writeString(file, "name=a\nconnector.class=Typo").toString());
    assertRuns("0 ", "stop", "to file");
    await("Done.", "reset-offsets", "to file", "--yes");
    assertRuns("0 Connector 'to file' has committed no offset.", "offsets", "to file");
    assertRuns("0 ", "delete", "to file", "--yes");
    await("0 There is no connector.", "list");
  }

  private void assertRuns(String start, String... arguments) {
    String output = run(arguments);
    assertTrue(output.startsWith(start), output);
  }

  private void await(String text, String... arguments) {
    worker
        .process()
        .await(
            "the output has " + text,
            () -> {
              String output = run(arguments);
              if (!output.contains(text)) {
                throw new IllegalStateException(output);
              }
              return true;
            });
  }

  /** The exit code, a space, and all output. */
  private String run(String... arguments) {
    List<String> words = new ArrayList<>(List.of("connectors", "-b", NODE.address()));
    words.addAll(List.of("--connect", worker.url(), "--timeout", "120"));
    words.addAll(List.of(arguments));
    CommandLineCalls calls = new CommandLineCalls();
    return calls.run(words) + " " + calls.out + calls.err;
  }
}
