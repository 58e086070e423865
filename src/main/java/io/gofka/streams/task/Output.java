package io.gofka.streams.task;

import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.observe.Span;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.Journal;
import io.gofka.streams.topology.Partitioning;
import io.gofka.streams.topology.TaskId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The records of a task's open batch. Each is given its partition and checked inside its step. */
final class Output {
  /** A step has named a topic that isn't known yet. */
  static final class UnknownTopicException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnknownTopicException(String topic) {
      super(topic, null, false, false);
    }
  }

  /** The lengths of a header's name and value take at most so much. */
  private static final int HEADER_OVERHEAD_BYTES = 10;

  private record LastOf(String topic, Bytes key) {}

  private final TaskSetup setup;
  private final Journal journal;
  private final Supplier<Span> span;
  private final Map<LastOf, EncodedRecord> lastValues = new LinkedHashMap<>();
  private List<EncodedRecord> records = new ArrayList<>();

  /** Records without a key stay in one partition for a batch, and then go on to the next. */
  private int turn;

  Output(TaskSetup setup, TaskId task, Journal journal, Supplier<Span> span) {
    this.span = span;
    this.setup = setup;
    this.journal = journal;
    this.turn = task.partition();
  }

  static EncodedRecord record(
      String topic,
      int partition,
      byte[] key,
      byte[] value,
      List<Header> headers,
      long timestampMs) {
    return new EncodedRecord(topic, key, value, headers, partition, Optional.empty(), timestampMs);
  }

  void write(EncodedRecord given) {
    EncodedRecord record = traced(placed(given));
    records.add(record);
    journal.onAdded(sizeOf(record));
    journal.onUndo(() -> records.remove(records.size() - 1));
  }

  void writeLast(EncodedRecord given) {
    EncodedRecord record = traced(placed(given));
    LastOf key = new LastOf(record.topic(), new Bytes(record.key()));
    EncodedRecord before = lastValues.put(key, record);
    if (before == null) {
      journal.onAdded(sizeOf(record));
      journal.onUndo(() -> lastValues.remove(key));
    } else {
      journal.onGrown(sizeOf(record) - sizeOf(before));
      journal.onUndo(() -> lastValues.put(key, before));
    }
  }

  boolean fits(EncodedRecord record) {
    return sizeOf(record) <= shapeOf(record.topic()).maxRecordBytes();
  }

  TopicShape shapeOf(String topic) {
    return setup.topics().apply(topic).orElseThrow(() -> new UnknownTopicException(topic));
  }

  int anyPartition(int partitions) {
    return Math.floorMod(turn, partitions);
  }

  private EncodedRecord placed(EncodedRecord record) {
    TopicShape shape = shapeOf(record.topic());
    if (sizeOf(record) > shape.maxRecordBytes()) {
      throw new GofkaException.BadData(
          "a record for %s has %s bytes, but only %s fit. Write less, or raise max.request.size and the topic's max.message.bytes"
              .formatted(record.topic(), sizeOf(record), shape.maxRecordBytes()),
          null);
    }
    if (record.partition() >= shape.partitions()) {
      throw new GofkaException.BadData(
          "a record is for partition %s of %s, which has %s"
              .formatted(record.partition(), record.topic(), shape.partitions()),
          null);
    }
    if (record.partition() >= 0) {
      return record;
    }
    int partition =
        Partitioning.of(record, shape.partitions())
            .orElseGet(() -> anyPartition(shape.partitions()));
    return record(
        record.topic(),
        partition,
        record.key(),
        record.value(),
        record.headers(),
        record.timestampMs());
  }

  /** With the span of the step in its headers, if there is room for that. */
  @SuppressWarnings("ReferenceEquality") // NONE is a single object.
  private EncodedRecord traced(EncodedRecord record) {
    if (span.get() == Span.NONE) {
      return record;
    }
    EncodedRecord traced = record.withHeaders(span.get().writeTo(record.headers()));
    return fits(traced) ? traced : record;
  }

  static int sizeOf(EncodedRecord record) {
    int size = length(record.key()) + length(record.value());
    for (Header header : record.headers()) {
      size +=
          HEADER_OVERHEAD_BYTES
              + header.name().getBytes(StandardCharsets.UTF_8).length
              + length(header.value());
    }
    return size;
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  /** Ends the batch, and returns its records. */
  List<EncodedRecord> seal() {
    List<EncodedRecord> sealed = records;
    sealed.addAll(lastValues.values());
    lastValues.clear();
    records = new ArrayList<>();
    turn++;
    return sealed;
  }
}
