package io.gofka.coordinator.share.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ApiException;
import io.gofka.coordinator.share.deadletter.WriteDeadLetters.Offsets;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Builds one record batch of dead letters. Each has headers that say where its record is, and why
 * it was given up. A record that can't be copied, because it is deleted, unreadable or too large,
 * gets a dead letter without a copy: waiting would not help, and would hold up all later ones.
 */
final class DeadLetterBatch {
  static final String REJECTED = "Offset rejected by client.";
  static final String LIMIT_REACHED = "Offset delivery count exceeded the threshold.";

  /** No further dead letter is added to a batch of this size. */
  private static final int FULL_BYTES = 512 << 10;

  /** Upper bounds for the lengths and deltas in the encoding of a record and of a field. */
  private static final int RECORD_OVERHEAD_BYTES = 32;

  private static final int FIELD_OVERHEAD_BYTES = 5;

  /** A null key and a null value, in the form of {@link RawRecords#fields}. */
  private static final List<byte[]> NO_COPY = Arrays.asList(null, null);

  /**
   * @param bytes on the heap
   * @param endOffset all requested offsets below it are in the batch
   * @param notCopied how many of them lack the copy that was asked for
   */
  record Built(ByteBuf bytes, long endOffset, int notCopied) {}

  private final WriteDeadLetters request;
  private final int maxBytes;
  private final long timestampMs;
  private final RecordBatchBuilder batch =
      new RecordBatchBuilder(new UnpooledByteBufAllocator(false, true));
  private final Deque<Offsets> left;
  private long nextOffset;
  private int notCopied;
  private boolean full;

  /**
   * @param maxBytes of a batch in the dead-letter topic
   * @param timestampMs wall clock; a record's own time could be beyond the topic's retention
   */
  DeadLetterBatch(WriteDeadLetters request, int maxBytes, long timestampMs) {
    this.request = request;
    this.maxBytes = maxBytes;
    this.timestampMs = timestampMs;
    this.left = new ArrayDeque<>(request.offsets());
    this.nextOffset = request.firstOffset();
  }

  /** For the offsets below {@code endOffset}, without their records. */
  Built withoutRecords(long endOffset) {
    addWithoutRecordsBelow(endOffset);
    return built();
  }

  /**
   * For the offsets that a read covers. May inflate records, so it belongs on a worker thread.
   *
   * @param read at least one whole batch, read from the first requested offset
   */
  Built from(ByteBuf read) {
    for (int position = read.readerIndex(); position < read.writerIndex() && wantsMore(); ) {
      RecordBatch source = new RecordBatch(read, position);
      if (nextOffset < source.nextOffset()) {
        copyFrom(source);
        addWithoutRecordsBelow(source.nextOffset());
      }
      position += source.sizeInBytes();
    }
    return built();
  }

  private void copyFrom(RecordBatch source) {
    try (RawRecords records = new RawRecords(source)) {
      while (wantsMore() && records.next()) {
        addWithoutRecordsBelow(records.offset());
        if (wantsMore() && records.offset() == nextOffset) {
          // Checked first: the copies of many small headers take far more memory than the record.
          add(records.sizeInBytes() > maxBytes ? NO_COPY : records.fields());
        }
      }
    } catch (ApiException unreadable) {
      addWithoutRecordsBelow(source.nextOffset());
    }
  }

  private void addWithoutRecordsBelow(long endOffset) {
    while (wantsMore() && nextOffset < endOffset) {
      add(NO_COPY);
    }
  }

  private boolean wantsMore() {
    return !full && !left.isEmpty();
  }

  @SuppressWarnings("ReferenceEquality") // A record may have no key and no value, too.
  private void add(List<byte[]> original) {
    List<byte[]> fields = withContext(original);
    boolean fits = batch.sizeInBytes() + sizeOf(fields) <= maxBytes;
    if (!fits && batch.count() > 0) {
      full = true;
    } else if (!fits && original != NO_COPY) {
      add(NO_COPY);
    } else {
      notCopied += original == NO_COPY && request.copiesRecords() ? 1 : 0;
      byte[][] headers = fields.subList(2, fields.size()).toArray(byte[][]::new);
      batch.add(timestampMs, fields.get(0), fields.get(1), headers);
      full = batch.sizeInBytes() >= FULL_BYTES;
      advance();
    }
  }

  private void advance() {
    nextOffset++;
    if (nextOffset == left.element().endOffset()) {
      left.remove();
      nextOffset = left.isEmpty() ? nextOffset : left.element().firstOffset();
    }
  }

  private List<byte[]> withContext(List<byte[]> original) {
    List<byte[]> fields = new ArrayList<>(original);
    addHeader(fields, "topic", request.source().topic());
    addHeader(fields, "partition", request.source().partition());
    addHeader(fields, "offset", nextOffset);
    addHeader(fields, "group", request.groupId());
    addHeader(fields, "delivery.count", left.element().deliveryCount());
    addHeader(fields, "message", left.element().rejected() ? REJECTED : LIMIT_REACHED);
    if (request.topic().isEmpty()) { // The letters in a named topic have only Kafka's headers.
      addHeader(fields, "topic.id", request.source().topicId());
    }
    return fields;
  }

  private static void addHeader(List<byte[]> fields, String name, Object value) {
    fields.add(("__dlq.errors." + name).getBytes(UTF_8));
    fields.add(value.toString().getBytes(UTF_8));
  }

  private static long sizeOf(List<byte[]> fields) {
    long size = RECORD_OVERHEAD_BYTES;
    for (byte[] field : fields) {
      size += FIELD_OVERHEAD_BYTES + (field == null ? 0 : field.length);
    }
    return size;
  }

  private Built built() {
    return new Built(batch.build(), nextOffset, notCopied);
  }
}
