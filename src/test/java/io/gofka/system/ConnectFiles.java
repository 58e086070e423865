package io.gofka.system;

import static java.nio.file.StandardOpenOption.APPEND;

import io.gofka.system.process.FrameworkProcess;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A distributed Connect worker that copies a file to a topic, and from there to a file. */
public final class ConnectFiles implements AutoCloseable {
  public static final String TOPIC = "lines";
  public static final int LINES = 100;
  public static final Duration OFTEN = Duration.ofMillis(200);

  /** Longer than the test, and the longest transaction timeout that a broker allows. */
  public static final Duration NEVER = Duration.ofMinutes(15);

  private final ConnectWorker connect = ConnectWorker.withKafkasConnectors();
  private final FrameworkProcess worker = connect.process();
  private final Path folder = TestFolders.create("connect-files");
  private final Path sourceFile = folder.resolve("source");
  private final Path sinkFile = folder.resolve("sink");
  private final List<String> lines = new ArrayList<>();

  public void createConnectors() throws IOException {
    createConnectors(JsonObject.of());
  }

  public void createConnectors(JsonObject moreSourceSettings) throws IOException {
    Files.createFile(sourceFile);
    Files.createFile(sinkFile);
    connect.createConnector("source", sourceSettings().mergeIn(moreSourceSettings));
    connect.createConnector("sink", sinkSettings());
  }

  /** The lines of the source's file. */
  public List<String> lines() {
    return lines;
  }

  public List<String> linesInSinkFile() throws IOException {
    return Files.readAllLines(sinkFile);
  }

  public FrameworkProcess worker() {
    return worker;
  }

  public void appendLines(String prefix) throws IOException {
    List<String> more = KafkaClients.values(prefix, LINES);
    Files.write(sourceFile, more, APPEND);
    lines.addAll(more);
  }

  public void awaitLinesInSinkFile() {
    String last = lines.get(lines.size() - 1);
    worker.await("the sink has " + last, () -> Files.readAllLines(sinkFile).contains(last));
  }

  private JsonObject sourceSettings() {
    return new JsonObject()
        .put("connector.class", "FileStreamSource")
        .put("file", sourceFile.toString())
        .put("topic", TOPIC)
        .put("exactly.once.support", "required")
        .put("transaction.boundary", "interval")
        .put("producer.override.transaction.timeout.ms", Long.toString(NEVER.toMillis()))
        .put("topic.creation.default.partitions", "1")
        .put("topic.creation.default.replication.factor", "1");
  }

  private JsonObject sinkSettings() {
    return new JsonObject()
        .put("connector.class", "FileStreamSink")
        .put("file", sinkFile.toString())
        .put("topics", TOPIC)
        .put("consumer.override.isolation.level", "read_committed")
        // The next worker's task takes its place without waiting for the end of the session.
        .put("consumer.override.group.instance.id", "only");
  }

  /**
   * Starts the worker and does not wait.
   *
   * @param commitInterval how long the source keeps a transaction open
   */
  public void launch(String bootstrap, Duration commitInterval) throws IOException {
    connect.launch(
        bootstrap,
        Map.of(
            "exactly.once.source.support",
            "enabled",
            "offset.flush.interval.ms",
            Long.toString(commitInterval.toMillis())));
  }

  @Override
  public void close() {
    worker.close();
  }
}
