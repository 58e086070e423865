package io.gofka.cli.record;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Sends copies of records to a topic, with the warnings of {@code produce}. */
public final class CopySender {
  private final ClientConnection connection;
  private final Topic<byte[], byte[]> topic;
  private final boolean keepsPartitions;
  private final SendRun run;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final AtomicReference<CommandError> firstError = new AtomicReference<>();

  public CopySender(
      ClientConnection connection, Gofka kafka, String topic, boolean keepsPartitions) {
    this.connection = connection;
    this.topic = Topic.of(topic, Codec.bytes(), Codec.bytes());
    this.keepsPartitions = keepsPartitions;
    this.run = new SendRun(kafka, this::onFailure, this::warn);
  }

  /**
   * Waits for room, but not for the answer.
   *
   * @throws GofkaException if an earlier record has failed
   */
  public void send(KafkaRecord<byte[], byte[]> record) {
    check();
    NewRecord copy = topic.record(record.key(), record.value()).headers(record.headers());
    if (keepsPartitions) {
      copy = copy.partition(record.partition());
    }
    if (!record.timestamp().isBefore(Instant.EPOCH)) {
      copy = copy.timestamp(record.timestamp());
    }
    int bytes = length(record.key()) + length(record.value());
    for (Header header : record.headers()) {
      bytes += length(header.value());
    }
    try {
      run.send(record.topic() + "-" + record.partition() + "@" + record.offset(), bytes, copy);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("The command was interrupted", stopped);
    }
  }

  /** Returns how many records the brokers have acknowledged. Nothing can be sent afterwards. */
  public long awaitAnswers() throws InterruptedException {
    run.awaitAnswers(Long.MAX_VALUE); // Each record has the client's delivery timeout.
    return run.sent();
  }

  /**
   * @throws GofkaException if a record has failed
   */
  public void check() {
    CommandError error = firstError.get();
    if (error != null) {
      throw new GofkaException.Refused(error.message(), error.code());
    }
  }

  private void onFailure(String place, Throwable cause) {
    CommandError error = connection.error(cause);
    firstError.compareAndSet(
        null, new CommandError(error.code(), "Record " + place + ": " + error.message()));
  }

  private void warn(String place, String warning) {
    if (warned.add(warning)) {
      connection.warn("Record " + place + ": " + warning);
    }
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
