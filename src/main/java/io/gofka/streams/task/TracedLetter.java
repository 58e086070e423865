package io.gofka.streams.task;

import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.consume.DeadLetter;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import java.util.Optional;

/** The dead letter of a step. Behind an internal topic, it also names the input record. */
record TracedLetter(DeadLetter letter, Optional<Origin> input) {
  private static final String PREFIX = "dead-letter-input-";

  TracedLetter(Step step, Throwable cause) {
    this(new DeadLetter(withoutInput(step.origin()), cause), step.earlierInput());
  }

  /** A dead letter that has been sent back still names the input of its earlier failure. */
  private static StoredRecord withoutInput(StoredRecord record) {
    return new StoredRecord(
        record.topic(),
        record.partition(),
        record.offset(),
        record.timestampMs(),
        record.key(),
        record.value(),
        record.headers().stream().filter(header -> !header.name().startsWith(PREFIX)).toList());
  }

  boolean hasBeenIn(String topic) {
    return letter.hasBeenIn(topic) || input.map(Origin::topic).equals(Optional.of(topic));
  }

  NewRecord to(Topic<byte[], byte[]> topic, int timesTooLarge) {
    NewRecord record = letter.to(topic, timesTooLarge);
    return input
        .map(
            origin ->
                record
                    .header(PREFIX + "topic", origin.topic())
                    .header(PREFIX + "partition", Integer.toString(origin.partition()))
                    .header(PREFIX + "offset", Long.toString(origin.offset())))
        .orElse(record);
  }
}
