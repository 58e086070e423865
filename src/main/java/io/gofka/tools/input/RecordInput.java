package io.gofka.tools.input;

import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import java.io.IOException;
import java.util.Optional;

/** The records of an input. Only the current record is in memory. */
public interface RecordInput {
  /** Changes or refuses a record. */
  @FunctionalInterface
  interface Step {
    NewRecord apply(NewRecord record) throws BadLineException;
  }

  /**
   * Empty at the end of the input.
   *
   * @throws BadLineException for a bad row; the next call reads what follows it, if that can be
   *     found
   */
  Optional<NewRecord> next() throws IOException, BadLineException;

  /** Where the last record or bad row begins, such as {@code line 7}. */
  String place();

  default RecordInput then(Step step) {
    RecordInput source = this;
    return new RecordInput() {
      @Override
      public Optional<NewRecord> next() throws IOException, BadLineException {
        Optional<NewRecord> record = source.next();
        return record.isEmpty() ? record : Optional.of(step.apply(record.get()));
      }

      @Override
      public String place() {
        return source.place();
      }
    };
  }

  /** The client refuses some records here, such as a dead letter without its content. */
  static EncodedRecord encoded(NewRecord record, long timestampMs) throws BadLineException {
    try {
      return RecordToSend.of(record).encode(timestampMs);
    } catch (GofkaException.BadData refused) {
      throw new BadLineException(refused.getMessage(), refused);
    }
  }

  /** The size of key, value and headers. */
  static int bytes(NewRecord record) throws BadLineException {
    return bytes(encoded(record, 0));
  }

  static int bytes(EncodedRecord encoded) {
    int bytes = length(encoded.key()) + length(encoded.value());
    for (Header header : encoded.headers()) {
      bytes += header.name().length() + length(header.value());
    }
    return bytes;
  }

  private static int length(byte[] data) {
    return data == null ? 0 : data.length;
  }
}
