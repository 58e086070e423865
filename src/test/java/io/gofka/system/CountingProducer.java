package io.gofka.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Need;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** An idempotent producer of librdkafka, which writes 0, 1, 2, … to a topic with one partition. */
public final class CountingProducer implements AutoCloseable {
  private static final String SCRIPT = "src/test/resources/librdkafka/counting_producer.py";

  private final String topic;
  private final int window;
  private final ForkedProcess process;

  /** Sends each record when the previous record is acknowledged. */
  public CountingProducer(String bootstrap, String topic) {
    this(bootstrap, topic, 1);
  }

  /**
   * @param window how many records may wait for their acknowledgement
   */
  public CountingProducer(String bootstrap, String topic, int window) {
    this.topic = topic;
    this.window = window;
    this.process = ForkedProcess.start(List.of(Need.PYTHON, SCRIPT, bootstrap, topic, "" + window));
  }

  /** Waits for the acknowledgement of a record that was sent after this call. */
  public void awaitWrite() {
    long before = process.out().lines().count();
    Await.until(
        () -> "librdkafka writes: " + process.err(),
        () -> process.out().lines().count() > before + window || !process.isAlive());
    assertTrue(process.isAlive(), process::err);
  }

  public void assertNoRequestTimedOut() {
    assertEquals(
        List.of(),
        process.err().lines().filter(line -> line.contains("Timed out ProduceRequest")).toList());
  }

  /** Ends the producer. */
  public void assertAllIsReadOnce(String bootstrap) {
    process.kill();
    List<String> acknowledged = process.out().lines().toList();
    try (var consumer = KafkaClients.consumer(bootstrap, Map.of())) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      List<String> read = KafkaClients.valuesOf(KafkaClients.read(consumer, acknowledged.size()));
      assertEquals(acknowledged, read.subList(0, acknowledged.size()));
      assertEquals(IntStream.range(0, read.size()).mapToObj(String::valueOf).toList(), read);
    }
  }

  @Override
  public void close() {
    process.close();
  }
}
