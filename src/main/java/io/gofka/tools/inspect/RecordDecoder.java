package io.gofka.tools.inspect;

import io.gofka.client.KafkaRecord;
import io.gofka.tools.inspect.RecordSchemas.Candidate;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The one step that turns the bytes of keys and values into text. In the formats auto and json,
 * data with a schema becomes JSON; for that, a reader calls {@link #fetch} for each record that is
 * not {@link #isReady}.
 */
public record RecordDecoder(
    DataFormat keyFormat, DataFormat valueFormat, Optional<RecordSchemas> schemas) {
  public static final RecordDecoder AUTO = new RecordDecoder(DataFormat.AUTO, DataFormat.AUTO);

  public RecordDecoder(DataFormat keyFormat, DataFormat valueFormat) {
    this(keyFormat, valueFormat, Optional.empty());
  }

  public RecordDecoder with(RecordSchemas known) {
    return new RecordDecoder(keyFormat, valueFormat, Optional.of(known));
  }

  public boolean isReady(KafkaRecord<byte[], byte[]> record) {
    return isReady(key(record)) && isReady(value(record));
  }

  private boolean isReady(Optional<Candidate> data) {
    return data.isEmpty() || schemas.get().isReady(data.get());
  }

  /** Completes on any thread, after a bounded time, and never fails. */
  public Future<Void> fetch(KafkaRecord<byte[], byte[]> record) {
    return fetch(value(record)).compose(next -> fetch(key(record)));
  }

  private Future<Void> fetch(Optional<Candidate> data) {
    return data.map(one -> schemas.get().fetch(one)).orElseGet(Future::succeededFuture);
  }

  public Optional<SchemaText> keySchema(KafkaRecord<byte[], byte[]> record) {
    return key(record).flatMap(data -> schemas.get().read(data));
  }

  public Optional<SchemaText> valueSchema(KafkaRecord<byte[], byte[]> record) {
    return value(record).flatMap(data -> schemas.get().read(data));
  }

  public DecodedRecord decode(KafkaRecord<byte[], byte[]> record) {
    Optional<SchemaText> ofKey = keySchema(record);
    Optional<SchemaText> ofValue = valueSchema(record);
    return new DecodedRecord(
        record,
        text(ofKey, keyFormat, record.key()),
        text(ofValue, valueFormat, record.value()),
        ofKey,
        ofValue);
  }

  /** A string loses its quotes, so that a key is found as one without a schema is. */
  private static byte[] text(Optional<SchemaText> schema, DataFormat format, byte[] data) {
    return schema
        .flatMap(SchemaText::json)
        .map(JsonText::unquoted)
        .orElseGet(() -> format.decode(data));
  }

  private Optional<Candidate> key(KafkaRecord<byte[], byte[]> record) {
    return candidate(keyFormat, record, "key", record.key());
  }

  private Optional<Candidate> value(KafkaRecord<byte[], byte[]> record) {
    return candidate(valueFormat, record, "value", record.value());
  }

  private Optional<Candidate> candidate(
      DataFormat format, KafkaRecord<?, ?> record, String part, byte[] data) {
    return schemas.isPresent() && (format == DataFormat.AUTO || format == DataFormat.JSON)
        ? Candidate.of(record.topic(), part, data, record.headers())
        : Optional.empty();
  }
}
