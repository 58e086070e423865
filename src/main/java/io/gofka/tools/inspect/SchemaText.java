package io.gofka.tools.inspect;

import io.gofka.schema.SchemaId;
import io.gofka.schema.SubjectVersion;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * What a key or value with a schema says.
 *
 * @param id a GUID only while the number is unknown; empty for a {@link ChosenSchema}
 * @param name empty when no subject has the id, or none that the reader may see
 * @param file of a chosen schema that is in no registry
 * @param json in one line; empty when the schema is unknown, or the data doesn't fit it
 * @param message which one of a Protobuf schema it is
 * @param problem why there is no JSON; empty for an unknown schema
 */
public record SchemaText(
    Optional<SchemaId> id,
    Optional<SubjectVersion> name,
    Optional<String> file,
    Optional<String> json,
    Optional<String> message,
    Optional<Problem> problem) {
  /**
   * @param label such as "doesn't fit"
   */
  public record Problem(String label, String reason) {
    static Problem misfit(Exception cause) {
      return new Problem("doesn't fit", String.valueOf(cause.getMessage()));
    }
  }

  SchemaText(
      SchemaId id,
      Optional<SubjectVersion> name,
      Optional<String> json,
      Optional<String> message,
      Optional<Problem> problem) {
    this(Optional.of(id), name, Optional.empty(), json, message, problem);
  }

  static String label(SubjectVersion name) {
    return name.subject() + ", version " + name.version();
  }

  /** Such as "orders-value, version 2" or "schema 7, unknown". */
  public String label() {
    if (json.isEmpty()) {
      return id.map(known -> "schema " + known).orElseGet(this::source)
          + ", "
          + problem.map(Problem::label).orElse("unknown");
    }
    return source();
  }

  String source() {
    return name.map(SchemaText::label).or(() -> file).orElseGet(() -> "schema " + id.orElseThrow());
  }

  /** {@code {id, guid, subject, version, file, message, problem}}, without what it lacks. */
  public JsonObject about() {
    JsonObject about =
        id.map(
                known ->
                    known instanceof SchemaId.Id number
                        ? JsonObject.of("id", number.id())
                        : JsonObject.of("guid", known.toString()))
            .orElseGet(JsonObject::new);
    file.ifPresent(path -> about.put("file", path));
    name.ifPresent(known -> about.put("subject", known.subject()).put("version", known.version()));
    message.ifPresent(type -> about.put("message", type));
    return json.isPresent()
        ? about
        : about.put("problem", problem.map(Problem::reason).orElse("unknown"));
  }
}
