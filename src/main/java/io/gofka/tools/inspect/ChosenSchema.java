package io.gofka.tools.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.schema.SchemaCache;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.language.BareReader;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.tools.inspect.SchemaText.Problem;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The schema that a user has named for keys or values without a schema id. It is a version of a
 * subject, or else a file.
 */
public record ChosenSchema(
    Optional<SubjectVersion> name, Optional<String> file, BareReader reader) {
  /**
   * @throws IllegalArgumentException when the message is unknown, or must be named
   */
  public static ChosenSchema ofFile(String file, ParsedSchema schema, Optional<String> message) {
    return new ChosenSchema(Optional.empty(), Optional.of(file), schema.bareReader(message));
  }

  /** Fails as {@link #ofFile} does, or with the registry's refusal. */
  public static Future<ChosenSchema> ofSubject(
      SchemaCache schemas, String subject, int version, Optional<String> message) {
    return schemas
        .version(subject, version)
        .map(
            found ->
                new ChosenSchema(
                    Optional.of(found.name()),
                    Optional.empty(),
                    found.entry().parsed().bareReader(message)));
  }

  SchemaText read(byte[] data) {
    try {
      return text(Optional.of(new String(reader.toJson().apply(data), UTF_8)), Optional.empty());
    } catch (IllegalArgumentException misfit) {
      return text(Optional.empty(), Optional.of(Problem.misfit(misfit)));
    }
  }

  private SchemaText text(Optional<String> json, Optional<Problem> problem) {
    return new SchemaText(Optional.empty(), name, file, json, reader.message(), problem);
  }
}
