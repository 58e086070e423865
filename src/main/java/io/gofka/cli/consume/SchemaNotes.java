package io.gofka.cli.consume;

import io.gofka.cli.schema.RegistryOptions;
import io.gofka.client.KafkaRecord;
import io.gofka.schema.SchemaId;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordSchemas;
import io.gofka.tools.inspect.SchemaText;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits for the schemas of each record, and tells once of each schema and of an absent registry.
 */
public final class SchemaNotes {
  private static final int MAX_NOTES = 20;

  private final RecordDecoder decoder;
  private final boolean namesSchemas;
  private final Consumer<String> notes;
  private final Set<String> told = new HashSet<>();
  private final Set<SchemaId> ambiguous = new HashSet<>();
  private boolean hasToldTrouble;

  /**
   * @param namesSchemas false where the output has their names
   */
  public SchemaNotes(RecordDecoder decoder, boolean namesSchemas, Consumer<String> notes) {
    this.decoder = decoder;
    this.namesSchemas = namesSchemas;
    this.notes = notes;
    decoder.schemas().ifPresent(schemas -> schemas.onAmbiguous(this::tellAmbiguity));
    decoder
        .chosen()
        .onMisfit(
            where -> notes.accept(where + " Such records are printed and searched as bytes."));
  }

  private void tellAmbiguity(SchemaText text) {
    if (ambiguous.size() < MAX_NOTES && ambiguous.add(text.id().orElseThrow())) {
      notes.accept(
          "A record with schema %s is ambiguous, and such records are printed and searched as bytes. %s"
              .formatted(text.id().orElseThrow(), text.problem().orElseThrow().reason()));
    }
  }

  public void prepare(KafkaRecord<byte[], byte[]> record) {
    if (decoder.isReady(record)) {
      return;
    }
    RegistryOptions.await(decoder.fetch(record));
    Optional<Throwable> trouble = decoder.schemas().flatMap(RecordSchemas::trouble);
    if (trouble.isPresent() && !hasToldTrouble) {
      hasToldTrouble = true;
      notes.accept(
          RegistryOptions.explain(trouble.get())
              + " Records whose schema is missing are printed and searched as bytes.");
    }
    if (namesSchemas) {
      tell(record, "key", () -> decoder.keySchema(record));
      tell(record, "value", () -> decoder.valueSchema(record));
    }
  }

  private void tell(KafkaRecord<?, ?> record, String part, Supplier<Optional<SchemaText>> schema) {
    Optional<SchemaText> found = told.size() < MAX_NOTES ? schema.get() : Optional.empty();
    Optional<SchemaId> id = found.flatMap(SchemaText::id);
    if (id.isPresent() && !ambiguous.contains(id.get()) && told.add(part + id.get())) {
      String why = found.get().problem().map(problem -> " (" + problem.reason() + ")").orElse("");
      notes.accept(
          "The %s at %s@%s: %s%s"
              .formatted(
                  part,
                  RecordSource.partitionOf(record),
                  record.offset(),
                  found.get().label(),
                  why));
    }
  }
}
