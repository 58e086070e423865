package io.gofka.tools.inspect;

import io.gofka.client.KafkaRecord;
import io.gofka.tools.inspect.RecordSchemas.Candidate;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The one step that turns the bytes of keys and values into text. In the formats auto and json,
 * data with a schema becomes JSON; for that, a reader calls {@link #fetch} for each record that is
 * not {@link #isReady}.
 *
 * <p>An id in a header always decides. Data without an id can begin like an id, so a chosen schema
 * is tried before an id in the data.
 */
public record RecordDecoder(
    DataFormat keyFormat,
    DataFormat valueFormat,
    Optional<RecordSchemas> schemas,
    ChosenSchemas chosen) {
  public static final RecordDecoder AUTO = new RecordDecoder(DataFormat.AUTO, DataFormat.AUTO);

  public RecordDecoder(DataFormat keyFormat, DataFormat valueFormat) {
    this(keyFormat, valueFormat, Optional.empty(), ChosenSchemas.NONE);
  }

  public RecordDecoder with(RecordSchemas known) {
    return new RecordDecoder(keyFormat, valueFormat, Optional.of(known), chosen);
  }

  /** Each part with a chosen schema must have a format that {@link DataFormat#allowsSchema}. */
  public RecordDecoder with(ChosenSchemas named) {
    return new RecordDecoder(keyFormat, valueFormat, schemas, named);
  }

  public boolean isReady(KafkaRecord<byte[], byte[]> record) {
    return chosen.isLoaded() && isReady(key(record)) && isReady(value(record));
  }

  private boolean isReady(Optional<Candidate> data) {
    return data.isEmpty() || schemas.get().isReady(data.get());
  }

  /** Completes on any thread, after a bounded time. Fails only if a chosen schema can't be used. */
  public Future<Void> fetch(KafkaRecord<byte[], byte[]> record) {
    return chosen
        .loaded()
        .compose(next -> fetch(value(record)))
        .compose(next -> fetch(key(record)));
  }

  private Future<Void> fetch(Optional<Candidate> data) {
    return data.map(one -> schemas.get().fetch(one)).orElseGet(Future::succeededFuture);
  }

  public Optional<SchemaText> keySchema(KafkaRecord<byte[], byte[]> record) {
    return read(record, "key", record.key(), key(record));
  }

  public Optional<SchemaText> valueSchema(KafkaRecord<byte[], byte[]> record) {
    return read(record, "value", record.value(), value(record));
  }

  private Optional<SchemaText> read(
      KafkaRecord<?, ?> record, String part, byte[] data, Optional<Candidate> withId) {
    Optional<SchemaText> byId = withId.flatMap(found -> schemas.get().read(found));
    boolean idDecides =
        fits(byId) || withId.filter(found -> found.envelope().inHeader()).isPresent();
    Optional<SchemaText> byChoice = idDecides ? Optional.empty() : chosen.read(part, data);
    if (byChoice.isEmpty() && byId.flatMap(SchemaText::problem).isPresent()) {
      schemas.get().noteProblem(record, part, byId.get());
    }
    if (byChoice.isPresent() && !fits(byChoice)) {
      chosen.noteMisfit(record, part, byChoice.get());
    }
    return byChoice.isPresent() ? byChoice : byId;
  }

  private static boolean fits(Optional<SchemaText> text) {
    return text.flatMap(SchemaText::json).isPresent();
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
    return schemas.isPresent() && format.allowsSchema()
        ? Candidate.of(record.topic(), part, data, record.headers())
            .filter(found -> found.envelope().inHeader() || !fits(chosen.read(part, data)))
        : Optional.empty();
  }
}
