package io.gofka.tools.inspect;

import io.gofka.schema.SchemaId;
import io.gofka.schema.SubjectVersion;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * What a key or value in a registry's wire format says.
 *
 * @param id a GUID only while the number is unknown
 * @param name empty when no subject has the id, or none that the reader may see
 * @param json in one line; empty when the schema is unknown, or the data doesn't fit it
 * @param message which one of a Protobuf schema it is
 * @param problem why there is no JSON; empty for an unknown schema
 */
public record SchemaText(
    SchemaId id,
    Optional<SubjectVersion> name,
    Optional<String> json,
    Optional<String> message,
    Optional<Problem> problem) {
  /**
   * @param label such as "doesn't fit"
   */
  public record Problem(String label, String reason) {}

  static String label(SubjectVersion name) {
    return name.subject() + ", version " + name.version();
  }

  /** Such as "orders-value, version 2" or "schema 7, unknown". */
  public String label() {
    if (json.isEmpty()) {
      return "schema " + id + ", " + problem.map(Problem::label).orElse("unknown");
    }
    return name.map(SchemaText::label).orElse("schema " + id);
  }

  /** {@code {id, guid, subject, version, message, problem}}, without what it lacks. */
  public JsonObject about() {
    JsonObject about =
        id instanceof SchemaId.Id number
            ? JsonObject.of("id", number.id())
            : JsonObject.of("guid", id.toString());
    name.ifPresent(known -> about.put("subject", known.subject()).put("version", known.version()));
    message.ifPresent(type -> about.put("message", type));
    return json.isPresent()
        ? about
        : about.put("problem", problem.map(Problem::reason).orElse("unknown"));
  }
}
