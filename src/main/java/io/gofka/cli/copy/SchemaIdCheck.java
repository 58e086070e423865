package io.gofka.cli.copy;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.common.Clock;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordSchemas;
import io.gofka.tools.inspect.SchemaText;
import java.util.Optional;
import java.util.function.Function;

/** Refuses a record whose schema id means something else, or nothing, in the target's registry. */
record SchemaIdCheck(RecordDecoder source, RecordDecoder target) {
  static final String OPTION = "--unchecked-schemas";

  private static final String NO_REGISTRY =
      "the target's registry can't be asked. %s Save its URL in the target's profile, with 'gofka profiles add' and --registry.";
  private static final String OTHER_SCHEMA =
      "the target's registry lacks that id, or has another schema for it. To encode the records"
          + " anew, register the schema there, and pipe consume into produce.";

  static RecordDecoder decoder(RegistryOptions registry, ClientConnection connection, Gofka kafka) {
    return RecordDecoder.AUTO.with(
        new RecordSchemas(
            () -> registry.find(connection, Tools.of(kafka)),
            Clock.SYSTEM,
            connection.timeout().toMillis()));
  }

  void check(KafkaRecord<byte[], byte[]> record) {
    prepare(source, record);
    check(record, "key", decoder -> decoder.keySchema(record));
    check(record, "value", decoder -> decoder.valueSchema(record));
  }

  private void check(
      KafkaRecord<byte[], byte[]> record,
      String part,
      Function<RecordDecoder, Optional<SchemaText>> reading) {
    Optional<SchemaText> original = reading.apply(source);
    if (original.isEmpty()) {
      return;
    }
    Optional<String> json = original.get().json();
    if (json.isEmpty() && trouble(source).isPresent()) {
      throw refusal(
          record,
          part,
          original.get(),
          "the source's registry can't be asked. "
              + RegistryOptions.explain(trouble(source).get()));
    }
    prepare(target, record);
    if (!json.equals(reading.apply(target).flatMap(SchemaText::json))) {
      String why =
          trouble(target)
              .map(cause -> NO_REGISTRY.formatted(cause.getMessage()))
              .orElse(OTHER_SCHEMA);
      throw refusal(record, part, original.get(), why);
    }
  }

  private static void prepare(RecordDecoder decoder, KafkaRecord<byte[], byte[]> record) {
    if (!decoder.isReady(record)) {
      RegistryOptions.await(decoder.fetch(record));
    }
  }

  private static Optional<Throwable> trouble(RecordDecoder decoder) {
    return decoder.schemas().flatMap(RecordSchemas::trouble);
  }

  private static GofkaException refusal(
      KafkaRecord<?, ?> record, String part, SchemaText schema, String why) {
    return new GofkaException.Refused(
        "The %s of %s-%s@%s has the schema id %s, but %s To copy the bytes as they are, add %s."
            .formatted(
                part,
                record.topic(),
                record.partition(),
                record.offset(),
                schema.id().orElseThrow(),
                why,
                OPTION),
        "SCHEMA_ID_MISMATCH");
  }
}
