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
import java.util.regex.Pattern;

/**
 * Waits for the schemas of each record, and tells once of each schema, of each reason why a record
 * is printed as bytes, and of an absent registry.
 */
public final class SchemaNotes {
  private static final int MAX_NOTES = 20;

  /** What differs between records with the same kind of reason: numbers, and quoted content. */
  private static final Pattern DETAILS = Pattern.compile("\\d+|[{\"'].*");

  private final RecordDecoder decoder;
  private final boolean namesSchemas;
  private final Consumer<String> notes;
  private final Set<String> told = new HashSet<>();
  private final Set<String> problems = new HashSet<>();
  private boolean hasToldTrouble;

  /**
   * @param namesSchemas false where the output has their names
   */
  public SchemaNotes(RecordDecoder decoder, boolean namesSchemas, Consumer<String> notes) {
    this.decoder = decoder;
    this.namesSchemas = namesSchemas;
    this.notes = notes;
    decoder.schemas().ifPresent(schemas -> schemas.onProblem(this::tellProblem));
    decoder
        .chosen()
        .onMisfit(
            where -> notes.accept(where + " Such records are printed and searched as bytes."));
  }

  private void tellProblem(KafkaRecord<?, ?> record, String part, SchemaText text) {
    String reason = text.problem().orElseThrow().reason().replaceFirst("\\.$", "");
    if (problems.size() <= MAX_NOTES
        && problems.add(part + text.label() + DETAILS.matcher(reason).replaceAll(""))) {
      notes.accept(
          problems.size() > MAX_NOTES
              ? "More records are printed as bytes. With --json, each record has its reason."
              : about(record, part, text)
                  + ". "
                  + reason
                  + ". Such records are printed and searched as bytes.");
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
    Optional<SchemaId> id = found.filter(text -> text.problem().isEmpty()).flatMap(SchemaText::id);
    if (id.isPresent() && told.add(part + id.get())) {
      notes.accept(about(record, part, found.get()));
    }
  }

  private static String about(KafkaRecord<?, ?> record, String part, SchemaText text) {
    return "The %s at %s@%s: %s"
        .formatted(part, RecordSource.partitionOf(record), record.offset(), text.label());
  }
}
