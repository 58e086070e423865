package io.gofka.system.backup;

import static io.gofka.system.backup.OrderCount.KAFKA_STREAMS;

import io.gofka.system.ConnectFiles;
import io.gofka.system.OpenTransactions;
import io.gofka.system.SteadyInput;
import io.gofka.system.mirror.Side;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A source of Kafka Connect and a count of Kafka Streams, both with exactly-once, beside a large
 * topic. They run during a round, and go on in the restored cluster.
 */
final class Shop implements AutoCloseable {
  private static final int LARGE_MIB = 3;
  private static final int THROTTLE_MIB = 1;

  /** The name doesn't reveal the topic's purpose. */
  private static final String OFFSETS_TOPIC = "progress";

  private static final int OTHER_OFFSETS = 2_500;

  /** About 200 lines a second. */
  private static final int STEPS_PER_APPEND = 10;

  private final ConnectFiles files = new ConnectFiles();

  /** The round takes seconds, in which both applications commit many times. */
  BackupCommand.Point backUpWhileRunning(Side source, BackupCommand backup) throws Exception {
    files.launch(source.bootstrap(), ConnectFiles.OFTEN);
    Orders.createTopic(source);
    OrderCount.createTopics(source, KAFKA_STREAMS);
    Bulk.createTopic(source);
    Bulk.write(source, LARGE_MIB);
    createOffsetsTopic(source);
    try (var count = OrderCount.withKafkaStreams(source)) {
      files.createConnectors(JsonObject.of("offsets.storage.topic", OFFSETS_TOPIC));
      files.appendLines("first ");
      files.awaitLinesInSinkFile();
      try (var input = new SteadyInput(source.bootstrap(), this::inputOfStep)) {
        count.awaitCounted(Orders.ofStep(input.steps()));
        BackupCommand.Point point = backup.run(source, "--throttle=" + THROTTLE_MIB);
        count.awaitCounted(Orders.ofStep(input.finish() - 1));
        return point;
      }
    } finally {
      files.worker().kill();
    }
  }

  /**
   * Another connector has left 2.5 MB of offsets. So a copy reaches the end of this topic seconds
   * after the end of the lines, when the source's offset has moved far beyond the copied lines.
   */
  private static void createOffsetsTopic(Side source) throws Exception {
    source.createTopic(OFFSETS_TOPIC, 1, Map.of("cleanup.policy", "compact"));
    String offset = JsonObject.of("cursor", "x".repeat(1_000)).encode();
    Clusters.send(
        source,
        IntStream.range(0, OTHER_OFFSETS)
            .mapToObj(table -> JsonArray.of("other", JsonObject.of("table", table)).encode())
            .map(key -> new ProducerRecord<>(OFFSETS_TOPIC, key, offset))
            .toList());
  }

  private List<ProducerRecord<String, String>> inputOfStep(int step) {
    if (step % STEPS_PER_APPEND == 0) {
      try {
        files.appendLines("step " + step + ", line ");
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
    return Orders.ofStep(step);
  }

  /** Runs both applications until they have processed all their input. */
  void goOn(Side target) throws Exception {
    files.launch(target.bootstrap(), ConnectFiles.OFTEN);
    files.appendLines("last ");
    try (var count = OrderCount.withKafkaStreams(target)) {
      Clusters.send(target, Orders.last());
      count.awaitCounted(Orders.last());
    }
    files.awaitLinesInSinkFile();
    files.worker().stop();
    OpenTransactions.awaitNone(target.admin());
  }

  /** Compares the topic with the source's file. */
  void assertLines(Side target, Guarantee guarantee) {
    guarantee.assertResults(
        "lines",
        files.lines(),
        target.read(ConnectFiles.TOPIC, "read_committed").stream().map(Side.Seen::value).toList());
  }

  @Override
  public void close() {
    files.close();
  }
}
