package io.gofka.bench.mixed;

import static io.gofka.bench.mixed.Numbered.PARTITIONS;
import static io.gofka.bench.mixed.Numbered.SCHEMA_ID;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Sends each partition a record that the broker must refuse. If a broker stores the record anyway,
 * the topic's reader fails.
 */
record Refusals(
    Producer<String, String> producer,
    String topic,
    List<String> values,
    Class<? extends Exception> error)
    implements Work {

  /** The writer's own producer sends them, and has to go on after each refusal. */
  static Refusals ofInvalidValues(NumberedWriter writer, String topic) {
    List<String> invalid =
        List.of(
            SCHEMA_ID + "{\"number\":\"a text\",\"text\":\"\"}",
            SCHEMA_ID + "{\"number\":1",
            "\0\0\0\0\7{\"number\":1,\"text\":\"an unknown schema id\"}",
            "{\"number\":1,\"text\":\"no schema id\"}");
    return new Refusals(writer.producer(), topic, invalid, InvalidRecordException.class);
  }

  /** The user may describe the topic, so the requests reach the leaders. */
  static Refusals ofUserWithoutWrite(Clients user, String topic) {
    var producer = user.producer(Map.of("enable.idempotence", "false"));
    return new Refusals(producer, topic, List.of(""), TopicAuthorizationException.class);
  }

  @Override
  public void turn(long number) throws InterruptedException {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      String value = values.get((int) ((number + partition) % values.size()));
      try {
        var stored = producer.send(new ProducerRecord<>(topic, partition, "refused", value)).get();
        throw new AssertionError(stored + " was stored, in place of " + error.getSimpleName());
      } catch (ExecutionException refused) {
        if (!error.isInstance(refused.getCause())) {
          throw new AssertionError("refused, but not by " + error.getSimpleName(), refused);
        }
      }
    }
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
  }
}
